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
import { togetherShare } from './together';
import { World } from './world';

/** The state of the requested Regions after the repair. */
export interface RefillResult {
  readonly world: World;
  /** The Regions that keep their quorum but have fewer copies than before. */
  readonly lacking: readonly Region[];
  readonly regions: number;
  /** The increase in the share of Regions that have several copies on one machine. */
  readonly together: number;
}

/** The most turns of balancing. After these, the disks are as even as they will get. */
const balancingMost = 40;

export class Refill {
  /** Without a given layout, the usual sample is built on first use. */
  constructor(
    private readonly cluster: Description,
    private readonly given?: Layout,
  ) {}

  get layout(): Layout {
    return this.given ?? toEnd(usualLayout(this.cluster));
  }

  /** Simulates the repair after the stores at the indexes `failed` are lost. Reports only on the given classes of data. */
  after(failed: readonly number[], classes: ReadonlySet<number>): RefillResult {
    const { cluster, layout } = this;
    const turns = new InTurns(cluster, layout.regions.length * 3);
    const world = new World(cluster, layout, turns);
    const dice = randomStream(1, 'refill');
    const choose: Choose = (equals) => equals[equals.length <= 1 ? 0 : dice.below(equals.length)];
    const wanted = world.regions.map((region) => world.copiesOf(region));
    for (const storeIndex of failed) world.switch(storeIndex, false);
    elect(world, dice);
    const downMs = cluster.view.config.schedule.maxStoreDownMs + 1;
    world.receiveHeartbeats(downMs);
    const patrol = new Patrol(world, turns, choose);
    patrol.enlist(reportDown(world, downMs));
    // A store that is being removed is drained at the same time.
    if (cluster.stores.some(({ state }) => state === 'Offline'))
      patrol.enlist(world.regions.map(({ id }) => id));
    patrol.finish();
    const isShort = (region: Region) =>
      region.leader !== null && world.copiesOf(region) < (wanted[region.id - 1] ?? 0);
    const balances = cluster.schedulers.running.some(({ type }) => type === 'balance-region');
    // Some copies are allowed on only a few stores. Balancing may move other copies off those stores and make room.
    for (let turn = 0; balances && turn < balancingMost && hasFullDisk(world); turn++) {
      if (!world.regions.some(isShort)) break;
      turns.open();
      world.receiveHeartbeats();
      if (!balanceRegions(world, turns, choose)) break;
      patrol.retry();
      patrol.finish();
    }
    const isAsked = ({ id }: Region) => classes.has(layout.classes[id - 1] ?? 0);
    const asked = world.regions.filter(isAsked);
    const lacking = asked.filter(isShort);
    world.receiveHeartbeats();
    const together = togetherShare(cluster, layout.regions.filter(isAsked), asked);
    return { world, lacking, regions: asked.length, together };
  }
}

function hasFullDisk(world: World): boolean {
  return world.alive.some((isUp, storeIndex) => isUp === 1 && world.isFull(storeIndex));
}

/** Returns the layout that `survive` repairs. Yields every few milliseconds, and caches it for the description. */
export function usualLayout(cluster: Description): Generator<void, Layout> {
  return layingOut(cluster, sampleSize(cluster.stores.length));
}
