/** Counts how many Regions a failure leaves unavailable, lost or one copy short. */

import { majority } from '../../../base/facts/majority';
import { type CopysetColumns, roleAt } from './copyset-builder';
import { type Shares, tidy } from './shares';

/** The fractions of Regions that a failure affects, obtained by counting Regions. */
export interface Counted extends Shares {
  /** The largest number of voters that one Region has on failed stores. */
  readonly most: number;
}

/** A set of stores that fail together, with the cached effect on the Regions that have peers there. */
interface Group {
  readonly number: number;
  readonly stores: readonly number[];
  /** The change in the number of Regions for each outcome if only this group fails. */
  readonly change: Readonly<Sums>;
  readonly most: number;
}

/** An index from store to kinds: the kinds on store `s` are at `starts[s]` up to `starts[s + 1]` in `kinds`. */
interface KindsByStore {
  readonly starts: Uint32Array;
  readonly kinds: Uint32Array;
}

const manyKinds = 1000;

const outcomes = ['unavailable', 'lost', 'degraded'] as const;

type Sums = Record<(typeof outcomes)[number], number>;

/**
 * Counts the Regions of a dump or a sample under any failure. A kind is a set of Regions with the same stores and
 * roles.
 *
 * A Region has a quorum while a majority of its voters is up. In joint consensus it needs a majority of both the old
 * and the new voters. A Region is lost if no voter with data is left: a witness holds no data, and nothing is
 * restored from learners.
 */
export class Copysets {
  private readonly total: number;
  private readonly ofStore: KindsByStore;
  /** The counts without any further failure. Some Regions may already lack copies. */
  private readonly base: Group;
  private readonly groups = new Map<readonly number[], Group>();
  /** The cached results for combined failures of large groups, which are slow to count and requested repeatedly. */
  private readonly remembered = new Map<string, Counted>();
  /** The by-store index of the kinds on the most recently used group, for finding the kinds that it shares with others. */
  private shared: { readonly group: Group; readonly ofStore: KindsByStore } | undefined;
  /** For each store, 1 if the store has failed in the current count. */
  private readonly gone: Uint8Array;
  private readonly seen: Uint32Array;
  private round = 0;

  /** `stores` is the number of TiKV stores. The stores in `down` count as failed in every failure. */
  constructor(
    private readonly sets: CopysetColumns,
    private readonly stores: number,
    private readonly down: ReadonlySet<number>,
  ) {
    this.total = sets.regions.reduce((sum, count) => sum + count, 0);
    this.seen = new Uint32Array(sets.count);
    this.gone = new Uint8Array(stores);
    const all = Uint32Array.from({ length: sets.count }, (_, kind) => kind);
    this.ofStore = this.byStore(all);
    const base = this.sum(all, []);
    this.base = { number: 0, stores: [], change: base.sums, most: base.most };
  }

  /**
   * Counts the effect of the failed groups. Each group's own effect is cached by the identity of its list, so only
   * the Regions with peers in several groups are examined again.
   */
  count(failed: readonly (readonly number[])[]): Counted {
    const groups = failed.filter(({ length }) => length > 0).map((stores) => this.groupOf(stores));
    const name = groups.map(({ number }) => number).join();
    const known = this.remembered.get(name);
    if (known !== undefined) return known;
    const sums: Sums = { ...this.base.change };
    let most = this.base.most;
    for (const group of groups) {
      add(sums, group.change, 1);
      most = Math.max(most, group.most);
    }
    const shared = this.sharedBy(groups);
    if (shared.length > 0) {
      const together = this.sum(shared, groups);
      most = Math.max(most, together.most);
      add(sums, together.sums, 1);
      add(sums, this.sum(shared, []).sums, groups.length - 1);
      for (const group of groups) add(sums, this.sum(shared, [group]).sums, -1);
    }
    const share = (count: number) => tidy(count / Math.max(1, this.total));
    const { unavailable, lost, degraded } = sums;
    const counted = {
      unavailable: share(unavailable),
      lost: share(lost),
      degraded: share(degraded),
      most,
    };
    if (shared.length >= manyKinds) this.remembered.set(name, counted);
    return counted;
  }

  /** Returns the kinds that have peers in more than one group. */
  private sharedBy(groups: readonly Group[]): ArrayLike<number> {
    const [first, second] = groups;
    if (first === undefined || second === undefined) return [];
    if (groups.length === 2) return this.kindsOn(second.stores, this.sharedWith(first));
    const shared = new Set<number>();
    const before = new Set<number>();
    for (const { stores } of groups) {
      const touched = this.kindsOn(stores, this.ofStore);
      for (const kind of touched) if (before.has(kind)) shared.add(kind);
      for (const kind of touched) before.add(kind);
    }
    return [...shared];
  }

  /** Returns the by-store index of a group's kinds. It is cached, because consecutive pairs share their first group. */
  private sharedWith(group: Group): KindsByStore {
    if (this.shared?.group === group) return this.shared.ofStore;
    const ofStore = this.byStore(this.kindsOn(group.stores, this.ofStore));
    this.shared = { group, ofStore };
    return ofStore;
  }

  /** Returns the distinct kinds that have a peer on any of the stores. */
  private kindsOn(stores: readonly number[], { starts, kinds }: KindsByStore): Uint32Array {
    this.round++;
    const size = stores.reduce((sum, store) => sum + (starts[store + 1] ?? 0) - (starts[store] ?? 0), 0);
    const found = new Uint32Array(size);
    let length = 0;
    for (const store of stores) {
      for (let at = starts[store] ?? 0; at < (starts[store + 1] ?? 0); at++) {
        const kind = kinds[at] ?? 0;
        if (this.seen[kind] === this.round) continue;
        this.seen[kind] = this.round;
        found[length++] = kind;
      }
    }
    return found.subarray(0, length);
  }

  private byStore(kinds: Uint32Array): KindsByStore {
    const { starts: peersOf, stores: on } = this.sets;
    const starts = new Uint32Array(this.stores + 1);
    const eachPeer = (report: (store: number, kind: number) => void) => {
      for (const kind of kinds) {
        for (let at = peersOf[kind] ?? 0; at < (peersOf[kind + 1] ?? 0); at++) {
          const store = on[at] ?? -1;
          if (store >= 0 && store < this.stores) report(store, kind);
        }
      }
    };
    eachPeer((store) => {
      starts[store + 1] = (starts[store + 1] ?? 0) + 1;
    });
    for (let store = 0; store < this.stores; store++) {
      starts[store + 1] = (starts[store + 1] ?? 0) + (starts[store] ?? 0);
    }
    const next = starts.slice();
    const sorted = new Uint32Array(starts[this.stores] ?? 0);
    eachPeer((store, kind) => {
      const at = next[store] ?? 0;
      sorted[at] = kind;
      next[store] = at + 1;
    });
    return { starts, kinds: sorted };
  }

  private groupOf(stores: readonly number[]): Group {
    const known = this.groups.get(stores);
    if (known !== undefined) return known;
    const touched = this.kindsOn(stores, this.ofStore);
    const { sums: change, most } = this.sum(touched, [{ stores }]);
    add(change, this.sum(touched, []).sums, -1);
    const group = { number: this.groups.size + 1, stores, change, most };
    this.groups.set(stores, group);
    return group;
  }

  /** Returns the number of Regions of these kinds for each outcome when the groups fail. */
  private sum(kinds: ArrayLike<number>, failed: readonly Pick<Group, 'stores'>[]) {
    this.gone.fill(0);
    for (const store of this.down) this.gone[store] = 1;
    for (const { stores } of failed) for (const store of stores) this.gone[store] = 1;
    const sums: Sums = { unavailable: 0, lost: 0, degraded: 0 };
    let most = 0;
    for (let at = 0; at < kinds.length; at++) most = Math.max(most, this.addKind(kinds[at] ?? 0, sums));
    return { sums, most };
  }

  /** Adds the Regions of a kind to their outcomes in `sums`, and returns the number of their failed voters. */
  private addKind(kind: number, sums: Sums): number {
    const { starts, stores, roles, wanted, regions } = this.sets;
    let [now, before, nowUp, beforeUp, withData] = [0, 0, 0, 0, 0];
    for (let at = starts[kind] ?? 0; at < (starts[kind + 1] ?? 0); at++) {
      const store = stores[at] ?? -1;
      const role = roles[at];
      const up = store < 0 || this.gone[store] === 1 ? 0 : 1;
      if (role === roleAt.learner) continue;
      if (role !== roleAt.witness) withData += up;
      if (role !== roleAt.demoting) {
        now++;
        nowUp += up;
      }
      if (role !== roleAt.incoming) {
        before++;
        beforeUp += up;
      }
    }
    const count = regions[kind] ?? 0;
    const isUnavailable = nowUp < majority(now) || beforeUp < majority(before);
    if (isUnavailable) sums.unavailable += count;
    if (withData === 0) sums.lost += count;
    if (!isUnavailable && nowUp < (wanted[kind] ?? 0)) sums.degraded += count;
    return Math.max(now - nowUp, before - beforeUp);
  }
}

function add(sums: Sums, change: Readonly<Sums>, times: number): void {
  for (const what of outcomes) sums[what] += change[what] * times;
}
