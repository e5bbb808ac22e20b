/**
 * Groups the machines of a cluster into Kubernetes node pools. Without pools, PD would start first and take the
 * largest Nodes, because the scheduler prefers the emptiest.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { companionRoles, type NodeShape, type SizedRole } from '../../base/facts/hardware';
import { podShareOf, smallestNodeFor } from '../../base/facts/pod-share';
import { parseKubernetesQuantity } from '../../base/units/bytes';
import { type AllowedNodes, hostnameKey, type KubernetesNode } from '../../engines/scheduler/model';
import type { Cluster, TiFlashMode } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { zoneKey } from '../../input/formats/operator/pod-outcomes';
import type { DesignNodes, NodePool } from '../../model/results/design-result';
import type { Component } from '../../model/results/size-result';
import { instancesOf, roleOf } from '../../model/sizing/components';
import type { StarterLayout, StarterMachine } from './layout';

export interface PodResources {
  readonly cpu: number;
  readonly memory: string;
  readonly storage?: string;
  /** The machine that a design has chosen for this Pod alone. */
  readonly node?: NodeShape;
}

/** The resources of one Pod of each component. */
export type Pods = Readonly<
  Record<'pd' | 'tikv' | 'tidb', PodResources> & Partial<Record<SizedRole, PodResources>>
>;

/** The key of a pool's label. Source: TiDB Operator v1.6, examples/aws/tidb-cluster.yaml. */
const poolKey = 'dedicated';

export function tiflashComponent(mode: TiFlashMode): Component {
  return mode === 'coupled' ? 'tiflash' : `tiflash-${mode}`;
}

/**
 * Returns the pools. Components that share any machine get one pool, in which every Node has room for a Pod of each,
 * because the scheduler chooses which Nodes they share.
 */
export function nodePoolsOf({ machines, hasZones }: StarterLayout, pods: Pods): NodePool[] {
  const componentsOn = (machine: StarterMachine): Component[] => [
    ...(['pd', 'tikv', 'tidb', ...companionRoles] as const).filter((role) => machine[role] && pods[role]),
    ...(machine.tiflash ? [tiflashComponent(machine.tiflash)] : []),
  ];
  // A layout that shares machines has one with all components of the pool, and lists it first.
  const kinds = machines.map(componentsOn);
  const pools = groupBy(machines, (machine) => {
    const own = componentsOn(machine);
    return kinds.find((kind) => own.every((component) => kind.includes(component))) ?? own;
  });
  return [...pools].map(([components, own]) => {
    const ownPods = components.flatMap((component) => pods[roleOf(component)] ?? []);
    const cpuCores = sum(ownPods.map(({ cpu }) => cpu));
    const memoryBytes = sum(ownPods.map(({ memory }) => parseKubernetesQuantity(memory) ?? 0));
    const node = ownPods[0]?.node ?? smallestNodeFor({ cpuCores, memoryBytes });
    const zones = hasZones ? [...groupBy(own, ({ zone }) => zone)] : [];
    return {
      components,
      labels: pools.size > 1 ? { [poolKey]: components.join('-') } : {},
      count: own.length,
      byZone: Object.fromEntries(zones.map(([zone, { length }]) => [zone, length])),
      node: { cores: node.cpuCores, memoryBytes: node.memoryBytes },
      requests: { cores: cpuCores, memoryBytes },
    };
  });
}

/** Returns the Nodes of the pools, each with what Kubernetes and its DaemonSets leave for Pods. */
export function nodesOfPools(pools: readonly NodePool[]): KubernetesNode[] {
  return pools.flatMap(({ components, labels, count, byZone, node }) => {
    const zones = Object.entries(byZone).flatMap(([zone, nodes]) => Array<string>(nodes).fill(zone));
    const allocatable = podShareOf({ cpuCores: node.cores, memoryBytes: node.memoryBytes });
    return Array.from({ length: count }, (_, index) => {
      const [name, zone] = [[...components, index].join('-'), zones[index]];
      const own = new Map(Object.entries(labels)).set(hostnameKey, name);
      return { name, labels: zone === undefined ? own : own.set(zoneKey, zone), ...allocatable };
    });
  });
}

function setsWithPrometheus({ kubernetes }: Cluster): PodSet[] {
  return [...(kubernetes?.podSets ?? []), ...(kubernetes?.prometheus ?? []).map(({ set }) => set)];
}

/** Returns the cluster on exactly these pools, with Prometheus among the Pods to place. */
export function onPools(pools: readonly NodePool[], cluster: Cluster): Cluster {
  const { kubernetes } = cluster;
  if (kubernetes === undefined) return cluster;
  const podSets = setsWithPrometheus(cluster);
  return { ...cluster, kubernetes: { ...kubernetes, podSets, nodes: nodesOfPools(pools) } };
}

/** Returns a pool for each component of a manifest that has gained Pods, with a Node for each Pod. */
export function poolsToGrow(grown: Cluster, nodes: readonly DesignNodes[]): NodePool[] {
  return nodes.flatMap(({ component, count, added, byZone, each }) => {
    const ids = new Set(instancesOf(grown, component).map(({ id }) => id));
    const pods = setsWithPrometheus(grown)
      .filter(({ instances }) => instances.some((id) => ids.has(id)))
      .map(({ constraints }) => constraints);
    if (added <= 0 || pods.length === 0) return [];
    // The count relies on `each`, even if a Pod requests less. With sidecars, it may request more.
    const cpuCores = Math.max(each.cores, ...pods.map((pod) => pod.cpuCores));
    const memoryBytes = Math.max(each.memoryBytes, ...pods.map((pod) => pod.memoryBytes));
    const node = smallestNodeFor({ cpuCores, memoryBytes });
    return {
      components: [component],
      labels: commonLabels(pods.flatMap(({ allowedNodes }) => allowedNodes)),
      count,
      added,
      byZone,
      node: { cores: node.cpuCores, memoryBytes: node.memoryBytes },
      requests: { cores: cpuCores, memoryBytes },
    };
  });
}

/** Returns the labels for which all terms require the same single value. */
function commonLabels(terms: AllowedNodes): Record<string, string> {
  const [first = [], ...others] = terms.map(
    (term) =>
      new Map(
        term
          .filter(({ operator, values }) => operator === 'In' && values.length === 1)
          .map(({ key, values: [value = ''] }) => [key, value]),
      ),
  );
  return Object.fromEntries(
    [...first].filter(([key, value]) => others.every((one) => one.get(key) === value)),
  );
}
