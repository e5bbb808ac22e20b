/** Decides which copies serve reads, and how many reads of the hot data go to the disks. */

import type { Override } from '../../../engines/formula/sheet';
import { sources } from '../assumptions';
import type { Subject } from '../subject';

/** Returns how many copies of a Region serve reads. Source: TiDB documentation, follower-read. */
export function copiesServingReads(replicaRead: string | undefined, copies: number): number {
  if (replicaRead === 'follower') return Math.max(1, copies - 1);
  return replicaRead === 'leader-and-follower' || replicaRead?.startsWith('closest') ? copies : 1;
}

/** Returns the override for the hot data that the block caches cannot hold. Empty without `workload.hotData`. */
export function hotReadOverrides({ plan, copies }: Subject): Override[] {
  const { hotData, replicaRead } = plan?.workload ?? {};
  if (!hotData?.value.mid) return [];
  const { dimension, mid } = hotData.value;
  const hotBytes = dimension === 'share' ? `data * ${mid}` : `min(data, ${mid} B)`;
  const cachedBytes = `${hotBytes} * ${copiesServingReads(replicaRead?.value, copies)}`;
  const expression = `max(1 - block_caches * data_block_share / (${cachedBytes}), 0)`;
  return [{ name: 'hot_miss_share', expression, source: sources.plan }];
}
