import type { Analysis } from '#core/check';
import { type LensSafeCount, lensSafeCounts } from '#core/editor';
import { unanswerable } from '#core/workspace';
import { answerCacheKey } from './cache-key';
import { clustersOfDocument } from './document-clusters';
import type { JobParams } from './job-params';
import { LruCache } from './lru-cache';

const safeCountCache = new LruCache<LensSafeCount[]>(8);

/**
 * Returns the safe counts of each cluster, by the cluster's name. A safe count is a number of nodes of one component
 * that is enough in most futures. A safe count is listed only if it exceeds the count for the middle outlook.
 */
export function* safeCounts(
  analysis: Analysis,
  { path }: JobParams,
): Generator<unknown, Record<string, LensSafeCount[]>> {
  const countsByCluster: [string, LensSafeCount[]][] = [];
  for (const cluster of clustersOfDocument(analysis, path)) {
    const plan = analysis.plans.get(cluster);
    if (cluster.fragment || unanswerable(cluster, analysis) !== undefined) continue;
    const counts = yield* safeCountCache.getOrCompute(answerCacheKey(cluster, plan, {}), function* () {
      // Let other jobs run before this slow step.
      yield;
      return lensSafeCounts(cluster, plan);
    });
    if (counts.length > 0) countsByCluster.push([cluster.name, counts]);
  }
  return Object.fromEntries(countsByCluster);
}
