/**
 * Moves the measurements of a dump of the stores into the plan. The dump takes priority over the files, so no edit
 * would otherwise change an answer.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { message, tr } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import { isTiKV } from '../../input/cluster/cluster';
import { dataDirOf } from '../../input/cluster/data-dir';
import type { PlanEntry } from '../../input/formats/plan/entries';
import { type Description, describeCluster } from '../../model/description/describe';
import type { DescribedStore } from '../../model/description/stores';
import type { WhatIfKey } from './control-definition';
import { type Draft, reopened } from './draft';
import { writePlanned } from './planned-sizes';
import { isCloseTo, newError } from './read-back';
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
 * Returns the cluster of the files alone, with the data and disks that the dumps measured. Returns undefined if there
 * is no dump of the stores, or if the files cannot replace it: a store has other labels, is being removed, or has a
 * disk that the plan cannot describe or that other data fills.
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

/** Returns the draft without the dumps of stores and Regions, but with the version that they gave. */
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

/**
 * Pairs the stores of both sides. A store on only one side belongs to a change that is not rolled out yet, and is
 * skipped.
 */
function pairsOf(running: Description, files: Description): Pair[] {
  const byAddress = new Map(files.stores.map((one) => [one.node.id, one]));
  return running.stores.flatMap((dumped) => {
    const stated = byAddress.get(dumped.node.id);
    return stated === undefined ? [] : { dumped, stated };
  });
}

/** Returns entries for the measured amounts that the files lack or give differently. */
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
    value === undefined || isCloseTo(planned[at]?.value, value) ? [] : { path, yaml: print(value) },
  );
}

/**
 * Returns the changes for the disks: one size for all TiKV if each machine has one disk of that size, otherwise an
 * entry for each machine.
 */
function diskWriting(pairs: readonly Pair[], bare: Draft) {
  const machines = [...groupBy(pairs, ({ stated }) => stated.node.machineName).values()];
  const lacking = machines.filter((own) => !hasDisks(own));
  const ofTikv = machines.filter((own) => own.some(({ dumped }) => dumped.node.role === 'tikv'));
  const least = Math.min(...ofTikv.flat().map(dumpedBytes));
  const isCommon =
    ofTikv.some((own) => lacking.includes(own)) &&
    ofTikv.every((own) => disksOf(own, 'dumped').length === 1 && isCloseTo(dumpedBytes(own[0]), least));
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

/** Returns the plan entry for one machine. Several disks are identified by the `data_dir` of their stores. */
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

/** Returns the first store on each disk. */
function disksOf(pairs: readonly Pair[], side: keyof Pair): Pair[] {
  return [...groupBy(pairs, (pair) => pair[side].disk).values()].map(([first]) => first);
}

/** Returns true if the files give these stores the same number and sizes of disks as the dump. */
function hasDisks(pairs: readonly Pair[]): boolean {
  return (
    pairs.every((pair) => isCloseTo(pair.stated.store.capacityBytes, dumpedBytes(pair))) &&
    disksOf(pairs, 'stated').length === disksOf(pairs, 'dumped').length
  );
}

function dumpedBytes({ dumped }: Pair): number {
  return dumped.store.capacityBytes;
}

/** Formats a size in binary units, as pd-ctl does. */
function dumpedSize(bytes: number): string {
  return sizeYaml(bytes, 'binary');
}

/** Returns true if the store has the same failure domains on both sides, and is Offline on both or on neither. */
function hasPlace({ dumped, stated }: Pair): boolean {
  const keyOf = ({ node, state }: DescribedStore) =>
    JSON.stringify([[...node.domains].sort(), state === 'Offline']);
  return keyOf(dumped) === keyOf(stated);
}

/** The fraction of a disk that is not counted as used: TiKV's placeholder file and ext4's reserved blocks take 5 % each. */
const overheadShare = 0.1;

/**
 * Returns true if a dump shows much more on a disk than its stores and colocated processes use. No key of the plan
 * can express that.
 */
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
