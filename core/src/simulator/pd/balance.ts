/** Runs PD's balance-region, balance-leader and evict-leader schedulers on the simulated Regions. */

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
import { allKeys, type Scheduling, searchSome } from '../../engines/placement/schedulers/scheduling';
import { tolerantRatio } from '../../engines/placement/score/tolerance';
import type { Timing } from './pace';
import { type Done, run } from './patrol';
import type { World } from './world';

/** The number of rounds without an operator after which a scheduler is done. A single round may miss a suitable Region. */
const quietRounds = 3;

/**
 * Moves copies until the time slice is used up, and calls `note` for each move. Returns true if a copy moved.
 * `settled` has the ids of stores to skip as sources; if it is given, every other store gets only one try.
 */
export function balanceRegions(
  world: World,
  pace: Timing,
  choose: Choose,
  note: (before: Region, done: Done) => void = () => {},
  settled?: Iterable<number>,
): boolean {
  let moved = false;
  const fruitless = new Set<number>(settled);
  const balancer = new RegionBalancer({ ...roundOf(world, withSampleTolerance(world), choose), fruitless });
  for (let quiet = 0; quiet < quietRounds && pace.canRun('region'); ) {
    const operator = balancer.next();
    const region = world.regions[(operator?.regionId ?? 0) - 1];
    const done = operator && region && run(world, pace, region, operator, 'region');
    if (operator === undefined || region === undefined || done === undefined) {
      if (settled !== undefined && operator === undefined) break;
      quiet++;
      // Retry all stores in every quiet round, so that balancing does not end too early.
      if (!moved && settled === undefined) fruitless.clear();
      continue;
    }
    balancer.note(operator, region);
    note(region, done);
    moved = true;
    quiet = 0;
  }
  return moved;
}

/** Returns the view with PD's tolerance scaled to the sample, in which one simulated Region represents several. */
function withSampleTolerance({ now, weight, grain }: World): ClusterView {
  const most = now.stores.reduce((count, { regionCount }) => Math.max(count, regionCount), 0);
  const tolerantSizeRatio = Math.max(
    1,
    tolerantRatio(now.config, { resource: 'region', policy: 'size' }, most) / (weight * grain),
  );
  return withTolerance(now, tolerantSizeRatio);
}

function withTolerance(view: ClusterView, tolerantSizeRatio: number): ClusterView {
  const known = lastTolerance(view.config);
  if (known.config.schedule.tolerantSizeRatio !== tolerantSizeRatio)
    known.config = { ...view.config, schedule: { ...view.config.schedule, tolerantSizeRatio } };
  return revisedView(view, known);
}

/** Caches the last configuration, because thousands of consecutive rounds have the same tolerance. */
const lastTolerance = remembered((config: Config) => ({ config }));

/**
 * Transfers simulated leaders until they are balanced or `most` have moved, and returns the number moved. Yields the
 * completed fraction every few milliseconds.
 */
export function* balancingLeaders(world: World, choose: Choose, most: number): Generator<number, number> {
  const { regions } = world;
  const { schedule } = world.now.config;
  // If a simulated leader represents several, PD's default tolerance of five leaders is too wide.
  const tolerantSizeRatio =
    schedule.tolerantSizeRatio === 0 && world.meanWeight > 1 ? 1 : schedule.tolerantSizeRatio;
  const tooMany = leadersTooMany(world);
  let moved = 0;
  let view = world.now;
  for (let rounds = regions.length, quiet = 0; rounds > 0 && moved < most && quiet < quietRounds; rounds--) {
    yield Math.min(1, moved / Math.max(1, tooMany));
    if (quiet === 0) {
      world.receiveHeartbeats();
      view = withTolerance(world.now, tolerantSizeRatio);
    }
    const made: readonly Operator[] = balanceLeader(
      roundOf(world, view, choose),
      // Large batches are faster to simulate, and do not change the time, which is counted per leader.
      Math.min(world.now.profile.balanceLeaderBatchMax, most - moved),
    );
    quiet = made.length === 0 ? quiet + 1 : 0;
    moved += transfer(world, made);
  }
  return moved;
}

/** Moves up to `most` simulated leaders off a store with PD's evict-leader, and returns the number moved. */
export function evictLeaders(world: World, choose: Choose, storeIndex: number, most: number): number {
  const stores = new Map([[world.now.stores[storeIndex]?.id ?? 0, allKeys]]);
  const round = roundOf(world, world.now, choose);
  let moved = 0;
  // The scheduler draws one Region at a time, and many may have no follower that can lead.
  for (let misses = 0; moved < most && misses < 3 * world.leadersOn(storeIndex); ) {
    const more = transfer(world, evictLeader(round, stores, 1));
    moved += more;
    misses = more === 0 ? misses + 1 : 0;
  }
  return moved;
}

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
function leadersTooMany(world: World): number {
  const { leaders, mean } = leadersOf(world);
  return leaders.reduce((sum, count) => sum + Math.max(0, count - mean), 0);
}

/** Returns the simulated leaders by store index, and their mean over the stores that are up. */
function leadersOf(world: World): { readonly leaders: readonly number[]; readonly mean: number } {
  const leaders = mapped(world.now.stores, (_, storeIndex) => world.leadersOn(storeIndex));
  const all = leaders.reduce((sum, count) => sum + count, 0);
  return {
    leaders,
    mean: all / Math.max(1, leaders.filter((_, storeIndex) => world.alive[storeIndex] === 1).length),
  };
}

function roundOf(world: World, view: ClusterView, choose: Choose): Scheduling {
  return {
    view,
    regions: world.drawn(choose),
    choose,
    search: searchSome,
    influence: new Influence(),
    averageRegionSizeMib: world.sizeMib * world.grain,
    ranges: allKeys,
  };
}
