/** Computes the parts that each instance stores on its disk, and that TiFlash stores in its bucket. */

import { cached } from '../../../base/collections/maps';
import { type Template, tr } from '../../../base/messages/message';
import type { Instance } from '../../../input/cluster/cluster';
import { placedFleetOf } from '../../capacity/assumed-domains';
import type { Room } from '../../capacity/node-parts';
import { roomsOf } from '../../capacity/node-parts';
import type { Description } from '../../description/describe';
import { storeDisks } from '../../description/store-disks';
import type { Component } from '../../results/resource';
import { componentOf } from '../../sizing/components';
import type { Demand } from '../../sizing/demand';
import { diskWorkOf } from '../../sizing/demand';
import { ownPartsReader } from '../../sizing/disk/own-parts';
import { type DiskPart, type Factor, formulaPart, grownPart } from '../../sizing/disk/part';
import { hasWorkload } from '../../sizing/subject';

const noRoom: Room = { held: 0, repair: 0 };

/**
 * Returns a function that lists the parts of an instance in `month`. Equal instances share one list. The list is
 * empty if the need is unknown.
 */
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
    const work = diskWorkOf(demand, 'tikv');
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

const titles = {
  held: tr('This store’s share of all copies'),
  repair: tr('Share of all copies that a failure adds to it'),
  placement: tr('PD’s placement, by the labels, the rules and the sizes of the disks'),
  failure: tr('PD’s placement after the worst failure of objectives.survive, by default that of one store'),
};

const formulas = {
  tikv: { all: 'stored_copies', data: 'stored_data', old: 'stored_old_versions' },
  tiflash: { all: 'tiflash_storage', data: 'tiflash_live_data', old: 'tiflash_old_versions' },
} as const;

/** Returns the parts of one store's disk, as the capacity judge loads it. Empty if the amount of data is unknown. */
function storeParts(demand: Demand, month: number, component: 'tikv' | 'tiflash', room: Room): DiskPart[] {
  const work = diskWorkOf(demand, component);
  if (work === undefined) return [];
  const { all, data, old } = formulas[component];
  const share = (of: keyof Room, source: Template): Factor => ({
    name: `${of}_share`,
    title: titles[of],
    value: room[of] / work.copies,
    unit: 'share',
    source,
  });
  const held = share('held', titles.placement);
  return [
    ...grownPart('data', demand, month, data, 'data', held),
    ...grownPart('old-versions', demand, month, old, 'data', held),
    ...(work.perNode === undefined ? [] : formulaPart('raft-log', demand.sheet, 'raft_log')),
    ...grownPart('repair', demand, month, all, 'data', share('repair', titles.failure)),
  ];
}

/** Returns the parts of TiFlash's bucket. Every replica has its own files in S3. */
export function bucketParts(demand: Demand, month: number): DiskPart[] {
  const { data, old } = formulas.tiflash;
  return [
    ...grownPart('data', demand, month, data, 'data'),
    ...grownPart('old-versions', demand, month, old, 'data'),
  ];
}
