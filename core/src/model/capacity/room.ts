/** The copies that each store needs room for, as the judge counts them. */

import { remembered } from '../../base/collections/remembered';
import { coarsened } from './coarsen';
import { kindsInDomain } from './failures';
import type { Fleet } from './fleet';
import { afterFailures, allUp } from './judge';
import { forAllNodes } from './node-parts';

/** In copies of all data. */
export interface Room {
  /** With all nodes up. */
  readonly held: number;
  /** What the worst of the plan's failures adds. */
  readonly repair: number;
}

/** By the id of the node. */
export const roomsOf = remembered((fleet: Fleet): ReadonlyMap<string, Room> => {
  const { groups } = coarsened(fleet);
  // The judge tries one failure of each kind, so its result holds for all stores of a kind. The survivors keep the place of their group.
  const kindOf = kindsInDomain(groups);
  const kinds = new Map(groups.map((group) => [group.place, kindOf(group)]));
  const most = new Map<string, number>();
  for (const { situation } of afterFailures(fleet))
    for (const { group, shares } of situation())
      for (const { index, room } of shares) {
        const key = `${kinds.get(group.place)} ${index}`;
        most.set(key, Math.max(most.get(key) ?? 0, room));
      }
  const rooms = new Map<string, Room>();
  for (const { group, shares } of allUp(fleet))
    for (const { index, room: held } of shares) {
      const repair = (most.get(`${kinds.get(group.place)} ${index}`) ?? 0) - held;
      const room = { held, repair: repair > 1e-9 ? repair : 0 };
      for (const nodes of group.machines) rooms.set(nodes[index]?.id ?? '', room);
    }
  return forAllNodes(fleet, rooms);
});
