/**
 * Runs PD in virtual time. Its checkers (the `Patrol`) repair Regions first, and then its schedulers balance the
 * stores. Both act through operators, each of which moves a copy or a leader. Operators run as fast as PD's limits,
 * such as the store limit, allow. `Pace` models those limits.
 */

import { cached } from '../../base/collections/maps';
import { randomStream } from '../../base/random';
import { mapProgress } from '../../base/steps';
import type { Choose } from '../../engines/placement/choice';
import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';
import { areLeadersUneven, balanceRegions, balancingLeaders, evictLeaders } from '../pd/balance';
import type { RegionLayout } from '../pd/layout/regions';
import { Pace } from '../pd/pace';
import { type AppliedOperator, Patrol } from '../pd/patrol';
import { Swings } from '../pd/swings';
import { World } from '../pd/world';

/** The time of one leader transfer, from PD's operator to the final heartbeat. Source: the log in tikv/tikv#10942. */
const transferMs = 30;

/**
 * TiUP raises `leader-schedule-limit` by `increase`, up to `max`, while it restarts TiKV. Source: pingcap/tiup,
 * increaseScheduleLimit.
 */
const reloadLimit = { increase: 32, max: 64 };

/** A callback for an operator that has run. `isRepair` is true if a checker made it, and false if a scheduler did. */
export type Listener = (before: Region, done: AppliedOperator, isRepair: boolean) => void;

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
  /** Makes PD's random choice among equally good candidates. */
  readonly choose: Choose;
  private areRegionsEven: boolean;
  private readonly swings = new Swings();
  /**
   * The ids of the stores from which balancing moves no Regions, because their data has hardly changed. Undefined
   * unless writes are the only cause of imbalance.
   */
  private settledStoreIds: Set<number> | undefined;
  /**
   * When leader balancing last ran or became due. The time since then limits how many leaders may move. Undefined while
   * the leaders are balanced.
   */
  private leadersSinceMs: number | undefined = 0;
  /** For each store index, the reasons why the store accepts no leaders. */
  private readonly noLeaderReasons = new Map<number, Set<string>>();
  /**
   * The largest number of Regions that have waited for the checkers at once. Progress is reported as a fraction of
   * it.
   */
  private peakWaiting = 1;

  /** `described` has the current settings, and `configure` replaces it. `layout` has the sampled Regions. */
  constructor(
    public described: Description,
    layout: RegionLayout,
    seed: number,
  ) {
    const random = randomStream(seed, 'choice');
    this.choose = (equals) => equals[equals.length <= 1 ? 0 : random.below(equals.length)];
    this.pace = new Pace(described, layout.weight);
    this.world = new World(described, layout, this.pace);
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
      !this.described.view.config.schedule.haltScheduling
    );
  }

  /** True if the checkers have nothing left to do, and the stores are as balanced as they will get. */
  get isSettled(): boolean {
    return this.isWorking && this.patrol.isIdle && (this.areRegionsEven || !this.balancesRegions);
  }

  get balancesRegions(): boolean {
    return (
      this.runsScheduler('balance-region') && this.described.view.config.schedule.regionScheduleLimit > 0
    );
  }

  /**
   * The time to move the leader of one simulated Region, which represents `meanWeight` real Regions. Infinite if
   * `leader-schedule-limit` is 0.
   */
  get leaderMoveMs(): number {
    const limit = this.described.view.config.schedule.leaderScheduleLimit;
    const raised = this.reloads > 0 ? Math.min(limit + reloadLimit.increase, reloadLimit.max) : 0;
    return (transferMs * this.world.meanWeight) / Math.max(limit, raised);
  }

  runsScheduler(scheduler: string): boolean {
    return this.described.schedulers.running.some(({ type }) => type === scheduler);
  }

  /** Applies new settings and rules from now on. */
  configure(settings: Description): void {
    // The script's steps were written before the simulation chose the amount to assume.
    const described = settings.data.isAssumed ? { ...settings, data: this.described.data } : settings;
    this.described = described;
    this.pace.configure(described);
    this.world.configure(described);
    this.reconsider();
  }

  /** Checks and balances all Regions again, after stores or settings have changed. */
  reconsider(): void {
    this.patrol.survey();
    this.rebalanceAll();
    this.reconsiderLeaders();
  }

  private rebalanceAll(): void {
    [this.areRegionsEven, this.settledStoreIds] = [false, undefined];
    this.swings.clear();
  }

  /** Makes balance-region consider the stores with these ids as sources again. */
  rebalance(storeIds: readonly number[]): void {
    if (storeIds.length === 0) return;
    if (this.areRegionsEven) this.settledStoreIds = new Set(this.world.now.stores.map(({ id }) => id));
    for (const id of storeIds) this.settledStoreIds?.delete(id);
    this.areRegionsEven = false;
    this.swings.clear();
  }

  reconsiderLeaders(): void {
    this.leadersSinceMs ??= this.world.nowMs;
  }

  /**
   * Adds one reason to keep leaders off a store, or removes the reason if `isPaused` is false. The reasons are:
   * - `evicted`: the leaders are being evicted. Two evictions count as one, because the scheduler lists a store only
   *   once.
   * - `filled`: a failure has filled the disk.
   * - `written`: the simulated writes have filled the disk.
   */
  keepLeadersOff(
    storeIndex: number,
    isPaused: boolean,
    cause: 'evicted' | 'filled' | 'written' = 'evicted',
  ): void {
    const causes = cached(
      this.noLeaderReasons,
      storeIndex,
      () => new Set(this.world.now.stores[storeIndex]?.pauseLeaderIn ? ['evicted'] : []),
    );
    if (isPaused) causes.add(cause);
    else causes.delete(cause);
    this.world.change(storeIndex, { pauseLeaderIn: causes.size > 0 });
  }

  /** Moves up to `maxMoves` simulated leaders off a store, and returns the number moved. */
  evict(storeIndex: number, maxMoves: number): number {
    this.reconsiderLeaders();
    return evictLeaders(this.world, this.choose, storeIndex, maxMoves);
  }

  /** Runs PD for one time slice that ends by `toMs`. Yields the fraction of the waiting Regions that is done. */
  *working(toMs: number): Generator<number, void> {
    const { world, pace, patrol } = this;
    // Larger Regions need a longer slice. `balancingUnit` is the size of the largest simulated Region, as a multiple of
    // the initial size.
    const endMs = Math.min(toMs, world.nowMs + Math.ceil(pace.sliceMs * Math.max(1, world.balancingUnit)));
    pace.open(world.nowMs, endMs);
    world.renewLimits();
    this.peakWaiting = Math.max(this.peakWaiting, patrol.waitingCount);
    const hasRepaired = yield* mapProgress(patrol.running(), (left) => 1 - left / this.peakWaiting);
    if (hasRepaired) this.rebalanceAll();
    const mayBalance = (patrol.isIdle || this.hasNewStores) && !this.areRegionsEven && this.balancesRegions;
    const hasBalanced =
      mayBalance &&
      balanceRegions(
        world,
        pace,
        this.choose,
        this.swings,
        (region, done) => this.record(region, done, false),
        this.settledStoreIds,
      );
    if (hasBalanced) patrol.retry();
    yield 1 - patrol.waitingCount / this.peakWaiting;
    // Writes cause a few moves in every step. So if they are the only cause (`settledStoreIds` is set), wait until the
    // leaders are uneven before rebalancing them.
    if (hasRepaired || (hasBalanced && (this.settledStoreIds === undefined || areLeadersUneven(world))))
      this.reconsiderLeaders();
    if (hasRepaired || hasBalanced || pace.isUsedUp) return world.receiveHeartbeats(endMs);
    // Nothing moved although no limit was reached, so more time would change nothing. Stop repairing and balancing.
    patrol.giveUp();
    if (mayBalance) [this.areRegionsEven, this.hasNewStores] = [true, false];
  }

  /** Balances as many leaders as can move until `toMs`. */
  *balancingLeaders(toMs: number): Generator<number, void> {
    if (this.leadersSinceMs === undefined || !this.isWorking || !this.runsScheduler('balance-leader')) return;
    const maxMoves = Math.floor((toMs - Math.max(this.leadersSinceMs, this.resumesMs)) / this.leaderMoveMs);
    if (maxMoves < 1) return;
    const moved = yield* balancingLeaders(this.world, this.choose, maxMoves);
    this.leadersSinceMs = moved < maxMoves ? undefined : toMs;
  }

  /** Notifies the listeners of an operator that has run. */
  record(before: Region, done: AppliedOperator, isRepair: boolean): void {
    for (const listener of this.listeners) listener(before, done, isRepair);
  }
}
