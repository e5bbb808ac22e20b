/** Records the total writes that were offered, accepted and refused, and which Region was hot. */

import { sum } from '../../base/collections/sum';
import type { SeriesPoint } from '../../model/results/simulation/writes-result';
import type { World } from '../pd/world';
import type { Costs } from './costs';
import type { SimulatedDisk } from './disk';
import type { Flows, RefusingLimit } from './flows';
import type { KeyRangeState } from './pieces';

/** A Region counts as busy enough to be hot only above this fraction of its maximum write rate. */
const harmlessShare = 0.02;

/**
 * A key range that had a hot Region. A Region is hot if it takes more writes than an average store, or refuses writes.
 */
export interface HotRange {
  readonly range: KeyRangeState;
  /** The store index of that Region's last leader. */
  readonly storeIndex: number;
  readonly seconds: number;
}

export class WriteRecord {
  /** The totals, in bytes of one copy before compression. */
  offered = 0;
  accepted = 0;
  inserted = 0;
  private readonly refused = new Map<RefusingLimit, number>();
  private readonly hotRanges = new Map<KeyRangeState, HotRange>();
  private writingSeconds = 0;
  /** The busiest store's share of the writes, integrated over `writingSeconds`. */
  private busiestShareSeconds = 0;

  constructor(
    private readonly world: World,
    private readonly disks: readonly SimulatedDisk[],
  ) {}

  /** Records flows that have lasted for `seconds`. */
  add(flows: Flows, seconds: number, costs: Costs): void {
    const { world } = this;
    this.offered += flows.offered * seconds;
    this.accepted += flows.accepted * seconds;
    for (const [limit, rate] of flows.refused)
      this.refused.set(limit, (this.refused.get(limit) ?? 0) + rate * seconds);
    if (flows.busiestRegion === undefined || flows.accepted === 0) return;
    this.writingSeconds += seconds;
    // `flows.leads` has, for each store, the rate of the writes to the Regions that it leads.
    this.busiestShareSeconds += (seconds * Math.max(...flows.leads)) / flows.accepted;
    const { piece, rate } = flows.busiestRegion;
    const { range } = piece;
    const storeCount = this.disks.filter(
      ({ isTikv, storeIndex }) => isTikv && world.peersOn(storeIndex) > 0,
    ).length;
    const isHot =
      flows.refused.has('hot-region') ||
      (rate * Math.max(2, storeCount) > flows.accepted &&
        rate > harmlessShare * costs.regionCeiling(range.part.entryBytes));
    if (!isHot) return;
    const storeIndex = flows.busiestStoreIndex;
    this.hotRanges.set(range, {
      range,
      storeIndex,
      seconds: (this.hotRanges.get(range)?.seconds ?? 0) + seconds,
    });
  }

  /** The limit that refused the most writes, or null. */
  get limit(): RefusingLimit | null {
    const [largest] = [...this.refused].sort(([, a], [, b]) => b - a);
    return largest !== undefined && largest[1] > 0 ? largest[0] : null;
  }

  /**
   * The range that was hot the longest. It is reported only in two cases: it was hot for at least half of
   * `writingSeconds`, or hot Regions were the main cause of refused writes.
   */
  get hot(): HotRange | undefined {
    const [longest] = [...this.hotRanges.values()].sort((a, b) => b.seconds - a.seconds);
    return longest && (longest.seconds >= this.writingSeconds / 2 || this.limit === 'hot-region')
      ? longest
      : undefined;
  }

  /** The share of the writes that the busiest store leads, averaged over time. */
  get meanBusiestShare(): number {
    return this.busiestShareSeconds / (this.writingSeconds || 1);
  }

  /** Returns one point of the result's time series, for the current state and these write rates. */
  point({ offered, accepted, leads }: Flows): Omit<SeriesPoint, 'tMs'> {
    const { world } = this;
    const tikvDisks = this.disks.filter(({ isTikv, storeIndex }) => isTikv && world.peersOn(storeIndex) > 0);
    const shares = Array.from(leads, (rate) => Math.round((1000 * rate) / (accepted || 1)) / 1000);
    return {
      regions: Math.round(world.totalWeight * world.weight),
      usedBytes: Math.round(sum(tikvDisks.map(({ storeIndex }) => world.figuresOf(storeIndex).usedBytes))),
      fullest: Math.max(0, ...tikvDisks.map(({ fill }) => fill)),
      offered: Math.round(offered),
      written: Math.round(accepted),
      hottest: Math.max(0, ...shares),
      leads: shares,
      backlogBytes: Math.round(Math.max(0, ...tikvDisks.map(({ compaction }) => compaction.backlogBytes))),
    };
  }
}
