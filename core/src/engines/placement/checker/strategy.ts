/**
 * Chooses the store that receives a new copy, and the store that gives one up. Location decides first, ignoring
 * temporary store states. Load then decides among the best locations. Source: tikv/pd
 * pkg/schedule/checker/replica_strategy.go.
 */
import type { Choose } from '../choice';
import { keepBest, type Ranking } from '../filter/candidates';
import { isolationFilter } from '../filter/isolation';
import { locationFilter } from '../filter/location';
import { excludedFilter } from '../filter/simple';
import { refusals, type StoreFilter, type StoreRefusal, selectStores } from '../filter/store-filter';
import type { ClusterView } from '../model/cluster-view';
import type { Region } from '../model/region';
import type { Store } from '../model/store';
import { distinctScore } from '../score/distinct';
import { restingRegionScore } from '../score/region';
import {
  constraintFilters,
  lastingFilters,
  lastingState,
  strictFilter,
  type WantedLocation,
} from './target-filters';
import { targetTable } from './target-table';

export interface Strategy {
  readonly view: ClusterView;
  readonly region: Region;
  /** The name of the caller, for the trace. */
  readonly scope: string;
  readonly choose: Choose;
  readonly wanted: WantedLocation;
  /** True if the new copy is a witness: no snapshot is sent, and the operator is urgent. */
  readonly fastFailover: boolean;
}

/** The result of a selection: a store, `blocked` if the best stores are temporarily unavailable, or `none`. */
export type Selection =
  | { readonly kind: 'store'; readonly id: number }
  | { readonly kind: 'blocked' }
  | { readonly kind: 'none' };

const none: Selection = { kind: 'none' };

/** Whether PD iterates a list in order. It keeps all stores, and a Region's stores, in hash maps (`any`). */
export type Order = 'ordered' | 'any';

/** Returns the filters for lasting reasons to refuse a target. Temporary states are checked only for the best locations. */
function targetFilters(
  strategy: Strategy,
  coStores: readonly Store[],
  moreFilters: readonly StoreFilter[],
): readonly StoreFilter[] {
  const { region, wanted } = strategy;
  return [
    excludedFilter(new Set(), new Set(region.peers.map(({ storeId }) => storeId))),
    ...lastingFilters,
    ...isolation(wanted, coStores),
    ...moreFilters,
    ...constraintFilters(wanted),
  ];
}

/** Selects the store for a new copy that is apart from `coStores`. If `old` is given, the store must be further than it. */
export function selectStoreToAdd(strategy: Strategy, coStores: readonly Store[], old?: Store): Selection {
  const { view, region, wanted, fastFailover } = strategy;
  const floor = old === undefined ? -1 : distinctScore(wanted.locationLabels, coStores, old);
  const equals =
    view.trace === undefined
      ? targetTable(view, wanted, fastFailover).find(region, coStores, floor)
      : findStepByStep(strategy, coStores, old);
  if (equals === undefined) return none;
  const store = strategy.choose(equals);
  return store === undefined ? { kind: 'blocked' } : { kind: 'store', id: store.id };
}

/** Finds the same stores as `TargetTable`, but follows PD's steps and traces every refusal and score. */
function findStepByStep(
  strategy: Strategy,
  coStores: readonly Store[],
  old: Store | undefined,
): readonly Store[] | undefined {
  const { view, scope, wanted } = strategy;
  const further = old === undefined ? [] : [locationFilter('improve', wanted.locationLabels, coStores, old)];
  const filters = targetFilters(strategy, coStores, further);
  const allowed = selectStores(view, view.stores, filters, 'target', scope);
  const best = keepBest(allowed, byPlace(strategy, coStores, 'most'), scope, view.trace);
  if (best.length === 0) return undefined;
  const ready = selectStores(view, best, [strictFilter(strategy.fastFailover)], 'target', scope);
  const equals = keepBest(ready, byLoad(view, 'least'), scope, view.trace);
  view.trace?.({ what: 'chosen', scope, direction: 'target', storeIds: equals.map(({ id }) => id) });
  return equals;
}

/** The evaluation of a store as the target of a new copy: all refusals, and the scores that rank accepted stores. */
export interface TargetVerdict {
  readonly storeId: number;
  readonly refusals: readonly StoreRefusal[];
  readonly distinctScore: number;
  readonly regionScore: number;
}

/** Evaluates every store of the cluster as `selectStoreToAdd` does. */
export function judgeTargets(strategy: Strategy, coStores: readonly Store[]): readonly TargetVerdict[] {
  const { view, wanted } = strategy;
  const filters = targetFilters(strategy, coStores, []);
  return view.stores.map((store) => {
    const lasting = refusals(view, filters, 'target', store);
    // Temporary reasons add nothing for a store that already has a lasting one.
    const passing =
      lasting.length > 0 ? [] : refusals(view, [strictFilter(strategy.fastFailover)], 'target', store);
    return {
      storeId: store.id,
      refusals: [...lasting, ...passing],
      distinctScore: distinctScore(wanted.locationLabels, coStores, store),
      regionScore: restingRegionScore(view.config, store),
    };
  });
}

function isolation(
  { locationLabels, isolationLevel }: WantedLocation,
  coStores: readonly Store[],
): readonly StoreFilter[] {
  if (locationLabels.length === 0 || isolationLevel === '') return [];
  return [isolationFilter(isolationLevel, locationLabels, coStores)];
}

function byPlace({ wanted }: Strategy, coStores: readonly Store[], best: Ranking['best']): Ranking {
  return { name: 'distinct', best, score: (store) => distinctScore(wanted.locationLabels, coStores, store) };
}

function byLoad({ config }: ClusterView, best: Ranking['best']): Ranking {
  return { name: 'region', best, score: (store) => restingRegionScore(config, store) };
}

/** Selects a store to replace `old`, even in a worse location. If `old` is the only store, it still counts for distance. */
export function selectStoreToFix(strategy: Strategy, coStores: readonly Store[], old: number): Selection {
  if (coStores.length === 0) return none;
  return selectStoreToAdd(strategy, coStores.length > 1 ? dropped(coStores, old) : coStores);
}

/** Selects a store that is further from the other copies than `old` is. */
export function selectStoreToImprove(strategy: Strategy, coStores: readonly Store[], old: number): Selection {
  const oldStore = strategy.view.store(old);
  if (coStores.length === 0 || oldStore === undefined) return none;
  return selectStoreToAdd(strategy, dropped(coStores, old), oldStore);
}

/** Returns the stores without `id`. If `id` is absent, the first store is dropped instead, as in PD (swap, then slice). */
export function dropped(stores: readonly Store[], id: number): readonly Store[] {
  const at = stores.findIndex((store) => store.id === id);
  return stores.filter((_, index) => index !== Math.max(at, 0));
}

/** Selects the store that gives up its copy: the nearest to the other copies, and among those the fullest. */
export function selectStoreToRemove(
  strategy: Strategy,
  coStores: readonly Store[],
  order: Order,
): number | undefined {
  const { view, scope } = strategy;
  const allowed = selectStores(view, coStores, [strictFilter(false)], 'source', scope);
  const nearest = keepBest(allowed, byPlace(strategy, coStores, 'least'), scope, view.trace);
  return pickFullest(strategy, nearest, order);
}

function pickFullest(strategy: Strategy, stores: readonly Store[], order: Order): number | undefined {
  const { view, scope, choose } = strategy;
  const equals = keepBest(stores, byLoad(view, 'most'), scope, view.trace);
  const rightful = order === 'ordered' ? equals.slice(0, 1) : equals;
  view.trace?.({ what: 'chosen', scope, direction: 'source', storeIds: rightful.map(({ id }) => id) });
  return (order === 'ordered' ? rightful[0] : choose(rightful))?.id;
}

export interface Removal {
  readonly storeId: number;
  /** True if the store temporarily cannot give up a copy. */
  readonly isBlocked: boolean;
}

/** Selects the store that gives up its copy by location first. The result is blocked if all of the nearest stores are. */
export function selectStoreToRemoveEvenIfBlocked(
  strategy: Strategy,
  coStores: readonly Store[],
): Removal | undefined {
  const { view, scope } = strategy;
  const allowed = selectStores(view, coStores, [lastingState], 'source', scope);
  const nearest = keepBest(allowed, byPlace(strategy, coStores, 'least'), scope, view.trace);
  const ready = selectStores(view, nearest, [strictFilter(false)], 'source', scope);
  const isBlocked = ready.length === 0;
  const storeId = pickFullest(strategy, isBlocked ? nearest : ready, 'ordered');
  return storeId === undefined ? undefined : { storeId, isBlocked };
}
