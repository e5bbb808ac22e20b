/** Decides where the nodes go that given counts add to the fleet. */

import { groupBy } from '../../base/collections/maps';
import { isAssumedValue } from '../../model/capacity/assumed-domains';
import { ownValue, pathOf, processesOf } from '../../model/capacity/fleet';
import type { Description } from '../../model/description/describe';
import type { Component, NewNodes } from '../../model/results/size-result';
import { machinesMost } from './search';
import type { Counts, Site } from './sites';

/** Returns one entry for each location and tier that gains nodes. Labels keep the cluster's spelling. */
export function newNodesOf(cluster: Description, counts: Counts, component: Component): NewNodes[] {
  return [...counts]
    .filter(([site]) => site.component === component)
    .flatMap(([site, count]) =>
      site.added(Math.max(0, count - site.present)).flatMap((group) =>
        [...groupBy(group.processes, ({ labels }) => pathOf(labels)).values()].map((alike): NewNodes => {
          const like = site.model.machines[0]?.[alike[0].index];
          const keys = [...cluster.levels, ...(like?.labels ?? []).map(({ key }) => key)];
          const labels = [...group.place, ...alike[0].labels]
            .filter(([key, value]) => key !== 'engine' && value !== ownValue && !isAssumedValue(value))
            .map(([key, value]) => [keys.find((written) => written.toLowerCase() === key) ?? key, value]);
          return {
            labels: Object.fromEntries(labels),
            count: group.count * alike.length,
            machines: (group.count * alike.length) / group.processes.length,
            like: like?.id ?? null,
          };
        }),
      ),
    );
}

/** Returns counts with at least `more` additional nodes. Each machine goes to the site that has the fewest. */
export function withMore(sites: readonly Site[], more: number): Counts {
  const counts = new Map(sites.map((site) => [site, site.present]));
  for (let left = Math.min(more, machinesMost); left > 0 && sites.length > 0; ) {
    const [site, count] = [...counts].reduce((a, b) => (b[1] < a[1] ? b : a));
    counts.set(site, count + 1);
    left -= processesOf(site.model, site.component).length;
  }
  return counts;
}
