/**
 * Computes the parts of a disk's budget that belong to one instance, such as its data and its Raft log. Also computes
 * the parts of TiFlash's S3 bucket.
 */

import { cached } from '../../../base/collections/maps';
import { once } from '../../../base/collections/remembered';
import { type Template, tr } from '../../../base/messages/message';
import type { Instance } from '../../../input/cluster/cluster';
import { placedFleetOf } from '../../capacity/assumed-domains';
import type { StoreNeed } from '../../capacity/node-parts';
import { roomsOf } from '../../capacity/node-parts';
import type { Description } from '../../description/describe';
import { storeDisks, storedSizeOf } from '../../disks/account/store-disks';
import { componentOf } from '../../sizing/components';
import type { Demand } from '../../sizing/demand';
import { diskWorkOf } from '../../sizing/demand';
import { nonRegionPartsReader } from '../../sizing/disk/own-parts';
import { type DiskPart, type Factor, formulaPart, grownPart, lazyBytes } from '../../sizing/disk/part';
import { hasWorkload } from '../../sizing/subject';

/**
 * A `StoreNeed` is the data that a store holds (`held`) and the data that a failure adds to it (`repair`). The unit is one
 * copy of all data.
 */
const noRoom: StoreNeed = { held: 0, repair: 0 };

/**
 * Returns a function that lists the parts of an instance in `month`. Equal instances share one list. The list is
 * empty if the instance's need for space is unknown.
 */
export function diskPartsReader(
  described: Description,
  month: number,
): (instance: Instance) => readonly DiskPart[] {
  const { demand } = described;
  const rooms = once(() => roomsOf(placedFleetOf(described), demand, month));
  const nonStorePartsOf = nonRegionPartsReader(described.demand, month);
  const storePartsCache = new Map<string, DiskPart[]>();
  const roomOf = (id: string, component: 'tikv' | 'tiflash'): StoreNeed => {
    const room = rooms().get(id) ?? noRoom;
    const disk = storeDisks(described).get(id);
    // The bytes that all stores of the component use together. `isCounted` means that they come from a dump of PD.
    const usedBytes = demand.subject.measured[component === 'tikv' ? 'usedBytes' : 'tiflashBytes'];
    const work = diskWorkOf(demand, component);
    if (!disk?.isMeasured || !usedBytes?.isCounted || !work) return room;
    const copiesIn = (bytes: number) => (work.copies * bytes) / usedBytes.value.mid;
    // In later months PD has balanced the stores. One that compresses worse keeps what it has, up to its limit.
    const growth = demand.growing.stored(month, 'mid');
    const most = disk.compressesWorse ? copiesIn(work.limit * disk.sizeBytes - disk.otherBytes) / growth : 0;
    const kept = Math.min(most, copiesIn(disk.ownBytes) / growth);
    const held = month === 0 ? copiesIn(disk.ownBytes) : Math.max(room.held, kept);
    // Its Region score is that of the others, so it also takes its part of a repair, up to the same limit.
    const repaired = Math.max(room.held + room.repair, Math.min(most, held + room.repair));
    return { held, repair: Math.max(0, repaired - held) };
  };
  return (instance) => {
    const component = componentOf(instance);
    if (component !== 'tikv' && component !== 'tiflash') return nonStorePartsOf(instance);
    const { held, repair } = roomOf(instance.id, component);
    const room = { held, repair: hasWorkload(demand.subject) ? repair : 0 };
    const namesPlaceholder =
      demand.subject.profile !== 'textbook' && storedSizeOf(described).includesPlaceholder;
    const placeholderBytes = namesPlaceholder
      ? (storeDisks(described).get(instance.id)?.placeholderBytes ?? 0)
      : 0;
    return cached(storePartsCache, `${component} ${held} ${repair} ${placeholderBytes}`, () =>
      storeParts(demand, month, component, room).flatMap((part) =>
        splitOffPlaceholder(part, placeholderBytes),
      ),
    );
  };
}

/** The titles of a store's two shares, followed by the source to cite for each. */
const titles = {
  held: tr('This store’s share of all replicas'),
  repair: tr('Share of all replicas that a failure adds to this store'),
  placeholder: tr('Placeholder file'),
  reserveSpace: tr('A fifth of TiKV’s storage.reserve-space, and at least 1 % of the disk'),
  placement: tr('PD’s placement, by the labels, the rules and the sizes of the disks'),
  failure: tr('PD’s placement after the worst failure of objectives.survive, by default that of one machine'),
};

/** The names of the formulas for all stored bytes, and for their two parts: live data and old versions. */
const formulas = {
  tikv: { all: 'stored_copies', data: 'stored_data', old: 'stored_old_versions' },
  tiflash: { all: 'tiflash_storage', data: 'tiflash_live_data', old: 'tiflash_old_versions' },
} as const;

/**
 * Returns the parts of one store's disk: its share of the bytes of all copies, and its Raft log. Empty if the amount
 * of data is unknown.
 */
function storeParts(
  demand: Demand,
  month: number,
  component: 'tikv' | 'tiflash',
  room: StoreNeed,
): DiskPart[] {
  const work = diskWorkOf(demand, component);
  if (work === undefined) return [];
  const { all: totalFormula, data: dataFormula, old: oldVersionsFormula } = formulas[component];
  const shareFactor = (roomKey: keyof StoreNeed, source: Template): Factor => ({
    name: `${roomKey}_share`,
    title: titles[roomKey],
    value: room[roomKey] / work.copies,
    unit: 'share',
    source,
  });
  const heldShare = shareFactor('held', titles.placement);
  const growsWith = component === 'tikv' ? 'stored' : 'data';
  const [live, old] = component === 'tikv' ? growthOfParts(demand) : [demand, demand];
  // In each call of `grownPart`, the first argument names the part.
  return [
    ...grownPart('data', live, month, dataFormula, growsWith, heldShare),
    ...grownPart('old-versions', old, month, oldVersionsFormula, growsWith, heldShare),
    ...(work.perNode === undefined ? [] : formulaPart('raft-log', demand.sheet, 'raft_log')),
    ...grownPart('repair', demand, month, totalFormula, growsWith, shareFactor('repair', titles.failure)),
  ];
}

/** Divides the part `data` of a measured size into the data itself and TiKV's placeholder file. */
function splitOffPlaceholder(part: DiskPart, bytes: number): DiskPart[] {
  if (part.name !== 'data' || bytes === 0 || bytes > part.bytes.mid) return [part];
  const name = 'placeholder_file';
  const file: Factor = {
    name,
    title: titles.placeholder,
    value: bytes,
    unit: 'B',
    source: titles.reserveSpace,
  };
  return [
    {
      ...part,
      bytes: lazyBytes((end) => Math.max(0, part.bytes[end] - bytes)),
      expression: `${part.expression} - ${name}`,
      factors: [...part.factors, file],
    },
    { ...part, name: 'placeholder', bytes: lazyBytes(() => bytes), expression: name, factors: [file] },
  ];
}

/**
 * Returns two demands, whose growth `stored` is that of TiKV's live data and that of its old versions. The live data
 * grows with the data, and the old versions have the rest of the growth. A measured size is all live data.
 */
function growthOfParts(demand: Demand): [Demand, Demand] {
  const { sheet, growing } = demand;
  const [live = 0, old = 0] = [formulas.tikv.data, formulas.tikv.old].map((name) => sheet.value(name)?.mid);
  if (old === 0) return [demand, demand];
  const ofOld = (month: number) =>
    ((live + old) * growing.stored(month, 'mid') - live * growing.data(month, 'mid')) / old;
  return [
    { ...demand, growing: { ...growing, stored: growing.data } },
    {
      ...demand,
      growing: { ...growing, stored: (month) => (growing.data(month, 'mid') === 1 ? 1 : ofOld(month)) },
    },
  ];
}

/** Returns the parts of TiFlash's bucket. Every replica has its own files in S3. */
export function bucketParts(demand: Demand, month: number): DiskPart[] {
  const { data: dataFormula, old: oldVersionsFormula } = formulas.tiflash;
  return [
    ...grownPart('data', demand, month, dataFormula, 'data'),
    ...grownPart('old-versions', demand, month, oldVersionsFormula, 'data'),
  ];
}
