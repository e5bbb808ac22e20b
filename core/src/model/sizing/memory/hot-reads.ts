/** Decides which copies serve reads, and how many reads go to the disks. */

import { constantExpression } from '../../../engines/formula/formula';
import type { Override } from '../../../engines/formula/sheet';
import { asksForClosest, replicaReadOf } from '../../network/replica-reads';
import { sources } from '../assumptions';
import type { Subject } from '../subject';

/** Returns how many copies of a Region serve reads. Source: TiDB documentation, follower-read. */
export function copiesServingReads({ network, copies }: Subject): number {
  const replicaRead = replicaReadOf(network);
  if (replicaRead === 'follower') return Math.max(1, copies - 1);
  return replicaRead === 'leader-and-follower' || asksForClosest(replicaRead) ? copies : 1;
}

/** Returns the overrides that follow from `workload.hotData` and `observed.cacheHitRate`. */
export function hotReadOverrides(subject: Subject): Override[] {
  const expression = hotMissExpression(subject, 'block_caches', 'data');
  return [
    ...(expression === undefined ? [] : [{ name: 'hot_miss_share', expression, source: sources.plan }]),
    ...measuredMisses(subject),
  ];
}

/** Returns the share of the hot data that these caches cannot hold. Undefined without `workload.hotData`. */
function hotMissExpression(subject: Subject, caches: string, data: string): string | undefined {
  const hotData = subject.plan?.workload.hotData;
  if (!hotData?.value.mid) return undefined;
  const { dimension, mid } = hotData.value;
  const hotBytes = dimension === 'share' ? `${data} * ${mid}` : `min(${data}, ${mid} B)`;
  const cachedBytes = `${hotBytes} * ${copiesServingReads(subject)}`;
  return `max(1 - ${caches} * data_block_share / (${cachedBytes}), 0)`;
}

/**
 * Returns the override for a measured hit rate. Other caches or data follow the model from the measured point. If the
 * model expects fewer misses there, the measured ones fall in proportion. If it expects more, its increase is added,
 * because a proportion of almost no misses would hide that the hot data stops fitting.
 */
function measuredMisses(subject: Subject): Override[] {
  const { plan, measured, measuredOn, workload } = subject;
  const hits = plan?.observed.cacheHitRate?.value;
  if (hits === undefined) return [];
  const override = { name: 'miss_share', source: sources.measured };
  const missed = (share: number) => Number((1 - share).toFixed(6));
  const misses = { low: missed(hits.high), mid: missed(hits.mid), high: missed(hits.low) };
  if (!workload.knowsData) return [{ ...override, expression: constantExpression(misses) }];
  // If the caches were unknown at the time, they are taken to have had the size that they have now.
  const caches = measuredOn.cacheBytes === undefined ? 'block_caches' : `${measuredOn.cacheBytes} B`;
  const data = measured.dataFactor === undefined ? 'data' : `(data / ${measured.dataFactor})`;
  const hotMisses = hotMissExpression(subject, caches, data) ?? 'hot_miss_share';
  const then = `cold_share * max(1 - ${caches} / ${data}, 0) + (1 - cold_share) * ${hotMisses}`;
  const [now, before] = ['modelled_miss_share', 'earlier_miss_share'];
  const at = (share: number) =>
    `${now} < ${before} ? ${share} * ${now} / ${before} : min(${share} + ${now} - ${before}, 1)`;
  const { low, mid, high } = misses;
  return [
    { name: before, expression: then, source: sources.measured },
    { ...override, expression: low === high ? at(mid) : { low: at(low), mid: at(mid), high: at(high) } },
  ];
}
