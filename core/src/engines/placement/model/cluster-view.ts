/**
 * Defines the "view": the snapshot of a cluster that PD's decisions read. A decision takes the time from the view,
 * and does no I/O.
 */
import type { PdProfile } from '../profile';
import { newestProfile } from '../profile';
import type { Trace } from '../trace';
import { type Config, defaultConfig } from './config';
import type { Key } from './key';
import type { Peer, Region } from './region';
import type { PdRule } from './rule';
import type { Store } from './store';

/** Looks up the placement rules of a key range. A "cut" is a key at which a rule starts or ends. */
export interface RuleView {
  /** Returns the rules that apply, in order. Empty if no rule covers the range, or if the range spans a cut. */
  readonly rulesFor: (startKey: Key, endKey: Key) => readonly PdRule[];
  /** Returns the cuts strictly inside the range, ascending. */
  readonly splitKeys: (startKey: Key, endKey: Key) => readonly Key[];
}

/** Looks up the labels of a key range. */
export interface RegionLabels {
  /** Returns a label's value. Empty if the Region has no such label, or spans the boundary of a labelled range. */
  readonly labelOf: (region: Region, key: string) => string;
  /** Returns the boundaries of labelled ranges that are strictly inside the range, ascending. */
  readonly splitKeys: (startKey: Key, endKey: Key) => readonly Key[];
}

export interface ClusterView {
  readonly nowMs: number;
  readonly config: Config;
  /** The behaviour that depends on PD's version. */
  readonly profile: PdProfile;
  /** The stores, ordered by id. PD iterates a hash map, so no decision may depend on this order. */
  readonly stores: readonly Store[];
  readonly store: (id: number) => Store | undefined;
  readonly rules: RuleView;
  readonly labels: RegionLabels;
  /** Returns true if PD counts the Region as a hotspot of reads or writes. */
  readonly isHot: (region: Region) => boolean;
  /** Records the reasons for decisions. If it is absent, no trace entries are built. */
  readonly trace?: Trace;
}

/** The inputs of `clusterView`. Omitted fields take PD's defaults. */
export interface ClusterViewParts {
  readonly stores: readonly Store[];
  readonly nowMs?: number;
  readonly config?: Config;
  readonly profile?: PdProfile;
  readonly rules?: RuleView;
  readonly labels?: RegionLabels;
  readonly hotRegions?: ReadonlySet<number>;
  readonly trace?: Trace;
}

/** The rule lookup of a cluster whose placement rules are off. */
export const noRules: RuleView = { rulesFor: () => [], splitKeys: () => [] };

/** The label lookup of a cluster without labels on key ranges. */
export const noRegionLabels: RegionLabels = { labelOf: () => '', splitKeys: () => [] };

/** Creates a view. If two stores have the same id, the later one wins, as when a store registers with PD again. */
export function clusterView(parts: ClusterViewParts): ClusterView {
  const byId = new Map(parts.stores.map((store) => [store.id, store]));
  const stores = [...byId.values()].sort((a, b) => a.id - b.id);
  const { trace, hotRegions } = parts;
  return {
    nowMs: parts.nowMs ?? 0,
    config: parts.config ?? defaultConfig,
    profile: parts.profile ?? newestProfile,
    stores,
    store: (id) => byId.get(id),
    rules: parts.rules ?? noRules,
    labels: parts.labels ?? noRegionLabels,
    isHot: ({ id }) => hotRegions?.has(id) ?? false,
    ...(trace === undefined ? {} : { trace }),
  };
}

/**
 * Returns a copy with changed fields and without `trace`. The fields are copied one by one, because a spread would
 * give the copy a different hidden class in V8, which slows down all reads of views.
 */
export function revisedView(view: ClusterView, change: Partial<Omit<ClusterView, 'trace'>>): ClusterView {
  const { nowMs, config, profile, stores, store, rules, labels, isHot } = view;
  return Object.assign({ nowMs, config, profile, stores, store, rules, labels, isHot }, change);
}

/** Returns a copy whose decisions are reported to `trace`. */
export function tracedView(view: ClusterView, trace: NonNullable<ClusterView['trace']>): ClusterView {
  return Object.assign(revisedView(view, {}), { trace });
}

/** Returns the stores of a Region's peers, in the order of the peers. Omits stores that PD does not know. */
export function regionStores(view: ClusterView, { peers }: Region): readonly Store[] {
  return storesOfPeers(view, peers);
}

/** Returns the stores of the given peers, in order. Omits stores that PD does not know. */
export function storesOfPeers(view: ClusterView, peers: readonly Peer[]): readonly Store[] {
  const stores: Store[] = [];
  for (const { storeId } of peers) {
    const store = view.store(storeId);
    if (store !== undefined) stores.push(store);
  }
  return stores;
}
