/**
 * Runs PD's balance-region, balance-leader and evict-leader schedulers on the sampled Regions. The parameter `choose`
 * makes their random choices.
 */

import { mapped } from '../../base/collections/mapped';
import { remembered } from '../../base/collections/remembered';
import type { Choose } from '../../engines/placement/choice';
import { type ClusterView, revisedView } from '../../engines/placement/model/cluster-view';
import type { Config } from '../../engines/placement/model/config';
import type { Operator } from '../../engines/placement/model/operator';
import { peerOnStore, type Region, withLeader } from '../../engines/placement/model/region';
import { Influence } from '../../engines/placement/operator/influence';
import { balanceLeader } from '../../engines/placement/schedulers/balance-leader';
import { RegionBalancer } from '../../engines/placement/schedulers/balance-region';
import { evictLeader } from '../../engines/placement/schedulers/evict-leader';
import { allKeys, type SchedulerRound, searchSome } from '../../engines/placement/schedulers/scheduling';
import { tolerantRatio } from '../../engines/placement/score/tolerance';
import type { Timing } from './pace';
import { type AppliedOperator, runOperator, storesOfMove } from './patrol';
import type { Swings } from './swings';
import type { World } from './world';

/**
 * A scheduler is done after this many *quiet* rounds, which produce no operator. One round may miss a suitable Region.
 */
const maxQuietRounds = 3;

/**
 * Moves copies while `pace` allows more operators, and calls `onMove` for each move. Returns true if a copy moved. If
 * `settledStoreIds` is given, no copy is moved off these stores, and every other store gets only one try.
 */
export function balanceRegions(
  world: World,
  pace: Timing,
  choose: Choose,
  swings: Swings,
  onMove: (before: Region, finishedMove: AppliedOperator) => void = () => {},
  settledStoreIds?: Iterable<number>,
): boolean {
  let hasMoved = false;
  // The balancer skips the stores in this set, and adds each store from which it finds nothing to move.
  const exhaustedSourceIds = new Set<number>(settledStoreIds);
  const balancer = new RegionBalancer({
    ...roundOf(world, withSampleTolerance(world), choose),
    exhaustedSourceIds,
  });
  for (let quietRounds = 0; quietRounds < maxQuietRounds && pace.canRun('region'); ) {
    const operator = balancer.next();
    if (operator !== undefined && swings.isReturn(operator)) {
      // This source would win every round, and keep the other stores from being balanced.
      exhaustedSourceIds.add(storesOfMove(operator).sourceId);
      continue;
    }
    const region = world.regions[(operator?.regionId ?? 0) - 1];
    const finishedMove = operator && region && runOperator(world, pace, region, operator, 'region');
    if (operator === undefined || region === undefined || finishedMove === undefined) {
      if (settledStoreIds !== undefined && operator === undefined) break;
      quietRounds++;
      // Until a copy has moved, retry all stores in every quiet round, so that balancing does not end too early.
      if (!hasMoved && settledStoreIds === undefined) exhaustedSourceIds.clear();
      continue;
    }
    balancer.recordOperator(operator, region);
    swings.note(operator);
    onMove(region, finishedMove);
    hasMoved = true;
    quietRounds = 0;
  }
  return hasMoved;
}

/**
 * Returns PD's view of the cluster with its tolerance scaled to the sample. The tolerance is the imbalance that PD
 * accepts, counted in real Regions.
 */
function withSampleTolerance({ now, weight, balancingUnit }: World): ClusterView {
  const maxRegionCount = now.stores.reduce((count, { regionCount }) => Math.max(count, regionCount), 0);
  // A simulated Region starts with the size of `weight` real ones, and the largest has since changed by the factor
  // `balancingUnit`. Count the tolerance in Regions of that size.
  const tolerantSizeRatio = Math.max(
    1,
    tolerantRatio(now.config, { resource: 'region', policy: 'size' }, maxRegionCount) /
      (weight * balancingUnit),
  );
  return withTolerance(now, tolerantSizeRatio);
}

function withTolerance(view: ClusterView, tolerantSizeRatio: number): ClusterView {
  const cache = configCache(view.config);
  if (cache.config.schedule.tolerantSizeRatio !== tolerantSizeRatio)
    cache.config = { ...view.config, schedule: { ...view.config.schedule, tolerantSizeRatio } };
  return revisedView(view, cache);
}

/** Caches the last configuration, because thousands of consecutive rounds have the same tolerance. */
const configCache = remembered((config: Config) => ({ config }));

/**
 * Transfers simulated leaders until they are balanced or `maxMoves` have moved, and returns the number moved. Yields the
 * completed fraction every few milliseconds.
 */
export function* balancingLeaders(world: World, choose: Choose, maxMoves: number): Generator<number, number> {
  const { regions } = world;
  const { schedule } = world.now.config;
  // A setting of 0 selects PD's default tolerance of five leaders. That is too wide if each simulated leader represents
  // several real ones, so use a tolerance of one.
  const tolerantSizeRatio =
    schedule.tolerantSizeRatio === 0 && world.meanWeight > 1 ? 1 : schedule.tolerantSizeRatio;
  const excessLeaders = excessLeaderCount(world);
  let moved = 0;
  let view = world.now;
  for (
    let rounds = regions.length, quietRounds = 0;
    rounds > 0 && moved < maxMoves && quietRounds < maxQuietRounds;
    rounds--
  ) {
    yield Math.min(1, moved / Math.max(1, excessLeaders));
    if (quietRounds === 0) {
      world.receiveHeartbeats();
      view = withTolerance(world.now, tolerantSizeRatio);
    }
    const operators: readonly Operator[] = balanceLeader(
      roundOf(world, view, choose),
      // Use the largest batch, which is faster to simulate. It does not change the virtual time, which is counted per
      // leader.
      Math.min(world.now.profile.balanceLeaderBatchMax, maxMoves - moved),
    );
    quietRounds = operators.length === 0 ? quietRounds + 1 : 0;
    moved += transfer(world, operators);
  }
  return moved;
}

/** Moves up to `maxMoves` simulated leaders off a store with PD's evict-leader, and returns the number moved. */
export function evictLeaders(world: World, choose: Choose, storeIndex: number, maxMoves: number): number {
  const rangesByStoreId = new Map([[world.now.stores[storeIndex]?.id ?? 0, allKeys]]);
  const round = roundOf(world, world.now, choose);
  let moved = 0;
  // The scheduler picks one random Region at a time, and misses if none of its followers can lead. Such Regions may be
  // common, so give up only after many misses in a row.
  for (let misses = 0; moved < maxMoves && misses < 3 * world.leadersOn(storeIndex); ) {
    const transferred = transfer(world, evictLeader(round, rangesByStoreId, 1));
    moved += transferred;
    misses = transferred === 0 ? misses + 1 : 0;
  }
  return moved;
}

/** Applies the leader transfers whose target is up, and returns their number. */
function transfer(world: World, operators: readonly Operator[]): number {
  let moved = 0;
  for (const { regionId, steps } of operators) {
    const region = world.regions[regionId - 1];
    const [step] = steps;
    if (region === undefined || step?.type !== 'TransferLeader' || !world.isUp(step.toStore)) continue;
    world.put(withLeader(region, peerOnStore(region, step.toStore) ?? region.leader));
    moved++;
  }
  return moved;
}

/** Returns true if a store has over 20 % more simulated leaders than the mean. */
export function areLeadersUneven(world: World): boolean {
  const { leaders, mean } = leadersOf(world);
  return leaders.some((count) => count > 1.2 * mean);
}

/** Returns the total number of simulated leaders that stores have above the mean. */
function excessLeaderCount(world: World): number {
  const { leaders, mean } = leadersOf(world);
  return leaders.reduce((sum, count) => sum + Math.max(0, count - mean), 0);
}

/** Returns the simulated leaders by store index, and their mean over the stores that are up. */
function leadersOf(world: World): { readonly leaders: readonly number[]; readonly mean: number } {
  const leaders = mapped(world.now.stores, (_, storeIndex) => world.leadersOn(storeIndex));
  const totalLeaders = leaders.reduce((sum, count) => sum + count, 0);
  return {
    leaders,
    mean: totalLeaders / Math.max(1, leaders.filter((_, storeIndex) => world.alive[storeIndex] === 1).length),
  };
}

/** Returns the inputs of one round of a scheduler. */
function roundOf(world: World, view: ClusterView, choose: Choose): SchedulerRound {
  return {
    view,
    regions: world.drawn(choose),
    choose,
    search: searchSome,
    influence: new Influence(),
    averageRegionSizeMib: world.initialSizeMib * world.balancingUnit,
    ranges: allKeys,
  };
}
