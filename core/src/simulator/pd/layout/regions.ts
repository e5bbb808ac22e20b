/**
 * Builds the layout, which is the set of Regions that a simulation starts from. The Regions are picked from a dump,
 * or else generated for each data class.
 */

import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import { matchesConstraints } from '../../../engines/placement/label-constraint';
import { type Peer, type Region, revisedRegion } from '../../../engines/placement/model/region';
import type { PdRule } from '../../../engines/placement/model/rule';
import type { Store } from '../../../engines/placement/model/store';
import { defaultRules } from '../../../engines/placement/rules/default-rules';
import { noStore } from '../../../engines/placement/settle/rows';
import type { Sample } from '../../../engines/placement/settle/sample';
import type { DataClass } from '../../../model/description/classes';
import type { Description } from '../../../model/description/describe';
import { withoutPeersOfUnknownRules } from '../../../model/description/open-peers';
import { initialSize, type RegionScale } from '../holdings';
import { type ClassToSample, type EmptyStores, emptyStores, samplingOf } from './sampled';

export interface RegionLayout {
  readonly regions: readonly Region[];
  /** The number of real Regions that one of these Regions represents. 1 if the layout has all Regions. */
  readonly weight: number;
  /** For each Region, the index of its data class in the description. Always 0 for a dump, which has no classes. */
  readonly classes: Uint8Array;
  /** The size of each class's Regions, as a multiple of the usual size. Only a very small class has another size. */
  readonly sizes?: readonly number[];
  /** True if the Regions come from a dump instead of a generated sample. */
  readonly isDumped: boolean;
}

/**
 * The bounds on the number of sampled Regions. With 16 Regions per store, the repair time is within 4 % of a simulation
 * of all Regions. With 8 per store, it is 8 % too short.
 */
const sampleLimits = { perStore: 16, min: 512, max: 8192 };

/** Returns the size of the sample for a number of stores. It is a multiple of that number, so leaders can spread evenly. */
export function sampleSize(stores: number): number {
  return Math.min(
    sampleLimits.max,
    stores * Math.max(sampleLimits.perStore, Math.ceil(sampleLimits.min / stores)) || sampleLimits.min,
  );
}

/**
 * Caches the layouts by their number of Regions, because the commands `size`, `survive` and `simulate` need the same
 * layout.
 */
const layoutCache = remembered((_: Description) => new Map<number, RegionLayout>());

/** Returns about `maxRegions` Regions, numbered from 1, with at least one of each class. Yields every few milliseconds. */
export function* layingOut(described: Description, maxRegions: number): Generator<void, RegionLayout> {
  const count = Math.min(maxRegions, described.data.regions);
  const layout = layoutCache(described).get(count) ?? (yield* newLayout(described, count));
  layoutCache(described).set(count, layout);
  return layout;
}

/** Rounding to whole Regions changes a class with at least this many by at most 4 %. */
const minRoundedRegions = 25;

function* newLayout(described: Description, count: number): Generator<void, RegionLayout> {
  const { regions, data } = described;
  const weight = data.regions / count;
  if (regions?.isWhole === true) {
    const picked: Region[] = [];
    for (let position = 0; position < count; position++) {
      const region = regions.at(Math.floor(((position + 0.5) * regions.count) / count));
      // Drop the TiFlash peers whose placement rules are not known. The simulated PD would remove them as orphans.
      if (region !== undefined)
        picked.push({ ...withoutPeersOfUnknownRules(described, region), id: position + 1 });
    }
    return { regions: picked, weight, classes: new Uint8Array(picked.length), isDumped: true };
  }
  let cumulativeShare = 0;
  const toSample = described.classes.map((dataClass): ClassToSample => {
    // Round the cumulative shares, so that the Regions of all classes add up to `count`.
    const regionsBefore = Math.round(cumulativeShare * count);
    cumulativeShare += dataClass.share;
    const classRegions = Math.max(1, Math.round(cumulativeShare * count) - regionsBefore);
    // Rounding would make a very small class far too large or too small, so its Regions get another size.
    const isSmall = weight > 1 && dataClass.share * count < minRoundedRegions;
    const share = isSmall ? Math.max(dataClass.share * count, 1 / weight) : classRegions;
    return { rules: rulesInForce(described, dataClass), count: classRegions, share };
  });
  const samples = yield* samplingOf(described.view.config, emptyClusterOf(described), toSample);
  const generated: Region[] = [];
  const classes: number[] = [];
  let peerId = 0;
  for (const [classIndex, dataClass] of described.classes.entries()) {
    const placed = samples[classIndex];
    for (let row = 0; placed !== undefined && row < placed.rows.count; row++) {
      classes.push(classIndex);
      const region = regionOf(described, dataClass, placed, row, generated.length + 1, () => ++peerId);
      generated.push(withCountedCopies(described, region, (row + 0.5) / placed.rows.count));
    }
  }
  const sizes = toSample.map(({ share, count: regionCount }) => share / regionCount);
  return { regions: generated, weight, sizes, classes: Uint8Array.from(classes), isDumped: false };
}

/** Returns the Region with only those voters that the counts of a dump show, if these are fewer than PD wants. */
function withCountedCopies({ fewCopies }: Description, region: Region, position: number): Region {
  if (fewCopies === undefined) return region;
  const storeIds = fewCopies.storesAt(position);
  const voters = region.peers
    .filter(({ role }) => role === 'voter')
    .flatMap((peer, index) => storeIds.slice(index, index + 1).map((storeId) => ({ ...peer, storeId })));
  const learners = region.peers.filter(({ role }) => role !== 'voter');
  return { ...region, peers: [...voters, ...learners], leader: voters[region.id % voters.length] ?? null };
}

/**
 * Returns all TiKV and TiFlash stores, emptied, and the amount of data to place on them. The TiKV figures are the same
 * as in the sample of `survive`, so that the disks are equally full there and in a simulation.
 */
function emptyClusterOf(described: Description): EmptyStores {
  const tikv = described.stores.filter(({ node }) => node.role === 'tikv');
  const [emptyTikv, emptyAll] = [emptyStores(described, tikv), emptyStores(described, described.stores)];
  const emptyTikvByStore = new Map(
    tikv.map((describedStore, position) => [describedStore, emptyTikv.stores[position]]),
  );
  const stores = described.stores.flatMap((describedStore, position) => {
    const store = emptyTikvByStore.get(describedStore) ?? emptyAll.stores[position];
    return store === undefined ? [] : { ...store, id: position + 1 };
  });
  return { ...emptyTikv, stores, peers: emptyAll.peers };
}

/**
 * Returns the rules under which a data class was placed. These are normally its own. But if no store matches any of its
 * voter rules, PD cannot have applied them. The rules of the first class are then used, or else PD's default rules.
 */
export function rulesInForce(
  { classes, stores, view }: Description,
  dataClass: Pick<DataClass, 'rules'>,
): readonly PdRule[] {
  const hasVoter = ({ rules }: Pick<DataClass, 'rules'>) =>
    rules.some(
      ({ role, labelConstraints }) =>
        role !== 'learner' && stores.some(({ store }) => matchesConstraints(store, labelConstraints)),
    );
  const { replication, schedule } = view.config;
  return (
    [dataClass, ...classes.slice(0, 1)].find(hasVoter)?.rules ??
    defaultRules(replication, schedule.enableWitness)
  );
}

/**
 * Turns one row of a sample into a Region. A row has one slot for each copy that the rules ask for, with the index of
 * its store.
 */
function regionOf(
  { stores, view }: Description,
  { range }: DataClass,
  { rows, leaders }: Sample,
  row: number,
  id: number,
  nextPeerId: () => number,
): Region {
  let leader: Peer | null = null;
  const peers: Peer[] = [];
  for (let slot = 0; slot < rows.width; slot++) {
    const storeIndex = rows.at(row, slot);
    const rule = rows.ruleOf[slot]?.rule;
    if (storeIndex === noStore || rule === undefined) continue;
    const peer: Peer = {
      id: nextPeerId(),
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
  const dumpedMib = dumps.includes('store') ? total(({ regionSizeMib }) => regionSizeMib) : 0;
  return dumpedMib > 0 ? dumpedMib / total(({ regionCount }) => regionCount) : data.copyBytes / 1024 ** 2;
}

/** Returns the size of each Region of a layout, as a multiple of the usual size. */
export function initialSizesOf({ regions, classes, sizes }: RegionLayout): RegionScale[] {
  return regions.map(({ id }) => {
    const scale = sizes?.[classes[id - 1] ?? 0] ?? 1;
    return scale === 1 ? initialSize : { regions: scale, bytes: scale };
  });
}

/** Returns the Region with the size that PD sees. PD treats a Region of 1 MiB as empty, so it gets at least 2. */
export function withSize(region: Region, mib: number): Region {
  const approximateSizeMib = Math.max(2, mib);
  return revisedRegion(region, { approximateSizeMib, approximateKeys: approximateSizeMib * 10_000 });
}
