/**
 * Computes how much spare capacity a design needs to cover uncertainty. For each future, it measures how far each load
 * exceeds its middle estimate. A design *misses* a future if it is too small for that future's load.
 */

import { allowedMisses, futuresFor, type QueryCosts } from '../../../answers/size/futures';
import { cached, groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { recommendedShare } from '../../../model/results/design-result';
import type { Demand } from '../../../model/sizing/demand';
import type { Work } from '../../../model/sizing/work';
import { pdTimestampProblem } from '../pd-limit';

/** Adjusts a demand before nodes are counted for it, typically by raising its loads. */
export type Reserve = (demand: Demand) => Demand;

/**
 * A design may miss a few futures. This fraction of those misses, rounded down, may be due to TiDB. The rest is left
 * for the stores, which cost more and have more resources that can run short.
 */
const tidbShare = 0.5;

/** The futures, and how many of them a design may miss. */
export interface Odds {
  readonly futureLoads: FutureLoads;
  readonly misses: number;
}

/** How a work in one future differs from its middle estimate. */
interface Change {
  /** The factor on the work's load. */
  readonly load: number;
  /** The factor on `Work.typicalCapacity`, the capacity of a typical node. */
  readonly typicalCapacity: number;
  /**
   * The future's value of `Work.shareByCopies`, which decides which nodes receive the load after a failure. It depends on
   * the share of writes. Undefined keeps the present value.
   */
  readonly shareByCopies: number | undefined;
}

/**
 * The futures of one cluster. Each is stored as factors that multiply the middle estimates. The factors depend only on
 * the workload, so they also hold for other machines and node counts.
 */
export class FutureLoads {
  /** One function for each future, which turns the middle estimates into those of that future. */
  readonly futures: readonly Reserve[];
  /** The futures that need more timestamps than PD can issue. Every design misses them. */
  readonly beyondPd: readonly Reserve[];
  /** The futures, sorted by the load on TiDB's CPUs, heaviest first. */
  readonly byTidbLoad: readonly Reserve[];
  /** For each work, the factors on its load in all futures, largest first. */
  private readonly factors: ReadonlyMap<string, readonly number[]>;

  private readonly reserveCache = new Map<number, Reserve>();

  constructor(demand: Demand, horizon: number, costs: QueryCosts) {
    const { stores } = demand.subject;
    // Divide by the limit, because the limit may be uncertain too.
    const loadOf = (works: readonly Work[]) =>
      sum(works.map((work) => work.amount({ month: horizon, end: 'mid' }, stores) / work.limit));
    const changeOf = (middle: readonly Work[], inFuture: readonly Work[] = []): Change => ({
      load: ratio(loadOf(inFuture), loadOf(middle)),
      typicalCapacity: ratio(inFuture[0]?.typicalCapacity, middle[0]?.typicalCapacity),
      shareByCopies: middle.length === 1 ? inFuture[0]?.shareByCopies : undefined,
    });
    const middleWorksByKey = [...groupBy(demand.works, keyOf)];
    const changesByFuture = futuresFor(demand, costs).map(({ works }) => {
      const worksByKey = groupBy(works, keyOf);
      return new Map(middleWorksByKey.map(([key, middle]) => [key, changeOf(middle, worksByKey.get(key))]));
    });
    this.futures = changesByFuture.map((changes) => reserveFrom((key) => changes.get(key)));
    this.beyondPd = this.futures.filter(
      (future) => pdTimestampProblem(future(demand), horizon) !== undefined,
    );
    const tidbLoadByFuture = new Map(
      this.futures.map((future, index) => [future, changesByFuture[index]?.get('tidb cpu')?.load ?? 0]),
    );
    this.byTidbLoad = [...tidbLoadByFuture]
      .flatMap((one) => (one[1] > 0 ? [one] : []))
      .sort((a, b) => b[1] - a[1])
      .map(([future]) => future);
    this.factors = new Map(
      middleWorksByKey.map(([key]) => [
        key,
        changesByFuture.map((one) => one.get(key)?.load ?? 1).sort((a, b) => b - a),
      ]),
    );
  }

  /** Returns how many futures a recommended design may miss because of TiDB. */
  get tidbMisses(): number {
    return this.tidbPartOf(allowedMisses(recommendedShare));
  }

  /** Returns TiDB's part of the allowed `misses`, after subtracting the unavoidable ones in `beyondPd`. */
  tidbPartOf(misses: number): number {
    return Math.max(0, Math.floor((misses - this.beyondPd.length) * tidbShare));
  }

  /**
   * Returns a reserve that raises each load enough to cover all futures but the heaviest. `misses` is how many stay
   * uncovered.
   */
  reserve(misses: number): Reserve {
    return cached(this.reserveCache, misses, () =>
      reserveFrom((key) => ({ load: Math.max(1, this.factors.get(key)?.[misses] ?? 1) })),
    );
  }
}

/** Returns a reserve that applies a change to each work. `changeOf` looks the change up by the work's `keyOf`. */
function reserveFrom(changeOf: (key: string) => Partial<Change> | undefined): Reserve {
  return (demand) => ({
    ...demand,
    works: demand.works.map((work) => {
      const {
        load = 1,
        typicalCapacity = 1,
        shareByCopies = work.shareByCopies,
      } = changeOf(keyOf(work)) ?? {};
      return {
        ...work,
        amount: (outlook, stores) => load * work.amount(outlook, stores),
        typicalCapacity: work.typicalCapacity && typicalCapacity * work.typicalCapacity,
        shareByCopies,
      };
    }),
  });
}

function ratio(inFuture = 1, middle = 1): number {
  return Number.isFinite(inFuture / middle) ? inFuture / middle : 1;
}

function keyOf({ component, resource }: Pick<Work, 'component' | 'resource'>): string {
  return `${component} ${resource}`;
}
