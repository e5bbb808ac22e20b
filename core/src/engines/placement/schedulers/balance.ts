/** Whether moving a resource between two stores brings them nearer, with what runs already in mind. */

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

/** The score by which stores are put in order: with the influence of running operators, without tolerance. */
export function orderScore({ view, influence }: Scheduling, balance: Balance, store: Store): number {
  return resourceScore(view.config, balance, store, influence.on(store.id, balance));
}

/** The stores that something may go from, and those that it may go to. */
export interface Ends {
  readonly sources: readonly Store[];
  readonly targets: ReadonlySet<Store>;
}

const ends = rememberedPair(
  (view: ClusterView, filters: readonly StoreFilter[]): Ends => endsOf(view, filters, ''),
);

/** Those that pass the filters; looked up once for a view that nobody listens to. */
export function selectEnds(view: ClusterView, filters: readonly StoreFilter[], scope: string): Ends {
  return view.trace === undefined ? ends(view, filters) : endsOf(view, filters, scope);
}

function endsOf(view: ClusterView, filters: readonly StoreFilter[], scope: string): Ends {
  return {
    sources: selectStores(view, view.stores, filters, 'source', scope),
    targets: new Set(selectStores(view, view.stores, filters, 'target', scope)),
  };
}

/** What moves are worth. `forget` keeps it right when an operator is added to the influence. */
export class Worth {
  private readonly tolerance: number;
  /** By the id of a store. */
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

  /** The influence on these stores has changed. */
  forget(storeIds: Iterable<number>): void {
    for (const id of storeIds) {
      this.giving[id] = undefined;
      this.taking[id] = undefined;
    }
    [this.leastTaking, this.mostGiving] = [undefined, undefined];
  }

  ofMove(source: Store, target: Store): boolean {
    return this.scoreOf(source, -1) > this.scoreOf(target, 1);
  }

  /** Whether any move could be worth it: if not, no store has to be looked at. */
  ofAny(): boolean {
    return this.most() > this.least();
  }

  /**
   * Whether a move from this store could be worth it: if not, no Region has to be looked at. All targets are asked only
   * where the likely one would not take anything.
   */
  ofGiving(source: Store, likely: Store | undefined): boolean {
    const isLikely = likely !== undefined && this.ofMove(source, likely);
    return isLikely || this.scoreOf(source, -1) > this.least();
  }

  /** The same for moves to this one. */
  ofTaking(target: Store, likely: Store | undefined): boolean {
    const isLikely = likely !== undefined && this.ofMove(likely, target);
    return isLikely || this.most() > this.scoreOf(target, 1);
  }

  /** What the store that has most would be left with. */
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
