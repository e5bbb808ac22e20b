/**
 * Chooses the store that receives a new copy, and the store that gives one up. Two of PD's scores decide:
 * - First the "distinct score", which is higher for a store that is further from the other copies.
 * - Then, among the best locations, the "region score", which is higher for a fuller store.
 *
 * `coStores` is PD's name for the stores that hold those other copies. Source: tikv/pd
 * pkg/schedule/checker/replica_strategy.go.
 */
import type { Choose } from '../choice';
import { keepBest, type Ranking } from '../filter/candidates';
import { isolationFilter } from '../filter/isolation';
import { locationFilter } from '../filter/location';
import { excludedFilter } from '../filter/simple';
import { allRefusals, type StoreFilter, type StoreRefusal, selectStores } from '../filter/store-filter';
import type { ClusterView } from '../model/cluster-view';
import type { Region } from '../model/region';
import type { Store } from '../model/store';
import { distinctScore } from '../score/distinct';
import { regionScoreWithoutOperators } from '../score/region';
import {
  constraintFilters,
  lastingFilters,
  lastingStateFilter,
  strictFilter,
  type WantedLocation,
} from './target-filters';
import { targetTable } from './target-table';

export interface Strategy {
  readonly view: ClusterView;
  readonly region: Region;
  /** The name of the caller, for the trace. */
  readonly scope: string;
  /** Picks one of several equally good stores. */
  readonly choose: Choose;
  /** The location labels, the isolation level and the label constraints that the copies must respect. */
  readonly wanted: WantedLocation;
  /** True if the new copy is a witness: no snapshot is sent, and the operator is urgent. */
  readonly fastFailover: boolean;
}

/** The result of a selection: a store, `blocked` if the best stores are temporarily unavailable, or `none`. */
export type StoreSelection =
  { readonly kind: 'store'; readonly id: number } | { readonly kind: 'blocked' } | { readonly kind: 'none' };

const none: StoreSelection = { kind: 'none' };

/**
 * How PD breaks a tie between equally good stores. `ordered`: PD iterates over a list and takes the first. `any`: PD
 * iterates over a hash map, so any store may win.
 */
export type TieBreak = 'ordered' | 'any';

/**
 * Returns the filters that refuse a target for a lasting reason. Temporary states, such as a busy store, are checked
 * later, and only for the best locations.
 */
function targetFilters(
  strategy: Strategy,
  coStores: readonly Store[],
  moreFilters: readonly StoreFilter[],
): readonly StoreFilter[] {
  const { region, wanted } = strategy;
  return [
    excludedFilter(new Set(), new Set(region.peers.map(({ storeId }) => storeId))),
    ...lastingFilters,
    ...isolationFilters(wanted, coStores),
    ...moreFilters,
    ...constraintFilters(wanted),
  ];
}

/**
 * Selects the store for a new copy that is apart from `coStores`. If `old` is given, the selected store must be
 * further from `coStores` than `old` is.
 */
export function selectStoreToAdd(
  strategy: Strategy,
  coStores: readonly Store[],
  old?: Store,
): StoreSelection {
  const { view, region, wanted, fastFailover } = strategy;
  const scoreToExceed = old === undefined ? -1 : distinctScore(wanted.locationLabels, coStores, old);
  // The precomputed table is faster, but cannot record a trace of the decision.
  const tiedStores =
    view.trace === undefined
      ? targetTable(view, wanted, fastFailover).find(region, coStores, scoreToExceed)
      : findStepByStep(strategy, coStores, old);
  if (tiedStores === undefined) return none;
  const store = strategy.choose(tiedStores);
  return store === undefined ? { kind: 'blocked' } : { kind: 'store', id: store.id };
}

/**
 * Finds the same stores as the precomputed `TargetTable`, but follows PD's steps and traces every refusal and score.
 * Returns an empty list if the best stores are temporarily blocked, and undefined if no store is allowed.
 */
function findStepByStep(
  strategy: Strategy,
  coStores: readonly Store[],
  old: Store | undefined,
): readonly Store[] | undefined {
  const { view, scope, wanted } = strategy;
  const improvementFilters =
    old === undefined ? [] : [locationFilter('improve', wanted.locationLabels, coStores, old)];
  const filters = targetFilters(strategy, coStores, improvementFilters);
  const allowed = selectStores(view, view.stores, filters, 'target', scope);
  const best = keepBest(allowed, byDistance(strategy, coStores, 'most'), scope, view.trace);
  if (best.length === 0) return undefined;
  const ready = selectStores(view, best, [strictFilter(strategy.fastFailover)], 'target', scope);
  const tiedStores = keepBest(ready, byLoad(view, 'least'), scope, view.trace);
  view.trace?.({ what: 'chosen', scope, direction: 'target', storeIds: tiedStores.map(({ id }) => id) });
  return tiedStores;
}

/** The evaluation of a store as the target of a new copy: all refusals, and the scores that rank accepted stores. */
export interface TargetEvaluation {
  readonly storeId: number;
  readonly refusals: readonly StoreRefusal[];
  readonly distinctScore: number;
  readonly regionScore: number;
}

/** Evaluates every store of the cluster as `selectStoreToAdd` does. */
export function evaluateTargets(strategy: Strategy, coStores: readonly Store[]): readonly TargetEvaluation[] {
  const { view, wanted } = strategy;
  const filters = targetFilters(strategy, coStores, []);
  return view.stores.map((store) => {
    const lastingRefusals = allRefusals(view, filters, 'target', store);
    // Temporary reasons add nothing for a store that already has a lasting one.
    const temporaryRefusals =
      lastingRefusals.length > 0
        ? []
        : allRefusals(view, [strictFilter(strategy.fastFailover)], 'target', store);
    return {
      storeId: store.id,
      refusals: [...lastingRefusals, ...temporaryRefusals],
      distinctScore: distinctScore(wanted.locationLabels, coStores, store),
      regionScore: regionScoreWithoutOperators(view.config, store),
    };
  });
}

function isolationFilters(
  { locationLabels, isolationLevel }: WantedLocation,
  coStores: readonly Store[],
): readonly StoreFilter[] {
  if (locationLabels.length === 0 || isolationLevel === '') return [];
  return [isolationFilter(isolationLevel, locationLabels, coStores)];
}

function byDistance({ wanted }: Strategy, coStores: readonly Store[], best: Ranking['best']): Ranking {
  return { name: 'distinct', best, score: (store) => distinctScore(wanted.locationLabels, coStores, store) };
}

function byLoad({ config }: ClusterView, best: Ranking['best']): Ranking {
  return { name: 'region', best, score: (store) => regionScoreWithoutOperators(config, store) };
}

/**
 * Selects a store to replace the store `oldId`, even in a worse location. Distances are measured from the other
 * `coStores`, or from the old store if there is no other.
 */
export function selectStoreToFix(
  strategy: Strategy,
  coStores: readonly Store[],
  oldId: number,
): StoreSelection {
  if (coStores.length === 0) return none;
  return selectStoreToAdd(strategy, coStores.length > 1 ? withoutStore(coStores, oldId) : coStores);
}

/** Selects a store that is further from the other copies than the store `oldId` is. */
export function selectStoreToImprove(
  strategy: Strategy,
  coStores: readonly Store[],
  oldId: number,
): StoreSelection {
  const oldStore = strategy.view.store(oldId);
  if (coStores.length === 0 || oldStore === undefined) return none;
  return selectStoreToAdd(strategy, withoutStore(coStores, oldId), oldStore);
}

/**
 * Returns the stores without `id`. If `id` is absent, the first store is dropped instead. This mirrors PD, which swaps
 * a matching store to the front and then always drops the first element.
 */
export function withoutStore(stores: readonly Store[], id: number): readonly Store[] {
  const foundIndex = stores.findIndex((store) => store.id === id);
  return stores.filter((_, index) => index !== Math.max(foundIndex, 0));
}

/** Selects the store that gives up its copy: the nearest to the other copies, and among those the fullest. */
export function selectStoreToRemove(
  strategy: Strategy,
  coStores: readonly Store[],
  tieBreak: TieBreak,
): number | undefined {
  const { view, scope } = strategy;
  const allowed = selectStores(view, coStores, [strictFilter(false)], 'source', scope);
  const nearest = keepBest(allowed, byDistance(strategy, coStores, 'least'), scope, view.trace);
  return pickFullest(strategy, nearest, tieBreak);
}

function pickFullest(strategy: Strategy, stores: readonly Store[], tieBreak: TieBreak): number | undefined {
  const { view, scope, choose } = strategy;
  const tiedStores = keepBest(stores, byLoad(view, 'most'), scope, view.trace);
  const choices = tieBreak === 'ordered' ? tiedStores.slice(0, 1) : tiedStores;
  view.trace?.({ what: 'chosen', scope, direction: 'source', storeIds: choices.map(({ id }) => id) });
  return (tieBreak === 'ordered' ? choices[0] : choose(choices))?.id;
}

export interface Removal {
  readonly storeId: number;
  /** True if the store temporarily cannot give up a copy. */
  readonly isBlocked: boolean;
}

/**
 * Selects the store that gives up its copy, like `selectStoreToRemove`, but considers temporary states only after the
 * location. If all of the nearest stores are temporarily blocked, it returns one of them with `isBlocked` set.
 */
export function selectStoreToRemoveEvenIfBlocked(
  strategy: Strategy,
  coStores: readonly Store[],
): Removal | undefined {
  const { view, scope } = strategy;
  const allowed = selectStores(view, coStores, [lastingStateFilter], 'source', scope);
  const nearest = keepBest(allowed, byDistance(strategy, coStores, 'least'), scope, view.trace);
  const ready = selectStores(view, nearest, [strictFilter(false)], 'source', scope);
  const isBlocked = ready.length === 0;
  const storeId = pickFullest(strategy, isBlocked ? nearest : ready, 'ordered');
  return storeId === undefined ? undefined : { storeId, isBlocked };
}
