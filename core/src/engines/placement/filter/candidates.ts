/** Selects the best stores by a score, keeping ties in list order. Source: tikv/pd, filter/candidates.go. */
import type { Store } from '../model/store';
import type { Trace, TraceEntry } from '../trace';

/** Whether the lowest or the highest score wins. */
export type Best = 'least' | 'most';
type ScoreName = Extract<TraceEntry, { readonly what: 'scored' }>['score'];

export interface Ranking {
  readonly name: ScoreName;
  readonly best: Best;
  readonly score: (store: Store) => number;
}

/**
 * Returns all stores with the best score. Skips scoring for fewer than two stores, unless a trace is recorded.
 * `scope` names the caller in the trace.
 */
export function keepBest(
  stores: readonly Store[],
  { name, best, score }: Ranking,
  scope: string,
  trace: Trace | undefined,
): readonly Store[] {
  if (stores.length <= 1 && trace === undefined) return stores;
  let bestStores: Store[] = [];
  let bestScore = 0;
  for (const store of stores) {
    const value = score(store);
    trace?.({ what: 'scored', scope, score: name, storeId: store.id, value });
    if (bestStores.length === 0 || (best === 'most' ? value > bestScore : value < bestScore)) {
      bestStores = [store];
      bestScore = value;
    } else if (value === bestScore) bestStores.push(store);
  }
  return bestStores;
}
