import type { Analysis } from '#core/check';
import { type AcceptedOrder, lensAcceptedOrders } from '#core/editor';
import { unanswerable } from '#core/workspace';
import { answerCacheKey } from './cache-key';
import { clustersOfDocument } from './document-clusters';
import type { JobParams } from './job-params';
import { LruCache } from './lru-cache';

const orderCache = new LruCache<AcceptedOrder[]>(8);

/** Returns the accepted orders whose verdict is too slow for the first lenses, by the name of their cluster. */
export function* acceptedOrders(
  analysis: Analysis,
  { path }: JobParams,
): Generator<unknown, Record<string, AcceptedOrder[]>> {
  const countsByCluster: [string, AcceptedOrder[]][] = [];
  for (const cluster of clustersOfDocument(analysis, path)) {
    const plan = analysis.plans.get(cluster);
    if (cluster.fragment || unanswerable(cluster, analysis) !== undefined) continue;
    const counts = yield* orderCache.getOrCompute(answerCacheKey(cluster, plan, {}), function* () {
      // Let other jobs run before this slow step.
      yield;
      return lensAcceptedOrders(cluster, plan);
    });
    if (counts.length > 0) countsByCluster.push([cluster.name, counts]);
  }
  return Object.fromEntries(countsByCluster);
}
