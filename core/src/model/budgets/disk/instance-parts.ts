/** What each instance puts on its disk. */

import { cached } from '../../../base/collections/maps';
import type { Instance } from '../../../input/cluster/cluster';
import { placedFleetOf } from '../../capacity/assumed-domains';
import { type Room, roomsOf } from '../../capacity/room';
import type { Description } from '../../description/describe';
import { componentOf } from '../../sizing/components';
import { ownPartsReader } from '../../sizing/disk/own-parts';
import type { DiskPart } from '../../sizing/disk/part';
import { hasWorkload } from '../../sizing/subject';
import { storeParts } from './copies';

const noRoom: Room = { held: 0, repair: 0 };

/** Reads the parts of an instance in `month`. Alike instances get the same list. It is empty where the need is not known. */
export function partsReader(
  cluster: Description,
  month: number,
): (instance: Instance) => readonly DiskPart[] {
  const { demand } = cluster;
  const rooms = roomsOf(placedFleetOf(cluster));
  const ownParts = ownPartsReader(cluster.demand, month);
  const known = new Map<string, DiskPart[]>();
  return (instance) => {
    const component = componentOf(instance);
    if (component !== 'tikv' && component !== 'tiflash') return ownParts(instance);
    const { held, repair } = rooms.get(instance.id) ?? noRoom;
    const room = { held, repair: hasWorkload(demand.subject) ? repair : 0 };
    return cached(known, `${component} ${held} ${repair}`, () => storeParts(demand, month, component, room));
  };
}
