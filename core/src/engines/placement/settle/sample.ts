/**
 * Builds a sample of Regions that shows the steady state of a cluster. The Regions are placed as by PD's rule
 * checker, balanced as by its balance-region scheduler, and then shuffled so that only rules and load decide which
 * stores share a Region. All classes of data are placed together, because PD balances the stores by all that they hold.
 * A sampled Region is stored as a "row", with a "slot" for the store of each copy.
 */

import { toEnd } from '../../../base/steps';
import { mib } from '../../../base/units/factors';
import { specialUseFilter } from '../filter/simple';
import { passesFilters } from '../filter/store-filter';
import { storeStateFilter } from '../filter/store-state';
import type { ClusterView } from '../model/cluster-view';
import type { PdRule } from '../model/rule';
import type { Store } from '../model/store';
import { balanceSample } from './balance-sample';
import { chooseLeaders } from './choose-leaders';
import type { Dice } from './dice';
import { followCounts } from './follow-counts';
import { SampleLoad } from './load';
import { shuffleSample } from './mix';
import { improveRow, isolationScoreOfRow, Placer } from './place';
import { noStore, Rows } from './rows';

/** The data to which the same rules apply. */
export interface SampledClass {
  /** The rules, in PD's order. There is a single rule if placement rules are off. */
  readonly rules: readonly PdRule[];
  /** The size of one copy of this data. */
  readonly copyBytes: number;
  /** The number of Regions in the sample. Each represents an equal part of this data. */
  readonly count: number;
}

export interface SampleSpec {
  /**
   * The cluster. The sizes of its stores exclude the data that this sample represents. A store without a capacity is
   * scored only by the size of its Regions.
   */
  readonly view: ClusterView;
  readonly classes: readonly SampledClass[];
  /** The number of peers on each store, if PD has counted them. The sample then has the same proportions. */
  readonly peers?: readonly number[] | undefined;
  /**
   * True if all the voters counted in `peers` are under the same rules. The counts then take precedence over
   * PD's best placement.
   */
  readonly isAllData?: boolean | undefined;
  /** True if the caller reads no leaders, so that they may be left unchosen. */
  readonly ignoresLeaders?: boolean;
  readonly dice: Dice;
}

/** The placed Regions of one class of data. Stores are identified by their index in the view. */
export interface Sample {
  readonly rows: Rows;
  /** The slot of each row's leader, or -1 if no copy may lead. */
  readonly leaders: Int8Array;
  /** For each store, the share of Regions that have a copy on it. */
  readonly peerShares: readonly number[];
  /** For each store, the share of Regions whose leader is on it. */
  readonly leaderShares: readonly number[];
  /** The share of Regions whose copies could be further apart, but that PD does not move. */
  readonly stuckShare: number;
}

/** The number of rows that are placed between two yields. */
const rowsPerYield = 1024;

/** Returns the sample of each class of data. Yields every few milliseconds. */
export function* sampling(spec: SampleSpec): Generator<void, Sample[]> {
  const { view, dice } = spec;
  const { placers, load } = yield* balancing(spec);
  const samples: Sample[] = [];
  for (const placer of placers) {
    const { rows } = placer;
    if (spec.peers !== undefined && spec.isAllData === true) followCounts(rows, load, spec.peers);
    yield* shuffleSample(rows, dice);
    // Place the copies that still have no store, because the moves may have made room for them.
    for (let row = 0; row < rows.count; row++) placer.place(row);
    // The choice rolls the dice, so skipping it before the last class would change the rows of the next.
    const isSkipped = spec.ignoresLeaders === true && placer === placers.at(-1);
    const leaders = isSkipped
      ? new Int8Array(rows.count).fill(noStore)
      : yield* chooseLeaders(rows, view, dice);
    samples.push({ rows, leaders, ...sharesOf(rows, leaders), stuckShare: stuckShareOf(rows) });
  }
  return samples;
}

/** Returns only the bytes that each store holds in the sample. This is several times faster than `sampling`. */
export function sampledBytes(spec: SampleSpec): number[] {
  const { load, largestCopyBytes } = toEnd(balancing(spec));
  return Array.from(load.copies, (copies) => copies * largestCopyBytes);
}

/** Places and balances the Regions of all classes. There is one placer for each class. */
function* balancing({ view, classes, peers, dice }: SampleSpec) {
  const { stores } = view;
  const allowed = Uint8Array.from(stores, (store) => (takesCopies(view, store) ? 1 : 0));
  const regionBytesOf = ({ copyBytes, count }: SampledClass) => copyBytes / Math.max(1, count);
  const largestCopyBytes = Math.max(1, ...classes.map(regionBytesOf));
  const load = new SampleLoad(stores, view.config, largestCopyBytes / mib, peers);
  const placers = classes.map((dataClass) => {
    const copySize = regionBytesOf(dataClass) / largestCopyBytes;
    return new Placer(
      new Rows(dataClass.count, dataClass.rules, stores, allowed, copySize, view.profile),
      load,
      dice,
    );
  });
  yield* placeAll(placers);
  for (const { rows } of placers) yield* improveAll(rows, load, dice);
  yield* balanceSample(
    placers.map(({ rows }) => rows),
    load,
    dice,
  );
  return { placers, load, largestCopyBytes };
}

/** Places every row. The classes take turns, as if they had grown together. */
function* placeAll(placers: readonly Placer[]): Generator<void, void> {
  const steps = Math.max(...placers.map(({ rows }) => rows.count));
  for (let step = 0; step < steps; step++) {
    for (const placer of placers) {
      const row = Math.floor((step * placer.rows.count) / steps);
      if (row < Math.floor(((step + 1) * placer.rows.count) / steps)) placer.place(row);
    }
    if (step % rowsPerYield === rowsPerYield - 1) yield;
  }
}

/**
 * Tries to improve the rows with less than the best isolation score. That score measures how far apart a row's copies
 * are. If several rules share stores, all rows are tried.
 */
function* improveAll(rows: Rows, load: SampleLoad, dice: Dice): Generator<void, void> {
  const { scores, bestScore } = isolationScoresOf(rows);
  const rulesShareStores = rows.rules.some(({ overlapsOtherRules }) => overlapsOtherRules);
  for (let row = 0; row < rows.count; row++) {
    if (rulesShareStores || (scores[row] ?? 0) < bestScore) improveRow(rows, load, row, dice);
    if (row % rowsPerYield === rowsPerYield - 1) yield;
  }
}

function isolationScoresOf(rows: Rows) {
  const scores = new Float64Array(rows.count).map((_, row) => isolationScoreOfRow(rows, row));
  return { scores, bestScore: scores.reduce((max, score) => Math.max(max, score), 0) };
}

function sharesOf(rows: Rows, leaders: Int8Array): Pick<Sample, 'peerShares' | 'leaderShares'> {
  const peerCounts = new Array<number>(rows.storeCount).fill(0);
  const leaderCounts = new Array<number>(rows.storeCount).fill(0);
  const increment = (counts: number[], storeIndex: number) => {
    if (storeIndex !== noStore) counts[storeIndex] = (counts[storeIndex] ?? 0) + 1;
  };
  for (const storeIndex of rows.storeIndexes) increment(peerCounts, storeIndex);
  leaders.forEach((slot, row) => {
    // `noStore` is -1, which here marks a row without a leader.
    if (slot !== noStore) increment(leaderCounts, rows.at(row, slot));
  });
  const share = (regionCount: number) => regionCount / Math.max(1, rows.count);
  return { peerShares: peerCounts.map(share), leaderShares: leaderCounts.map(share) };
}

/**
 * Returns the share of rows whose copies are less far apart than those of the best row. All rows have the same rules,
 * so each could be placed as well as the best.
 */
function stuckShareOf(rows: Rows): number {
  const { scores, bestScore } = isolationScoresOf(rows);
  return scores.filter((score) => score < bestScore).length / Math.max(1, rows.count);
}

const targetFilters = [
  specialUseFilter(),
  storeStateFilter({ moveRegion: true, allowTemporaryStates: true }),
];

/** Returns true if the store is not down, being removed or reserved for a special use. Placement rules are not checked. */
export function takesCopies(view: ClusterView, store: Store): boolean {
  return passesFilters(view, targetFilters, 'target', store, 'settle');
}
