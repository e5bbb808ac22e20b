/** The background job behind the hint on the last edited line. */

import type { Analysis } from '#core/check';
import { type EditEffect, editEffect } from '#core/commands';
import { clusterId } from '#core/input';
import { type InputFile, isAnswerable, type OpenedCluster, openWorkspace } from '#core/workspace';
import { fileHasSyntaxError } from '../../documents/syntax-error';
import { checkedCacheKey } from '../cache-key';
import { clustersOfDocument } from '../document-clusters';
import type { JobParams } from '../job-params';

export interface EditHintParams extends JobParams {
  /** The files other than the document. They are the same on both sides, so the hint is about the document alone. */
  readonly others: readonly InputFile[];
  /** The document with the text that it is compared with. */
  readonly baseline: InputFile;
  /** The document's text before the user began to edit the line, and its current text. */
  readonly earlierText: string;
  readonly text: string;
}

/** The day is a part of the cache key, because the plans are aged to it. */
type DatedParams = EditHintParams & { readonly day: string | undefined };

/** The effect on each cluster, by its id. */
type Effects = ReadonlyMap<string, EditEffect | undefined>;

interface HintedEffect extends EditEffect {
  /** True if the text is compared with the earlier text, and not with the baseline. */
  readonly isSinceEarlier?: boolean;
}

interface Baseline {
  readonly key: string;
  readonly clusters: readonly OpenedCluster[];
  known: ReadonlyMap<string, Effects>;
}

/** The clusters of the latest baseline, and the effects of the last two texts. Each keystroke needs them again. */
let latest: Baseline | undefined;

/** Returns the effect of the last edit. A baseline without a cluster, as of a new file, gives way to the earlier text. */
export function* editHint(
  { today: day }: Analysis,
  params: EditHintParams,
): Generator<unknown, HintedEffect | null> {
  const { earlierText, text, ...sides } = { ...params, day };
  const isOfNewFile = baselineOf(sides).clusters.length === 0;
  const baseline = isOfNewFile ? { ...sides.baseline, text: earlierText } : sides.baseline;
  const effect = yield* newEffect({ ...params, day, baseline });
  return effect && { isSinceEarlier: isOfNewFile, ...effect };
}

function baselineOf(sides: Omit<DatedParams, 'earlierText' | 'text'>): Baseline {
  const key = JSON.stringify(sides);
  if (latest?.key === key) return latest;
  const opened = {
    key,
    clusters: clustersIn([sides.baseline, ...sides.others], sides),
    known: new Map(),
  };
  if (opened.clusters.length > 0) latest = opened;
  return opened;
}

/** Returns the effect of the text against its baseline. Returns null if there is none, or if the earlier text had it too. */
function* newEffect({ earlierText, text, ...sides }: DatedParams): Generator<unknown, HintedEffect | null> {
  const { day, language, others, baseline } = sides;
  const cache = baselineOf(sides);
  // Dumps describe the baseline. If the cluster has drifted from it, even an unchanged text has an effect.
  const withoutDumps = others.filter(({ state: isDump }) => !isDump);
  function* effectsOf(ownText: string): Generator<unknown, Effects> {
    const effects = new Map<string, EditEffect | undefined>();
    if (ownText === baseline.text && withoutDumps.length === others.length) return effects;
    yield;
    for (const edited of clustersIn([{ ...baseline, text: ownText }, ...withoutDumps], sides)) {
      const id = clusterId(edited.cluster);
      const today = cache.clusters.find(({ cluster }) => clusterId(cluster) === id);
      effects.set(id, today && (yield* editEffect(today, edited, language, day)));
    }
    return effects;
  }
  const [before = [], after = []] = [earlierText, text].map((ownText) =>
    clustersIn([{ ...baseline, text: ownText }, ...withoutDumps], sides),
  );
  const meaningOf = (clusters: readonly OpenedCluster[]) =>
    clusters.map(({ cluster, workspace }) => checkedCacheKey(cluster, workspace, {})).join();
  if (meaningOf(before) === meaningOf(after)) return null;
  const earlier = cache.known.get(earlierText) ?? (yield* effectsOf(earlierText));
  const now = cache.known.get(text) ?? (yield* effectsOf(text));
  cache.known = new Map([
    [earlierText, earlier],
    [text, now],
  ]);
  for (const [id, effect] of now) {
    if (effect === undefined) continue;
    if (effect.differences.join() !== earlier.get(id)?.differences.join()) return effect;
    // It is news that a further node adds nothing.
    const [was, is] = [before, after].map((all) => all.find(({ cluster }) => clusterId(cluster) === id));
    if (!was || !is || is.cluster.instances.length <= was.cluster.instances.length) continue;
    const ofNode = yield* editEffect(was, is, language, day);
    if (ofNode) return { ...ofNode, isSinceEarlier: true };
  }
  return null;
}

/** Returns the whole clusters of a document. The files are parsed anew, because a keystroke changes the worker's own trees. */
function clustersIn(
  files: readonly InputFile[],
  { path, day }: Pick<DatedParams, 'path' | 'day'>,
): OpenedCluster[] {
  const workspace = openWorkspace(files, { today: day });
  if (workspace.files.some((file) => file.path === path && fileHasSyntaxError(file))) return [];
  return clustersOfDocument(workspace, path)
    .filter((cluster) => isAnswerable(cluster, workspace))
    .map((cluster) => ({ workspace, cluster, plan: workspace.plans.get(cluster) }));
}
