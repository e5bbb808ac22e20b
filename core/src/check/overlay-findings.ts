/** Moves the findings of overlays to the lines that the user wrote, and says which overlays a line of a base fails in. */

import { withFields } from '../base/collections/lazy-fields';
import { groupBy } from '../base/collections/maps';
import type { Finding, Fix } from '../base/findings/finding';
import { withoutSecrets } from '../base/findings/without-secrets';
import { message, type Template, tr } from '../base/messages/message';
import { writtenPath } from '../base/text/rendered-path';
import type { Place } from '../base/text/tree/node';
import { absolute } from '../base/text/tree/place';
import { build } from '../workspace/kustomize/build/build';
import { writtenPlaces } from '../workspace/kustomize/rendered-files';
import { folderOf, sameFolder } from '../workspace/paths';
import { borrowedPlanPath } from '../workspace/plans';
import type { AnalysedFile, Workspace } from '../workspace/workspace';
import { dependsOnTemplate } from './templates';

const fixIn = tr('{title}, only in {overlay}');

/** Returns the findings of Kustomize itself, and those in the plan files that overlays have from their bases. */
export function layerFindings({ layering, files, clusters, plans }: Workspace): Finding[] {
  if (layering === undefined) return [];
  const ofLayers = layering.layers.flatMap((layer) => {
    const { findings } = build(layer, layering.tree);
    // An overlay that renders nothing has no manifest, but its errors must still be reported with it.
    const manifest = files.find(({ rendering }) => rendering?.overlay.layer === layer)?.path ?? layer.path;
    return findings.map((one) => ({ ...one, manifest }));
  });
  const ofPlans = clusters.flatMap((cluster) => {
    const path = borrowedPlanPath({ cluster, plan: plans.get(cluster) });
    const findings = files.find((file) => file.path === path)?.read.findings ?? [];
    return findings.map((one) => ({ ...one, manifest: cluster.path }));
  });
  return [...ofLayers, ...ofPlans];
}

/** A finding in a user's file, with the manifest that it was found for. */
interface Placed {
  readonly finding: Finding;
  readonly manifest: AnalysedFile | undefined;
  readonly of: 'overlay' | 'base' | 'plain';
}

export interface WrittenFindings {
  readonly findings: readonly Finding[];
  /** The findings of requested overlays. They are reported even in a file that was not requested. */
  readonly requested: ReadonlySet<Finding>;
}

/**
 * Returns the findings at their places in the user's files. What only a base has becomes a note, because it is not deployed.
 * With `isForBase`, the question is about that base, so its findings stay as they are.
 */
export function inWrittenFiles(
  all: readonly Finding[],
  workspace: Workspace,
  isForBase: boolean,
): WrittenFindings {
  const { files, layering } = workspace;
  const requested = new Set<Finding>();
  if (layering === undefined) return { findings: all, requested };
  const byPath = new Map(files.map((file) => [file.path, file]));
  const deployed = files.filter(({ rendering }) => rendering?.isDeployed);
  const overlaysAbove = (path: string) => deployed.filter(({ rendering }) => rendering?.bases.includes(path));
  const placed = all.flatMap((finding): Placed[] => {
    const manifest = byPath.get(finding.manifest ?? finding.at.block.path);
    const { path = '', rendering } = manifest ?? {};
    const isBase = rendering ? !rendering.isDeployed : layering.bases.has(path);
    // A broken file or a slip is wrong wherever it is used.
    const isOfText =
      /^(?:yaml|json|regionwise|kustomize)\//.test(finding.code) || finding.replaces !== undefined;
    const isDropped = isBase && !isForBase && !isOfText && overlaysAbove(path).length > 0;
    const isOfLayer = finding.manifest !== undefined && finding.code.startsWith('kustomize/');
    const of = isDropped ? 'base' : rendering || isOfLayer ? 'overlay' : 'plain';
    return written(finding, byPath, files).map((one) => ({ finding: one, manifest, of }));
  });
  const codesOfOverlays = new Set(
    placed.flatMap(({ finding, of }) => (of === 'overlay' ? finding.code : [])),
  );
  const twins = groupBy(
    placed,
    ({ finding: { code, at } }) => `${code} ${absolute(at).from} ${at.block.path}`,
  );
  const findings = [...twins.values()].flatMap((group) => {
    const [ofOverlays, ofBases, plain] = (['overlay', 'base', 'plain'] as const).map((kind) =>
      group.filter(({ of }) => of === kind),
    ) as [Placed[], Placed[], Placed[]];
    const { code, at } = group[0].finding;
    const isShown = byPath.get(at.block.path)?.companion === false;
    if (ofOverlays.length === 0)
      return [
        ...plain.map(({ finding }) => finding),
        ...(codesOfOverlays.has(code) ? [] : ofBases.map(({ finding }) => asNote(finding))),
      ];
    // A mistake that all overlays have is mended in the base, if the user is working on that.
    const common = ofBases.find(({ manifest }) =>
      overlaysAbove(manifest?.path ?? '').every((one) => ofOverlays.some((other) => other.manifest === one)),
    );
    const isKnown = ({ finding }: Placed) =>
      isShown && plain.some((one) => textOf(one.finding) === textOf(finding));
    const visible = ofOverlays.filter((one) => !isKnown(one) && (isShown || !one.manifest?.companion));
    const joined = [...groupBy(visible, ({ finding }) => textOf(finding)).values()].map((equal) =>
      withOverlaysNamed(equal, isShown ? common?.finding : undefined),
    );
    for (const finding of joined) requested.add(finding);
    return [...joined, ...plain.map(({ finding }) => finding)];
  });
  return { findings, requested };
}

function textOf({ message: { args }, severity }: Finding): string {
  return `${severity} ${JSON.stringify(args)}`;
}

/** Moves a finding out of a rendered file. Only that file shows which of its values are placeholders or secrets. */
function written(
  finding: Finding,
  byPath: ReadonlyMap<string, AnalysedFile>,
  files: readonly AnalysedFile[],
): Finding[] {
  const file = byPath.get(finding.at.block.path);
  if (!file?.rendering && finding.manifest === undefined) return [finding];
  if (file?.rendering && dependsOnTemplate(file)(finding)) return [];
  const masked = file?.rendering ? withoutSecrets(finding, file.parsed) : finding;
  const moved = <One extends { readonly at: Place }>(one: One): One => {
    const [{ block, from, to }] = writtenPlaces(one.at, files);
    return { ...one, at: { block, from, to } };
  };
  return [{ ...moved(masked), related: masked.related.map(moved), renderedAt: finding.at }];
}

function asNote(finding: Finding): Finding {
  const { template, args } = finding.message;
  const note = tr('Only in the base, and in none of its overlays: {template}', { template });
  return {
    ...finding,
    severity: 'information',
    message: message(note, args),
    fixes: finding.fixes.map(unsafe),
  };
}

/** Joins the equal findings of several overlays. `inBase` is the same finding of their base, whose fixes mend them all. */
function withOverlaysNamed(
  [first, ...others]: readonly [Placed, ...Placed[]],
  inBase: Finding | undefined,
): Finding {
  const { finding, manifest } = first;
  const { path } = finding.at.block;
  const isOwn =
    manifest?.rendering?.overlay.ownFiles.includes(path) || sameFolder(path, manifest?.path ?? '');
  const isKustomizes = finding.code.startsWith('kustomize/');
  if ((isOwn && others.every((one) => one.manifest === manifest)) || isKustomizes) return finding;
  const byOverlay = groupBy(
    [first, ...others],
    (one) => folderOf(writtenPath(one.manifest?.path ?? '')) || '.',
  );
  // The names go into the template, because a baseline knows a finding by its arguments.
  const template: Template = tr('In {overlays}: {template}', {
    template: finding.message.template,
    overlays: [...byOverlay.keys()].join(', '),
  });
  const fixes =
    inBase?.fixes ??
    [...byOverlay].flatMap(([overlay, [one]]) =>
      one.finding.fixes
        .filter(
          (fix) =>
            fix.isDeferred ||
            fix.edits.every(({ at }) => sameFolder(at.block.path, one.manifest?.path ?? '')),
        )
        .map((fix) => withFields(unsafe(fix), { title: message(fixIn, { title: fix.title, overlay }) })),
    );
  return { ...finding, message: message(template, finding.message.args), fixes };
}

/** `check --fix` must not write a patch to hide a mistake of the base. */
function unsafe(fix: Fix): Fix {
  return withFields(fix, { safe: false });
}
