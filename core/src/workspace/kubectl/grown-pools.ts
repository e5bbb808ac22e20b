/** Lets the pools of Nodes grow with a proposal, because whoever adds or enlarges Pods also buys their Nodes. */

import { remembered } from '../../base/collections/remembered';
import { hostnameKey, type KubernetesNode } from '../../engines/scheduler/model';
import type { Cluster } from '../../input/cluster/cluster';
import { podOutcomeOf } from '../../input/formats/operator/pod-outcomes';

/** Returns true if `later` has more or larger Pods than today's cluster, and the listed Nodes may not take them all. */
export function outgrowsNodes({ kubernetes: later }: Cluster, { kubernetes: today }: Cluster): boolean {
  if (later?.nodes === undefined) return false;
  const grows = later.podSets.some(({ name, instances, constraints }) => {
    const old = today?.podSets.find((set) => set.name === name);
    return (
      !old ||
      instances.length > old.instances.length ||
      constraints.cpuCores > old.constraints.cpuCores ||
      constraints.memoryBytes > old.constraints.memoryBytes
    );
  });
  return grows && later.podSets.some((set) => podOutcomeOf(later, set)?.pending.most);
}

/** The most Nodes that are added to a long list. */
const mostAdded = 2000;

/** Returns the Nodes without their sizes, and with copies of each open one, enough for `podCount` Pods. */
export function withGrownPools(
  nodes: readonly KubernetesNode[],
  podCount: number,
): readonly KubernetesNode[] {
  return withCopies(nodes, String(Math.min(podCount, Math.ceil(mostAdded / nodes.length))));
}

const withCopies = remembered((nodes: readonly KubernetesNode[], copies: string) =>
  nodes.flatMap(({ name, labels, taints, closed }): KubernetesNode[] => [
    { name, labels, taints, closed },
    ...Array.from({ length: closed ? 0 : Number(copies) }, (_, index) => {
      const copy = `${name}+${index + 1}`;
      return { name: copy, labels: new Map(labels).set(hostnameKey, copy), taints };
    }),
  ]),
);
