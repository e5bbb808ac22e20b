/** Selects the best stores by a score, keeping ties in list order. Source: filter/candidates.go. */
import type { Store } from '../model/store';
import type { Trace, TraceEntry } from '../trace';

export type Best = 'least' | 'most';
type ScoreName = Extract<TraceEntry, { readonly what: 'scored' }>['score'];

export interface Ranking {
  readonly name: ScoreName;
  readonly best: Best;
  readonly score: (store: Store) => number;
}

/** Returns all stores with the best score. Skips scoring for fewer than two stores, unless a trace is recorded. */
export function keepBest(
  stores: readonly Store[],
  { name, best, score }: Ranking,
  scope: string,
  trace: Trace | undefined,
): readonly Store[] {
  if (stores.length <= 1 && trace === undefined) return stores;
  let kept: Store[] = [];
  let top = 0;
  for (const store of stores) {
    const value = score(store);
    trace?.({ what: 'scored', scope, score: name, storeId: store.id, value });
    if (kept.length === 0 || (best === 'most' ? value > top : value < top)) {
      kept = [store];
      top = value;
    } else if (value === top) kept.push(store);
  }
  return kept;
}
