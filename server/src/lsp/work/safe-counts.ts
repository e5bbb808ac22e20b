import type { Analysis } from '#core/check';
import { type LensSafeCount, lensSafeCounts } from '#core/editor';
import { unanswerable } from '#core/workspace';
import type { Asked } from './asked';
import { basisOf } from './basis';
import { LruCache } from './lru-cache';
import { subjectsOf } from './subjects';

const counted = new LruCache<LensSafeCount[]>(8);

/** Returns the safe node counts that differ from the mid estimates, by the name of their cluster. */
export function* safeCounts(
  analysis: Analysis,
  { path }: Asked,
): Generator<unknown, Record<string, LensSafeCount[]>> {
  const found: [string, LensSafeCount[]][] = [];
  for (const cluster of subjectsOf(analysis, path)) {
    const plan = analysis.plans.get(cluster);
    if (cluster.fragment || unanswerable(cluster, analysis) !== undefined) continue;
    const own = yield* counted.answer(basisOf(cluster, plan, {}), function* () {
      yield;
      return lensSafeCounts(cluster, plan);
    });
    if (own.length > 0) found.push([cluster.name, own]);
  }
  return Object.fromEntries(found);
}
