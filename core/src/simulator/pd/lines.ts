/** Schedules the snapshots on the links between sites. All stores at the ends of a link share its bandwidth. */

import { sum } from '../../base/collections/sum';
import type { Description } from '../../model/description/describe';
import { type Lane, lanesOf } from '../../model/network/lanes';

/** A snapshot from one store to another, by their indexes. */
export interface SnapshotTransfer {
  readonly sender: number;
  readonly target: number;
  readonly bytes: number;
}

export class Lines {
  private readonly lanes: readonly Lane[];
  /** The time from which each lane is free. */
  private readonly freeFromMs: Float64Array;

  constructor({ stores, network }: Description) {
    this.lanes = lanesOf(
      stores.map(({ node }) => node),
      network,
    );
    this.freeFromMs = new Float64Array(this.lanes.length);
  }

  /** Queues a snapshot on its lanes. Returns when it can start, and how long it takes. Both are 0 if no link limits it. */
  send({ sender, target, bytes }: SnapshotTransfer, nowMs: number): { fromMs: number; ms: number } {
    const slot = { fromMs: 0, ms: 0 };
    for (const [index, { carries, bandwidth }] of this.lanes.entries()) {
      if (!carries(sender, target)) continue;
      const [fromMs, ms] = [Math.max(nowMs, this.freeFromMs[index] ?? 0), (1000 * bytes) / bandwidth];
      this.freeFromMs[index] = fromMs + ms;
      if (fromMs + ms > slot.fromMs + slot.ms) [slot.fromMs, slot.ms] = [fromMs, ms];
    }
    return slot;
  }

  /** Returns the lane that these snapshots keep busy longest, with that time. */
  busiestFor(snapshots: readonly SnapshotTransfer[]): { lane: Lane; busyMs: number } | undefined {
    const bytesOn = ({ carries }: Lane) =>
      sum(snapshots.map(({ sender, target, bytes }) => (carries(sender, target) ? bytes : 0)));
    return this.lanes
      .map((lane) => ({ lane, busyMs: (1000 * bytesOn(lane)) / lane.bandwidth }))
      .sort((a, b) => b.busyMs - a.busyMs)[0];
  }

  /**
   * Returns the bytes a second that the links allow a store, while it catches up together with the stores `targets`.
   * `leaders` has the number of leaders on each store.
   */
  catchUpRate(target: number, targets: readonly number[], leaders: readonly number[]): number {
    const rates = this.lanes.map(({ carries, bandwidth }) => {
      const leadersFor = (one: number) =>
        sum(leaders.map((count, sender) => (carries(sender, one) ? count : 0)));
      return leadersFor(target) > 0
        ? (bandwidth * sum(leaders)) / sum(targets.map(leadersFor))
        : Number.POSITIVE_INFINITY;
    });
    return Math.min(...rates);
  }
}
