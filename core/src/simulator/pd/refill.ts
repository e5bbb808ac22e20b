/** Finds out whether the copies lost in a failure fit on other stores, by running PD's checkers without a time limit. */

import { randomStream } from '../../base/random';
import { toEnd } from '../../base/steps';
import type { Choose } from '../../engines/placement/choice';
import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';
import { balanceRegions } from './balance';
import { type Layout, layingOut, sampleSize } from './layout/regions';
import { elect, reportDown } from './outage';
import { InTurns } from './pace';
import { Patrol } from './patrol';
import { sameMachineShare } from './same-machine';
import { World } from './world';

/** The state after the repair. All fields but `world` cover only the data classes that the caller asked about. */
export interface RefillResult {
  readonly world: World;
  /** The Regions that keep their quorum but have fewer copies than before. */
  readonly lacking: readonly Region[];
  /** The number of simulated Regions in the requested data classes. */
  readonly regions: number;
  /** The increase in the share of Regions that have several copies on one machine. */
  readonly addedSameMachineShare: number;
}

/** The maximum number of balancing turns. After these, the disks are as even as they will get. */
const maxBalancingTurns = 40;

export class Refill {
  /** A layout is the set of sampled Regions. Without `givenLayout`, the default layout is built on first use. */
  constructor(
    private readonly cluster: Description,
    private readonly givenLayout?: Layout,
  ) {}

  get layout(): Layout {
    return this.givenLayout ?? toEnd(defaultLayout(this.cluster));
  }

  /**
   * Simulates the repair after the stores at the indexes `failed` are lost. `classes` has the indexes of the data
   * classes to report on.
   */
  after(failed: readonly number[], classes: ReadonlySet<number>): RefillResult {
    const { cluster, layout } = this;
    // Stores receive their copies in turns. The sample is assumed to have three copies of each Region.
    const turns = new InTurns(cluster, layout.regions.length * 3);
    const world = new World(cluster, layout, turns);
    const random = randomStream(1, 'refill');
    const choose: Choose = (equals) => equals[equals.length <= 1 ? 0 : random.below(equals.length)];
    const copiesBefore = world.regions.map((region) => world.liveCopiesOf(region));
    for (const storeIndex of failed) world.setUp(storeIndex, false);
    elect(world, random);
    // Let `max-store-down-time` pass, so that PD treats the failed stores as down.
    const downMs = cluster.view.config.schedule.maxStoreDownMs + 1;
    world.receiveHeartbeats(downMs);
    // The patrol runs PD's checkers on the Regions in its queue.
    const patrol = new Patrol(world, turns, choose);
    patrol.enqueue(reportDown(world, downMs));
    // PD also drains the stores that are being removed, so then all Regions must be checked.
    if (cluster.stores.some(({ state }) => state === 'Offline'))
      patrol.enqueue(world.regions.map(({ id }) => id));
    patrol.finish();
    const lacksCopies = (region: Region) =>
      region.leader !== null && world.liveCopiesOf(region) < (copiesBefore[region.id - 1] ?? 0);
    const isBalancingOn = cluster.schedulers.running.some(({ type }) => type === 'balance-region');
    // While copies are missing and a disk is full, balance the Regions and retry the repair. Some copies are allowed
    // on only a few stores, and balancing may make room for them by moving other copies off those stores.
    for (let turn = 0; isBalancingOn && turn < maxBalancingTurns && hasFullDisk(world); turn++) {
      if (!world.regions.some(lacksCopies)) break;
      turns.open();
      world.receiveHeartbeats();
      if (!balanceRegions(world, turns, choose)) break;
      patrol.retry();
      patrol.finish();
    }
    const isRequested = ({ id }: Region) => classes.has(layout.classes[id - 1] ?? 0);
    const requestedRegions = world.regions.filter(isRequested);
    const lacking = requestedRegions.filter(lacksCopies);
    world.receiveHeartbeats();
    const together = sameMachineShare(cluster, layout.regions.filter(isRequested), requestedRegions);
    return { world, lacking, regions: requestedRegions.length, addedSameMachineShare: together };
  }
}

function hasFullDisk(world: World): boolean {
  return world.alive.some((isUp, storeIndex) => isUp === 1 && world.isFull(storeIndex));
}

/**
 * Returns the sampled Regions that the `survive` command repairs. It yields every few milliseconds, and caches the
 * result.
 */
export function defaultLayout(cluster: Description): Generator<void, Layout> {
  return layingOut(cluster, sampleSize(cluster.stores.length));
}
