/**
 * Decides whether moving a leader or a peer between two stores improves their balance. It does if the source still has
 * a higher score than the target afterwards. Two terms come from PD:
 * - The "influence" is the change that running operators have yet to make to a store. Scores include it.
 * - The "tolerance" is the size that is assumed for every move, instead of its real size.
 */

import { rememberedPair } from '../../../base/collections/remembered';
import { type StoreFilter, selectStores } from '../filter/store-filter';
import type { ClusterView } from '../model/cluster-view';
import type { Store } from '../model/store';
import {
  type Balance,
  resourceScore,
  scoreOnceMoved,
  tolerantRatio,
  tolerantResource,
} from '../score/tolerance';
import type { SchedulerRound } from './scheduling';

/** Returns the score by which stores are sorted. It includes the influence of running operators, but no tolerance. */
export function scoreWithInfluence(
  { view, influence }: SchedulerRound,
  balance: Balance,
  store: Store,
): number {
  return resourceScore(view.config, balance, store, influence.amountOn(store.id, balance));
}

/** The stores that can be sources of a move, and those that can be targets. */
export interface EligibleStores {
  readonly sources: readonly Store[];
  readonly targets: ReadonlySet<Store>;
}

const cachedEligibleStores = rememberedPair(
  (view: ClusterView, filters: readonly StoreFilter[]): EligibleStores => filterStores(view, filters, ''),
);

/**
 * Returns the sources and targets that pass the filters. The result is cached unless the decision is traced. `scope`
 * names the caller in the trace.
 */
export function selectEligibleStores(
  view: ClusterView,
  filters: readonly StoreFilter[],
  scope: string,
): EligibleStores {
  return view.trace === undefined ? cachedEligibleStores(view, filters) : filterStores(view, filters, scope);
}

function filterStores(view: ClusterView, filters: readonly StoreFilter[], scope: string): EligibleStores {
  return {
    sources: selectStores(view, view.stores, filters, 'source', scope),
    targets: new Set(selectStores(view, view.stores, filters, 'target', scope)),
  };
}

/** Decides whether moves improve the balance, with cached scores. Call `forget` after the influence changes. */
export class MoveEvaluator {
  private readonly tolerance: number;
  /** The cached score of each store after it is the source of one move, by store id. */
  private readonly sourceScoreCache: (number | undefined)[] = [];
  /** The cached score of each store after it is the target of one move, by store id. */
  private readonly targetScoreCache: (number | undefined)[] = [];
  private minTargetScoreCache: number | undefined;
  private maxSourceScoreCache: number | undefined;

  constructor(
    private readonly scheduling: SchedulerRound,
    private readonly balance: Balance,
    private readonly eligibleStores: EligibleStores,
  ) {
    const { view, regions, averageRegionSizeMib } = scheduling;
    const ratio = tolerantRatio(view.config, balance, regions.maxPeerCount);
    this.tolerance = tolerantResource(balance, ratio, averageRegionSizeMib);
  }

  /** Invalidates the cached scores of stores whose influence has changed. */
  forget(storeIds: Iterable<number>): void {
    for (const id of storeIds) {
      this.sourceScoreCache[id] = undefined;
      this.targetScoreCache[id] = undefined;
    }
    [this.minTargetScoreCache, this.maxSourceScoreCache] = [undefined, undefined];
  }

  improves(source: Store, target: Store): boolean {
    return this.scoreAfterMove(source, -1) > this.scoreAfterMove(target, 1);
  }

  /** Returns true if any move could improve the balance. If not, the caller can skip all stores. */
  canImprove(): boolean {
    return this.maxSourceScore() > this.minTargetScore();
  }

  /**
   * Returns true if a move from `source` could improve the balance. If not, the caller can skip its Regions. Tries
   * the `likely` target first, to avoid scoring all targets.
   */
  canImproveFrom(source: Store, likely: Store | undefined): boolean {
    const improvesWithLikely = likely !== undefined && this.improves(source, likely);
    return improvesWithLikely || this.scoreAfterMove(source, -1) > this.minTargetScore();
  }

  /** Returns true if a move to `target` could improve the balance. Tries the `likely` source first. */
  canImproveTo(target: Store, likely: Store | undefined): boolean {
    const improvesWithLikely = likely !== undefined && this.improves(likely, target);
    return improvesWithLikely || this.maxSourceScore() > this.scoreAfterMove(target, 1);
  }

  /** Returns the highest score that any source would have after a move. */
  private maxSourceScore(): number {
    this.maxSourceScoreCache ??= this.extremeScore(this.eligibleStores.sources, -1, Math.max);
    return this.maxSourceScoreCache;
  }

  private minTargetScore(): number {
    this.minTargetScoreCache ??= this.extremeScore(this.eligibleStores.targets, 1, Math.min);
    return this.minTargetScoreCache;
  }

  /**
   * Returns the highest or lowest score that any of the stores has after a move. `pick` is `Math.max` or `Math.min`.
   */
  private extremeScore(
    stores: Iterable<Store>,
    sign: 1 | -1,
    pick: (a: number, b: number) => number,
  ): number {
    let extremeSoFar = sign * Number.POSITIVE_INFINITY;
    for (const store of stores) extremeSoFar = pick(extremeSoFar, this.scoreAfterMove(store, sign));
    return extremeSoFar;
  }

  /** Returns a store's score after it gives (-1) or receives (1) one move. */
  private scoreAfterMove(store: Store, sign: 1 | -1): number {
    const cache = sign === 1 ? this.targetScoreCache : this.sourceScoreCache;
    return cache[store.id] ?? this.computeScore(store, sign, cache);
  }

  private computeScore(store: Store, sign: 1 | -1, cache: (number | undefined)[]): number {
    const { view, influence } = this.scheduling;
    const storeInfluence = influence.amountOn(store.id, this.balance);
    const score = scoreOnceMoved(view.config, this.balance, store, sign, storeInfluence, this.tolerance);
    cache[store.id] = score;
    return score;
  }
}
