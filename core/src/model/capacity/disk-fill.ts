/** When TiKV's disks are filled beyond a share, by the judge's loads. Disks of unknown size never are. */

import { fewest } from '../../base/collections/fewest';
import { sum } from '../../base/collections/sum';
import type { Description } from '../description/describe';
import type { Node } from '../description/nodes';
import type { Demand, Outlook } from '../sizing/demand';
import type { End } from '../sizing/growing';
import { placedFleetOf } from './assumed-domains';
import { coarsened } from './coarsen';
import { failuresOn, firstOfEachKind } from './failures';
import { fleetInService } from './in-service';
import { allUp } from './judge';
import { type Situation, situationOf } from './shares';
import { onStatedDisks } from './stated-disks';
import { excessOf, isBeyond, loadsOf } from './usage';

/** A century. */
const monthsMost = 1200;
/** Placing the data anew for more kinds of failure would slow a keystroke. */
const failuresMost = 8;

/** The share of a disk at which PD counts it as low on space. TiKV's placeholder file takes a part of it. */
export function lowSpaceShare({ subject, sheet }: Demand): number {
  return subject.cluster.replication.lowSpaceRatio.value - (sheet.value('placeholder_share')?.mid ?? 0);
}

/** Whether a disk is fuller than `share`, with all nodes up. */
export function isFilled(cluster: Description, share: number, outlook: Outlook): boolean {
  return copiesBeyond(cluster.demand, allUp(placedFleetOf(cluster)), share, outlook) > 0;
}

/** The first month in which that is so; 0 is today. Undefined where it never is. */
export function monthFilled(cluster: Description, share: number, end: End): number | undefined {
  return fewest((month) => isFilled(cluster, share, { month, end }), 0, monthsMost);
}

export interface Shortage {
  /** A TiKV that is lost. */
  readonly store: Node;
  /** The Regions whose copy finds no room, as a share of all. */
  readonly share: number;
}

/** The store or machine in service whose copies lack most room below `share` today, once it is lost. Undefined where all find room. */
export function worstShortage(
  cluster: Description,
  unit: 'process' | 'machine',
  share: number,
  end: End,
): Shortage | undefined {
  const fleet = fleetInService(cluster);
  const { groups, rules } = coarsened(fleet);
  const sharesOf = new Map(allUp(fleet).map(({ group, shares }) => [group, shares]));
  const beyond = (situation: Situation) => copiesBeyond(cluster.demand, situation, share, { month: 0, end });
  // With a store down the others may be too full already. That is not the doing of one more loss.
  const before = beyond(allUp(fleet));
  return firstOfEachKind(groups)
    .flatMap((group) =>
      failuresOn(groups, group, unit).flatMap(({ lost, survivors }) => {
        const stores = lost.filter(({ component }) => component === 'tikv');
        const store = group.machines[0]?.[stores[0]?.index ?? -1];
        const held = sum(stores.map((one) => sharesOf.get(group)?.[group.processes.indexOf(one)]?.room ?? 0));
        return store === undefined ? [] : [{ store, held, survivors }];
      }),
    )
    .sort((a, b) => b.held - a.held)
    .slice(0, failuresMost)
    .flatMap(({ store, held, survivors }): Shortage[] => {
      const lacking = beyond(situationOf(rules, survivors, true)) - before;
      return isBeyond(lacking, 0) ? [{ store, share: Math.min(lacking, held) }] : [];
    })
    .sort((a, b) => b.share - a.share)[0];
}

/** What lies beyond `share` on all disks together, in copies of all data. */
function copiesBeyond(demand: Demand, situation: Situation, share: number, outlook: Outlook): number {
  const work = onStatedDisks(demand).works.find(
    ({ component, resource }) => component === 'tikv' && resource === 'disk-space',
  );
  const [load] = loadsOf(work === undefined ? [] : [{ ...work, limit: share }], [], outlook);
  return load === undefined ? 0 : excessOf(situation, load) / (load.amount / load.work.copies);
}
