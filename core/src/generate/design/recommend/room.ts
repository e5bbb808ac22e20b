/**
 * Computes the spare capacity for uncertainty: how far each work (the load on one resource of one component) exceeds
 * its middle estimate in each future.
 */

import { futuresFor, missesFor } from '../../../answers/size/futures';
import { cached, groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { recommendedShare } from '../../../model/results/design-result';
import type { Demand } from '../../../model/sizing/demand';
import type { Work } from '../../../model/sizing/work';
import { beyondPd } from '../pd-limit';

/** A function that changes the demand that nodes are counted for. */
export type Reserve = (demand: Demand) => Demand;

/**
 * TiDB's fraction of the allowed misses, rounded down. The stores have the rest: they cost more, and more of their
 * resources can run short.
 */
const tidbShare = 0.5;

/** How many of the futures a design may miss. */
export interface Odds {
  readonly room: Room;
  readonly misses: number;
}

/** How a work in one future differs from its middle estimate. */
interface Change {
  /** The factor on the work's load. */
  readonly load: number;
  /** The factor on the usual capacity of a node. */
  readonly usual: number;
  /** The replacement for `Work.copied`. After a failure, the share of writes decides which nodes receive the load. */
  readonly copied: number | undefined;
}

/**
 * The futures of one cluster, as factors. The factors depend on the workload, so they also apply to other machines
 * and counts.
 */
export class Room {
  /** One function for each future, which turns the middle estimates into those of that future. */
  readonly futures: readonly Reserve[];
  /** The futures in which PD issues too few timestamps. Every design misses them. */
  readonly beyondPd: readonly Reserve[];
  /** The futures, sorted by the load on TiDB's CPUs, heaviest first. */
  readonly byTidbLoad: readonly Reserve[];
  /** For each work, the factors on its load in all futures, largest first. */
  private readonly factors: ReadonlyMap<string, readonly number[]>;

  private readonly reserves = new Map<number, Reserve>();

  constructor(demand: Demand, horizon: number) {
    const { stores } = demand.subject;
    // Divide by the limit, because the limit may be uncertain too.
    const loadOf = (works: readonly Work[]) =>
      sum(works.map((work) => work.amount({ month: horizon, end: 'mid' }, stores) / work.limit));
    const changeOf = (middle: readonly Work[], own: readonly Work[] = []): Change => ({
      load: ratio(loadOf(own), loadOf(middle)),
      usual: ratio(own[0]?.usual, middle[0]?.usual),
      copied: middle.length === 1 ? own[0]?.copied : undefined,
    });
    const middles = [...groupBy(demand.works, keyOf)];
    const futures = futuresFor(demand).map(({ works }) => {
      const own = groupBy(works, keyOf);
      return new Map(middles.map(([key, middle]) => [key, changeOf(middle, own.get(key))]));
    });
    this.futures = futures.map((changes) => changing((key) => changes.get(key)));
    this.beyondPd = this.futures.filter((future) => beyondPd(future(demand), horizon) !== undefined);
    const onTidb = new Map(
      this.futures.map((future, at) => [future, futures[at]?.get('tidb cpu')?.load ?? 0]),
    );
    this.byTidbLoad = [...onTidb]
      .flatMap((one) => (one[1] > 0 ? [one] : []))
      .sort((a, b) => b[1] - a[1])
      .map(([future]) => future);
    this.factors = new Map(
      middles.map(([key]) => [key, futures.map((one) => one.get(key)?.load ?? 1).sort((a, b) => b - a)]),
    );
  }

  /** Returns how many futures TiDB alone may miss in any design. */
  get tidbMisses(): number {
    return this.tidbPartOf(missesFor(recommendedShare));
  }

  /** Returns TiDB's part of the `misses` that remain after those caused by PD's limit. */
  tidbPartOf(misses: number): number {
    return Math.max(0, Math.floor((misses - this.beyondPd.length) * tidbShare));
  }

  /** Returns a reserve that raises the load of each work to its maximum over all futures except the `misses` heaviest. */
  reserve(misses: number): Reserve {
    return cached(this.reserves, misses, () =>
      changing((key) => ({ load: Math.max(1, this.factors.get(key)?.[misses] ?? 1) })),
    );
  }
}

function changing(changeOf: (key: string) => Partial<Change> | undefined): Reserve {
  return (demand) => ({
    ...demand,
    works: demand.works.map((work) => {
      const { load = 1, usual = 1, copied = work.copied } = changeOf(keyOf(work)) ?? {};
      return {
        ...work,
        amount: (outlook, stores) => load * work.amount(outlook, stores),
        usual: work.usual && usual * work.usual,
        copied,
      };
    }),
  });
}

function ratio(own = 1, middle = 1): number {
  return Number.isFinite(own / middle) ? own / middle : 1;
}

function keyOf({ component, resource }: Pick<Work, 'component' | 'resource'>): string {
  return `${component} ${resource}`;
}
