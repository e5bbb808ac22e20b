/** PD at work on virtual time: its checkers first, then its schedulers, as fast as the limits allow. */

import { cached } from '../../base/collections/maps';
import { randomStream } from '../../base/random';
import { mapProgress } from '../../base/steps';
import type { Choose } from '../../engines/placement/choice';
import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';
import { withAnyRoom } from '../pd/any-room';
import { areLeadersUneven, balanceRegions, balancingLeaders, evictLeaders } from '../pd/balance';
import type { Layout } from '../pd/layout/regions';
import { Pace } from '../pd/pace';
import { type Done, Patrol } from '../pd/patrol';
import { World } from '../pd/world';

/** One transfer of a leader, from PD's operator to the heartbeat that ends it. Source: the log in tikv/tikv#10942. */
const transferMs = 30;

/** TiUP raises `leader-schedule-limit` while it restarts TiKV. Source: pingcap/tiup, increaseScheduleLimit. */
const reloadLimit = { more: 32, most: 64 };

export type Listener = (before: Region, done: Done, isRepair: boolean) => void;

export class Pd {
  readonly world: World;
  readonly pace: Pace;
  readonly patrol: Patrol;
  /** Told of each operator that has run. */
  readonly listeners = new Set<Listener>();
  /** Without a majority of its members PD does nothing. */
  hasMajority = true;
  /** PD does nothing before: it is starting, or still takes a dead store to be up. */
  resumesMs = 0;
  /** Balancing then goes on beside the checkers. Else it has nothing to do before they are done, and is not asked. */
  hasNewStores = false;
  /** Rolling restarts of TiKV that TiUP is running. */
  reloads = 0;
  readonly choose: Choose;
  private areRegionsEven: boolean;
  /** While only writes have made the stores uneven: the ids of those that have hardly changed. */
  private settled: Set<number> | undefined;
  /** From when on there was time to move leaders; undefined while they are even. */
  private leadersSinceMs: number | undefined = 0;
  /** By place: why a store takes no leaders. */
  private readonly leadersOff = new Map<number, Set<string>>();
  private enlisted = 1;

  /** `cluster` has the settings in force. */
  constructor(
    public cluster: Description,
    layout: Layout,
    seed: number,
  ) {
    const dice = randomStream(seed, 'choice');
    this.choose = (equals) => equals[equals.length <= 1 ? 0 : dice.below(equals.length)];
    this.pace = new Pace(cluster, layout.weight);
    this.world = new World(withAnyRoom(cluster), layout, this.pace);
    this.patrol = new Patrol(this.world, this.pace, this.choose, (region, done) =>
      this.record(region, done, true),
    );
    // What was placed here is even; what a dump shows may not be.
    this.areRegionsEven = !layout.isDumped;
  }

  get isWorking(): boolean {
    return (
      this.hasMajority &&
      this.world.nowMs >= this.resumesMs &&
      !this.cluster.view.config.schedule.haltScheduling
    );
  }

  /** Nothing is left that its checkers could do, and the stores are as even as they get. */
  get isSettled(): boolean {
    return this.isWorking && this.patrol.isIdle && (this.areRegionsEven || !this.balancesRegions);
  }

  get balancesRegions(): boolean {
    return this.runs('balance-region') && this.cluster.view.config.schedule.regionScheduleLimit > 0;
  }

  /** The time that one played leader takes to move; infinite where `leader-schedule-limit` is 0. */
  get leaderMs(): number {
    const limit = this.cluster.view.config.schedule.leaderScheduleLimit;
    const raised = this.reloads > 0 ? Math.min(limit + reloadLimit.more, reloadLimit.most) : 0;
    return (transferMs * this.world.meanWeight) / Math.max(limit, raised);
  }

  runs(scheduler: string): boolean {
    return this.cluster.schedulers.running.some(({ type }) => type === scheduler);
  }

  /** Other settings and rules from now on. */
  configure(cluster: Description): void {
    this.cluster = cluster;
    this.pace.configure(cluster);
    this.world.configure(withAnyRoom(cluster));
    this.reconsider();
  }

  /** Stores or settings have changed, so that any Region may belong elsewhere. */
  reconsider(): void {
    this.patrol.survey();
    [this.areRegionsEven, this.settled] = [false, undefined];
    this.reconsiderLeaders();
  }

  /** The stores with these ids may have too much now. */
  rebalance(storeIds: readonly number[]): void {
    if (storeIds.length === 0) return;
    if (this.areRegionsEven) this.settled = new Set(this.world.now.stores.map(({ id }) => id));
    for (const id of storeIds) this.settled?.delete(id);
    this.areRegionsEven = false;
  }

  reconsiderLeaders(): void {
    this.leadersSinceMs ??= this.world.nowMs;
  }

  /** Each cause ends by itself. evict-leader-scheduler lists a store once, whoever has added it. */
  keepLeadersOff(
    storeIndex: number,
    isPaused: boolean,
    cause: 'evicted' | 'filled' | 'written' = 'evicted',
  ): void {
    const causes = cached(
      this.leadersOff,
      storeIndex,
      () => new Set(this.world.now.stores[storeIndex]?.pauseLeaderIn ? ['evicted'] : []),
    );
    if (isPaused) causes.add(cause);
    else causes.delete(cause);
    this.world.change(storeIndex, { pauseLeaderIn: causes.size > 0 });
  }

  /** Moves up to `most` played leaders off a store; returns how many could go. */
  evict(storeIndex: number, most: number): number {
    this.reconsiderLeaders();
    return evictLeaders(this.world, this.choose, storeIndex, most);
  }

  /** Works for one slice of time that ends at `toMs` at the latest. Each step tells the share of the waiting Regions that is done. */
  *working(toMs: number): Generator<number, void> {
    const { world, pace, patrol } = this;
    const endMs = Math.min(toMs, world.nowMs + Math.ceil(pace.sliceMs * Math.max(1, world.grain)));
    pace.open(world.nowMs, endMs);
    world.renewLimits();
    this.enlisted = Math.max(this.enlisted, patrol.left);
    const isRepairing = yield* mapProgress(patrol.running(), (left) => 1 - left / this.enlisted);
    if (isRepairing) [this.areRegionsEven, this.settled] = [false, undefined];
    const mayBalance = (patrol.isIdle || this.hasNewStores) && !this.areRegionsEven && this.balancesRegions;
    const isBalancing =
      mayBalance &&
      balanceRegions(
        world,
        pace,
        this.choose,
        (region, done) => this.record(region, done, false),
        this.settled,
      );
    if (isBalancing) patrol.retry();
    yield 1 - patrol.left / this.enlisted;
    // Writes move some copies in every step. Their leaders are moved in batches.
    if (isRepairing || (isBalancing && (this.settled === undefined || areLeadersUneven(world))))
      this.reconsiderLeaders();
    if (isRepairing || isBalancing || pace.isUsedUp) return world.hear(endMs);
    // No limit is in the way, and still nothing moves: more time changes nothing.
    patrol.giveUp();
    if (mayBalance) [this.areRegionsEven, this.hasNewStores] = [true, false];
  }

  /** Evens out as many leaders as there is time for until `toMs`. */
  *balancingLeaders(toMs: number): Generator<number, void> {
    if (this.leadersSinceMs === undefined || !this.isWorking || !this.runs('balance-leader')) return;
    const most = Math.floor((toMs - Math.max(this.leadersSinceMs, this.resumesMs)) / this.leaderMs);
    if (most < 1) return;
    const moved = yield* balancingLeaders(this.world, this.choose, most);
    this.leadersSinceMs = moved < most ? undefined : toMs;
  }

  /** Tells the listeners of an operator that has run. */
  record(before: Region, done: Done, isRepair: boolean): void {
    for (const listener of this.listeners) listener(before, done, isRepair);
  }
}
