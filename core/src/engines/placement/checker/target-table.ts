/**
 * Finds the best target stores for a new copy. `strategy.ts` finds the same stores and can trace its reasons. This
 * table is faster, because it precomputes everything that does not depend on the Region.
 * The best target is the furthest from the existing copies, and among those the emptiest. A "distance" is PD's distinct
 * score: another zone is further than another rack. A "load" is PD's region score.
 */

import { mapped } from '../../../base/collections/mapped';
import { rememberedPair } from '../../../base/collections/remembered';
import { selectStores } from '../filter/store-filter';
import { isolationIndexOf, isolationKey } from '../location';
import { type LocationCode, type LocationCodes, locationCodes } from '../location-codes';
import type { ClusterView } from '../model/cluster-view';
import type { Region } from '../model/region';
import type { Store, StoreLabel } from '../model/store';
import { regionScore } from '../score/region';
import { locationOfLabels } from '../store/label';
import { ApartTargets, type TargetCandidate } from './apart-targets';
import { constraintFilters, lastingFilters, strictFilter, type WantedLocation } from './target-filters';

export class TargetTable {
  /**
   * The possible targets, without stores that have a lasting problem such as a full disk. The other arrays use the same
   * indexes.
   */
  private readonly stores: readonly Store[];
  /** Encodes a location as one number for each label, from coarse to fine. 0 stands for a missing label. */
  private readonly encoder: LocationCodes;
  /** The location codes of `stores`, one row for each store. */
  private readonly codes: Int32Array;
  /** The location of each store down to the isolation level. Undefined if there is no isolation level. */
  private readonly isolationKeys: readonly string[] | undefined;
  /** The load of each store. Infinite if a temporary state keeps the store from taking the copy. */
  private readonly loads: Float64Array;
  /** The fast path, which finds the stores whose coarsest label differs from that of every existing copy. */
  private readonly apartTargets: ApartTargets;
  /** Returns true if the store's rate limit allows one more copy. */
  private readonly isWithinStoreLimit: (store: Store) => boolean;
  /** The reused buffer for the result of `findFurthest`. */
  private readonly furthestIndexes: Int32Array;
  /** A cache for `maxDistanceFrom`, keyed by the coarsest label values of the existing copies. */
  private readonly maxDistanceCache = new Map<string, number>();
  /** The indexes in `stores` of the stores that can take the copy now, the emptiest first. */
  private indexesByLoad: readonly number[] | undefined;

  constructor(
    view: ClusterView,
    private readonly wanted: WantedLocation,
    isWitness: boolean,
  ) {
    const { locationLabels, isolationLevel } = wanted;
    const filters = [...lastingFilters, ...constraintFilters(wanted)];
    this.stores = selectStores(view, view.stores, filters, 'target', '');
    this.encoder = locationCodes(locationLabels);
    const hasIsolationLevel = locationLabels.length > 0 && isolationLevel !== '';
    this.isolationKeys = hasIsolationLevel
      ? this.stores.map(({ labels }) => isolationKeyOf(wanted, labels))
      : undefined;
    this.codes = new Int32Array(this.stores.length * locationLabels.length);
    this.loads = new Float64Array(this.stores.length).fill(Number.POSITIVE_INFINITY);
    const stateFilter = strictFilter(isWitness);
    const candidates: TargetCandidate[] = [];
    for (const [storeIndex, store] of this.stores.entries()) {
      const code = this.encoder.of(store);
      for (let level = 0; level < code.length; level++) {
        this.codes[storeIndex * code.length + level] = code[level] ?? 0;
      }
      if (stateFilter.target(view, store) !== undefined) continue;
      const load = regionScore(store, view.config, 0);
      this.loads[storeIndex] = load;
      candidates.push({ store, code, load });
    }
    // Each new operator uses up a part of a store's rate limit, so the limit is read in every search. A witness holds
    // no data and is exempt.
    this.isWithinStoreLimit = isWitness ? () => true : ({ limit }) => limit.addPeer;
    this.apartTargets = new ApartTargets(candidates, this.isWithinStoreLimit);
    this.furthestIndexes = new Int32Array(this.stores.length);
  }

  /**
   * Returns the best stores for a new copy. `coStores` are the stores of the existing copies. Returns undefined if no
   * store is further from them than `distanceToExceed`. Returns an empty list if the best stores are all temporarily
   * blocked.
   */
  find(region: Region, coStores: readonly Store[], distanceToExceed: number): readonly Store[] | undefined {
    // In most Regions, the copies are already as far apart as possible.
    if (distanceToExceed >= coStores.length * this.encoder.maxScore) return undefined;
    // PD's isolation filter refuses every store if there is no copy to compare with.
    if (this.isolationKeys !== undefined && coStores.length === 0) return undefined;
    const copyCodes = mapped(coStores, (store) => this.encoder.of(store));
    const apartStores = this.apartTargets.find(region, copyCodes);
    if (apartStores.length > 0) return apartStores;
    const bound = this.maxDistanceFrom(copyCodes);
    if (bound <= distanceToExceed) return undefined;
    // Try a shortcut: a store at the upper bound must be among the furthest. The shortcut cannot check an isolation
    // level.
    const best = this.isolationKeys === undefined ? this.emptiestAt(bound, region, copyCodes) : [];
    if (best.length > 0) return best;
    const takenIsolationKeys =
      this.isolationKeys && coStores.map(({ labels }) => isolationKeyOf(this.wanted, labels));
    const count = this.findFurthest(region, copyCodes, takenIsolationKeys, distanceToExceed);
    return count === 0 ? undefined : this.emptiest(count);
  }

  /** Returns an upper bound of any store's distance from `copyCodes`. It depends only on their coarsest labels. */
  private maxDistanceFrom(copyCodes: readonly LocationCode[]): number {
    const coarsestValues = mapped(copyCodes, (code) => code[0] ?? 0);
    const key = coarsestValues.join();
    let bound = this.maxDistanceCache.get(key);
    if (bound !== undefined) return bound;
    const [coarsestScore = 0, secondLevelScore = 0] = this.encoder.scores;
    bound = 0;
    for (const store of this.stores) {
      const storeValue = this.encoder.of(store)[0] ?? 0;
      let distance = 0;
      for (const copyValue of coarsestValues)
        distance +=
          storeValue !== copyValue && storeValue !== 0 && copyValue !== 0 ? coarsestScore : secondLevelScore;
      bound = Math.max(bound, distance);
    }
    this.maxDistanceCache.set(key, bound);
    return bound;
  }

  /**
   * Returns the emptiest available stores that are at least `minDistance` from `copyCodes`. Most searches end at the
   * first store.
   */
  private emptiestAt(
    minDistance: number,
    region: Region,
    copyCodes: readonly LocationCode[],
  ): readonly Store[] {
    const { loads } = this;
    this.indexesByLoad ??= [...loads.keys()]
      .filter((storeIndex) => loads[storeIndex] !== Number.POSITIVE_INFINITY)
      .sort((a, b) => (loads[a] ?? 0) - (loads[b] ?? 0));
    const tiedStores: Store[] = [];
    let minLoad = Number.POSITIVE_INFINITY;
    for (const storeIndex of this.indexesByLoad) {
      const store = this.stores[storeIndex];
      const load = loads[storeIndex] ?? 0;
      if (load > minLoad) break;
      if (store === undefined || !this.isWithinStoreLimit(store) || this.holdsPeer(storeIndex, region))
        continue;
      let distance = 0;
      for (const other of copyCodes) distance += this.distance(storeIndex, other);
      if (distance < minDistance) continue;
      tiedStores.push(store);
      minLoad = load;
    }
    return tiedStores;
  }

  /** Writes the indexes of the furthest stores to the start of `furthestIndexes`, and returns their number. */
  private findFurthest(
    region: Region,
    copyCodes: readonly LocationCode[],
    takenIsolationKeys: readonly string[] | undefined,
    distanceToExceed: number,
  ): number {
    let count = 0;
    let maxDistance = distanceToExceed;
    for (let storeIndex = 0; storeIndex < this.stores.length; storeIndex++) {
      let distance = 0;
      for (let copyIndex = 0; copyIndex < copyCodes.length; copyIndex++)
        distance += this.distance(storeIndex, copyCodes[copyIndex] ?? []);
      if (distance < maxDistance || (distance === maxDistance && count === 0)) continue;
      if (
        takenIsolationKeys?.includes(this.isolationKeys?.[storeIndex] ?? '') ||
        this.holdsPeer(storeIndex, region)
      )
        continue;
      if (distance > maxDistance) count = 0;
      maxDistance = distance;
      this.furthestIndexes[count++] = storeIndex;
    }
    return count;
  }

  /**
   * Returns the distance of a store from one copy. It equals `LocationCodes.pairScore`, but reads `codes` directly to
   * avoid allocating a row.
   */
  private distance(storeIndex: number, other: LocationCode): number {
    const row = storeIndex * other.length;
    for (let level = 0; level < other.length; level++) {
      const storeValue = this.codes[row + level];
      const otherValue = other[level];
      if (storeValue !== otherValue && storeValue !== 0 && otherValue !== 0)
        return this.encoder.scores[level] ?? 0;
    }
    return 0;
  }

  private holdsPeer(storeIndex: number, { peers }: Region): boolean {
    const id = this.stores[storeIndex]?.id;
    for (let index = 0; index < peers.length; index++) if (peers[index]?.storeId === id) return true;
    return false;
  }

  /** Returns the emptiest stores that can take the copy now, among the first `count` of `furthestIndexes`. */
  private emptiest(count: number): readonly Store[] {
    let minLoad = Number.POSITIVE_INFINITY;
    let tiedStores: Store[] = [];
    for (let index = 0; index < count; index++) {
      const storeIndex = this.furthestIndexes[index] ?? 0;
      const load = this.loads[storeIndex] ?? 0;
      const store = this.stores[storeIndex];
      if (store === undefined || load === Number.POSITIVE_INFINITY || load > minLoad) continue;
      if (!this.isWithinStoreLimit(store)) continue;
      if (load < minLoad) tiedStores = [];
      minLoad = load;
      tiedStores.push(store);
    }
    return tiedStores;
  }
}

/** Returns a store's location down to the isolation level. The result is cached. */
const isolationKeyOf = rememberedPair((wanted: WantedLocation, labels: readonly StoreLabel[]): string =>
  isolationKey(locationOfLabels(wanted.locationLabels, labels), isolationIndexOf(wanted)),
);

const cachedTable = rememberedPair(
  (view: ClusterView, wanted: WantedLocation) => new TargetTable(view, wanted, false),
);
const cachedWitnessTable = rememberedPair(
  (view: ClusterView, wanted: WantedLocation) => new TargetTable(view, wanted, true),
);

/** Returns the table for a snapshot of the cluster and a rule's location requirements. The result is cached. */
export function targetTable(view: ClusterView, wanted: WantedLocation, isWitness: boolean): TargetTable {
  return isWitness ? cachedWitnessTable(view, wanted) : cachedTable(view, wanted);
}
