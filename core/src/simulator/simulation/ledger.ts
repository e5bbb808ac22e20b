/** What comes of the repair: copies that were made anew, stores that filled up, and the way there as a curve. */
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import type { Region } from '../../engines/placement/model/region';
import type { Done } from '../pd/patrol';
import type { World } from '../pd/world';
import { Curve, type Sample } from './curve';

/** Times in ms from the failure, Regions of the cluster. */
export interface RepairOutcome {
  readonly startsMs: number | undefined;
  readonly endsMs: number | undefined;
  readonly regions: number;
  readonly bytes: number;
}

type Figures = Omit<Sample, 'tMs'>;

/** An operator, and its Region as it found it. */
interface Noted {
  readonly before: Region;
  readonly done: Done;
}

/** What rounding leaves of a share from which all its parts were taken. */
const roundingError = 1e-12;

export class Ledger {
  /** By place: when the store crossed the low-space line, NaN where it did not. */
  readonly fullAtMs: Float64Array;
  /** The copies that replaced missing ones. */
  readonly made: Done[] = [];
  private readonly curve = new Curve<Figures>();
  private readonly wanted: number[];
  /** Operators that had not ended at the last count, and all since. */
  private underWay: Noted[] = [];
  private startsMs: number | undefined;
  private endsMs: number | undefined;
  /** Simulated Regions that lack a copy, and their weight. */
  private missing = 0;
  private missingWeight = 0;

  constructor(private readonly world: World) {
    this.fullAtMs = new Float64Array(world.alive.length).fill(Number.NaN);
    for (const storeIndex of world.alive.keys()) {
      // What was full before did not fill up.
      if (world.isFull(storeIndex)) this.fullAtMs[storeIndex] = Number.POSITIVE_INFINITY;
    }
    this.wanted = world.regions.map((region) => copiesAtStart(world, region));
  }

  /** Stores failed or came back: missing copies are counted anew. */
  recount(): void {
    const { nowMs } = this.world;
    this.countMissing();
    this.underWay = this.underWay.filter(({ done }) => done.toMs > nowMs);
    this.curve.amend(nowMs, ({ tMs }) => this.sampleAt(tMs));
    this.curve.pin({ tMs: nowMs, ...this.sampleAt(nowMs) });
  }

  /** A new Region wants as many copies as the one that it was split off. Returns whether it lacks one. */
  inherit(id: number, parentId: number): boolean {
    this.wanted[id - 1] = this.wanted[parentId - 1] ?? 0;
    const region = this.world.regions[id - 1];
    return region !== undefined && this.lacks(region) === 1;
  }

  /** Writes have changed the sizes of Regions, and the fill of the disks. */
  followWrites(): void {
    const { world } = this;
    if (this.missing > 0) this.countMissing();
    for (const storeIndex of world.alive.keys())
      if (Number.isNaN(this.fullAtMs[storeIndex]) && world.isFull(storeIndex))
        this.fullAtMs[storeIndex] = world.nowMs;
    this.curve.offer(world.nowMs, () => this.sample());
  }

  /** Rules have changed since `before`: a Region wants as many copies as they ask for now. */
  followRules(before: ClusterView): void {
    for (const region of this.world.regions) {
      const copies = copiesBy(this.world.now, region);
      if (copies !== copiesBy(before, region)) this.wanted[region.id - 1] = copies;
    }
  }

  /** Share of the Regions that have fewer copies than they want. */
  get missingShare(): number {
    const share = this.missing === 0 ? 0 : this.missingWeight / this.world.totalWeight;
    return share > 1 - roundingError ? 1 : share;
  }

  /** An operator is done. What schedulers move is no repair, though it may bring a copy back. */
  note(before: Region, done: Done, isRepair: boolean): void {
    const { after, target, fromMs, toMs } = done;
    const { world } = this;
    const more = this.lacks(after) - this.lacks(before);
    this.missing += more;
    this.missingWeight += more * world.weightOf(after.id);
    const noted = { before, done };
    this.underWay.push(noted);
    // A copy that waits for a busy sender takes the curve ahead of those that begin after it and arrive before it.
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

  /** Regions with a leader that have fewer copies than they want. */
  lacking(): readonly Region[] {
    return this.world.regions.filter((region) => region.leader !== null && this.lacks(region) === 1);
  }

  finish(): readonly Sample[] {
    return this.curve.finish(this.world.nowMs, () => this.sample());
  }

  /** The figures without the operators that end after `tMs`: the world has all steps of one as soon as it begins. */
  private sampleAt(tMs: number): Figures {
    const later = this.underWay.filter(({ done }) => done.toMs > tMs);
    return this.shifted(this.sample(), later, -1);
  }

  /** The figures with these operators done, or undone. */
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

/** A copy on a store that is down already is wanted too, unless PD has added its replacement. */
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
