/** Turns the wanted number of machines at each site into the new nodes of an order. */

import { groupBy } from '../../base/collections/maps';
import { isAssumedDomain } from '../../model/capacity/assumed-domains';
import { pathOf, processesOf, uniqueLabelValue } from '../../model/capacity/fleet';
import type { Description } from '../../model/description/describe';
import type { Component, NewNodes } from '../../model/results/size-result';
import { maxMachines } from './search';
import type { Counts, Site } from './sites';

/** Returns the new nodes, grouped by their location and their other labels. Label keys keep the cluster's spelling. */
export function newNodesOf(cluster: Description, counts: Counts, component: Component): NewNodes[] {
  return [...counts]
    .filter(([site]) => site.component === component)
    .flatMap(([site, count]) =>
      site.added(Math.max(0, count - site.present)).flatMap((group) =>
        [...groupBy(group.processes, ({ labels }) => pathOf(labels)).values()].map(
          (sameLabelProcesses): NewNodes => {
            // New machines are copies of `site.model`, the site's typical machine.
            const copiedNode = site.model.machines[0]?.[sameLabelProcesses[0].index];
            const writtenKeys = [...cluster.levels, ...(copiedNode?.labels ?? []).map(({ key }) => key)];
            // Leave out the labels that say nothing about where to add a machine: `engine`, a machine's own host name
            // (`uniqueLabelValue`), and guessed values.
            const labels = [...group.location, ...sameLabelProcesses[0].labels]
              .filter(
                ([key, value]) => key !== 'engine' && value !== uniqueLabelValue && !isAssumedDomain(value),
              )
              .map(([key, value]) => [
                writtenKeys.find((spelling) => spelling.toLowerCase() === key) ?? key,
                value,
              ]);
            return {
              labels: Object.fromEntries(labels),
              count: group.count * sameLabelProcesses.length,
              machines: (group.count * sameLabelProcesses.length) / group.processes.length,
              like: copiedNode?.id ?? null,
            };
          },
        ),
      ),
    );
}

/**
 * Returns the number of machines for each site after at least `extraNodes` nodes are added. Each new machine goes to
 * the site that has the fewest machines.
 */
export function countsWithExtraNodes(sites: readonly Site[], extraNodes: number): Counts {
  const counts = new Map(sites.map((site) => [site, site.present]));
  for (let nodesLeft = Math.min(extraNodes, maxMachines); nodesLeft > 0 && sites.length > 0; ) {
    const [site, count] = [...counts].reduce((a, b) => (b[1] < a[1] ? b : a));
    counts.set(site, count + 1);
    nodesLeft -= processesOf(site.model, site.component).length;
  }
  return counts;
}
