/** Records the results of the repair: the new copies, the stores that filled up, and a curve of the progress. */
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import type { Region } from '../../engines/placement/model/region';
import type { Done } from '../pd/patrol';
import type { World } from '../pd/world';
import { Curve, type Sample } from './curve';

/** The totals of a repair. Times are in ms from the failure, and `regions` counts real Regions. */
export interface RepairOutcome {
  readonly startsMs: number | undefined;
  readonly endsMs: number | undefined;
  readonly regions: number;
  readonly bytes: number;
}

type Figures = Omit<Sample, 'tMs'>;

/** A completed operator, and its Region before the operator ran. */
interface Noted {
  readonly before: Region;
  readonly done: Done;
}

/** The rounding error that can remain after all parts are subtracted from a share. */
const roundingError = 1e-12;

export class Ledger {
  /** For each store index, the time at which it crossed the low-space threshold. NaN if it did not. */
  readonly fullAtMs: Float64Array;
  /** The copies that replaced missing ones. */
  readonly made: Done[] = [];
  private readonly curve = new Curve<Figures>();
  private readonly wanted: number[];
  /** The operators that had not ended at the last recount, and all operators since. */
  private underWay: Noted[] = [];
  private startsMs: number | undefined;
  private endsMs: number | undefined;
  /** The number of simulated Regions that lack a copy, and their total weight. */
  private missing = 0;
  private missingWeight = 0;

  constructor(private readonly world: World) {
    this.fullAtMs = new Float64Array(world.alive.length).fill(Number.NaN);
    for (const storeIndex of world.alive.keys()) {
      // A store that was already full must not be reported as filling up.
      if (world.isFull(storeIndex)) this.fullAtMs[storeIndex] = Number.POSITIVE_INFINITY;
    }
    this.wanted = world.regions.map((region) => copiesAtStart(world, region));
  }

  /** Counts the missing copies again, after stores have failed or come back. */
  recount(): void {
    const { nowMs } = this.world;
    this.countMissing();
    this.underWay = this.underWay.filter(({ done }) => done.toMs > nowMs);
    this.curve.amend(nowMs, ({ tMs }) => this.sampleAt(tMs));
    this.curve.pin({ tMs: nowMs, ...this.sampleAt(nowMs) });
  }

  /** Gives a new Region the same target number of copies as its parent. Returns true if it lacks a copy. */
  inherit(id: number, parentId: number): boolean {
    this.wanted[id - 1] = this.wanted[parentId - 1] ?? 0;
    const region = this.world.regions[id - 1];
    return region !== undefined && this.lacks(region) === 1;
  }

  /** Updates the records after writes have changed the sizes of Regions and the fill of the disks. */
  followWrites(): void {
    const { world } = this;
    if (this.missing > 0) this.countMissing();
    for (const storeIndex of world.alive.keys())
      if (Number.isNaN(this.fullAtMs[storeIndex]) && world.isFull(storeIndex))
        this.fullAtMs[storeIndex] = world.nowMs;
    this.curve.offer(world.nowMs, () => this.sample());
  }

  /** Updates the target number of copies of each Region whose rules have changed since the view `before`. */
  followRules(before: ClusterView): void {
    for (const region of this.world.regions) {
      const copies = copiesBy(this.world.now, region);
      if (copies !== copiesBy(before, region)) this.wanted[region.id - 1] = copies;
    }
  }

  /** The share of the Regions that have fewer copies than their target. */
  get missingShare(): number {
    const share = this.missing === 0 ? 0 : this.missingWeight / this.world.totalWeight;
    return share > 1 - roundingError ? 1 : share;
  }

  /** Records a completed operator. A scheduler's move does not count as repair, even if it restores a copy. */
  note(before: Region, done: Done, isRepair: boolean): void {
    const { after, target, fromMs, toMs } = done;
    const { world } = this;
    const more = this.lacks(after) - this.lacks(before);
    this.missing += more;
    this.missingWeight += more * world.weightOf(after.id);
    const noted = { before, done };
    this.underWay.push(noted);
    // Operators can end out of order if a sender is busy, so correct the samples after this one's end.
    this.curve.amend(toMs, (figures) => this.shifted(figures, [noted], 1));
    if (isRepair && target >= 0 && world.copiesOf(after) > world.copiesOf(before)) {
      this.made.push(done);
      this.startsMs = Math.min(this.startsMs ?? fromMs, fromMs);
      this.endsMs = Math.max(this.endsMs ?? toMs, toMs);
      if (this.missing === 0) this.curve.pin({ tMs: this.endsMs, ...this.sample() });
    }
    if (target >= 0 && Number.isNaN(this.fullAtMs[target]) && world.isFull(target))
      this.fullAtMs[target] = toMs;
    this.curve.offer(toMs, () => this.sample());
  }

  outcome(): RepairOutcome {
    const { startsMs, endsMs, made, world } = this;
    return { startsMs, endsMs, regions: world.regionsOf(made), bytes: world.bytesOf(made) };
  }

  /** Returns the Regions that have a leader and fewer copies than their target. */
  lacking(): readonly Region[] {
    return this.world.regions.filter((region) => region.leader !== null && this.lacks(region) === 1);
  }

  finish(): readonly Sample[] {
    return this.curve.finish(this.world.nowMs, () => this.sample());
  }

  /** Returns the figures without the operators that end after `tMs`. The world applies an operator as soon as it starts. */
  private sampleAt(tMs: number): Figures {
    const later = this.underWay.filter(({ done }) => done.toMs > tMs);
    return this.shifted(this.sample(), later, -1);
  }

  /** Returns the figures with these operators applied (1) or reverted (-1). */
  private shifted(figures: Figures, operators: readonly Noted[], by: 1 | -1): Figures {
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
    for (const { before, done } of operators) {
      const more = this.lacks(done.after) - this.lacks(before);
      share += (by * more * world.weightOf(before.id)) / world.totalWeight;
      add(done.target, by * done.size.bytes);
      add(done.source, -by * done.size.bytes);
    }
    return { underReplicated: share < roundingError ? 0 : Math.min(1, share), usedBytes };
  }

  private countMissing(): void {
    [this.missing, this.missingWeight] = [0, 0];
    for (const region of this.world.regions) {
      if (this.lacks(region) === 0) continue;
      this.missing++;
      this.missingWeight += this.world.weightOf(region.id);
    }
  }

  private lacks(region: Region): 0 | 1 {
    return this.world.copiesOf(region) < (this.wanted[region.id - 1] ?? 0) ? 1 : 0;
  }

  private sample(): Figures {
    const { world } = this;
    return {
      underReplicated: this.missingShare,
      usedBytes: Array.from(world.alive, (_, storeIndex) => world.takenBytes(storeIndex)),
    };
  }
}

/** Returns a Region's initial target of copies. It includes copies on down stores, unless PD has already replaced them. */
function copiesAtStart(world: World, region: Region): number {
  const [up, all] = [world.copiesOf(region), region.peers.length];
  return up === all ? up : Math.max(up, Math.min(all, copiesBy(world.now, region)));
}

function copiesBy({ config, rules }: ClusterView, region: Region): number {
  const { enablePlacementRules, maxReplicas } = config.replication;
  return enablePlacementRules
    ? rules.rulesFor(region.startKey, region.endKey).reduce((sum, { count }) => sum + count, 0)
    : maxReplicas;
}
