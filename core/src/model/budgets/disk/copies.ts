/** What the copies of Regions take: on the disk of a TiKV or TiFlash store, and in TiFlash's bucket. */

import type { Template } from '../../../base/messages/message';
import type { Room } from '../../capacity/room';
import type { Demand } from '../../sizing/demand';
import { grownPart } from '../../sizing/disk/grown-part';
import { type DiskPart, type Factor, formulaPart } from '../../sizing/disk/part';

const titles = {
  held: { en: 'This store’s share of all copies', 'zh-cn': '该节点承担的副本比例' },
  repair: {
    en: 'Share of all copies that a failure adds to it',
    'zh-cn': '故障后该节点需额外承担的副本比例',
  },
  placement: {
    en: 'PD’s placement, by the labels, the rules and the sizes of the disks',
    'zh-cn': 'PD 按标签、放置规则和磁盘大小得出的分布',
  },
  failure: {
    en: 'PD’s placement after the worst failure of objectives.survive, by default that of one store',
    'zh-cn': 'objectives.survive 中最严重的故障（默认为单个节点）之后 PD 的分布',
  },
} as const satisfies Readonly<Record<string, Template>>;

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
