/**
 * Provides a fast path for choosing the store of a new copy. A store is "apart" if its coarsest label, such as the
 * zone, differs from that of every existing copy. No location is better than that, so PD chooses the emptiest such
 * store, and the other stores need no score.
 */
import { mapped } from '../../../base/collections/mapped';
import type { LocationCode } from '../location-codes';
import type { Peer, Region } from '../model/region';
import type { Store } from '../model/store';

/** A store that could take the copy. */
export interface TargetCandidate {
  readonly store: Store;
  /** The store's location, with one number for each label, from coarse to fine. 0 stands for a missing label. */
  readonly code: LocationCode;
  /** PD's region score, which is lower for an emptier store. */
  readonly load: number;
}

/** Stores that are equally empty, and their ids. */
interface TiedStores {
  readonly stores: readonly Store[];
  readonly ids: readonly number[];
}

/**
 * The size limit of the cache. A cluster has few zones, so it needs few entries. If the coarsest label is the host,
 * the keys rarely repeat, and more entries would not help.
 */
const maxCacheEntries = 64;

export class ApartTargets {
  private readonly candidates: readonly TargetCandidate[];
  /** The emptiest stores that are apart, keyed by the coarsest label values of the existing copies. */
  private readonly emptiestCache = new Map<string, TiedStores>();

  /**
   * `candidates` must be ordered by id. `hasRoom` returns true if a store's rate limit allows one more copy. Its answer
   * can change with every new operator, so each search calls it again.
   */
  constructor(
    candidates: readonly TargetCandidate[],
    private readonly hasRoom: (store: Store) => boolean,
  ) {
    // A store without the coarsest label cannot be known to be apart from any other.
    this.candidates = candidates.filter(({ code }) => hasCoarsestLabel(code)).sort((a, b) => a.load - b.load);
  }

  /**
   * Returns the emptiest stores that are apart from all `copyLocations`, ordered by id. Returns an empty list if the
   * caller must do a full search.
   */
  find({ peers }: Region, copyLocations: readonly LocationCode[]): readonly Store[] {
    if (copyLocations.length === 0 || !copyLocations.every(hasCoarsestLabel)) return [];
    const key = mapped(copyLocations, (code) => code[0]).join();
    let cached = this.emptiestCache.get(key);
    if (cached === undefined || !cached.stores.every(this.hasRoom)) {
      cached = this.emptiest(copyLocations, []);
      if (this.emptiestCache.size < maxCacheEntries) this.emptiestCache.set(key, cached);
    }
    // The cache is shared by all Regions. If a cached store already has a peer of this Region, search again without the
    // stores of its peers.
    const { ids } = cached;
    const holdsNoPeer = !peers.some(({ storeId }) => ids.includes(storeId));
    return holdsNoPeer ? cached.stores : this.emptiest(copyLocations, peers).stores;
  }

  private emptiest(copyLocations: readonly LocationCode[], peers: readonly Peer[]): TiedStores {
    const stores: Store[] = [];
    let minLoad = 0;
    for (const { store, code, load } of this.candidates) {
      if (stores.length > 0 && load > minLoad) break;
      if (!this.hasRoom(store) || sharesCoarsestLabel(copyLocations, code)) continue;
      if (peers.some(({ storeId }) => storeId === store.id)) continue;
      stores.push(store);
      minLoad = load;
    }
    return { stores, ids: mapped(stores, ({ id }) => id) };
  }
}

function hasCoarsestLabel(code: LocationCode): boolean {
  return (code[0] ?? 0) !== 0;
}

function sharesCoarsestLabel(copyLocations: readonly LocationCode[], code: LocationCode): boolean {
  for (let index = 0; index < copyLocations.length; index++)
    if (copyLocations[index]?.[0] === code[0]) return true;
  return false;
}
