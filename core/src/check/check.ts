/** Converts an analysis into the result of the `check` command, which is plain data that can be printed as JSON. */

import { figureDaysOf } from '../answers/conditions/figure-days';
import { anchorOf } from '../base/findings/anchor';
import type { Finding, Fix, Related } from '../base/findings/finding';
import { fingerprint } from '../base/findings/fingerprint';
import { wholePlaceOf } from '../base/findings/underline';
import { writesSecret } from '../base/findings/without-secrets';
import { render } from '../base/messages/message';
import { writtenPath } from '../base/text/rendered-path';
import type { TextRange } from '../base/text/tree/lines';
import type { Place } from '../base/text/tree/node';
import { absolute } from '../base/text/tree/place';
import type { CheckedFile, CheckResult, FindingResult, FixResult } from '../model/results/check-result';
import { countBySeverity } from '../model/results/severity';
import { wholeClusters } from '../workspace/choose-cluster';
import type { InputFile } from '../workspace/files';
import { leftOutOf, unrenderedNotes } from '../workspace/kustomize/doubts';
import { kindOf } from '../workspace/kustomize/rendered-files';
import { isAnswerable } from '../workspace/open';
import { listWarnings } from '../workspace/record/findings';
import { type Analysis, type AnalysisOptions, analyse } from './analyse';
import { fixesOf, offeredEdits } from './offered-fixes';

/**
 * Checks the files and returns the findings. The caller fills in `summary.ms`. The result may end up in logs, so a
 * fix whose new text contains a secret is listed without its edits.
 */
export function check(files: readonly InputFile[], options: AnalysisOptions): CheckResult {
  const analysis = analyse(files, options);
  const parsed = new Map(analysis.files.map((file) => [file.path, file.parsed]));
  const publishableFixes = [...offeredFixesOf(analysis)].map(
    ([fix, edits]) => [fix, writesSecret(edits, parsed) ? [] : edits] as const,
  );
  return toCheckResult(analysis, new Map(publishableFixes));
}

/** Returns the fixes that can be applied without harm, each with its edits. */
function offeredFixesOf(analysis: Analysis) {
  return offeredEdits(fixesOf([...analysis.byFile.values()].flat()), analysis);
}

/**
 * Converts the findings of an analysis to plain data, in file order. Only the fixes in `offered` are listed. A file
 * that was read only because another file needs it (flag `companion`) is left out.
 */
export function checkedFilesOf(analysis: Analysis, offered = offeredFixesOf(analysis)): CheckedFile[] {
  return analysis.files
    .filter((file) => !file.rendering && (!file.companion || analysis.byFile.get(file.path)?.length))
    .map((file) => ({
      path: file.path,
      kind: kindOf(file, analysis.layering),
      findings: (analysis.byFile.get(file.path) ?? []).map((finding) =>
        toFindingResult(finding, analysis, offered, (at) =>
          anchorOf(wholePlaceOf(at), file.parsed, file.read.kind === 'sql'),
        ),
      ),
      ms: Math.round((analysis.ms.get(file.path) ?? 0) * 1000) / 1000,
    }));
}

/** Returns the files of `checkedFilesOf`, with the notes and counts of the whole run. */
export function toCheckResult(analysis: Analysis, offered = offeredFixesOf(analysis)): CheckResult {
  const files = checkedFilesOf(analysis, offered);
  // A patch that an overlay applies has been checked in its cluster.
  const isApplied = (path: string) =>
    analysis.layering?.parts.has(path) &&
    analysis.layering.overlays.some(
      ({ sources, manifests, built }) => sources.includes(path) && manifests.size + built.deleted.length > 0,
    );
  const partPaths = new Set(
    analysis.clusters.flatMap(({ fragment, path }) =>
      fragment && !isApplied(path) ? writtenPath(path) : [],
    ),
  );
  const fragments = files.flatMap(({ path }) => (partPaths.has(path) ? path : []));
  const warnings = wholeClusters(analysis).flatMap((cluster) =>
    [...leftOutOf(cluster, analysis).map(({ reason }) => reason), ...listWarnings(cluster, analysis)].map(
      (note) => render(note, analysis.language),
    ),
  );
  warnings.push(...unrenderedNotes(analysis).map((note) => render(note, analysis.language)));
  const daysByPlan = new Map(
    [...analysis.plans].flatMap(([cluster, plan]) =>
      plan.asOf && !plan.hasNoFile && isAnswerable(cluster, analysis)
        ? [[plan.path, figureDaysOf(cluster, plan)]]
        : [],
    ),
  );
  const datedPlans = [...daysByPlan].map(([path, days]) => ({ path, ...days }));
  return {
    schema: 'regionwise/check/1',
    files,
    ...(warnings.length > 0 && { warnings }),
    ...(fragments.length > 0 && { fragments }),
    ...(datedPlans.length > 0 && { datedPlans }),
    summary: { files: files.length, ...countBySeverity(files), silenced: analysis.silenced, ms: 0 },
  };
}

/**
 * Returns a finding in the user's language, with ranges as in the Language Server Protocol. Only the fixes in `offered`
 * are listed.
 */
export function toFindingResult(
  finding: Finding,
  analysis: Analysis,
  offered = offeredEdits(fixesOf([finding]), analysis),
  anchorAt?: (at: Place) => string,
): FindingResult {
  const { code, severity, upstreamPath } = finding;
  const format = (message: Finding['message']) => render(message, analysis.language);
  // A baseline (a stored list of accepted findings) recognises a finding by two hashes. The fingerprint is a hash of
  // the message, and the anchor is a hash of the place.
  const hashesOf = ({ at, message }: Related) => ({
    fingerprint: fingerprint({ ...finding, message }),
    ...(anchorAt && { anchor: anchorAt(at) }),
  });
  return {
    code,
    severity,
    message: format(finding.message),
    range: rangeOf(finding.at, analysis),
    related: finding.related.map((related) => ({
      path: related.at.block.path,
      range: rangeOf(related.at, analysis),
      message: format(related.message),
      ...(related.isRepeat && { repeat: hashesOf(related) }),
    })),
    fixes: finding.fixes.flatMap((fix) => {
      const edits = offered.get(fix);
      return edits === undefined ? [] : toFixResult({ title: fix.title, safe: fix.safe, edits }, analysis);
    }),
    ...hashesOf(finding),
    ...(upstreamPath === undefined ? {} : { upstreamPath }),
  };
}

/** Returns a fix in the user's language, with its edits as ranges. The edits must have passed `checkEdits`. */
export function toFixResult({ title, safe, edits }: Fix, analysis: Analysis): FixResult {
  return {
    title: render(title, analysis.language),
    safe,
    edits: edits.map(({ at, newText }) => ({ path: at.block.path, range: rangeOf(at, analysis), newText })),
  };
}

/** Returns the line and column range of a place in the current text of its file. */
export function rangeOf(place: Place, analysis: Analysis): TextRange {
  const { from, to } = absolute(place);
  const lines = analysis.lines.get(place.block.path);
  const fileStart = { line: 0, character: 0 };
  return lines?.range(from, to) ?? { start: fileStart, end: fileStart };
}
