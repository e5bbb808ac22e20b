/**
 * The stores of a view that could take a copy, with all that does not depend on the Region worked out once. It finds what
 * the filters and rankings of `strategy.ts` find, and cannot say why.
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
  /** Those that no lasting reason refuses. */
  private readonly stores: readonly Store[];
  private readonly labels: LocationCodes;
  /** Their locations, a row a store. */
  private readonly codes: Int32Array;
  /** Their places as the isolation level sees them; nothing where there is none. */
  private readonly places: readonly string[] | undefined;
  /** Their region scores; endless for those that cannot take the copy now. */
  private readonly loads: Float64Array;
  private readonly apart: ApartTargets;
  private readonly hasRoom: (store: Store) => boolean;
  private readonly found: Int32Array;
  /** By class of placement: the coarsest places of the copies that a new one is to be apart from. */
  private readonly bounds = new Map<string, number>();
  /** Positions in `stores` of those that can take the copy now, the emptiest first. */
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
    // Operators of one moment use up what the store limits let in; a witness asks for nothing.
    this.hasRoom = isWitness ? () => true : ({ limit }) => limit.addPeer;
    this.apart = new ApartTargets(candidates, this.hasRoom);
    this.found = new Int32Array(this.stores.length);
  }

  /**
   * The stores of equal right for a new copy that is to be apart from `coStores`, and further from them than `floor`:
   * none where all that would do are held up, nothing where there is no such store.
   */
  find(region: Region, coStores: readonly Store[], floor: number): readonly Store[] | undefined {
    // Most Regions stand as far apart as can be.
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

  /** No store is further from `others` than this. It is the same for all Regions of a class of placement. */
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

  /** The emptiest that are this far from `others`, and can take the copy now. Most searches end at the first store. */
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

  /** Puts them first in `found`, and says how many they are. */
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

  /** The score of a pair, as `LocationCodes` has it, without a row made for the store. */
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

  /** Of the first that were found, those that can take the copy now and have the lowest score. */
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

/** A level that is no location label counts as the coarsest. */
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

/** Made once for a view and a rule. */
export function targetTable(view: ClusterView, wanted: WantedLocation, isWitness: boolean): TargetTable {
  return isWitness ? witnessTables(view, wanted) : tables(view, wanted);
}
