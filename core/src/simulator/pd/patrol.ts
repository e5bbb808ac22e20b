/** PD's checkers over the Regions that may want something, as fast as limits and disks allow. */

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

/** A Region that needs more operators in a row is caught between two decisions. */
const operatorsMost = 40;

/** Regions looked at in a step. */
const looksAtOnce = 64;

/** Merges are simulated apart, so their limit counts as used up. */
const running = (kind: OperatorKind) => (kind === 'merge' ? Number.POSITIVE_INFINITY : 0);
const neighbours = { previous: undefined, next: undefined };
const memory = { merge: { recentlySplit: new Set<number>(), runningMs: 0 } };

const withoutLimits = remembered((view: ClusterView) => {
  const limit = { addPeer: true, removePeer: true, sendSnapshot: true };
  return clusterView({ ...view, stores: view.stores.map((store) => ({ ...store, limit })) });
});

export class Patrol {
  /** Ids of Regions to look at, and of those for which no store would do. */
  private waiting: number[] = [];
  private stuck: number[] = [];
  private readonly operators = new Map<number, number>();
  private isSurveying = false;
  /** Regions that wanted nothing, since the stores or their limits last changed. */
  private readonly well = new AlikeRegions();
  /** How often chance has decided. */
  private draws = 0;
  private readonly draw: Choose = (equals) => {
    if (equals.length > 1) this.draws++;
    return this.choose(equals);
  };

  constructor(
    private readonly world: World,
    private readonly pace: Timing,
    private readonly choose: Choose,
    /** Told of each operator that ran. */
    private readonly note: (before: Region, done: Done) => void = () => {},
  ) {}

  /** Regions that are still to be looked at. */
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

  /** What was in the way may be gone: all that were stuck are looked at again. */
  retry(): void {
    this.enlist(this.stuck);
    this.stuck = [];
  }

  /** Stores or rules have changed: every Region is looked at, also for a better place. */
  survey(): void {
    this.isSurveying = true;
    this.stuck = [];
    this.operators.clear();
    this.enlist(this.world.regions.map(({ id }) => id));
  }

  /** Looks at Regions until the slice of time is used up. Whether an operator ran. Each step tells how many Regions are left. */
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

  /** Nothing will change that lets the rest be helped. */
  giveUp(): void {
    this.stuck.push(...this.waiting);
    this.waiting = [];
  }

  /** Looks at Regions until none is left that could be helped. */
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
      // PD says nothing of a better place whose store is at its limit: its next patrol finds it.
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
    return checkRegion({ view, region, neighbours, choose: this.draw, running, memory });
  }
}

/** What an operator did to a Region, and when. */
export interface Done extends Move, Trip {
  readonly after: Region;
}

/** Does all steps of an operator at once, and counts its time. Nothing where the limit of one of its stores is used up. */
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
