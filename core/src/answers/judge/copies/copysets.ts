/**
 * Counts how many Regions a failure leaves unavailable, lost or one copy short (degraded). Regions with the same
 * stores and the same peer roles are of one kind, and are counted together. Stores and kinds are identified by index.
 */

import { majority } from '../../../base/facts/majority';
import { type CopysetColumns, peerRoleIndexes } from './copyset-builder';
import { roundShare, type Shares } from './shares';

/** The fractions of Regions that a failure affects, obtained by counting Regions. */
export interface Counted extends Shares {
  /** The largest number of voters that one Region has on failed stores. */
  readonly most: number;
}

/** A set of stores that fail together, with the cached effect on the Regions that have peers there. */
interface StoreGroup {
  readonly id: number;
  readonly stores: readonly number[];
  /** The change in the number of unavailable, lost and degraded Regions if only this group fails. */
  readonly change: Readonly<RegionCounts>;
  /** The largest number of failed voters of one Region if only this group fails. */
  readonly maxFailedVoters: number;
}

/** An index from store to kinds: the kinds on store `s` are at `starts[s]` up to `starts[s + 1]` in `kinds`. */
interface KindsByStore {
  readonly starts: Uint32Array;
  readonly kinds: Uint32Array;
}

/** The result for several failed groups is cached if at least this many kinds have peers in more than one of them. */
const minKindsToCache = 1000;

const outcomes = ['unavailable', 'lost', 'degraded'] as const;

/** A number of Regions for each outcome. */
type RegionCounts = Record<(typeof outcomes)[number], number>;

/**
 * Counts the Regions of a dump or a sample under any failure. A Region has a quorum while a majority of its voters is
 * up. In joint consensus it needs a majority of both the old and the new voters. A Region is lost if no voter with
 * data is left: a witness holds no data, and nothing is restored from learners.
 */
export class Copysets {
  private readonly total: number;
  private readonly kindsByStore: KindsByStore;
  /**
   * A group without stores, whose `change` holds the counts before any failure. They may be above 0, because some
   * Regions may already lack copies.
   */
  private readonly base: StoreGroup;
  private readonly groupCache = new Map<readonly number[], StoreGroup>();
  /** The cached results for combined failures of large groups, which are slow to count and requested repeatedly. */
  private readonly resultCache = new Map<string, Counted>();
  /** The last result of `kindIndexOf`: like `kindsByStore`, but limited to the kinds with a peer in `group`. */
  private lastGroupIndex: { readonly group: StoreGroup; readonly ofStore: KindsByStore } | undefined;
  /** For each store, 1 if the store has failed in the current count. */
  private readonly isFailed: Uint8Array;
  /** Lets `kindsOn` skip duplicates. Each call increments `visit`, and stamps every kind that it sees with that value. */
  private readonly lastVisitOfKind: Uint32Array;
  private visit = 0;

  /** `storeCount` is the number of TiKV stores. The stores in `down` count as failed in every failure. */
  constructor(
    private readonly columns: CopysetColumns,
    private readonly storeCount: number,
    private readonly down: ReadonlySet<number>,
  ) {
    this.total = columns.regions.reduce((sum, count) => sum + count, 0);
    this.lastVisitOfKind = new Uint32Array(columns.count);
    this.isFailed = new Uint8Array(storeCount);
    const allKinds = Uint32Array.from({ length: columns.count }, (_, kind) => kind);
    this.kindsByStore = this.indexByStore(allKinds);
    const base = this.countKinds(allKinds, []);
    this.base = { id: 0, stores: [], change: base.sums, maxFailedVoters: base.most };
  }

  /**
   * Counts the effect if several groups of stores fail together. The effect of each group alone is cached, with its
   * array as the key. Only the Regions with peers in several groups are examined again.
   */
  count(failed: readonly (readonly number[])[]): Counted {
    const groups = failed.filter(({ length }) => length > 0).map((stores) => this.groupOf(stores));
    const cacheKey = groups.map(({ id }) => id).join();
    const cachedResult = this.resultCache.get(cacheKey);
    if (cachedResult !== undefined) return cachedResult;
    const sums: RegionCounts = { ...this.base.change };
    let maxFailedVoters = this.base.maxFailedVoters;
    for (const group of groups) {
      add(sums, group.change, 1);
      maxFailedVoters = Math.max(maxFailedVoters, group.maxFailedVoters);
    }
    const sharedKinds = this.kindsSharedBy(groups);
    if (sharedKinds.length > 0) {
      // For the shared kinds, replace the groups' separate effects by their joint effect. An effect is a count minus
      // `none`, the count without any failure. For two groups, the correction is:
      // - `(both - none) - (first - none) - (second - none)`, which is `both + none - first - second`.
      // - Each further group adds `none` once more.
      const together = this.countKinds(sharedKinds, groups);
      maxFailedVoters = Math.max(maxFailedVoters, together.most);
      add(sums, together.sums, 1);
      add(sums, this.countKinds(sharedKinds, []).sums, groups.length - 1);
      for (const group of groups) add(sums, this.countKinds(sharedKinds, [group]).sums, -1);
    }
    const share = (count: number) => roundShare(count / Math.max(1, this.total));
    const { unavailable, lost, degraded } = sums;
    const counted = {
      unavailable: share(unavailable),
      lost: share(lost),
      degraded: share(degraded),
      most: maxFailedVoters,
    };
    if (sharedKinds.length >= minKindsToCache) this.resultCache.set(cacheKey, counted);
    return counted;
  }

  /** Counts the Regions by the groups of their peers' stores. A group is one character, and a key has them sorted. */
  countBy(groupOf: (store: number, isVoter: boolean) => string): Map<string, number> {
    const { count, starts, stores, roles, regions } = this.columns;
    const unsorted = new Map<string, number>();
    for (let kind = 0; kind < count; kind++) {
      let key = '';
      for (let index = starts[kind] ?? 0; index < (starts[kind + 1] ?? 0); index++)
        key += groupOf(stores[index] ?? -1, roles[index] !== peerRoleIndexes.learner);
      unsorted.set(key, (unsorted.get(key) ?? 0) + (regions[kind] ?? 0));
    }
    const counts = new Map<string, number>();
    for (const [key, number] of unsorted) {
      const sorted = [...key].sort().join('');
      counts.set(sorted, (counts.get(sorted) ?? 0) + number);
    }
    return counts;
  }

  /** Returns the kinds that have peers in more than one group. */
  private kindsSharedBy(groups: readonly StoreGroup[]): ArrayLike<number> {
    const [first, second] = groups;
    if (first === undefined || second === undefined) return [];
    if (groups.length === 2) return this.kindsOn(second.stores, this.kindIndexOf(first));
    const shared = new Set<number>();
    const earlierKinds = new Set<number>();
    for (const { stores } of groups) {
      const touched = this.kindsOn(stores, this.kindsByStore);
      for (const kind of touched) if (earlierKinds.has(kind)) shared.add(kind);
      for (const kind of touched) earlierKinds.add(kind);
    }
    return [...shared];
  }

  /** Returns an index of the kinds with a peer in `group`. It is cached, because callers try one group with many others. */
  private kindIndexOf(group: StoreGroup): KindsByStore {
    if (this.lastGroupIndex?.group === group) return this.lastGroupIndex.ofStore;
    const ofStore = this.indexByStore(this.kindsOn(group.stores, this.kindsByStore));
    this.lastGroupIndex = { group, ofStore };
    return ofStore;
  }

  /** Returns the distinct kinds that have a peer on any of the stores. */
  private kindsOn(stores: readonly number[], { starts, kinds }: KindsByStore): Uint32Array {
    this.visit++;
    const size = stores.reduce((sum, store) => sum + (starts[store + 1] ?? 0) - (starts[store] ?? 0), 0);
    const distinctKinds = new Uint32Array(size);
    let length = 0;
    for (const store of stores) {
      for (let index = starts[store] ?? 0; index < (starts[store + 1] ?? 0); index++) {
        const kind = kinds[index] ?? 0;
        if (this.lastVisitOfKind[kind] === this.visit) continue;
        this.lastVisitOfKind[kind] = this.visit;
        distinctKinds[length++] = kind;
      }
    }
    return distinctKinds.subarray(0, length);
  }

  /** Builds the index from store to kinds for these kinds, by a counting sort. */
  private indexByStore(kinds: Uint32Array): KindsByStore {
    const { starts: peerStarts, stores: peerStores } = this.columns;
    const starts = new Uint32Array(this.storeCount + 1);
    const eachPeer = (onPeer: (store: number, kind: number) => void) => {
      for (const kind of kinds) {
        for (let index = peerStarts[kind] ?? 0; index < (peerStarts[kind + 1] ?? 0); index++) {
          const store = peerStores[index] ?? -1;
          if (store >= 0 && store < this.storeCount) onPeer(store, kind);
        }
      }
    };
    eachPeer((store) => {
      starts[store + 1] = (starts[store + 1] ?? 0) + 1;
    });
    for (let store = 0; store < this.storeCount; store++) {
      starts[store + 1] = (starts[store + 1] ?? 0) + (starts[store] ?? 0);
    }
    const nextFree = starts.slice();
    const sorted = new Uint32Array(starts[this.storeCount] ?? 0);
    eachPeer((store, kind) => {
      const index = nextFree[store] ?? 0;
      sorted[index] = kind;
      nextFree[store] = index + 1;
    });
    return { starts, kinds: sorted };
  }

  /** Returns the cached group of these stores. */
  private groupOf(stores: readonly number[]): StoreGroup {
    const cachedGroup = this.groupCache.get(stores);
    if (cachedGroup !== undefined) return cachedGroup;
    const touched = this.kindsOn(stores, this.kindsByStore);
    const { sums: change, most } = this.countKinds(touched, [{ stores }]);
    add(change, this.countKinds(touched, []).sums, -1);
    const group = { id: this.groupCache.size + 1, stores, change, maxFailedVoters: most };
    this.groupCache.set(stores, group);
    return group;
  }

  /** Returns the number of Regions of these kinds for each outcome when the groups fail. */
  private countKinds(kinds: ArrayLike<number>, failed: readonly Pick<StoreGroup, 'stores'>[]) {
    this.isFailed.fill(0);
    for (const store of this.down) this.isFailed[store] = 1;
    for (const { stores } of failed) for (const store of stores) this.isFailed[store] = 1;
    const sums: RegionCounts = { unavailable: 0, lost: 0, degraded: 0 };
    // The result is built first, because V8 optimises the loop before it has seen the code that follows.
    const result = { sums, most: 0 };
    for (let index = 0; index < kinds.length; index++)
      result.most = Math.max(result.most, this.addKind(kinds[index] ?? 0, sums));
    return result;
  }

  /** Adds the Regions of a kind to their outcomes in `sums`, and returns the number of their failed voters. */
  private addKind(kind: number, sums: RegionCounts): number {
    const { starts, stores, roles, wantedVoters, regions } = this.columns;
    // The old and the new voters differ only in joint consensus.
    let newVoters = 0;
    let oldVoters = 0;
    let newVotersUp = 0;
    let oldVotersUp = 0;
    let dataVotersUp = 0;
    for (let index = starts[kind] ?? 0; index < (starts[kind + 1] ?? 0); index++) {
      const store = stores[index] ?? -1;
      const role = roles[index];
      const up = store < 0 || this.isFailed[store] === 1 ? 0 : 1;
      if (role === peerRoleIndexes.learner) continue;
      if (role !== peerRoleIndexes.witness) dataVotersUp += up;
      if (role !== peerRoleIndexes.demoting) {
        newVoters++;
        newVotersUp += up;
      }
      if (role !== peerRoleIndexes.incoming) {
        oldVoters++;
        oldVotersUp += up;
      }
    }
    const count = regions[kind] ?? 0;
    const isUnavailable = newVotersUp < majority(newVoters) || oldVotersUp < majority(oldVoters);
    if (isUnavailable) sums.unavailable += count;
    if (dataVotersUp === 0) sums.lost += count;
    if (!isUnavailable && newVotersUp < (wantedVoters[kind] ?? 0)) sums.degraded += count;
    return Math.max(newVoters - newVotersUp, oldVoters - oldVotersUp);
  }
}

/** Adds `times` × `change` to `sums`. */
function add(sums: RegionCounts, change: Readonly<RegionCounts>, times: number): void {
  for (const outcome of outcomes) sums[outcome] += change[outcome] * times;
}
