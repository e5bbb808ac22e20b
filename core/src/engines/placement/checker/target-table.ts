/**
 * Precomputes the Region-independent facts about the stores that could take a copy. The table finds the same targets
 * as the filters and rankings of `strategy.ts`, but faster and without a trace.
 */

import { mapped } from '../../../base/collections/mapped';
import { rememberedPair } from '../../../base/collections/remembered';
import { selectStores } from '../filter/store-filter';
import { isolationKey } from '../location';
import { type LocationCode, type LocationCodes, locationCodes } from '../location-codes';
import type { ClusterView } from '../model/cluster-view';
import type { Region } from '../model/region';
import type { Store, StoreLabel } from '../model/store';
import { regionScore } from '../score/region';
import { valuesOf } from '../store/label';
import { ApartTargets, type Candidate } from './apart-targets';
import { constraintFilters, lastingFilters, strictFilter, type WantedLocation } from './target-filters';

export class TargetTable {
  /** The stores that no lasting filter refuses. */
  private readonly stores: readonly Store[];
  private readonly labels: LocationCodes;
  /** The location codes of `stores`, one row for each store. */
  private readonly codes: Int32Array;
  /** The location of each store down to the isolation level. Undefined if there is no isolation level. */
  private readonly places: readonly string[] | undefined;
  /** The region score of each store. Infinite if the store cannot take the copy now. */
  private readonly loads: Float64Array;
  private readonly apart: ApartTargets;
  private readonly hasRoom: (store: Store) => boolean;
  private readonly found: Int32Array;
  /** A cache for `boundOf`, keyed by the coarsest label values of the existing copies. */
  private readonly bounds = new Map<string, number>();
  /** The indexes in `stores` of the stores that can take the copy now, the emptiest first. */
  private byLoad: readonly number[] | undefined;

  constructor(
    view: ClusterView,
    private readonly wanted: WantedLocation,
    isWitness: boolean,
  ) {
    const { locationLabels, isolationLevel } = wanted;
    const filters = [...lastingFilters, ...constraintFilters(wanted)];
    this.stores = selectStores(view, view.stores, filters, 'target', '');
    this.labels = locationCodes(locationLabels);
    const isolates = locationLabels.length > 0 && isolationLevel !== '';
    this.places = isolates ? this.stores.map(({ labels }) => isolatedPlace(wanted, labels)) : undefined;
    this.codes = new Int32Array(this.stores.length * locationLabels.length);
    this.loads = new Float64Array(this.stores.length).fill(Number.POSITIVE_INFINITY);
    const state = strictFilter(isWitness);
    const candidates: Candidate[] = [];
    for (const [at, store] of this.stores.entries()) {
      const code = this.labels.of(store);
      for (let level = 0; level < code.length; level++) {
        this.codes[at * code.length + level] = code[level] ?? 0;
      }
      if (state.target(view, store) !== undefined) continue;
      const load = regionScore(store, view.config, 0);
      this.loads[at] = load;
      candidates.push({ store, code, load });
    }
    // Operators made at the same moment use up the store limits, so check the limit each time. A witness uses none.
    this.hasRoom = isWitness ? () => true : ({ limit }) => limit.addPeer;
    this.apart = new ApartTargets(candidates, this.hasRoom);
    this.found = new Int32Array(this.stores.length);
  }

  /**
   * Returns the equally good stores for a new copy whose distance from `coStores` exceeds `floor`. Returns an empty
   * list if all of the best stores are temporarily blocked, and undefined if there is no such store.
   */
  find(region: Region, coStores: readonly Store[], floor: number): readonly Store[] | undefined {
    // Most Regions are already as far apart as possible.
    if (floor >= coStores.length * this.labels.maxScore) return undefined;
    if (this.places !== undefined && coStores.length === 0) return undefined;
    const others = mapped(coStores, (store) => this.labels.of(store));
    const apart = this.apart.find(region, others);
    if (apart.length > 0) return apart;
    const bound = this.boundOf(others);
    if (bound <= floor) return undefined;
    const best = this.places === undefined ? this.emptiestAt(bound, region, others) : [];
    if (best.length > 0) return best;
    const taken = this.places && coStores.map(({ labels }) => isolatedPlace(this.wanted, labels));
    const count = this.findFurthest(region, others, taken, floor);
    return count === 0 ? undefined : this.emptiest(count);
  }

  /** Returns an upper bound of any store's distance from `others`. It depends only on their coarsest labels. */
  private boundOf(others: readonly LocationCode[]): number {
    const tops = mapped(others, (code) => code[0] ?? 0);
    const key = tops.join();
    let bound = this.bounds.get(key);
    if (bound !== undefined) return bound;
    const [apart = 0, beside = 0] = this.labels.scores;
    bound = 0;
    for (const store of this.stores) {
      const own = this.labels.of(store)[0] ?? 0;
      let distance = 0;
      for (const top of tops) distance += own !== top && own !== 0 && top !== 0 ? apart : beside;
      bound = Math.max(bound, distance);
    }
    this.bounds.set(key, bound);
    return bound;
  }

  /** Returns the emptiest available stores at distance `wanted` from `others`. Most searches end at the first store. */
  private emptiestAt(wanted: number, region: Region, others: readonly LocationCode[]): readonly Store[] {
    const { loads } = this;
    this.byLoad ??= [...loads.keys()]
      .filter((at) => loads[at] !== Number.POSITIVE_INFINITY)
      .sort((a, b) => (loads[a] ?? 0) - (loads[b] ?? 0));
    const equals: Store[] = [];
    let least = Number.POSITIVE_INFINITY;
    for (const at of this.byLoad) {
      const store = this.stores[at];
      const load = loads[at] ?? 0;
      if (load > least) break;
      if (store === undefined || !this.hasRoom(store) || this.holdsPeer(at, region)) continue;
      let distance = 0;
      for (const other of others) distance += this.distance(at, other);
      if (distance < wanted) continue;
      equals.push(store);
      least = load;
    }
    return equals;
  }

  /** Writes the indexes of the furthest stores to the start of `found`, and returns their number. */
  private findFurthest(
    region: Region,
    others: readonly LocationCode[],
    taken: readonly string[] | undefined,
    floor: number,
  ): number {
    let count = 0;
    let top = floor;
    for (let at = 0; at < this.stores.length; at++) {
      let distance = 0;
      for (let other = 0; other < others.length; other++) distance += this.distance(at, others[other] ?? []);
      if (distance < top || (distance === top && count === 0)) continue;
      if (taken?.includes(this.places?.[at] ?? '') || this.holdsPeer(at, region)) continue;
      if (distance > top) count = 0;
      top = distance;
      this.found[count++] = at;
    }
    return count;
  }

  /** Returns the same distance score as `LocationCodes`, but reads `codes` directly to avoid allocating a row. */
  private distance(at: number, other: LocationCode): number {
    const row = at * other.length;
    for (let level = 0; level < other.length; level++) {
      const own = this.codes[row + level];
      const others = other[level];
      if (own !== others && own !== 0 && others !== 0) return this.labels.scores[level] ?? 0;
    }
    return 0;
  }

  private holdsPeer(at: number, { peers }: Region): boolean {
    const id = this.stores[at]?.id;
    for (let peer = 0; peer < peers.length; peer++) if (peers[peer]?.storeId === id) return true;
    return false;
  }

  /** Returns the stores with the lowest score among the first `count` of `found` that can take the copy now. */
  private emptiest(count: number): readonly Store[] {
    let least = Number.POSITIVE_INFINITY;
    let equals: Store[] = [];
    for (let index = 0; index < count; index++) {
      const at = this.found[index] ?? 0;
      const load = this.loads[at] ?? 0;
      const store = this.stores[at];
      if (store === undefined || load === Number.POSITIVE_INFINITY || load > least) continue;
      if (!this.hasRoom(store)) continue;
      if (load < least) equals = [];
      least = load;
      equals.push(store);
    }
    return equals;
  }
}

/** Returns a store's location down to the isolation level. A level that is not a location label counts as the coarsest. */
const isolatedPlace = rememberedPair(
  ({ locationLabels, isolationLevel }: WantedLocation, labels: readonly StoreLabel[]): string =>
    isolationKey(valuesOf(locationLabels, labels), Math.max(locationLabels.indexOf(isolationLevel), 0)),
);

const tables = rememberedPair(
  (view: ClusterView, wanted: WantedLocation) => new TargetTable(view, wanted, false),
);
const witnessTables = rememberedPair(
  (view: ClusterView, wanted: WantedLocation) => new TargetTable(view, wanted, true),
);

/** Returns the table for a view and a rule. The result is cached. */
export function targetTable(view: ClusterView, wanted: WantedLocation, isWitness: boolean): TargetTable {
  return isWitness ? witnessTables(view, wanted) : tables(view, wanted);
}
