/** What each instance puts on its disk. */

import { cached } from '../../../base/collections/maps';
import type { Instance } from '../../../input/cluster/cluster';
import { placedFleetOf } from '../../capacity/assumed-domains';
import { type Room, roomsOf } from '../../capacity/room';
import type { Description } from '../../description/describe';
import { storeDisks } from '../../description/store-disks';
import type { Component } from '../../results/resource';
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
  const roomOf = (id: string, component: Component): Room => {
    const room = rooms.get(id) ?? noRoom;
    const disk = storeDisks(cluster).get(id);
    const { usedBytes } = demand.subject.measured;
    const work = demand.works.find((one) => one.component === 'tikv' && one.resource === 'disk-space');
    if (month > 0 || component !== 'tikv' || !disk?.isMeasured || !usedBytes?.isCounted || !work) return room;
    // Today a store holds what the dump shows. In later months PD has balanced the stores.
    const held = (work.copies * disk.ownBytes) / usedBytes.value.mid;
    return { held, repair: Math.max(0, room.held + room.repair - held) };
  };
  return (instance) => {
    const component = componentOf(instance);
    if (component !== 'tikv' && component !== 'tiflash') return ownParts(instance);
    const { held, repair } = roomOf(instance.id, component);
    const room = { held, repair: hasWorkload(demand.subject) ? repair : 0 };
    return cached(known, `${component} ${held} ${repair}`, () => storeParts(demand, month, component, room));
  };
}
