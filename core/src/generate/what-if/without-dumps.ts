/** A dump of the stores outranks the files, so no edit would change an answer. Its measurements move into the plan instead. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { message, tr } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import { isTiKV } from '../../input/cluster/cluster';
import { dataDirOf } from '../../input/cluster/data-dir';
import type { PlanEntry } from '../../input/formats/plan/entries';
import { type Description, describeCluster } from '../../model/description/describe';
import type { DescribedStore } from '../../model/description/stores';
import { type Draft, reopened } from './draft';
import type { WhatIfKey } from './knob';
import { writePlanned } from './planned-sizes';
import { isAbout, newError } from './read-back';
import { withWriting } from './rewrite';
import { sizeYaml } from './sizes';

const messages = {
  balanced: tr(
    'Before and after have the stores of the files, all up and evenly filled. Other answers follow the dumps until you renew them.',
  ),
  moved: tr('The plan gets the data and the disks that the dumps measured.'),
};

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
 * where the files cannot stand in for it: a store has other labels, is being removed, or has a disk that the plan cannot give
 * or that other data fills.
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
  if (!moved.ok || newError(bare, moved.result) !== undefined) return undefined;
  const readBack = describeCluster(moved.result.cluster, moved.result.plan);
  const pairs = pairsOf(running, readBack);
  const isSame =
    amountEntries(running, readBack).length === 0 &&
    hasDisks(pairs) &&
    pairs.every(hasPlace) &&
    !hasOtherData(running, readBack);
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

/** One size for all TiKV where each has a machine with one disk of that size. Otherwise an entry for each machine. */
function diskWriting(pairs: readonly Pair[], bare: Draft) {
  const machines = [...groupBy(pairs, ({ stated }) => stated.node.machineName).values()];
  const lacking = machines.filter((own) => !hasDisks(own));
  const ofTikv = machines.filter((own) => own.some(({ dumped }) => dumped.node.role === 'tikv'));
  const least = Math.min(...ofTikv.flat().map(dumpedBytes));
  const isCommon =
    ofTikv.some((own) => lacking.includes(own)) &&
    ofTikv.every((own) => disksOf(own, 'dumped').length === 1 && isAbout(dumpedBytes(own[0]), least));
  const common = writePlanned(
    bare,
    'disk',
    isCommon ? bare.cluster.instances.filter(isTiKV) : [],
    dumpedSize(least),
  );
  const others = lacking.filter((own) => !(isCommon && ofTikv.includes(own)));
  return {
    edits: common.edits,
    entries: [...common.entries, ...others.map((own) => machineEntry(own, bare))],
  };
}

/** Several disks are told apart by the `data_dir` of their stores. */
function machineEntry(own: readonly [Pair, ...Pair[]], { cluster }: Draft): PlanEntry {
  const home = ['hosts', own[0].stated.node.machineName];
  const disks = disksOf(own, 'dumped').map((pair) => {
    const store = cluster.instances.find(({ id }) => id === pair.stated.node.id);
    return `{ path: ${stringText((store && dataDirOf(store)) ?? '')}, size: ${dumpedSize(dumpedBytes(pair))} }`;
  });
  return disks.length === 1
    ? { path: [...home, 'disk'], yaml: dumpedSize(dumpedBytes(own[0])) }
    : { path: [...home, 'disks'], yaml: `[${disks.join(', ')}]`, insteadOf: 'disk' };
}

/** The first store on each disk. */
function disksOf(pairs: readonly Pair[], side: keyof Pair): Pair[] {
  return [...groupBy(pairs, (pair) => pair[side].disk).values()].map(([first]) => first);
}

/** The files give these stores as many disks as the dump, and of its sizes. */
function hasDisks(pairs: readonly Pair[]): boolean {
  return (
    pairs.every((pair) => isAbout(pair.stated.store.capacityBytes, dumpedBytes(pair))) &&
    disksOf(pairs, 'stated').length === disksOf(pairs, 'dumped').length
  );
}

function dumpedBytes({ dumped }: Pair): number {
  return dumped.store.capacityBytes;
}

/** In the units of pd-ctl. */
function dumpedSize(bytes: number): string {
  return sizeYaml(bytes, 'binary');
}

/** The store stands in the same place on both sides, and is Offline on both or on neither. */
function hasPlace({ dumped, stated }: Pair): boolean {
  const keyOf = ({ node, state }: DescribedStore) =>
    JSON.stringify([[...node.domains].sort(), state === 'Offline']);
  return keyOf(dumped) === keyOf(stated);
}

/** Of a disk. TiKV's placeholder file and the blocks that ext4 reserves take 5 % each, and neither counts as used. */
const overheadShare = 0.1;

/** Whether a dump shows much more on a disk than its stores and their known neighbours. No key of the plan can say that. */
function hasOtherData(running: Description, files: Description): boolean {
  const otherBytes = ({ stores }: Description, { store, disk }: DescribedStore) =>
    store.capacityBytes -
    store.availableBytes -
    sum(stores.map((one) => (one.disk === disk ? one.store.usedBytes : 0)));
  return pairsOf(running, files).some(
    (pair) =>
      otherBytes(running, pair.dumped) - otherBytes(files, pair.stated) > overheadShare * dumpedBytes(pair),
  );
}
