/**
 * Defines store filters, which refuse a store as the source or the target of a move. A filter returns only the code
 * of its refusal. The "figures", which are the values that led to the refusal, are computed only for a trace or an
 * explanation.
 */
import type { ClusterView } from '../model/cluster-view';
import type { Store } from '../model/store';
import type { Figures, RefusalCode, StoreSide } from '../trace';

export type FilterResult = RefusalCode | undefined;

export interface StoreFilter {
  readonly name: string;
  /** Returns undefined if the store may be a source. */
  readonly source: (view: ClusterView, store: Store) => FilterResult;
  readonly target: (view: ClusterView, store: Store) => FilterResult;
  readonly figures?: (view: ClusterView, store: Store, code: RefusalCode) => Figures;
}

/** Accepts every source, for filters that check only targets. */
export const anySource = (): FilterResult => undefined;

/** Returns true if no filter refuses the store. It traces the first refusal, with `scope` as the name of the caller. */
export function passesFilters(
  view: ClusterView,
  filters: readonly StoreFilter[],
  direction: StoreSide,
  store: Store,
  scope: string,
): boolean {
  for (const filter of filters) {
    const code = direction === 'source' ? filter.source(view, store) : filter.target(view, store);
    if (code === undefined) continue;
    view.trace?.({
      what: 'refused',
      scope,
      direction,
      storeId: store.id,
      filter: filter.name,
      code,
      figures: filter.figures?.(view, store, code) ?? {},
    });
    return false;
  }
  return true;
}

/** Returns the stores that pass every filter, in their original order. */
export function selectStores(
  view: ClusterView,
  stores: readonly Store[],
  filters: readonly StoreFilter[],
  direction: StoreSide,
  scope: string,
): readonly Store[] {
  return stores.filter((store) => passesFilters(view, filters, direction, store, scope));
}

export interface StoreRefusal {
  readonly filter: string;
  readonly code: RefusalCode;
  readonly figures: Figures;
}

/** Returns the refusals of all filters, not only the first, for explanations. */
export function allRefusals(
  view: ClusterView,
  filters: readonly StoreFilter[],
  direction: StoreSide,
  store: Store,
): readonly StoreRefusal[] {
  return filters.flatMap((filter) => {
    const code = filter[direction](view, store);
    if (code === undefined) return [];
    return [{ filter: filter.name, code, figures: filter.figures?.(view, store, code) ?? {} }];
  });
}
