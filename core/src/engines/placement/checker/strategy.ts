/**
 * Which store takes a new copy, and which gives one up. First the place decides, whatever passes soon left aside;
 * then, among the best places alone, the load. Source: tikv/pd pkg/schedule/checker/replica_strategy.go.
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
  /** Who asks, for the trace. */
  readonly scope: string;
  readonly choose: Choose;
  readonly wanted: WantedLocation;
  /** The new copy is a witness: no snapshot is sent, and the operator is urgent. */
  readonly fastFailover: boolean;
}

/** A store; or none, because of something that passes, or for good. */
export type Selection =
  | { readonly kind: 'store'; readonly id: number }
  | { readonly kind: 'blocked' }
  | { readonly kind: 'none' };

const none: Selection = { kind: 'none' };

/** Whether a list has an order in PD; that of all stores, or of a Region's, is a hash map's. */
export type Order = 'ordered' | 'any';

/** What keeps a store from ever taking the copy; what passes soon is looked at among the best places alone. */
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

/** `coStores` are those that the new copy has to be apart from, and further than `old` is where that is given. */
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

/** What the table of targets finds, as PD goes about it: every refusal and every score is told. */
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

/** A store as a place for a new copy: all that refuses it, and the scores that decide between those that nothing does. */
export interface TargetVerdict {
  readonly storeId: number;
  readonly refusals: readonly StoreRefusal[];
  readonly distinctScore: number;
  readonly regionScore: number;
}

/** Every store of the cluster as `selectStoreToAdd` sees it. */
export function judgeTargets(strategy: Strategy, coStores: readonly Store[]): readonly TargetVerdict[] {
  const { view, wanted } = strategy;
  const filters = targetFilters(strategy, coStores, []);
  return view.stores.map((store) => {
    const lasting = refusals(view, filters, 'target', store);
    // What passes soon says nothing new of a store that is gone for good.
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

/** For a copy on a store that is gone: the place may become worse. A store that is the only one still counts. */
export function selectStoreToFix(strategy: Strategy, coStores: readonly Store[], old: number): Selection {
  if (coStores.length === 0) return none;
  return selectStoreToAdd(strategy, coStores.length > 1 ? dropped(coStores, old) : coStores);
}

/** For a copy that could be further apart from the others. */
export function selectStoreToImprove(strategy: Strategy, coStores: readonly Store[], old: number): Selection {
  const oldStore = strategy.view.store(old);
  if (coStores.length === 0 || oldStore === undefined) return none;
  return selectStoreToAdd(strategy, dropped(coStores, old), oldStore);
}

/** PD swaps the store to the front and takes the rest: where it is not there, the first is lost in its stead. */
export function dropped(stores: readonly Store[], id: number): readonly Store[] {
  const at = stores.findIndex((store) => store.id === id);
  return stores.filter((_, index) => index !== Math.max(at, 0));
}

/** The store whose copy is missed least: nearest to others, then fullest. */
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
  /** It cannot give up a copy just now. */
  readonly isBlocked: boolean;
}

/** The same, but the place alone names the candidates: where all of them are held up, so is the move. */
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
