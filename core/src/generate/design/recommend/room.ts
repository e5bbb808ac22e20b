/** Room for what is uncertain: how much more than its middle figure each work asks for in each future. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import type { Description } from '../../../model/description/describe';
import type { Demand } from '../../../model/sizing/demand';
import type { Work } from '../../../model/sizing/work';
import { futuresFor } from '../futures';

/** Changes the demand that nodes are counted for. */
export type Reserve = (demand: Demand) => Demand;

/** How a work differs in one future from its middle figures. */
interface Change {
  /** The factor of its load. */
  readonly load: number;
  /** The factor of the usual capacity of a node. */
  readonly usual: number;
  /** Replaces `Work.copied`. After a failure, the same load falls on other nodes if more of it is writes. */
  readonly copied: number | undefined;
}

/** The futures of one cluster. Its factors come from the workload, so they serve for other machines and counts too. */
export class Room {
  /** Each turns the middle figures into those of one future. */
  readonly futures: readonly Reserve[];
  /** For each work, the factors of its load, the heaviest first. */
  private readonly factors: ReadonlyMap<string, readonly number[]>;

  constructor(cluster: Description, horizon: number) {
    const { stores } = cluster.demand.subject;
    // The limit may be uncertain too.
    const loadOf = (works: readonly Work[]) =>
      sum(works.map((work) => work.amount({ month: horizon, end: 'mid' }, stores) / work.limit));
    const changeOf = (middle: readonly Work[], own: readonly Work[] = []): Change => ({
      load: ratio(loadOf(own), loadOf(middle)),
      usual: ratio(own[0]?.usual, middle[0]?.usual),
      copied: middle.length === 1 ? own[0]?.copied : undefined,
    });
    const middles = [...groupBy(cluster.demand.works, keyOf)];
    const futures = futuresFor(cluster).map(({ works }) => {
      const own = groupBy(works, keyOf);
      return new Map(middles.map(([key, middle]) => [key, changeOf(middle, own.get(key))]));
    });
    this.futures = futures.map((changes) => changing((key) => changes.get(key)));
    this.factors = new Map(
      middles.map(([key]) => [key, futures.map((one) => one.get(key)?.load ?? 1).sort((a, b) => b - a)]),
    );
  }

  /** Raises the load of each work to what it is at most in all futures but its `misses` heaviest. */
  reserve(misses: number): Reserve {
    return changing((key) => ({ load: Math.max(1, this.factors.get(key)?.[misses] ?? 1) }));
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
