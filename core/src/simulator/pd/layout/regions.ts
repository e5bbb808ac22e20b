/**
 * Builds the "layout", the Regions that a simulation starts from: those of a dump, or else a sample of each class of
 * data.
 */

import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import { matchesConstraints } from '../../../engines/placement/label-constraint';
import type { Peer, Region } from '../../../engines/placement/model/region';
import type { Rule } from '../../../engines/placement/model/rule';
import type { Store } from '../../../engines/placement/model/store';
import { defaultRules } from '../../../engines/placement/rules/default-rules';
import { noStore } from '../../../engines/placement/settle/rows';
import type { Sample } from '../../../engines/placement/settle/sample';
import { type DataClass, tikvCopies } from '../../../model/description/classes';
import type { Description } from '../../../model/description/describe';
import { withoutOpenPeers } from '../../../model/description/open-peers';
import { type EmptyStores, emptyStores, samplingOf } from './sampled';

export interface Layout {
  readonly regions: readonly Region[];
  /** The number of real Regions that each represents. 1 if the layout has all Regions. */
  readonly weight: number;
  /** The index of each Region's class of data in the description. Always 0 for a dump, which has no classes. */
  readonly classes: Uint8Array;
  /** True if the Regions come from a dump instead of a generated sample. */
  readonly isDumped: boolean;
}

/** With 16 Regions a store, a repair ends within 4 % of the time that all Regions give. With 8 it ends 8 % early. */
const sample = { perStore: 16, least: 512, most: 8192 };

/** Returns the size of the sample for a number of stores. It is a multiple of that number, so leaders can spread evenly. */
export function sampleSize(stores: number): number {
  return Math.min(
    sample.most,
    stores * Math.max(sample.perStore, Math.ceil(sample.least / stores)) || sample.least,
  );
}

/** A cache of layouts by size, because `size`, `survive` and `simulate` need the same layout of a cluster. */
const layoutsOf = remembered((_: Description) => new Map<number, Layout>());

/** Returns about `most` Regions, numbered from 1, with at least one of each class. Yields every few milliseconds. */
export function* layingOut(cluster: Description, most: number): Generator<void, Layout> {
  const count = Math.min(most, cluster.data.regions);
  const layout = layoutsOf(cluster).get(count) ?? (yield* newLayout(cluster, count));
  layoutsOf(cluster).set(count, layout);
  return layout;
}

function* newLayout(cluster: Description, count: number): Generator<void, Layout> {
  const { regions, data } = cluster;
  const weight = data.regions / count;
  if (regions?.isWhole === true) {
    const picked: Region[] = [];
    for (let at = 0; at < count; at++) {
      const region = regions.at(Math.floor(((at + 0.5) * regions.count) / count));
      if (region !== undefined) picked.push({ ...withoutOpenPeers(cluster, region), id: at + 1 });
    }
    return { regions: picked, weight, classes: new Uint8Array(picked.length), isDumped: true };
  }
  const empty = withTiflashStores(cluster);
  const made: Region[] = [];
  const classes: number[] = [];
  let peerId = 0;
  let share = 0;
  for (const [index, own] of cluster.classes.entries()) {
    // Round the cumulative shares, so that the parts add up to `count`.
    const before = Math.round(share * count);
    share += own.share;
    const part = Math.max(1, Math.round(share * count) - before);
    const rules = rulesInForce(cluster, own);
    // TiFlash's replicas add to the bytes on TiKV.
    const dataBytes = (empty.dataBytes * sum(rules.map(({ count }) => count))) / (tikvCopies(rules) || 1);
    const placed = yield* samplingOf(cluster.view.config, { ...empty, dataBytes }, rules, part);
    for (let row = 0; row < part; row++) {
      classes.push(index);
      made.push(regionOf(cluster, own, placed, row, made.length + 1, () => ++peerId));
    }
  }
  return { regions: made, weight, classes: Uint8Array.from(classes), isDumped: false };
}

/** Returns all stores, with the TiKV stores and bytes that `survive` uses, so that both samples fill the disks equally. */
function withTiflashStores(cluster: Description): EmptyStores {
  const tikv = cluster.stores.filter(({ node }) => node.role === 'tikv');
  const [own, all] = [emptyStores(cluster, tikv), emptyStores(cluster, cluster.stores)];
  const emptied = new Map(tikv.map((described, at) => [described, own.stores[at]]));
  const stores = cluster.stores.flatMap((described, at) => {
    const store = emptied.get(described) ?? all.stores[at];
    return store === undefined ? [] : { ...store, id: at + 1 };
  });
  return { ...own, stores, peers: all.peers };
}

/**
 * Returns the rules that placed a class. If its own rules match no store for a voter, its data never moved, so the
 * rules of the first class or PD's default rules apply.
 */
function rulesInForce({ classes, stores, view }: Description, own: DataClass): readonly Rule[] {
  const hasVoter = ({ rules }: DataClass) =>
    rules.some(
      ({ role, labelConstraints }) =>
        role !== 'learner' && stores.some(({ store }) => matchesConstraints(store, labelConstraints)),
    );
  const { replication, schedule } = view.config;
  return (
    [own, ...classes.slice(0, 1)].find(hasVoter)?.rules ?? defaultRules(replication, schedule.enableWitness)
  );
}

function regionOf(
  { stores, view }: Description,
  { range }: DataClass,
  { rows, leaders }: Sample,
  row: number,
  id: number,
  newId: () => number,
): Region {
  let leader: Peer | null = null;
  const peers: Peer[] = [];
  for (let slot = 0; slot < rows.width; slot++) {
    const storeIndex = rows.at(row, slot);
    const rule = rows.ruleOf[slot]?.rule;
    if (storeIndex === noStore || rule === undefined) continue;
    const peer: Peer = {
      id: newId(),
      storeId: stores[storeIndex]?.store.id ?? 0,
      role: rule.role === 'learner' ? 'learner' : 'voter',
      isWitness: rule.isWitness && view.config.schedule.enableWitness,
    };
    peers.push(peer);
    if (slot === leaders[row]) leader = peer;
  }
  // If the rules allow no leader, Raft still elects a voter.
  leader ??= peers.find(({ role, isWitness }) => role === 'voter' && !isWitness) ?? null;
  return {
    id,
    startKey: range.startKey,
    endKey: range.endKey,
    peers,
    leader,
    pendingPeers: [],
    downPeers: [],
    approximateSizeMib: 0,
    approximateKeys: 0,
  };
}

/** Returns the mean Region size in MiB as PD sees it, which is before compression. */
export function regionMib({ stores, data, dumps }: Description): number {
  const total = (figure: (store: Store) => number) => sum(stores.map(({ store }) => figure(store)));
  const counted = dumps.includes('store') ? total(({ regionSizeMib }) => regionSizeMib) : 0;
  return counted > 0 ? counted / total(({ regionCount }) => regionCount) : data.copyBytes / 1024 ** 2;
}
