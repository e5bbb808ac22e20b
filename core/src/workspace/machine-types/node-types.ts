/** Gives Pods the instance type that the labels of their Kubernetes Nodes name. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { MachineType } from '../../base/facts/clouds/machine-type';
import { machineType } from '../../base/facts/clouds/machine-types';
import { isOtherMachine } from '../../input/cluster/apply-plan';
import { withInstances } from '../../input/cluster/as-running';
import type { Cluster, Instance, KubernetesIdentity, Resources } from '../../input/cluster/cluster';
import { instanceTypeOf } from '../../input/cluster/node-locations';
import type { Sourced } from '../../input/cluster/source';
import { allowedNodesOf } from '../../input/formats/operator/places/store-labels';

/** The type of a Pod's Node, and the number of the cluster's Pods on that Node. */
interface TypedNode {
  readonly type: MachineType | undefined;
  readonly podCount: number;
}

/** Returns the cluster with the types of its Nodes. What a manifest or the plan states stays. */
export function withNodeTypes(cluster: Cluster): Cluster {
  const { kubernetes } = cluster;
  if (kubernetes === undefined || !namesTypes(kubernetes)) return cluster;
  const nodeOf = typedNodes(kubernetes);
  const instances = cluster.instances.map((pod) => {
    const { type, podCount = 1 } = nodeOf.get(pod.id) ?? {};
    const { machineType: planned, machineCores, machineMemoryBytes } = pod.resources;
    if (type === undefined || planned || isOtherMachine(type, machineCores, machineMemoryBytes)) return pod;
    return { ...pod, resources: resourcesOn(pod, type, podCount) };
  });
  return withInstances(cluster, instances);
}

function namesTypes({ nodes = [], listedPods }: KubernetesIdentity): boolean {
  return (
    nodes.some(({ labels }) => instanceTypeOf((key) => labels.get(key))) ||
    [...(listedPods?.values() ?? [])].some(({ nodeLabels }) => instanceTypeOf((key) => nodeLabels?.[key]))
  );
}

/**
 * Returns the Node of each Pod. A Pod that kubectl does not place has the type of the other Pods of its set, or else that
 * of the Nodes that may take it. It has none if those differ.
 */
function typedNodes({
  nodes = [],
  podSets,
  listedPods,
  nodeOfPod,
}: KubernetesIdentity): Map<string, TypedNode> {
  const podsByNode = groupBy([...(nodeOfPod?.values() ?? [])], (name) => name);
  const allowedBySet = new Map(podSets.map((set) => [set, new Set(allowedNodesOf(nodes, set))]));
  const typed = new Map<string, TypedNode>();
  for (const [set, allowed] of allowedBySet) {
    const placed = set.instances.flatMap((id) => {
      const labels = listedPods?.get(id)?.nodeLabels;
      const podCount = podsByNode.get(nodeOfPod?.get(id) ?? '')?.length ?? 1;
      return labels ? { id, name: instanceTypeOf((key) => labels[key]), podCount } : [];
    });
    const names = new Set(
      placed.length > 0
        ? placed.map(({ name }) => name)
        : [...allowed].map(({ labels }) => instanceTypeOf((key) => labels.get(key))),
    );
    const rivals = [...allowedBySet].filter(([, other]) => [...other].some((node) => allowed.has(node)));
    const likely = {
      type: names.size === 1 ? machineType([...names][0] ?? '') : undefined,
      podCount:
        placed[0]?.podCount ??
        Math.ceil(
          sum(rivals.map(([{ instances }]) => instances.length)) /
            new Set(rivals.flatMap(([, other]) => [...other])).size,
        ),
    };
    for (const id of set.instances) typed.set(id, likely);
    for (const { id, name, podCount } of placed) typed.set(id, { type: machineType(name ?? ''), podCount });
  }
  return typed;
}

/** Returns a Pod's resources. Without a limit, it has an equal part of its Node, or what it requests if that is more. */
function resourcesOn({ resources }: Instance, type: MachineType, podCount: number): Resources {
  const partOf = (whole: number, requested: Sourced<number> | undefined): Sourced<number> => ({
    value: Math.max(whole / podCount, requested?.value ?? 0),
    origin: 'state',
  });
  return {
    ...resources,
    machineType: { value: type, origin: 'state' },
    cpuCores: resources.cpuCores ?? partOf(type.cores, resources.requestedCores),
    memoryBytes: resources.memoryBytes ?? partOf(type.memoryBytes, resources.requestedMemoryBytes),
  };
}
