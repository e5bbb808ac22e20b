/** Turns the wanted number of machines in each node set into the new nodes of an order. */

import { groupBy } from '../../base/collections/maps';
import { isAssumedDomain, placedFleetOf } from '../../model/capacity/assumed-domains';
import { pathOf } from '../../model/capacity/fleet';
import type { Description } from '../../model/description/describe';
import { uniqueLabelValue } from '../../model/mean-shares/unique-label';
import type { Component, NewNodes } from '../../model/results/size-result';
import { machineSteps } from './choice/steps';
import { type Counts, nodeSetsOf } from './node-sets';
import { maxMachines } from './search';

/** Returns the new nodes, grouped by their location and their other labels. Label keys keep the cluster's spelling. */
export function newNodesOf(described: Description, counts: Counts, component: Component): NewNodes[] {
  return [...counts]
    .filter(([nodeSet]) => nodeSet.component === component)
    .flatMap(([nodeSet, count]) =>
      nodeSet.added(Math.max(0, count - nodeSet.present)).flatMap((group) =>
        [...groupBy(group.processes, ({ labels }) => pathOf(labels)).values()].map(
          (sameLabelProcesses): NewNodes => {
            // New machines are copies of `nodeSet.model`, the node set's typical machine.
            const copiedNode = nodeSet.model.machines[0]?.[sameLabelProcesses[0].index];
            const writtenKeys = [...described.levels, ...(copiedNode?.labels ?? []).map(({ key }) => key)];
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

/** Returns at least `count` new nodes, for an order whose number does not come from a search. */
export function extraNodes(described: Description, component: Component, count: number): NewNodes[] {
  if (count <= 0) return [];
  const fleet = placedFleetOf(described);
  for (const { nodeDelta, counts } of machineSteps(fleet, nodeSetsOf(fleet, component, true), 1, maxMachines))
    if (nodeDelta >= Math.min(count, maxMachines)) return newNodesOf(described, counts, component);
  return [];
}
