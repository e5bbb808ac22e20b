/** Defines what kubectl lists, in one shape for all its forms. A field that a form lacks is absent. */

import type { KubernetesNode } from '../../../engines/scheduler/model';

export interface KubectlPod {
  readonly name: string;
  /** Empty if the output does not name it. */
  readonly namespace: string;
  /** The word under STATUS, or `NotReady` for a Pod that runs but serves no requests. */
  readonly state?: string;
  /** The name of its Node. A Pending Pod may have none. */
  readonly node?: string;
  readonly labels?: Readonly<Record<string, string>>;
}

export interface KubectlNode extends KubernetesNode {
  /** The keys of the only labels that the output shows, as `-L` does. Absent if it shows all labels. */
  readonly shownKeys?: readonly string[] | undefined;
  /** True if the output does not show whether the Node is ready. */
  readonly lacksState?: true | undefined;
}

/** The output of one command, or one object of a stream. */
export interface Listing {
  /** The line in which it begins, counted from 1. */
  readonly line: number;
  readonly pods: readonly KubectlPod[];
  readonly nodes: readonly KubectlNode[];
  /** False for a single object, which says nothing about the others. */
  readonly isList: boolean;
  /** True for a table that Regionwise wrote for a proposal. It lacks the Pods that do not run yet. */
  readonly isCopy?: true;
}

/** Merges lists of Nodes, such as one for each pool. A later entry wins, but does not erase what its form lacks. */
export function mergedNodes(lists: readonly (readonly KubectlNode[])[]): readonly KubectlNode[] {
  const byName = new Map<string, KubectlNode>();
  for (const node of lists.flat()) {
    const earlier = byName.get(node.name);
    byName.set(node.name, earlier === undefined ? node : mergedNode(earlier, node));
  }
  return [...byName.values()];
}

function mergedNode(earlier: KubectlNode, later: KubectlNode): KubectlNode {
  const { closed, lacksState } = later.lacksState ? earlier : later;
  const labels = later.shownKeys ? new Map([...earlier.labels, ...later.labels]) : later.labels;
  const shownKeys = earlier.shownKeys && later.shownKeys && [...earlier.shownKeys, ...later.shownKeys];
  return { ...earlier, ...later, labels, shownKeys, closed, lacksState };
}

/** Marks the Pods of Nodes that are not ready. A table shows such a Pod as Running until it is evicted. */
export function withLostNodes<Pod extends { readonly state?: string; readonly machine?: string }>(
  pods: readonly Pod[],
  nodes: readonly KubectlNode[],
): Pod[] {
  const lost = new Set(nodes.flatMap(({ name, closed }) => (closed === 'not-ready' ? name : [])));
  return pods.map((pod) =>
    (pod.state ?? 'Running') === 'Running' && lost.has(pod.machine ?? '')
      ? { ...pod, state: 'NotReady' }
      : pod,
  );
}
