/** Runs PD in virtual time: first its checkers and then its schedulers, as fast as the limits allow. */

import { cached } from '../../base/collections/maps';
import { randomStream } from '../../base/random';
import { mapProgress } from '../../base/steps';
import type { Choose } from '../../engines/placement/choice';
import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';
import { withoutLowSpaceLimit } from '../pd/assumed-fill';
import { areLeadersUneven, balanceRegions, balancingLeaders, evictLeaders } from '../pd/balance';
import type { Layout } from '../pd/layout/regions';
import { Pace } from '../pd/pace';
import { type Done, Patrol } from '../pd/patrol';
import { World } from '../pd/world';

/** The time of one leader transfer, from PD's operator to the final heartbeat. Source: the log in tikv/tikv#10942. */
const transferMs = 30;

/** TiUP raises `leader-schedule-limit` while it restarts TiKV. Source: pingcap/tiup, increaseScheduleLimit. */
const reloadLimit = { more: 32, most: 64 };

export type Listener = (before: Region, done: Done, isRepair: boolean) => void;

export class Pd {
  readonly world: World;
  readonly pace: Pace;
  readonly patrol: Patrol;
  /** The callbacks for each operator that has run. */
  readonly listeners = new Set<Listener>();
  /** True if a majority of PD's members is up. Without one, PD does nothing. */
  hasMajority = true;
  /** The time before which PD does nothing, because it is starting or still considers a dead store up. */
  resumesMs = 0;
  /** True if stores have joined. Balancing then runs alongside the checkers, instead of after they finish. */
  hasNewStores = false;
  /** The number of rolling restarts of TiKV that TiUP is running. */
  reloads = 0;
  readonly choose: Choose;
  private areRegionsEven: boolean;
  /** The ids of the stores that have hardly changed. It is set only while writes are the only cause of imbalance. */
  private settled: Set<number> | undefined;
  /** The start of the time that is available for moving leaders. Undefined while the leaders are balanced. */
  private leadersSinceMs: number | undefined = 0;
  /** For each store index, the reasons why the store accepts no leaders. */
  private readonly leadersOff = new Map<number, Set<string>>();
  private enlisted = 1;

  /** `cluster` has the current settings. */
  constructor(
    public cluster: Description,
    layout: Layout,
    seed: number,
  ) {
    const dice = randomStream(seed, 'choice');
    this.choose = (equals) => equals[equals.length <= 1 ? 0 : dice.below(equals.length)];
    this.pace = new Pace(cluster, layout.weight);
    this.world = new World(withoutLowSpaceLimit(cluster), layout, this.pace);
    this.patrol = new Patrol(this.world, this.pace, this.choose, (region, done) =>
      this.record(region, done, true),
    );
    // A generated sample is balanced, but a dump may not be.
    this.areRegionsEven = !layout.isDumped;
  }

  get isWorking(): boolean {
    return (
      this.hasMajority &&
      this.world.nowMs >= this.resumesMs &&
      !this.cluster.view.config.schedule.haltScheduling
    );
  }

  /** True if the checkers have nothing left to do, and the stores are as balanced as they will get. */
  get isSettled(): boolean {
    return this.isWorking && this.patrol.isIdle && (this.areRegionsEven || !this.balancesRegions);
  }

  get balancesRegions(): boolean {
    return this.runs('balance-region') && this.cluster.view.config.schedule.regionScheduleLimit > 0;
  }

  /** The time that one simulated leader takes to move. Infinite if `leader-schedule-limit` is 0. */
  get leaderMs(): number {
    const limit = this.cluster.view.config.schedule.leaderScheduleLimit;
    const raised = this.reloads > 0 ? Math.min(limit + reloadLimit.more, reloadLimit.most) : 0;
    return (transferMs * this.world.meanWeight) / Math.max(limit, raised);
  }

  runs(scheduler: string): boolean {
    return this.cluster.schedulers.running.some(({ type }) => type === scheduler);
  }

  /** Applies new settings and rules from now on. */
  configure(cluster: Description): void {
    this.cluster = cluster;
    this.pace.configure(cluster);
    this.world.configure(withoutLowSpaceLimit(cluster));
    this.reconsider();
  }

  /** Checks and balances all Regions again, after stores or settings have changed. */
  reconsider(): void {
    this.patrol.survey();
    [this.areRegionsEven, this.settled] = [false, undefined];
    this.reconsiderLeaders();
  }

  /** Makes balance-region consider the stores with these ids as sources again. */
  rebalance(storeIds: readonly number[]): void {
    if (storeIds.length === 0) return;
    if (this.areRegionsEven) this.settled = new Set(this.world.now.stores.map(({ id }) => id));
    for (const id of storeIds) this.settled?.delete(id);
    this.areRegionsEven = false;
  }

  reconsiderLeaders(): void {
    this.leadersSinceMs ??= this.world.nowMs;
  }

  /**
   * Adds or removes one reason to keep leaders off a store. Evictions do not nest: the scheduler lists a store only
   * once.
   */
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

  /** Moves up to `most` simulated leaders off a store, and returns the number moved. */
  evict(storeIndex: number, most: number): number {
    this.reconsiderLeaders();
    return evictLeaders(this.world, this.choose, storeIndex, most);
  }

  /** Runs PD for one time slice that ends by `toMs`. Yields the fraction of the waiting Regions that is done. */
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
    // Writes cause a few moves in every step, so rebalance the leaders only once they are uneven.
    if (isRepairing || (isBalancing && (this.settled === undefined || areLeadersUneven(world))))
      this.reconsiderLeaders();
    if (isRepairing || isBalancing || pace.isUsedUp) return world.receiveHeartbeats(endMs);
    // Nothing moved although no limit was reached, so more time would change nothing.
    patrol.giveUp();
    if (mayBalance) [this.areRegionsEven, this.hasNewStores] = [true, false];
  }

  /** Balances as many leaders as can move until `toMs`. */
  *balancingLeaders(toMs: number): Generator<number, void> {
    if (this.leadersSinceMs === undefined || !this.isWorking || !this.runs('balance-leader')) return;
    const most = Math.floor((toMs - Math.max(this.leadersSinceMs, this.resumesMs)) / this.leaderMs);
    if (most < 1) return;
    const moved = yield* balancingLeaders(this.world, this.choose, most);
    this.leadersSinceMs = moved < most ? undefined : toMs;
  }

  /** Notifies the listeners of an operator that has run. */
  record(before: Region, done: Done, isRepair: boolean): void {
    for (const listener of this.listeners) listener(before, done, isRepair);
  }
}
