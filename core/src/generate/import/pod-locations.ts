/** Works out the locations of imported Pods, as labels for the plan. */

import { groupBy } from '../../base/collections/maps';
import { hostnameKey } from '../../engines/scheduler/model';
import { sentValue } from '../../input/cluster/node-locations';
import type { ImportedLabels, ImportedNode } from '../../input/import/inventory';

/**
 * Sets `machineLocation` on each Pod whose Kubernetes Node is known. All Pods get the same label keys as the stores, so
 * a PD member and a store on one Node are in the same failure domains. `machines` has the labels of each Node, and
 * `levels` are PD's location labels, if known.
 */
export function withPodLocations(
  nodes: readonly ImportedNode[],
  machines: ReadonlyMap<string, ImportedLabels>,
  levels: readonly string[],
): ImportedNode[] {
  const keys = [...new Set([...levels, ...nodes.flatMap(({ labels = {} }) => Object.keys(labels))])];
  // The zone and the region are added under their Kubernetes names if `keys` lacks them. The region is added only if
  // there are several, because a region that contains all Nodes is not a failure domain.
  const regions = new Set([...machines.values()].map((labels) => labels['topology.kubernetes.io/region']));
  const addedKeys = [...(regions.size > 1 ? ['region'] : []), 'zone']
    .filter((shortKey) => !keys.includes(shortKey))
    .map((shortKey) => `topology.kubernetes.io/${shortKey}`);
  const byMachine = groupBy(nodes, ({ machine }) => machine);
  return nodes.map((node) => {
    const { machine, labels = {} } = node;
    if (machine === undefined) return node;
    const machineLabels: ImportedLabels = { [hostnameKey]: machine, ...machines.get(machine) };
    const labelOnSameMachine = (key: string) =>
      byMachine.get(machine)?.find((other) => other.labels?.[key])?.labels?.[key];
    const pairs = [...keys, ...addedKeys].flatMap((key) => {
      const value = labels[key] ?? labelOnSameMachine(key) ?? sentValue(key, (name) => machineLabels[name]);
      return typeof value === 'string' && value !== '' ? [[key, value] as const] : [];
    });
    const location = { [hostnameKey]: machine, ...Object.fromEntries(pairs) };
    return { ...node, machineLocation: location, labels: Object.keys(labels).length > 0 ? labels : location };
  });
}
