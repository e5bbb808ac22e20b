/** Records the total writes that were offered, accepted and refused, and which Region was hot. */

import { sum } from '../../base/collections/sum';
import type { SeriesPoint } from '../../model/results/writes-result';
import type { World } from '../pd/world';
import type { Costs } from './costs';
import type { Disk } from './disk';
import type { Cause, Flows } from './flows';
import type { Range } from './pieces';

/** A Region below this share of its write ceiling is never reported as hot, however uneven the writes are. */
const harmlessShare = 0.02;

/** A key range with one Region that took more than a store's share of all writes. */
export interface HotRange {
  readonly range: Range;
  /** The store index of that Region's last leader. */
  readonly place: number;
  readonly seconds: number;
}

export class WriteRecord {
  /** The totals, in bytes of one copy before compression. */
  offered = 0;
  accepted = 0;
  inserted = 0;
  private readonly refused = new Map<Cause, number>();
  private readonly hotRanges = new Map<Range, HotRange>();
  private writingSeconds = 0;
  /** The busiest store's share of the writes, integrated over `writingSeconds`. */
  private hottestSeconds = 0;

  constructor(
    private readonly world: World,
    private readonly disks: readonly Disk[],
  ) {}

  /** Records flows that have lasted for `seconds`. */
  add(flows: Flows, seconds: number, costs: Costs): void {
    const { world } = this;
    this.offered += flows.offered * seconds;
    this.accepted += flows.accepted * seconds;
    for (const [limit, rate] of flows.refused)
      this.refused.set(limit, (this.refused.get(limit) ?? 0) + rate * seconds);
    if (flows.top === undefined || flows.accepted === 0) return;
    this.writingSeconds += seconds;
    this.hottestSeconds += (seconds * Math.max(...flows.leads)) / flows.accepted;
    const { piece, rate } = flows.top;
    const { range } = piece;
    const stores = this.disks.filter(({ isTikv, place }) => isTikv && world.peersOn(place) > 0).length;
    const isHot =
      flows.refused.has('hot-region') ||
      (rate * Math.max(2, stores) > flows.accepted &&
        rate > harmlessShare * costs.regionCeiling(range.part.entryBytes));
    if (!isHot) return;
    const storeIndex = flows.topPlace;
    this.hotRanges.set(range, {
      range,
      place: storeIndex,
      seconds: (this.hotRanges.get(range)?.seconds ?? 0) + seconds,
    });
  }

  /** The limit that refused the most writes, or null. */
  get limit(): Cause | null {
    const [most] = [...this.refused].sort(([, a], [, b]) => b - a);
    return most !== undefined && most[1] > 0 ? most[0] : null;
  }

  /** The range that was hot the longest, if that was half of the time with writes or hot Regions were the main limit. */
  get hot(): HotRange | undefined {
    const [most] = [...this.hotRanges.values()].sort((a, b) => b.seconds - a.seconds);
    return most && (most.seconds >= this.writingSeconds / 2 || this.limit === 'hot-region')
      ? most
      : undefined;
  }

  /** The share of the writes that the busiest store leads, averaged over time. */
  get meanHottest(): number {
    return this.hottestSeconds / (this.writingSeconds || 1);
  }

  /** Returns a point of the series for the current state and these flows. */
  point({ offered, accepted, leads }: Flows): Omit<SeriesPoint, 'tMs'> {
    const { world } = this;
    const tikv = this.disks.filter(({ isTikv, place }) => isTikv && world.peersOn(place) > 0);
    const shares = Array.from(leads, (rate) => Math.round((1000 * rate) / (accepted || 1)) / 1000);
    return {
      regions: Math.round(world.totalWeight * world.weight),
      usedBytes: Math.round(sum(tikv.map(({ place }) => world.momentOf(place).usedBytes))),
      fullest: Math.max(0, ...tikv.map(({ fill }) => fill)),
      offered: Math.round(offered),
      written: Math.round(accepted),
      hottest: Math.max(0, ...shares),
      leads: shares,
      backlogBytes: Math.round(Math.max(0, ...tikv.map(({ compaction }) => compaction.backlogBytes))),
    };
  }
}
