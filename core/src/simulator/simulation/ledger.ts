/**
 * Records the results of the repair: the new copies, the stores that filled up, and a curve of the progress. PD moves
 * each copy with an operator. An operator takes time, but the simulated `World` shows its whole effect from its start.
 */
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import type { Region } from '../../engines/placement/model/region';
import type { AppliedOperator } from '../pd/patrol';
import { copiesAtStart, copiesByRules } from '../pd/wanted-copies';
import type { World } from '../pd/world';
import { CurveRecorder, type RepairSample } from './curve';

/**
 * The totals of a repair. Times are in ms from the failure. `regions` is scaled up from the sample to the whole
 * cluster.
 */
export interface RepairTotals {
  readonly startsMs: number | undefined;
  readonly endsMs: number | undefined;
  /** True if the repair ended because the stores came back with the replicas that were still missing. */
  readonly endsByReturn: boolean;
  readonly regions: number;
  readonly bytes: number;
}

type Figures = Omit<RepairSample, 'tMs'>;

/** An applied operator, and its Region before the operator ran. */
interface OperatorRecord {
  readonly before: Region;
  readonly applied: AppliedOperator;
}

const roundingError = 1e-12;

/** Rounds a share near or beyond 0 or 1 to that bound. Adding and subtracting weights leaves floating-point errors. */
function boundedShare(share: number): number {
  if (share < roundingError) return 0;
  return share > 1 - roundingError ? 1 : share;
}

export class Ledger {
  /** For each store index, the time at which it crossed the low-space threshold. NaN if it did not. */
  readonly fullAtMs: Float64Array;
  /** The copies that replaced missing ones. */
  readonly repairs: AppliedOperator[] = [];
  private readonly curve = new CurveRecorder<Figures>();
  /** The target number of copies of each Region, by its id minus 1. */
  private readonly targetCopies: number[];
  /** The operators that may still be running. `recount` drops those that have ended. */
  private underWay: OperatorRecord[] = [];
  private startsMs: number | undefined;
  private endsMs: number | undefined;
  private endsByReturn = false;
  /** The index in `repairs` of the first copy since the Regions last had all their replicas. */
  private firstOpenRepair = 0;
  /** The parts of simulated copies that were not moved, because a return ended the repair. */
  private readonly unmoved = { regions: 0, bytes: 0 };
  /** The number of simulated Regions that lack a copy, and their total weight in the sample. */
  private lackingCount = 0;
  private lackingWeight = 0;

  constructor(private readonly world: World) {
    this.fullAtMs = new Float64Array(world.alive.length).fill(Number.NaN);
    for (const storeIndex of world.alive.keys()) {
      // A store that was already full gets an infinite time, so that it is not reported as filling up.
      if (world.isFull(storeIndex)) this.fullAtMs[storeIndex] = Number.POSITIVE_INFINITY;
    }
    this.targetCopies = world.regions.map((region) => copiesAtStart(world, region));
  }

  /** Counts the missing copies again, after stores have failed or come back. */
  recount(): void {
    const { nowMs } = this.world;
    const wasLacking = this.lackingCount > 0 || (this.endsMs ?? 0) > nowMs;
    this.countMissing();
    this.underWay = this.underWay.filter(({ applied }) => applied.toMs > nowMs);
    if (!wasLacking) this.firstOpenRepair = this.repairs.length;
    else if (this.figuresAt(nowMs).underReplicated === 0) this.endRepairAt(nowMs);
    this.curve.amend(nowMs, ({ tMs }) => this.figuresAt(tMs));
    this.curve.pin({ tMs: nowMs, ...this.figuresAt(nowMs) });
  }

  /** Gives a new Region the same target number of copies as its parent. Returns true if it lacks a copy. */
  inherit(id: number, parentId: number): boolean {
    this.targetCopies[id - 1] = this.targetCopies[parentId - 1] ?? 0;
    const region = this.world.regions[id - 1];
    return region !== undefined && this.lacks(region) === 1;
  }

  /** Updates the records after writes have changed the sizes of Regions and the fill of the disks. */
  followWrites(): void {
    const { world } = this;
    if (this.lackingCount > 0) this.countMissing();
    for (const storeIndex of world.alive.keys())
      if (Number.isNaN(this.fullAtMs[storeIndex]) && world.isFull(storeIndex))
        this.fullAtMs[storeIndex] = world.nowMs;
    this.curve.offer(world.nowMs, () => this.currentFigures());
  }

  /** Updates the target number of copies of each Region whose rules have changed since the view `before`. */
  followRules(before: ClusterView): void {
    for (const region of this.world.regions) {
      const copies = copiesByRules(this.world.now, region);
      if (copies !== copiesByRules(before, region)) this.targetCopies[region.id - 1] = copies;
    }
  }

  /** The share of the Regions that have fewer copies than their target. */
  get missingShare(): number {
    return this.lackingCount === 0 ? 0 : boundedShare(this.lackingWeight / this.world.totalWeight);
  }

  /**
   * Records an applied operator. `isRepair` is false for a scheduler's move, which does not count as repair even if
   * it restores a copy.
   */
  note(before: Region, applied: AppliedOperator, isRepair: boolean): void {
    const { after, target, fromMs, toMs } = applied;
    const { world } = this;
    const lackingChange = this.lacks(after) - this.lacks(before);
    this.lackingCount += lackingChange;
    this.lackingWeight += lackingChange * world.weightOf(after.id);
    const record = { before, applied };
    this.underWay.push(record);
    // The curve may already have points later than this operator's end, because operators end out of order if a sending
    // store is busy. Add this operator's effect to those points.
    this.curve.amend(toMs, (figures) => this.withOperators(figures, [record], 1));
    // `target` is the index of the store that receives a copy, and is negative if there is none.
    if (isRepair && target >= 0 && world.liveCopiesOf(after) > world.liveCopiesOf(before)) {
      this.repairs.push(applied);
      this.endsByReturn = false;
      this.startsMs = Math.min(this.startsMs ?? fromMs, fromMs);
      this.endsMs = Math.max(this.endsMs ?? toMs, toMs);
      if (this.lackingCount === 0) this.curve.pin({ tMs: this.endsMs, ...this.currentFigures() });
    }
    if (target >= 0 && Number.isNaN(this.fullAtMs[target]) && world.isFull(target))
      this.fullAtMs[target] = toMs;
    this.curve.offer(toMs, () => this.currentFigures());
  }

  outcome(): RepairTotals {
    const { startsMs, endsMs, endsByReturn, repairs, world, unmoved } = this;
    const [regions, bytes] = [world.regionsOf(repairs), world.bytesOf(repairs)];
    return {
      startsMs,
      endsMs,
      endsByReturn,
      regions: regions - unmoved.regions,
      bytes: bytes - unmoved.bytes,
    };
  }

  /** Returns the Regions that have a leader and fewer copies than their target. */
  lacking(): readonly Region[] {
    return this.world.regions.filter((region) => region.leader !== null && this.lacks(region) === 1);
  }

  finish(): readonly RepairSample[] {
    return this.curve.finish(this.world.nowMs, () => this.currentFigures());
  }

  /**
   * Ends the repair because no replica is missing any more. A simulated copy stands for many, which real stores receive
   * one after another. Those that were still to come do not count.
   */
  private endRepairAt(nowMs: number): void {
    const copies = this.repairs.slice(this.firstOpenRepair);
    if (copies.length === 0) return;
    for (const copy of copies) {
      const [fromMs, toMs] = copy.paced && copy.paced[1] > copy.toMs ? copy.paced : [copy.fromMs, copy.toMs];
      const left = boundedShare((toMs - nowMs) / (toMs - fromMs));
      this.unmoved.regions += left * this.world.regionsOf([copy]);
      this.unmoved.bytes += Math.round(left * this.world.bytesOf([copy]));
    }
    [this.endsMs, this.endsByReturn, this.firstOpenRepair] = [nowMs, true, this.repairs.length];
  }

  /** Returns the figures at `tMs`, by reverting the operators that end later. */
  private figuresAt(tMs: number): Figures {
    const later = this.underWay.filter(({ applied }) => applied.toMs > tMs);
    return this.withOperators(this.currentFigures(), later, -1);
  }

  /** Returns the figures with these operators applied (1) or reverted (-1). */
  private withOperators(figures: Figures, operators: readonly OperatorRecord[], sign: 1 | -1): Figures {
    const { world } = this;
    const usedBytes = [...figures.usedBytes];
    const add = (storeIndex: number, copies: number) => {
      if (storeIndex >= 0)
        usedBytes[storeIndex] = Math.max(
          0,
          (usedBytes[storeIndex] ?? 0) + world.diskBytesAt(storeIndex) * copies,
        );
    };
    let share = figures.underReplicated;
    for (const { before, applied } of operators) {
      const lackingChange = this.lacks(applied.after) - this.lacks(before);
      share += (sign * lackingChange * world.weightOf(before.id)) / world.totalWeight;
      add(applied.target, sign * applied.size.bytes);
      add(applied.source, -sign * applied.size.bytes);
    }
    return { underReplicated: boundedShare(share), usedBytes };
  }

  private countMissing(): void {
    [this.lackingCount, this.lackingWeight] = [0, 0];
    for (const region of this.world.regions) {
      if (this.lacks(region) === 0) continue;
      this.lackingCount++;
      this.lackingWeight += this.world.weightOf(region.id);
    }
  }

  private lacks(region: Region): 0 | 1 {
    return this.world.liveCopiesOf(region) < (this.targetCopies[region.id - 1] ?? 0) ? 1 : 0;
  }

  /** Returns the current figures for a point of the curve. */
  private currentFigures(): Figures {
    const { world } = this;
    return {
      underReplicated: this.missingShare,
      usedBytes: Array.from(world.alive, (_, storeIndex) => world.space.takenBytes(storeIndex)),
    };
  }
}
