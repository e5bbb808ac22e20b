/** Counts the nodes of each component that a demand needs, for any month and either end of the uncertainty ranges. */

import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { exactly, type Interval } from '../../base/units/quantity';
import type { GivenValue } from '../../engines/formula/sheet';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { nodeCount } from '../../model/capacity/fleet';
import { leastNodes } from '../../model/capacity/least-nodes';
import { grows } from '../../model/capacity/limit/deciding';
import type { Description } from '../../model/description/describe';
import type { Component } from '../../model/results/size-result';
import { sources } from '../../model/sizing/assumptions';
import type { Demand } from '../../model/sizing/demand';
import { lazily } from '../../model/sizing/intervals';
import type { Outlook } from '../../model/sizing/work';
import { type Search, type Smallest, searchesOf } from './search';

/** The default number of months to look ahead. */
export const usualHorizon = 12;

const searchesFor = remembered((cluster: Description) =>
  searchesOf(placedFleetOf(cluster), [...leastNodes(cluster.demand.subject).keys()]),
);

/** The node counts of one component. Each count is searched for on first use. */
export interface Counter {
  readonly component: Component;
  readonly search: Search;
  readonly smallest: (outlook: Outlook) => Smallest;
  readonly count: (outlook: Outlook) => number;
  readonly range: (month: number) => Interval;
}

/** Returns a counter for each component except PD. For the cluster's own demand the counters are cached and shared. */
export function countersOf(cluster: Description, demand: Demand): readonly Counter[] {
  return demand === cluster.demand ? ownCounters(cluster) : newCounters(cluster, demand);
}

const ownCounters = remembered((cluster: Description) => newCounters(cluster, cluster.demand));

function newCounters(cluster: Description, demand: Demand): Counter[] {
  const order = [...leastNodes(cluster.demand.subject).keys()];
  return searchesFor(cluster)
    .flatMap((search) => {
      const found = new Map<string, Smallest>();
      const smallest = (outlook: Outlook) =>
        cached(found, `${grows(demand) ? outlook.month : 0} ${outlook.end}`, () =>
          search.smallest(demand, outlook),
        );
      return search.components.map((component): Counter => {
        const count = (outlook: Outlook) => nodeCount(smallest(outlook).fleet.groups, component);
        const range = (month: number) => lazily((end) => count({ month, end }));
        return { component, search, smallest, count, range };
      });
    })
    .sort((a, b) => order.indexOf(a.component) - order.indexOf(b.component));
}

/**
 * Returns the counts at the horizon as inputs of the formulas. Separate counts for disk space and load explain the
 * total.
 */
export function countedInputs(
  cluster: Description,
  demand: Demand,
  counters: readonly Counter[],
  horizon: number,
): [string, GivenValue][] {
  const only = (isDisk: boolean) =>
    countersOf(cluster, {
      ...demand,
      works: demand.works.map((work) =>
        (work.resource === 'disk-space') === isDisk ? work : { ...work, limit: Number.POSITIVE_INFINITY },
      ),
    });
  const [forDisk, forLoad] = [only(true), only(false)];
  return counters.flatMap(({ component, range }, at) => {
    const total = range(horizon);
    const given = (name: string, value: Interval, ...from: string[]): [string, GivenValue] => [
      name,
      { value, source: sources.fewest, from },
    ];
    if (component === 'tidb') return [given('tidb_for_load', total, 'tidb_servers_for_load')];
    if (component !== 'tikv' && component !== 'tiflash') return [];
    const [disk = 0, load = 0] = [forDisk, forLoad].map((some) =>
      some[at]?.count({ month: horizon, end: 'mid' }),
    );
    // One tier may lack disks and another cores, so the total can exceed both counts. It replaces the larger count.
    const smaller = Math.min(disk, load, total.mid);
    const other = { ...exactly(smaller), low: Math.min(smaller, total.low) };
    const [ofDisk, ofLoad] = disk >= load ? [total, other] : [other, total];
    return component === 'tikv'
      ? [
          given('tikv_for_disk', ofDisk, 'storage_per_store', 'store_disk'),
          given('tikv_for_load', ofLoad, 'tikv_cores_needed', 'tikv_node_cores'),
        ]
      : [
          given('tiflash_for_disk', ofDisk, 'tiflash_storage', 'tiflash_node_disk'),
          given('tiflash_for_load', ofLoad),
        ];
  });
}
