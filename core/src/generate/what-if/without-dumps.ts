/** A dump of the stores outranks the files, so no edit would change an answer. Its measurements move into the plan instead. */

import { groupBy } from '../../base/collections/maps';
import { message, type Template } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { isTiKV } from '../../input/cluster/cluster';
import type { PlanEntry } from '../../input/formats/plan/entries';
import { type Description, describeCluster } from '../../model/description/describe';
import type { DescribedStore } from '../../model/description/stores';
import { type Draft, reopened } from './draft';
import type { WhatIfKey } from './knob';
import { writePlanned } from './planned-sizes';
import { isAbout } from './read-back';
import { withWriting } from './rewrite';

const messages = {
  balanced: {
    en: 'Before and after have the stores of the files, all up and evenly filled. Other answers follow the dumps until you renew them.',
    'zh-cn': '变更前后均按文件中的 store 全部在线且数据均衡计算。更新转储之前，其他结果仍以转储为准。',
  },
  moved: {
    en: 'The plan gets the data and the disks that the dumps measured.',
    'zh-cn': '转储中实测的数据量和磁盘容量将写入规划文件。',
  },
} satisfies Record<string, Template>;

/** The values that a dump of the stores decides. */
export const dumpedKeys: readonly WhatIfKey[] = [
  'data',
  'tikv',
  'tiflash',
  'tiflash-write',
  'disk',
  'replicas',
];

/** One store as PD reports it, and as the files describe it. */
interface Pair {
  readonly dumped: DescribedStore;
  readonly stated: DescribedStore;
}

/**
 * The cluster of the files, with the data and the disks that the dumps measured. Undefined without a dump of the stores, and
 * where the files cannot stand in for it: a store has other labels, is being removed, or has a disk that the plan cannot give.
 */
export function withoutDumps(draft: Draft): Draft | undefined {
  const bare = draft.cluster.running?.state.stores && bareDraft(draft);
  if (bare === undefined) return undefined;
  const [running, stated] = [
    describeCluster(draft.cluster, draft.plan),
    describeCluster(bare.cluster, bare.plan),
  ];
  const disks = diskWriting(pairsOf(running, stated), bare);
  const entries = [...amountEntries(running, stated), ...disks.entries];
  const notes = [messages.balanced, ...(entries.length + disks.edits.length > 0 ? [messages.moved] : [])];
  const moved = withWriting(bare, { entries, edits: disks.edits, notes: notes.map((note) => message(note)) });
  if (!moved.ok) return undefined;
  const readBack = describeCluster(moved.result.cluster, moved.result.plan);
  const isSame = amountEntries(running, readBack).length === 0 && areSame(pairsOf(running, readBack));
  return isSame ? moved.result : undefined;
}

/** The draft without the dumps of stores and Regions. It keeps the version that they gave. */
function bareDraft(draft: Draft): Draft | undefined {
  const {
    cluster: { version },
    workspace,
  } = draft;
  const dumps = workspace.files.flatMap(({ path, dump }) =>
    dump?.contents?.kind === 'stores' || dump?.contents?.kind === 'regions' ? path : [],
  );
  const versions = {
    ...draft.versions,
    ...(version.origin === 'state' && { clusterVersion: version.value }),
  };
  return reopened(
    { ...draft, versions },
    draft.files.filter(({ path }) => !dumps.includes(path)),
    workspace.files,
  );
}

/** Stores that only one side has are those of a change that is not rolled out yet. */
function pairsOf(running: Description, files: Description): Pair[] {
  const byAddress = new Map(files.stores.map((one) => [one.node.id, one]));
  return running.stores.flatMap((dumped) => {
    const stated = byAddress.get(dumped.node.id);
    return stated === undefined ? [] : { dumped, stated };
  });
}

/** The measured amounts that the files lack, or give otherwise. */
function amountEntries(running: Description, stated: Description): PlanEntry[] {
  const { stores } = stated.demand.subject;
  const amountsOf = ({ demand: { subject } }: Description) => [
    { path: ['workload', 'data'], value: subject.workload.given.get('data')?.value.mid, print: dumpedSize },
    { path: ['observed', 'regions'], value: subject.measured.regions?.value.mid, print: String },
    {
      path: ['observed', 'storeUsed'],
      value: subject.measured.usedBytes?.value.mid,
      print: (total: number) => dumpedSize(total / stores),
    },
  ];
  const planned = amountsOf(stated);
  return amountsOf(running).flatMap(({ path, value, print }, at) =>
    value === undefined || isAbout(planned[at]?.value, value) ? [] : { path, yaml: print(value) },
  );
}

/** One size for all TiKV where they are alike, and else one for each machine. */
function diskWriting(pairs: readonly Pair[], bare: Draft) {
  const tikv = pairs.filter(({ dumped }) => dumped.node.role === 'tikv');
  const least = Math.min(...tikv.map(dumpedBytes));
  const isCommon = !tikv.every(hasDisk) && tikv.every((pair) => isAbout(dumpedBytes(pair), least));
  const common = writePlanned(
    bare,
    'disk',
    isCommon ? bare.cluster.instances.filter(isTiKV) : [],
    dumpedSize(least),
  );
  const others = pairs.filter((pair) => !hasDisk(pair) && !(isCommon && tikv.includes(pair)));
  const ofMachines = [...groupBy(others, ({ stated }) => stated.node.machineName)].map(
    ([machine, [first]]) => ({
      path: ['hosts', machine, 'disk'],
      yaml: dumpedSize(dumpedBytes(first)),
    }),
  );
  return { edits: common.edits, entries: [...common.entries, ...ofMachines] };
}

function dumpedBytes({ dumped }: Pair): number {
  return dumped.store.capacityBytes;
}

function hasDisk(pair: Pair): boolean {
  return isAbout(pair.stated.store.capacityBytes, dumpedBytes(pair));
}

/** In the units of pd-ctl. A comma would end the value in a flow map. */
function dumpedSize(bytes: number): string {
  return printBytes(bytes, 'binary').replaceAll(',', '');
}

/** Each store has its disk and its place, shares the disk with as many others, and stays. */
function areSame(pairs: readonly Pair[]): boolean {
  const signsOf = (side: keyof Pair) => {
    const onDisk = groupBy(pairs, (pair) => pair[side].disk);
    return pairs.map(({ [side]: { node, state, disk } }) => [
      [...node.domains].sort(),
      state === 'Offline',
      onDisk.get(disk)?.length,
    ]);
  };
  return pairs.every(hasDisk) && JSON.stringify(signsOf('dumped')) === JSON.stringify(signsOf('stated'));
}
