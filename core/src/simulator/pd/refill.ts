/** Finds out whether the copies lost in a failure fit on other stores, by running PD's checkers without a time limit. */

import { cached, groupBy } from '../../base/collections/maps';
import { randomStream } from '../../base/random';
import { toEnd } from '../../base/steps';
import type { Choose } from '../../engines/placement/choice';
import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';
import { balanceRegions } from './balance';
import { InTurns } from './in-turns';
import { layingOut, type RegionLayout, sampleSize } from './layout/regions';
import { elect, reportDown } from './outage';
import { Pace } from './pace';
import { Patrol } from './patrol';
import { sameMachineShare, sharesMachine } from './same-machine';
import { Swings } from './swings';
import { copiesAtStart } from './wanted-copies';
import { World } from './world';

/** The state after the repair. All fields but `world` cover only the data classes that the caller asked about. */
export interface RefillResult {
  readonly world: World;
  /** The Regions that keep their quorum but lack a copy. */
  readonly lacking: readonly Region[];
  /** The number of simulated Regions in the requested data classes. */
  readonly regions: number;
  /** The increase in the share of Regions that have several copies on one machine. */
  readonly addedSameMachineShare: number;
  /** True if any Region has several voters on one machine. */
  readonly sharesMachine: boolean;
}

/** The maximum number of balancing turns. After these, the disks are as even as they will get. */
const maxBalancingTurns = 40;

const maxCachedRepairs = 64;

export class Refill {
  /** The most recent repairs, by their failed stores. Each class of data and each level asks about the same ones. */
  private readonly repairs = new Map<string, ReturnType<Refill['repaired']>>();

  /** A layout is the set of sampled Regions. Without `givenLayout`, the default layout is built on first use. */
  constructor(
    private readonly described: Description,
    private readonly givenLayout?: RegionLayout,
  ) {}

  get layout(): RegionLayout {
    return this.givenLayout ?? toEnd(defaultLayout(this.described));
  }

  /**
   * Simulates the repair after the stores at the indexes `failed` are lost. `classes` has the indexes of the data
   * classes to report on. PD repairs one class after the other, or with `isMixed` all at the same pace.
   */
  after(failed: readonly number[], classes: ReadonlySet<number>, isMixed = false): RefillResult {
    const { described, layout, repairs } = this;
    if (repairs.size > maxCachedRepairs) repairs.clear();
    const { world, lacksCopies } = cached(repairs, `${isMixed} ${failed}`, () =>
      this.repaired(failed, isMixed),
    );
    const isRequested = ({ id }: Region) => classes.has(layout.classes[id - 1] ?? 0);
    const requestedRegions = world.regions.filter(isRequested);
    return {
      world,
      lacking: requestedRegions.filter(lacksCopies),
      regions: requestedRegions.length,
      addedSameMachineShare: sameMachineShare(
        described,
        layout.regions.filter(isRequested),
        requestedRegions,
      ),
      sharesMachine: requestedRegions.some((region) => sharesMachine(described, region)),
    };
  }

  private repaired(failed: readonly number[], isMixed: boolean) {
    const { described, layout } = this;
    // Stores receive their copies in turns. The sample is assumed to have three copies of each Region.
    const turns = new InTurns(described, layout.regions.length * 3);
    const world = new World(described, layout, turns);
    const random = randomStream(1, 'refill');
    const choose: Choose = (equals) => equals[equals.length <= 1 ? 0 : random.below(equals.length)];
    const copiesBefore = world.regions.map((region) => copiesAtStart(world, region));
    const hasLeavingStores = described.stores.some(({ state }) => state === 'Offline');
    if (hasLeavingStores) for (const region of this.repairedWhileDraining(failed, choose)) world.put(region);
    for (const storeIndex of failed) world.setUp(storeIndex, false);
    elect(world, random);
    // Let `max-store-down-time` pass, so that PD treats the failed stores as down.
    const downMs = described.view.config.schedule.maxStoreDownMs + 1;
    world.receiveHeartbeats(downMs);
    // The patrol runs PD's checkers on the Regions in its queue.
    const patrol = new Patrol(world, turns, choose);
    const ids = reportDown(world, downMs);
    patrol.enqueue(isMixed ? mixed(ids, layout) : ids);
    // PD also drains the stores that are being removed, so then all Regions must be checked.
    if (hasLeavingStores) patrol.enqueue(world.regions.map(({ id }) => id));
    patrol.finish();
    const lacksCopies = (region: Region) =>
      region.leader !== null && world.liveCopiesOf(region) < (copiesBefore[region.id - 1] ?? 0);
    const isCrowded = (region: Region) =>
      sharesMachine(described, region) && !sharesMachine(described, layout.regions[region.id - 1] ?? region);
    // While a full disk leaves copies missing or on one machine, balance and retry the repair. Some copies are allowed
    // on only a few stores, and balancing may make room for them by moving other copies off those stores.
    for (let turn = 0; isBalancing(described) && turn < maxBalancingTurns && hasFullDisk(world); turn++) {
      const crowdedIds = world.regions.filter(isCrowded).map(({ id }) => id);
      if (crowdedIds.length === 0 && !world.regions.some(lacksCopies)) break;
      turns.open();
      world.receiveHeartbeats();
      if (!balanceRegions(world, turns, choose, new Swings())) break;
      patrol.retry();
      patrol.enqueue(crowdedIds);
      patrol.finish();
    }
    world.receiveHeartbeats();
    return { world, lacksCopies };
  }

  /**
   * Returns the Regions after a repair that runs while Offline stores are emptied. Both compete for the free space, so
   * the result depends on PD's limits, and on the time until the failed stores are Down.
   */
  private repairedWhileDraining(failed: readonly number[], choose: Choose): readonly Region[] {
    const { described, layout } = this;
    const pace = new Pace(described, layout.weight);
    const world = new World(described, layout, pace);
    for (const storeIndex of failed) world.setUp(storeIndex, false);
    elect(world, randomStream(1, 'drain'));
    // After a minute without heartbeats, PD no longer chooses the failed stores as targets.
    world.receiveHeartbeats(60_000);
    const patrol = new Patrol(world, pace, choose);
    patrol.enqueue(world.regions.map(({ id }) => id));
    const workUntil = (endMs: number) => {
      // If the work runs out, the caller still completes the repair, without PD's limits.
      while (world.nowMs < endMs && !world.effort.isUsedUp) {
        world.effort.add('round');
        pace.open(world.nowMs);
        world.renewLimits();
        if (!toEnd(patrol.running()) && !pace.isUsedUp) return;
        world.receiveHeartbeats(world.nowMs + pace.sliceMs);
      }
    };
    const { maxStoreDownMs } = described.view.config.schedule;
    workUntil(maxStoreDownMs);
    for (const storeIndex of failed) pace.setDown(storeIndex, true);
    world.receiveHeartbeats(Math.max(world.nowMs, maxStoreDownMs + 1));
    patrol.enqueue(reportDown(world, maxStoreDownMs));
    workUntil(Number.POSITIVE_INFINITY);
    return world.regions;
  }
}

/** Sorts Regions by their relative position within their class, so that every stretch has its share of each class. */
function mixed(ids: readonly number[], { classes }: RegionLayout): number[] {
  return [...groupBy(ids, (id) => classes[id - 1]).values()]
    .flatMap((ofClass) => ofClass.map((id, index) => ({ id, position: (index + 0.5) / ofClass.length })))
    .sort((a, b) => a.position - b.position)
    .map(({ id }) => id);
}

function isBalancing({ schedulers }: Description): boolean {
  return schedulers.running.some(({ type }) => type === 'balance-region');
}

function hasFullDisk(world: World): boolean {
  return world.alive.some((isUp, storeIndex) => isUp === 1 && world.isFull(storeIndex));
}

/**
 * Returns the sampled Regions that the `survive` command repairs. It yields every few milliseconds, and caches the
 * result.
 */
export function defaultLayout(described: Description): Generator<void, RegionLayout> {
  return layingOut(described, sampleSize(described.stores.length));
}
