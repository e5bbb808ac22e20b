/** What the copies of Regions take: on the disk of a TiKV or TiFlash store, and in TiFlash's bucket. */

import { type Template, tr } from '../../../base/messages/message';
import type { Room } from '../../capacity/room';
import type { Demand } from '../../sizing/demand';
import { grownPart } from '../../sizing/disk/grown-part';
import { type DiskPart, type Factor, formulaPart } from '../../sizing/disk/part';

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

/** The judge's load on the disk of one store, in parts. Nothing where the amount of data is not known. */
export function storeParts(
  demand: Demand,
  month: number,
  component: 'tikv' | 'tiflash',
  room: Room,
): DiskPart[] {
  const work = demand.works.find((one) => one.component === component && one.resource === 'disk-space');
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

/** Every replica has files of its own in S3. */
export function bucketParts(demand: Demand, month: number): DiskPart[] {
  const { data, old } = formulas.tiflash;
  return [
    ...grownPart('data', demand, month, data, 'data'),
    ...grownPart('old-versions', demand, month, old, 'data'),
  ];
}
