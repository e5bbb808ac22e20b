/**
 * Runs PD's checkers over the Regions that may need repair, as fast as the limits and the disks allow. PD calls this
 * loop the patrol. A checker returns an operator: the steps that add, move or remove a copy.
 */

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
import type { Move, MoveKind, Timing, TransferTime } from './pace';
import type { World } from './world';

/** The maximum number of operators for one Region. A Region that needs more is oscillating between two decisions. */
const maxOperators = 40;

/** The number of Regions that are checked between two yields. */
const checksPerYield = 64;

/**
 * Tells the checkers how many operators of a kind are running. Merges are simulated elsewhere, so an infinite count
 * keeps the merge checker from starting any.
 */
const runningCount = (kind: OperatorKind) => (kind === 'merge' ? Number.POSITIVE_INFINITY : 0);
/** These inputs of the merge checker are empty, because it never runs here. */
const adjacent = { previous: undefined, next: undefined };
const memory = { merge: { recentlySplit: new Set<number>(), runningMs: 0 } };

/** Returns the same view of the cluster with no store at its limit. */
const withoutLimits = remembered((view: ClusterView) => {
  const limit = { addPeer: true, removePeer: true, sendSnapshot: true };
  return clusterView({ ...view, stores: view.stores.map((store) => ({ ...store, limit })) });
});

export class Patrol {
  /** The ids of the Regions to check (`waiting`), and of those for which no store is suitable (`stuck`). */
  private waiting: number[] = [];
  private stuck: number[] = [];
  /** The number of operators that have run for each Region id. */
  private readonly operatorCounts = new Map<number, number>();
  /**
   * True once `survey` has queued all Regions. From then on, the patrol also looks for better locations for healthy
   * Regions.
   */
  private isSurveying = false;
  /** A cache of the Regions that needed nothing. It is cleared when the stores or their limits change. */
  private readonly healthyCache = new AlikeRegions();
  /** The number of random choices so far. A check that needed a random choice is not cached. */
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
    private readonly onOperator: (before: Region, done: AppliedOperator) => void = () => {},
  ) {}

  /** The number of Regions that are still to be checked. */
  get waitingCount(): number {
    return this.waiting.length;
  }

  get isIdle(): boolean {
    return this.waiting.length === 0;
  }

  /** Queues the Regions with these ids for a check. */
  enqueue(ids: Iterable<number>): void {
    const queued = new Set(this.waiting);
    for (const id of ids) if (!queued.has(id)) this.waiting.push(id);
    // PD patrols in the order of the keys, so new work does not wait behind the old.
    if (queued.size > 0 && this.waiting.length > queued.size) this.waiting.sort((a, b) => a - b);
  }

  /** Queues the stuck Regions again, because their obstacle may be gone. */
  retry(): void {
    this.enqueue(this.stuck);
    this.stuck = [];
  }

  /** Queues every Region after a change of stores or rules, also to look for better locations. */
  survey(): void {
    this.isSurveying = true;
    this.stuck = [];
    this.operatorCounts.clear();
    this.enqueue(this.world.regions.map(({ id }) => id));
  }

  /**
   * Checks Regions until PD's limits for this slice of simulated time are used up. Yields the number of Regions left,
   * and returns true if an operator ran.
   */
  *running(): Generator<number, boolean> {
    // A miss is a Region that a limit blocks. Too many misses in a row end the slice.
    const { maxMisses } = this.pace;
    const requeued: number[] = [];
    this.healthyCache.clear();
    let [index, misses, hasRun, canAnyStoreReceive] = [0, 0, false, true];
    for (
      ;
      index < this.waiting.length && misses < maxMisses && canAnyStoreReceive && this.pace.canRun('replica');
      index++
    ) {
      if (index % checksPerYield === checksPerYield - 1) yield this.waiting.length - index;
      const id = this.waiting[index] ?? 0;
      const outcome = this.checkAndRepair(id);
      if (outcome === 'stuck') this.stuck.push(id);
      else if (outcome === 'later') {
        requeued.push(id);
        misses++;
      } else if (outcome === 'moved') {
        requeued.push(id);
        [misses, hasRun, canAnyStoreReceive] = [0, true, hasTarget(this.world)];
      }
    }
    this.waiting = [...this.waiting.slice(index), ...requeued];
    return hasRun;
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

  /**
   * Checks one Region and runs its operator, if any. `well` means that it needs nothing, and `later` that a limit
   * blocks it for now.
   */
  private checkAndRepair(id: number): 'well' | 'moved' | 'later' | 'stuck' {
    const region = this.world.regions[id - 1];
    if (region === undefined || this.healthyCache.has(region)) return 'well';
    const { draws: drawsBefore } = this;
    const { operators, waiting: obstacle } = this.check(region, this.world.now);
    const [operator] = operators;
    if (operator === undefined) {
      if (obstacle !== undefined) return obstacle === 'temporary' ? 'later' : 'stuck';
      // The checkers do not propose a move to a better store while that store is at its limit. So check again without
      // limits, and come back later if they then propose one.
      if (this.isSurveying && this.check(region, withoutLimits(this.world.now)).operators.length > 0)
        return 'later';
      if (this.draws === drawsBefore) this.healthyCache.add(region);
      return 'well';
    }
    const count = (this.operatorCounts.get(id) ?? 0) + 1;
    if (count > maxOperators || operator.steps.some(({ type }) => type === 'SplitRegion')) return 'stuck';
    const done = runOperator(this.world, this.pace, region, operator, 'replica');
    if (done === undefined) return 'later';
    this.healthyCache.clear();
    this.operatorCounts.set(id, count);
    this.onOperator(region, done);
    return 'moved';
  }

  private check(region: Region, view: ClusterView) {
    this.world.effort.add('check');
    return checkRegion({ view, region, adjacent, choose: this.draw, running: runningCount, memory });
  }
}

/** An operator that has been applied: its move, its times, and the resulting Region. */
export interface AppliedOperator extends Move, TransferTime {
  readonly after: Region;
}

/** Returns the ids of the stores that give and receive a copy. An id is -1 if no store does. */
export function storesOfMove({ steps }: Operator): { readonly sourceId: number; readonly targetId: number } {
  const added = steps.find((step) => step.type === 'AddPeer' || step.type === 'AddLearner');
  const removed = steps.find((step) => step.type === 'RemovePeer');
  return {
    sourceId: removed?.fromStore ?? -1,
    targetId: added !== undefined && 'toStore' in added ? added.toStore : -1,
  };
}

/**
 * Applies all steps of an operator at once, and lets `pace` decide when the transfer starts and ends. Returns undefined
 * if a store's limit is used up.
 */
export function runOperator(
  world: World,
  pace: Timing,
  region: Region,
  operator: Operator,
  kind: MoveKind,
): AppliedOperator | undefined {
  const { sourceId, targetId } = storesOfMove(operator);
  const target = world.storeIndex(targetId);
  const source = world.storeIndex(sourceId);
  if ((target >= 0 && !pace.canReceive(target)) || !pace.canGive(source)) return undefined;
  const size = world.sizeOf(region.id);
  const sender = region.leader === null ? -1 : world.storeIndex(region.leader.storeId);
  const after = applyOperator(region, operator);
  world.put(after);
  const { fromMs, toMs, paced } = pace.move({ kind, target, source, size, sender });
  return { after, kind, target, source, size, sender, fromMs, toMs, paced };
}
