/** Room for what is uncertain: how much more than its middle figure each work asks for in each future. */

import { fewest } from '../../../base/collections/fewest';
import { cached, groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import type { Shortfall } from '../../../model/capacity/judge';
import type { Description } from '../../../model/description/describe';
import type { Demand, Work } from '../../../model/sizing/demand';
import { futureCount, futuresFor } from '../futures';

/** Changes the demand that nodes are counted for. */
export type Reserve = (demand: Demand) => Demand;

/** The futures in which some nodes are not enough. */
export interface Misses {
  readonly futures: ReadonlySet<number>;
  /** The most that one work has of them. */
  readonly ofOneWork: number;
}

interface Raised {
  readonly future: number;
  /** Its load over that of the middle figures; at least 1. */
  readonly factor: number;
}

/** The futures of one cluster. Its factors come from the workload, so they serve for other machines and counts too. */
export class Room {
  /** For each work, the heaviest future first. */
  private readonly raised: ReadonlyMap<string, readonly Raised[]>;

  constructor(cluster: Description, horizon: number) {
    const { stores } = cluster.demand.subject;
    // The limit may be uncertain too.
    const loadOf = (works: readonly Work[] = []) =>
      sum(works.map((work) => work.amount({ month: horizon, end: 'mid' }, stores) / work.limit));
    const futures = futuresFor(cluster).map(({ works }) => groupBy(works, keyOf));
    this.raised = new Map(
      [...groupBy(cluster.demand.works, keyOf)].map(([key, works]) => {
        const middle = loadOf(works);
        const raised = futures.map((own, future) => {
          const factor = loadOf(own.get(key)) / middle;
          return { future, factor: factor > 1 && Number.isFinite(factor) ? factor : 1 };
        });
        return [key, raised.sort((a, b) => b.factor - a.factor)];
      }),
    );
  }

  /** Raises each work to what is enough in all futures but its `misses` heaviest. */
  reserve(misses: number): Reserve {
    return (demand) => ({
      ...demand,
      works: demand.works.map((work) => {
        const factor = this.raised.get(keyOf(work))?.[misses]?.factor ?? 1;
        return { ...work, amount: (outlook, stores) => factor * work.amount(outlook, stores) };
      }),
    });
  }

  /** Nodes that miss a future for one work miss all heavier ones too, so a few judgements stand for all futures. */
  missesOf(judge: (reserve: Reserve) => readonly Shortfall[]): Misses {
    const judged = new Map<number, Set<string>>();
    const shortAt = (misses: number) =>
      cached(judged, misses, () => new Set(judge(this.reserve(misses)).map(keyOf)));
    const missed = [...shortAt(0)].map((key) =>
      (this.raised.get(key) ?? []).slice(
        0,
        fewest((misses) => !shortAt(misses).has(key), futureCount / 16, futureCount),
      ),
    );
    return {
      futures: new Set(missed.flat().map(({ future }) => future)),
      ofOneWork: Math.max(0, ...missed.map(({ length }) => length)),
    };
  }
}

function keyOf({ component, resource }: Pick<Work, 'component' | 'resource'>): string {
  return `${component} ${resource}`;
}
