/** Runs PD's checkers over the Regions that may need repair, as fast as the limits and the disks allow. */

import { remembered } from '../../base/collections/remembered';
import { toEnd } from '../../base/steps';
import type { Choose } from '../../engines/placement/choice';
import { checkRegion } from '../../engines/placement/controller/check-region';
import { type ClusterView, clusterView } from '../../engines/placement/model/cluster-view';
import type { Operator, OperatorKind } from '../../engines/placement/model/operator';
import type { Region } from '../../engines/placement/model/region';
import { applyOperator } from '../../engines/placement/operator/apply';
import { AlikeRegions } from './alike-regions';
import { hasTarget } from './has-target';
import type { Kind, Move, Timing, Trip } from './pace';
import type { World } from './world';

/** The most operators for one Region. A Region that needs more is oscillating between two decisions. */
const operatorsMost = 40;

/** The number of Regions that are checked between two yields. */
const looksAtOnce = 64;

/** Merges are simulated separately, so their limit counts as used up. */
const running = (kind: OperatorKind) => (kind === 'merge' ? Number.POSITIVE_INFINITY : 0);
const adjacent = { previous: undefined, next: undefined };
const memory = { merge: { recentlySplit: new Set<number>(), runningMs: 0 } };

const withoutLimits = remembered((view: ClusterView) => {
  const limit = { addPeer: true, removePeer: true, sendSnapshot: true };
  return clusterView({ ...view, stores: view.stores.map((store) => ({ ...store, limit })) });
});

export class Patrol {
  /** The ids of the Regions to check (`waiting`), and of those for which no store is suitable (`stuck`). */
  private waiting: number[] = [];
  private stuck: number[] = [];
  private readonly operators = new Map<number, number>();
  private isSurveying = false;
  /** A cache of the Regions that needed nothing. It is cleared when the stores or their limits change. */
  private readonly well = new AlikeRegions();
  /** The number of random choices so far. A result that depended on one is not cached. */
  private draws = 0;
  private readonly draw: Choose = (equals) => {
    if (equals.length > 1) this.draws++;
    return this.choose(equals);
  };

  constructor(
    private readonly world: World,
    private readonly pace: Timing,
    private readonly choose: Choose,
    /** Called for each operator that ran. */
    private readonly note: (before: Region, done: Done) => void = () => {},
  ) {}

  /** The number of Regions that are still to be checked. */
  get left(): number {
    return this.waiting.length;
  }

  get isIdle(): boolean {
    return this.waiting.length === 0;
  }

  enlist(ids: Iterable<number>): void {
    const known = new Set(this.waiting);
    for (const id of ids) if (!known.has(id)) this.waiting.push(id);
  }

  /** Queues the stuck Regions again, because their obstacle may be gone. */
  retry(): void {
    this.enlist(this.stuck);
    this.stuck = [];
  }

  /** Queues every Region after a change of stores or rules, also to look for better locations. */
  survey(): void {
    this.isSurveying = true;
    this.stuck = [];
    this.operators.clear();
    this.enlist(this.world.regions.map(({ id }) => id));
  }

  /** Checks Regions until the time slice is used up. Yields the number left, and returns true if an operator ran. */
  *running(): Generator<number, boolean> {
    const { missesMost } = this.pace;
    const later: number[] = [];
    this.well.clear();
    let [at, misses, ran, hasTaker] = [0, 0, false, true];
    for (; at < this.waiting.length && misses < missesMost && hasTaker && this.pace.canRun('replica'); at++) {
      if (at % looksAtOnce === looksAtOnce - 1) yield this.waiting.length - at;
      const id = this.waiting[at] ?? 0;
      const outcome = this.look(id);
      if (outcome === 'stuck') this.stuck.push(id);
      else if (outcome === 'later') {
        later.push(id);
        misses++;
      } else if (outcome === 'moved') {
        later.push(id);
        [misses, ran, hasTaker] = [0, true, hasTarget(this.world)];
      }
    }
    this.waiting = [...this.waiting.slice(at), ...later];
    return ran;
  }

  /** Marks the waiting Regions as stuck, because nothing will change that could help them. */
  giveUp(): void {
    this.stuck.push(...this.waiting);
    this.waiting = [];
  }

  /** Checks Regions until no more can be repaired. */
  finish(): void {
    do {
      this.pace.open(this.world.nowMs);
      this.world.renewLimits();
    } while (toEnd(this.running()));
    this.giveUp();
  }

  private look(id: number): 'well' | 'moved' | 'later' | 'stuck' {
    const region = this.world.regions[id - 1];
    if (region === undefined || this.well.has(region)) return 'well';
    const { draws } = this;
    const { operators, waiting } = this.check(region, this.world.now);
    const [operator] = operators;
    if (operator === undefined) {
      if (waiting !== undefined) return waiting === 'temporary' ? 'later' : 'stuck';
      // PD does not report a better location whose store is at its limit, but its next patrol finds it.
      if (this.isSurveying && this.check(region, withoutLimits(this.world.now)).operators.length > 0)
        return 'later';
      if (this.draws === draws) this.well.add(region);
      return 'well';
    }
    const count = (this.operators.get(id) ?? 0) + 1;
    if (count > operatorsMost || operator.steps.some(({ type }) => type === 'SplitRegion')) return 'stuck';
    const done = run(this.world, this.pace, region, operator, 'replica');
    if (done === undefined) return 'later';
    this.well.clear();
    this.operators.set(id, count);
    this.note(region, done);
    return 'moved';
  }

  private check(region: Region, view: ClusterView) {
    return checkRegion({ view, region, adjacent, choose: this.draw, running, memory });
  }
}

/** A completed operator: its move, its times, and the resulting Region. */
export interface Done extends Move, Trip {
  readonly after: Region;
}

/** Applies all steps of an operator at once and schedules its time. Returns undefined if a store's limit is used up. */
export function run(
  world: World,
  pace: Timing,
  region: Region,
  operator: Operator,
  kind: Kind,
): Done | undefined {
  const added = operator.steps.find((step) => step.type === 'AddPeer' || step.type === 'AddLearner');
  const removed = operator.steps.find((step) => step.type === 'RemovePeer');
  const target = added !== undefined && 'toStore' in added ? world.place(added.toStore) : -1;
  const source = removed === undefined ? -1 : world.place(removed.fromStore);
  if ((target >= 0 && !pace.hasRoom(target)) || !pace.canGive(source)) return undefined;
  const size = world.sizeOf(region.id);
  const sender = region.leader === null ? -1 : world.place(region.leader.storeId);
  const after = applyOperator(region, operator);
  world.put(after);
  const { fromMs, toMs } = pace.move({ kind, target, source, size, sender });
  return { after, kind, target, source, size, sender, fromMs, toMs };
}
