/**
 * Builds a sample of Regions that shows the steady state of a cluster. The Regions are placed as by PD's rule
 * checker, balanced as by balance-region, and then shuffled so that only rules and load decide which stores share a
 * Region. Each sampled Region represents an equal part of the data.
 */
import { toEnd } from '../../../base/steps';
import { specialUseFilter } from '../filter/simple';
import { passes } from '../filter/store-filter';
import { storeStateFilter } from '../filter/store-state';
import type { ClusterView } from '../model/cluster-view';
import type { Rule } from '../model/rule';
import type { Store } from '../model/store';
import type { Dice } from './dice';
import { followCounts } from './follow-counts';
import { lead } from './lead';
import { level } from './level';
import { Load } from './load';
import { mix } from './mix';
import { improveRow, Placer, scoreOf } from './place';
import { noStore, Rows } from './rows';

export interface SampleSpec {
  /** The stores, with the other data that they hold. A store without a capacity is scored only by its Regions. */
  readonly view: ClusterView;
  /** The rules that apply to the data, in PD's order. There is a single rule if placement rules are off. */
  readonly rules: readonly Rule[];
  /** The total size of all copies. */
  readonly dataBytes: number;
  /** The number of Regions in the sample. */
  readonly count: number;
  /** The number of peers on each store, if PD has counted them. The sample then has the same proportions. */
  readonly peers?: readonly number[] | undefined;
  /** True if all data that `peers` counts follows these rules. The counts then take precedence over PD's best placement. */
  readonly isAllData?: boolean | undefined;
  readonly dice: Dice;
}

/** A sample of placed Regions. Stores are identified by their index in the view. */
export interface Sample {
  readonly rows: Rows;
  /** The slot of each row's leader, or -1 if no copy may lead. */
  readonly leaders: Int8Array;
  /** For each store, the share of Regions that have a copy on it (`peerShares`) or their leader on it (`leaderShares`). */
  readonly peerShares: readonly number[];
  readonly leaderShares: readonly number[];
  /** The share of Regions whose copies could be further apart, but that PD does not move. */
  readonly stuckShare: number;
}

const mib = 1024 ** 2;
/** The number of rows that are placed between two yields. */
const slice = 1024;

export function sampleOf(spec: SampleSpec): Sample {
  return toEnd(sampling(spec));
}

/** Builds the same sample as `sampleOf`, but yields every few milliseconds. */
export function* sampling(spec: SampleSpec): Generator<void, Sample> {
  const { view, rules, count, dice } = spec;
  const { stores } = view;
  const allowed = Uint8Array.from(stores, (store) => (takesCopies(view, store) ? 1 : 0));
  const rows = new Rows(count, rules, stores, allowed);
  const copyMib = spec.dataBytes / mib / Math.max(1, count * rows.width);
  const load = new Load(stores, view.config, copyMib, spec.peers);
  const placer = new Placer(rows, load, dice);
  yield* placeAll(rows, load, placer, dice);
  yield* level(rows, load, dice);
  if (spec.peers !== undefined && spec.isAllData === true) followCounts(rows, load, spec.peers);
  yield* mix(rows, dice);
  // The moves may have made room for copies that had no store.
  for (let row = 0; row < count; row++) placer.place(row);
  const leaders = yield* lead(rows, view, dice);
  return { rows, leaders, ...sharesOf(rows, leaders), stuckShare: stuckShareOf(rows) };
}

function* placeAll(rows: Rows, load: Load, placer: Placer, dice: Dice): Generator<void, void> {
  let best = 0;
  const scores = new Float64Array(rows.count);
  for (let row = 0; row < rows.count; row++) {
    placer.place(row);
    const score = scoreOf(rows, row);
    scores[row] = score;
    best = Math.max(best, score);
    if (row % slice === slice - 1) yield;
  }
  const mayMeet = rows.rules.some(({ meetsOthers }) => meetsOthers);
  for (let row = 0; row < rows.count; row++) {
    if (mayMeet || (scores[row] ?? 0) < best) improveRow(rows, load, row, dice);
    if (row % slice === slice - 1) yield;
  }
}

function sharesOf(rows: Rows, leaders: Int8Array): Pick<Sample, 'peerShares' | 'leaderShares'> {
  const peerCounts = new Array<number>(rows.stores).fill(0);
  const leaderCounts = new Array<number>(rows.stores).fill(0);
  const count = (counts: number[], storeIndex: number) => {
    if (storeIndex !== noStore) counts[storeIndex] = (counts[storeIndex] ?? 0) + 1;
  };
  for (const storeIndex of rows.places) count(peerCounts, storeIndex);
  leaders.forEach((slot, row) => {
    if (slot !== noStore) count(leaderCounts, rows.at(row, slot));
  });
  const share = (counted: number) => counted / Math.max(1, rows.count);
  return { peerShares: peerCounts.map(share), leaderShares: leaderCounts.map(share) };
}

/** Returns the share of rows with a lower isolation score than the best row, which all rows could reach. */
function stuckShareOf(rows: Rows): number {
  const scores = Float64Array.from({ length: rows.count }, (_, row) => scoreOf(rows, row));
  const best = scores.reduce((most, score) => Math.max(most, score), 0);
  return scores.filter((score) => score < best).length / Math.max(1, rows.count);
}

const filters = [specialUseFilter(), storeStateFilter({ moveRegion: true, allowTemporaryStates: true })];

/** Returns true if the store's state and special use allow copies. Placement rules are not checked. */
export function takesCopies(view: ClusterView, store: Store): boolean {
  return passes(view, filters, 'target', store, 'settle');
}
