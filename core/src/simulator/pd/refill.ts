/** Whether the copies that a failure takes find room elsewhere: PD's checkers place them one by one, however long it takes. */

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

/** What the repair leaves of the Regions that were asked about. */
export interface Shortfall {
  readonly world: World;
  /** Regions that keep their quorum and have fewer copies than before. */
  readonly lacking: readonly Region[];
  readonly regions: number;
  /** The share of the Regions that have come to have several copies on one machine. */
  readonly together: number;
}

/** Turns of balancing: after these disks are as even as they get. */
const balancingMost = 40;

export class Refill {
  /** Without a layout, the usual sample is laid out for the first play. */
  constructor(
    private readonly cluster: Description,
    private readonly given?: Layout,
  ) {}

  get layout(): Layout {
    return this.given ?? toEnd(usualLayout(this.cluster));
  }

  /** `failed`: places of the stores; `classes`: those of the data that are asked about, as indexes. */
  after(failed: readonly number[], classes: ReadonlySet<number>): Shortfall {
    const { cluster, layout } = this;
    const turns = new InTurns(cluster, layout.regions.length * 3);
    const world = new World(cluster, layout, turns);
    const dice = randomStream(1, 'refill');
    const choose: Choose = (equals) => equals[equals.length <= 1 ? 0 : dice.below(equals.length)];
    const wanted = world.regions.map((region) => world.copiesOf(region));
    for (const storeIndex of failed) world.switch(storeIndex, false);
    elect(world, dice);
    const downMs = cluster.view.config.schedule.maxStoreDownMs + 1;
    world.hear(downMs);
    const patrol = new Patrol(world, turns, choose);
    patrol.enlist(reportDown(world, downMs));
    // A store that is taken out gives its copies away meanwhile.
    if (cluster.stores.some(({ state }) => state === 'Offline'))
      patrol.enlist(world.regions.map(({ id }) => id));
    patrol.finish();
    const isShort = (region: Region) =>
      region.leader !== null && world.copiesOf(region) < (wanted[region.id - 1] ?? 0);
    const balances = cluster.schedulers.running.some(({ type }) => type === 'balance-region');
    // Some copies may be on few stores only: what balancing takes off these makes room for them.
    for (let turn = 0; balances && turn < balancingMost && hasFullDisk(world); turn++) {
      if (!world.regions.some(isShort)) break;
      turns.open();
      world.hear();
      if (!balanceRegions(world, turns, choose)) break;
      patrol.retry();
      patrol.finish();
    }
    const isAsked = ({ id }: Region) => classes.has(layout.classes[id - 1] ?? 0);
    const asked = world.regions.filter(isAsked);
    const lacking = asked.filter(isShort);
    world.hear();
    const together = togetherShare(cluster, layout.regions.filter(isAsked), asked);
    return { world, lacking, regions: asked.length, together };
  }
}

function hasFullDisk(world: World): boolean {
  return world.alive.some((isUp, storeIndex) => isUp === 1 && world.isFull(storeIndex));
}

/** The Regions that `survive` repairs, in steps of some milliseconds. They are kept with the description. */
export function usualLayout(cluster: Description): Generator<void, Layout> {
  return layingOut(cluster, sampleSize(cluster.stores.length));
}
