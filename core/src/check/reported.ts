/** Decides which of the findings in a workspace are reported, and in which form. */

import { groupBy } from '../base/collections/maps';
import { compareTexts } from '../base/collections/natural';
import { remembered } from '../base/collections/remembered';
import type { Finding } from '../base/findings/finding';
import { withShortUnderline } from '../base/findings/underline';
import { withoutSecrets } from '../base/findings/without-secrets';
import { LineIndex } from '../base/text/tree/lines';
import { absolute } from '../base/text/tree/place';
import { isAboutMissingField } from '../input/formats/operator/judge';
import { isAboutPatchDirective, isSameObject } from '../workspace/kustomize/patches';
import { silencedBySettings } from '../workspace/settings';
import { readSuppressions } from '../workspace/suppress';
import type { AnalysedFile, Workspace } from '../workspace/workspace';
import { withHabitsJoined } from './habits';
import { followsFromIndentation } from './misaligned';
import { inWrittenFiles } from './overlay-findings';
import { refusesPaste } from './refusals';
import { dependsOnTemplate } from './templates';

export interface Reported {
  /** The reported findings by path, sorted by position and then by code. A companion file has an entry only for the findings of a requested overlay. */
  readonly byFile: ReadonlyMap<string, readonly Finding[]>;
  /** The number of findings that comments and settings silence. */
  readonly silenced: number;
}

/**
 * Groups the findings by file. Drops duplicates, silenced findings, and findings that depend on an unfilled template
 * variable. Masks secrets, and shortens underlines.
 */
export function applicableByFile(
  workspace: Workspace,
  allFindings: readonly Finding[],
  lines: ReadonlyMap<string, LineIndex>,
  today: string | undefined,
  isForBase = false,
): Reported {
  const { findings: written, requested } = inWrittenFiles(allFindings, workspace, isForBase);
  const byPath = groupBy(written, (finding) => finding.at.block.path);
  const byFile = new Map<string, readonly Finding[]>();
  let silenced = 0;
  for (const file of workspace.files) {
    const own = byPath.get(file.path) ?? [];
    const found = file.companion ? own.filter((finding) => requested.has(finding)) : own;
    if (file.rendering || (file.companion && found.length === 0)) continue;
    const lineIndex = lines.get(file.path) ?? new LineIndex(file.parsed.text);
    const dependsOnUnknownValue = dependsOnTemplate(file);
    const isFollowUp = followsFromIndentation(file.parsed);
    const isSuppliedByBase = suppliedByBasePredicate(file, workspace);
    const applicable = distinctAndSorted(found).filter(
      (finding) =>
        !dependsOnUnknownValue(finding) &&
        (finding.renderedAt !== undefined || !isSuppliedByBase(finding)) &&
        !isFollowUp(finding) &&
        !refusesPaste(finding, file.parsed),
    );
    const isSilencedByComment = readSuppressions(file.parsed, lineIndex);
    const isSilencedHere = silencedBySettings(file.governed, workspace.settings, today);
    // The settings of an overlay's folder also silence what that overlay finds in its base.
    const isSilencedBySettings = (finding: Finding) =>
      isSilencedHere(finding) ||
      (requested.has(finding) &&
        silencedBySettings(governedOf(finding, workspace), workspace.settings, today)(finding));
    const findings = applicable
      .map((finding) => withShortUnderline(withoutSecrets(finding, file.parsed), file.parsed))
      .filter((finding) => !isSilencedByComment(finding) && !isSilencedBySettings(finding))
      // A shorter underline may start elsewhere.
      .sort((a, b) => absolute(a.at).from - absolute(b.at).from);
    silenced += applicable.length - findings.length;
    byFile.set(file.path, findings);
  }
  return { byFile, silenced };
}

function governedOf({ manifest, renderedAt }: Finding, { files }: Workspace): AnalysedFile['governed'] {
  return files.find(({ path }) => path === (manifest ?? renderedAt?.block.path))?.governed ?? [];
}

/**
 * Works like `applicableByFile`. It also drops what the finding of a slip replaces, and joins the findings of a *habit*:
 * a mistake that is repeated at many places.
 */
export function reportedByFile(...inputs: Parameters<typeof applicableByFile>): Reported {
  const { byFile, silenced } = applicableByFile(...inputs);
  const keyOf = ({ code, at }: Pick<Finding, 'code' | 'at'>) =>
    `${code} ${absolute(at).from} ${at.block.path}`;
  const replaced = new Set(
    [...byFile.values()].flatMap((findings) =>
      findings.flatMap(({ replaces }) => replaces?.map(keyOf) ?? []),
    ),
  );
  const stays = (finding: Finding) =>
    replaced.size === 0 || finding.replaces || !replaced.has(keyOf(finding));
  return {
    byFile: new Map([...byFile].map(([path, findings]) => [path, withHabitsJoined(findings.filter(stays))])),
    silenced,
  };
}

/**
 * Returns a predicate that says which findings to drop in a Kubernetes patch. If the full manifest is among the files,
 * it may supply what the patch lacks, so findings about missing fields are dropped. In all other cases, none are.
 */
function suppliedByBasePredicate(
  { path }: AnalysedFile,
  { clusters }: Workspace,
): (finding: Finding) => boolean {
  const clustersOfFile = clusters.filter(
    (cluster) => cluster.path === path && (cluster.kind === 'tidbcluster' || cluster.isPatch),
  );
  const isPatch =
    clustersOfFile.length > 0 &&
    clustersOfFile.every(
      (part) =>
        part.isPatch ||
        (part.fragment && clusters.some((other) => !other.fragment && isSameObject(part, other))),
    );
  return (finding) =>
    isPatch &&
    (isAboutMissingField(finding) ||
      finding.code === 'operator/missing-spec' ||
      isAboutPatchDirective(finding));
}

const codeAndArgumentsOf = remembered(
  ({ code, message, replaces }: Finding) => `${code} ${JSON.stringify(message.args)} ${replaces?.length}`,
);

/** Returns the findings without duplicates, sorted by position and then by code. */
function distinctAndSorted(findings: readonly Finding[]): Finding[] {
  const seen = new Set<string>();
  const located: { readonly finding: Finding; readonly from: number; readonly to: number }[] = [];
  for (const finding of findings) {
    const { from, to } = absolute(finding.at);
    const identity = `${from} ${to} ${codeAndArgumentsOf(finding)}`;
    if (seen.has(identity)) continue;
    seen.add(identity);
    located.push({ finding, from, to });
  }
  located.sort((a, b) => a.from - b.from || a.to - b.to || compareTexts(a.finding.code, b.finding.code));
  return located.map(({ finding }) => finding);
}
