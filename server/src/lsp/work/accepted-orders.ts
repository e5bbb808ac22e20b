import type { Analysis } from '#core/check';
import { lensRaisedOrders, type RaisedOrder } from '#core/editor';
import { unanswerable } from '#core/workspace';
import { answerCacheKey } from './cache-key';
import { clustersOfDocument } from './document-clusters';
import type { JobParams } from './job-params';
import { LruCache } from './lru-cache';

const orderCache = new LruCache<RaisedOrder[]>(8);

/** Returns the orders whose count by the middle estimates is unlikely to last, by the name of their cluster. */
export function* raisedOrders(
  analysis: Analysis,
  { path }: JobParams,
): Generator<unknown, Record<string, RaisedOrder[]>> {
  const countsByCluster: [string, RaisedOrder[]][] = [];
  for (const cluster of clustersOfDocument(analysis, path)) {
    const plan = analysis.plans.get(cluster);
    if (cluster.fragment || unanswerable(cluster, analysis) !== undefined) continue;
    const counts = yield* orderCache.getOrCompute(answerCacheKey(cluster, plan, {}), function* () {
      // Let other jobs run before this slow step.
      yield;
      return lensRaisedOrders(cluster, plan);
    });
    if (counts.length > 0) countsByCluster.push([cluster.name, counts]);
  }
  return Object.fromEntries(countsByCluster);
}
