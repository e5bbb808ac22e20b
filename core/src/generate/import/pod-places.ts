/** Works out where imported Pods run, as labels for the plan. */

import { groupBy } from '../../base/collections/maps';
import type { ImportedNode, Labels } from '../../input/import/inventory';

const nodeKey = 'kubernetes.io/hostname';

/** The Node labels that TiDB Operator reads for short location labels (pkg/manager/member/node.go). */
const wellKnown: Labels = {
  region: 'topology.kubernetes.io/region',
  zone: 'topology.kubernetes.io/zone',
  host: nodeKey,
};

/**
 * Sets the `place` of each Pod with a known Node. The place uses the label keys of PD and the stores, so that a PD
 * member and a store on one Node are in the same failure domains. `levels` are PD's location labels, if known.
 */
export function withPlaces(
  nodes: readonly ImportedNode[],
  machines: ReadonlyMap<string, Labels>,
  levels: readonly string[],
): ImportedNode[] {
  const keys = [...new Set([...levels, ...nodes.flatMap(({ labels = {} }) => Object.keys(labels))])];
  // A region that contains all Nodes is not a failure domain.
  const regions = new Set([...machines.values()].map((labels) => labels[wellKnown.region ?? '']));
  const unnamed = [...(regions.size > 1 ? ['region'] : []), 'zone']
    .filter((short) => !keys.includes(short))
    .flatMap((short) => wellKnown[short] ?? []);
  const byMachine = groupBy(nodes, ({ machine }) => machine);
  return nodes.map((node) => {
    const { machine, labels = {} } = node;
    if (machine === undefined) return node;
    const ofNode: Labels = { [nodeKey]: machine, ...machines.get(machine) };
    const beside = (key: string) =>
      byMachine.get(machine)?.find((other) => other.labels?.[key])?.labels?.[key];
    const pairs = [...keys, ...unnamed].flatMap((key) => {
      const value = labels[key] ?? beside(key) ?? ofNode[key] ?? ofNode[wellKnown[key] ?? key];
      return typeof value === 'string' && value !== '' ? [[key, value] as const] : [];
    });
    const place = { [nodeKey]: machine, ...Object.fromEntries(pairs) };
    return { ...node, place, labels: Object.keys(labels).length > 0 ? labels : place };
  });
}
