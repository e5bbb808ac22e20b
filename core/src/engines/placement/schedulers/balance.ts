/** Decides whether a move between two stores improves their balance, taking running operators into account. */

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
import type { Scheduling } from './scheduling';

/** Returns the score by which stores are sorted. It includes the influence of running operators, but no tolerance. */
export function orderScore({ view, influence }: Scheduling, balance: Balance, store: Store): number {
  return resourceScore(view.config, balance, store, influence.on(store.id, balance));
}

/** The stores that can be sources of a move, and those that can be targets. */
export interface Ends {
  readonly sources: readonly Store[];
  readonly targets: ReadonlySet<Store>;
}

const ends = rememberedPair(
  (view: ClusterView, filters: readonly StoreFilter[]): Ends => endsOf(view, filters, ''),
);

/** Returns the sources and targets that pass the filters. The result is cached unless the view is traced. */
export function selectEnds(view: ClusterView, filters: readonly StoreFilter[], scope: string): Ends {
  return view.trace === undefined ? ends(view, filters) : endsOf(view, filters, scope);
}

function endsOf(view: ClusterView, filters: readonly StoreFilter[], scope: string): Ends {
  return {
    sources: selectStores(view, view.stores, filters, 'source', scope),
    targets: new Set(selectStores(view, view.stores, filters, 'target', scope)),
  };
}

/** Decides whether moves improve the balance, with cached scores. Call `forget` after the influence changes. */
export class MoveEvaluator {
  private readonly tolerance: number;
  /** The cached score of each store after giving up (`giving`) or receiving (`taking`) one move, by store id. */
  private readonly giving: (number | undefined)[] = [];
  private readonly taking: (number | undefined)[] = [];
  private leastTaking: number | undefined;
  private mostGiving: number | undefined;

  constructor(
    private readonly scheduling: Scheduling,
    private readonly balance: Balance,
    private readonly ends: Ends,
  ) {
    const { view, regions, averageRegionSizeMib } = scheduling;
    const ratio = tolerantRatio(view.config, balance, regions.maxPeerCount);
    this.tolerance = tolerantResource(balance, ratio, averageRegionSizeMib);
  }

  /** Invalidates the cached scores of stores whose influence has changed. */
  forget(storeIds: Iterable<number>): void {
    for (const id of storeIds) {
      this.giving[id] = undefined;
      this.taking[id] = undefined;
    }
    [this.leastTaking, this.mostGiving] = [undefined, undefined];
  }

  improves(source: Store, target: Store): boolean {
    return this.scoreOf(source, -1) > this.scoreOf(target, 1);
  }

  /** Returns true if any move could improve the balance. If not, the caller can skip all stores. */
  canImprove(): boolean {
    return this.most() > this.least();
  }

  /**
   * Returns true if a move from `source` could improve the balance. If not, the caller can skip its Regions. Tries
   * the `likely` target first, to avoid scoring all targets.
   */
  canImproveFrom(source: Store, likely: Store | undefined): boolean {
    const isLikely = likely !== undefined && this.improves(source, likely);
    return isLikely || this.scoreOf(source, -1) > this.least();
  }

  /** Returns true if a move to `target` could improve the balance. Tries the `likely` source first. */
  canImproveTo(target: Store, likely: Store | undefined): boolean {
    const isLikely = likely !== undefined && this.improves(likely, target);
    return isLikely || this.most() > this.scoreOf(target, 1);
  }

  /** Returns the highest score that any source would have after a move. */
  private most(): number {
    this.mostGiving ??= this.extreme(this.ends.sources, -1, Math.max);
    return this.mostGiving;
  }

  private least(): number {
    this.leastTaking ??= this.extreme(this.ends.targets, 1, Math.min);
    return this.leastTaking;
  }

  private extreme(stores: Iterable<Store>, sign: 1 | -1, of: (a: number, b: number) => number): number {
    let found = sign * Number.POSITIVE_INFINITY;
    for (const store of stores) found = of(found, this.scoreOf(store, sign));
    return found;
  }

  private scoreOf(store: Store, sign: 1 | -1): number {
    const known = sign === 1 ? this.taking : this.giving;
    return known[store.id] ?? this.workOut(store, sign, known);
  }

  private workOut(store: Store, sign: 1 | -1, known: (number | undefined)[]): number {
    const { view, influence } = this.scheduling;
    const moved = influence.on(store.id, this.balance);
    const score = scoreOnceMoved(view.config, this.balance, store, sign, moved, this.tolerance);
    known[store.id] = score;
    return score;
  }
}
