/** Counts the nodes of each component that a demand needs, for any month and either end of the uncertainty ranges. */

import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { exactly, type Interval } from '../../base/units/quantity';
import type { GivenValue } from '../../engines/formula/sheet';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { nodeCount } from '../../model/capacity/fleet';
import { leastNodes } from '../../model/capacity/least-nodes';
import { hasGrowth } from '../../model/capacity/limit/deciding';
import type { Description } from '../../model/description/describe';
import type { Component, Need } from '../../model/results/size-result';
import { sources } from '../../model/sizing/assumptions';
import type { Demand } from '../../model/sizing/demand';
import { lazyInterval } from '../../model/sizing/intervals';
import type { Outlook } from '../../model/sizing/work';
import { type CountSearch, type SmallestFleet, searchesOf } from './search';

/** Returns the searches that find a cluster's smallest fleet. Components on the same machines are searched together. */
const searchesFor = remembered((described: Description) =>
  searchesOf(placedFleetOf(described), [...leastNodes(described.demand.subject).keys()]),
);

/** The node counts of one component. Each count is searched for on first use. */
export interface NodeCounter {
  readonly component: Component;
  readonly search: CountSearch;
  /** Returns the smallest fleet that is enough for an outlook. */
  readonly smallest: (outlook: Outlook) => SmallestFleet;
  /** Returns the number of this component's nodes in that fleet. */
  readonly count: (outlook: Outlook) => number;
  /** Returns the counts for the low, middle and high estimates in a month. */
  readonly range: (month: number) => Interval;
}

/** Returns a counter for each component except PD. For the cluster's own demand the counters are cached and shared. */
export function countersOf(described: Description, demand: Demand): readonly NodeCounter[] {
  return demand === described.demand ? cachedCounters(described) : newCounters(described, demand);
}

const cachedCounters = remembered((described: Description) => newCounters(described, described.demand));

function newCounters(described: Description, demand: Demand): NodeCounter[] {
  const componentOrder = [...leastNodes(described.demand.subject).keys()];
  return searchesFor(described)
    .flatMap((search) => {
      const smallestCache = new Map<string, SmallestFleet>();
      const smallest = (outlook: Outlook) =>
        cached(smallestCache, `${hasGrowth(demand) ? outlook.month : 0} ${outlook.end}`, () =>
          search.smallest(demand, outlook),
        );
      return search.components.map((component): NodeCounter => {
        const count = (outlook: Outlook) => nodeCount(smallest(outlook).fleet.groups, component);
        const range = (month: number) => lazyInterval((end) => count({ month, end }));
        return { component, search, smallest, count, range };
      });
    })
    .sort((a, b) => componentOrder.indexOf(a.component) - componentOrder.indexOf(b.component));
}

/**
 * Returns the node counts at the horizon, in the form of inputs for the sizing formulas. TiKV and TiFlash each get two
 * counts: one for disk space and one for load. The larger of the two is the number of nodes needed.
 */
export function countedInputs(
  described: Description,
  demand: Demand,
  counters: readonly NodeCounter[],
  horizon: number,
  orders: readonly Pick<Need, 'component' | 'count' | 'raisedFrom'>[] = [],
): [string, GivenValue][] {
  // Returns counters that consider only disk space if `isDisk` is true, and otherwise everything except disk space.
  const countersLimitedBy = (isDisk: boolean) =>
    countersOf(described, {
      ...demand,
      works: demand.works.map((work) =>
        (work.resource === 'disk-space') === isDisk ? work : { ...work, limit: Number.POSITIVE_INFINITY },
      ),
    });
  const tikvCores = demand.sheet.value('tikv_request_cores') ? 'tikv_request_cores' : 'tikv_node_cores';
  const [forDisk, forLoad] = [countersLimitedBy(true), countersLimitedBy(false)];
  return counters.flatMap(({ component, range, smallest }, index) => {
    const raisedOrder = orders.find(
      (order) => order.component === component && order.raisedFrom !== undefined,
    );
    if (!smallest({ month: horizon, end: 'mid' }).isAccepted) return [];
    const needed = raisedOrder?.count ?? range(horizon);
    const input = (name: string, value: Interval, ...sourceFormulas: string[]): [string, GivenValue] => [
      name,
      { value, source: sources.fewestNodes, from: sourceFormulas },
    ];
    if (component === 'tidb') return [input('tidb_for_load', needed, 'tidb_servers_for_load')];
    if (component !== 'tikv' && component !== 'tiflash') return [];
    const [diskCount = 0, loadCount = 0] = [forDisk, forLoad].map((limitedCounters) =>
      limitedCounters[index]?.count({ month: horizon, end: 'mid' }),
    );
    // Meeting both limits can take more nodes than either count, because some stores may lack disk space while others
    // lack cores. So the larger count is replaced by `needed`.
    const smallerCount = Math.min(diskCount, loadCount, needed.mid);
    const smallerRange = { ...exactly(smallerCount), low: Math.min(smallerCount, needed.low) };
    const [diskRange, loadRange] = diskCount >= loadCount ? [needed, smallerRange] : [smallerRange, needed];
    return component === 'tikv'
      ? [
          input('tikv_for_disk', diskRange, 'storage_per_store', 'store_disk'),
          input('tikv_for_load', loadRange, 'tikv_cores_needed', tikvCores),
        ]
      : [
          input('tiflash_for_disk', diskRange, 'tiflash_storage', 'tiflash_node_disk'),
          input('tiflash_for_load', loadRange),
        ];
  });
}
