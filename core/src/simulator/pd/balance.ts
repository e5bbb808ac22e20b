/** PD's balance-region and balance-leader, while there is something to even out. */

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

/** Rounds without an operator after which a scheduler is done: it draws Regions, and may miss the one that would do. */
const quietRounds = 3;

/**
 * Moves copies until the slice of time is used up, and tells `note` of each. Whether one was moved. `settled`: the ids of
 * stores that have nothing to give; with them, each other store gets one try.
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
      // Before it counts as done, every store gets all its tries.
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

/** PD tolerates a difference of so many Regions; a played Region stands for several of them. */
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

/** Thousands of rounds in a row have the same tolerance. */
const lastTolerance = remembered((config: Config) => ({ config }));

/**
 * Transfers played leaders until they are even or `most` have moved, and returns how many did. In steps of some
 * milliseconds, each of which tells the share that is done.
 */
export function* balancingLeaders(world: World, choose: Choose, most: number): Generator<number, number> {
  const { regions } = world;
  const { schedule } = world.now.config;
  // Where a played leader stands for several, five of them are too many to tolerate.
  const tolerantSizeRatio =
    schedule.tolerantSizeRatio === 0 && world.meanWeight > 1 ? 1 : schedule.tolerantSizeRatio;
  const tooMany = leadersTooMany(world);
  let moved = 0;
  let view = world.now;
  for (let rounds = regions.length, quiet = 0; rounds > 0 && moved < most && quiet < quietRounds; rounds--) {
    yield Math.min(1, moved / Math.max(1, tooMany));
    if (quiet === 0) {
      world.hear();
      view = withTolerance(world.now, tolerantSizeRatio);
    }
    const made: readonly Operator[] = balanceLeader(
      roundOf(world, view, choose),
      // Fewer rounds are quicker to play, and the time is counted by leader.
      Math.min(world.now.profile.balanceLeaderBatchMax, most - moved),
    );
    quiet = made.length === 0 ? quiet + 1 : 0;
    moved += transfer(world, made);
  }
  return moved;
}

/** PD's evict-leader moves up to `most` played leaders off a store; returns how many could go. */
export function evictLeaders(world: World, choose: Choose, storeIndex: number, most: number): number {
  const stores = new Map([[world.now.stores[storeIndex]?.id ?? 0, allKeys]]);
  const round = roundOf(world, world.now, choose);
  let moved = 0;
  // It draws one Region at a time, and many may have no follower that can lead.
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

/** Whether a store has a fifth more simulated leaders than the mean. */
export function areLeadersUneven(world: World): boolean {
  const { leaders, mean } = leadersOf(world);
  return leaders.some((count) => count > 1.2 * mean);
}

/** Simulated leaders that stores have beyond the mean. */
function leadersTooMany(world: World): number {
  const { leaders, mean } = leadersOf(world);
  return leaders.reduce((sum, count) => sum + Math.max(0, count - mean), 0);
}

/** The simulated leaders by place, and their mean over the stores that are up. */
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
