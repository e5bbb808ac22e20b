/** Gives a cluster the Nodes and Pods that kubectl lists. */

import { rememberedOver } from '../../base/collections/remembered';
import { hostnameKey } from '../../engines/scheduler/model';
import type { Cluster, ListedPod } from '../../input/cluster/cluster';
import type { KubectlSources } from '../../input/cluster/kubectl-sources';
import { withDomains } from '../../input/formats/operator/domains';
import { instanceFinder } from '../../input/formats/pd/match';
import type { ImportedNode } from '../../input/import/inventory';
import { type KubectlNode, mergedNodes, withLostNodes } from '../../input/import/kubectl/listing';
import type { InputFile } from '../files';
import { type KubectlFile, type List, nodeListsIn, podListsIn } from './choose';
import { nodeDisputes, podDisputes } from './disputes';
import { withGrownPools } from './grown-pools';
import { relevantKeys, unshownKeys } from './label-keys';

/** The scheduler's answers are cached by the identity of the Nodes, so they are reused after a keystroke. */
const allNodes = rememberedOver((lists: readonly (readonly KubectlNode[])[]) =>
  mergedNodes(lists).map((node) =>
    node.shownKeys && !node.labels.has(hostnameKey)
      ? { ...node, labels: new Map(node.labels).set(hostnameKey, node.name) }
      : node,
  ),
);

/** They are also cached by the identity of this map. */
const lastPlacement = rememberedOver(
  (_: readonly object[]): { nodeOfPod?: ReadonlyMap<string, string> } => ({}),
);

/** Returns the cluster with its Nodes and the locations of its Pods, and the lists that show the states of those Pods. */
export function withKubectlOutput(
  cluster: Cluster,
  files: readonly KubectlFile[],
  growsPools = false,
): { readonly cluster: Cluster; readonly podLists: readonly InputFile[] } {
  // A proposal takes all this over from its base.
  if (cluster.kubernetes === undefined || cluster.base !== undefined || files.length === 0)
    return { cluster, podLists: [] };
  const [nodeLists, listsOfPods] = [nodeListsIn(files), podListsIn(files, cluster)];
  const listedNodes = allNodes(nodeLists.map(({ items }) => items));
  const [ofPods, ofNodes] = [
    podDisputes(listsOfPods, cluster),
    nodeDisputes(nodeLists, relevantKeys(cluster)),
  ];
  const [disputedPods, disputedNodes] = [ofPods, ofNodes].map(
    (all) => new Set(all.flatMap(({ names }) => names)),
  );
  const believedNodes = listedNodes.filter(({ name }) => !disputedNodes?.has(name));
  const believed = (pod: ImportedNode): ImportedNode => {
    const { state: _, machine: __, ...identity } = pod;
    return disputedPods?.has(pod.address) ? identity : pod;
  };
  const podLists = listsOfPods.map(({ file: { parsed }, items }) => ({
    path: parsed.path,
    text: parsed.text,
    nodes: withLostNodes(items.map(believed), believedNodes),
  }));
  const pods = podLists.flatMap((list) => list.nodes);
  const { nodeOfPod, listedPods } = placed(cluster, pods, believedNodes);
  const last = lastPlacement(listsOfPods.flatMap(({ file }) => file.kubectl ?? []));
  if (
    last.nodeOfPod?.size !== nodeOfPod.size ||
    [...nodeOfPod].some(([id, node]) => last.nodeOfPod?.get(id) !== node)
  )
    last.nodeOfPod = nodeOfPod;
  const { instances } = cluster;
  const [usedNodes, knownNodes] = [new Set(nodeOfPod.values()), new Set(listedNodes.map(({ name }) => name))];
  const isCopy = listsOfPods.some(({ file }) => file.kubectl?.parts.some((part) => part.isCopy));
  // A table that Regionwise wrote for growing pools has no states, and is no list of all Nodes.
  const hasAllNodes = listedNodes.some(({ shownKeys, lacksState }) => !shownKeys || !lacksState);
  const sources: KubectlSources = {
    podPaths: pathsOf(listsOfPods),
    nodePaths: pathsOf(nodeLists),
    // If every Pod has its Node, the other Nodes change nothing.
    disputes: [
      ...ofPods,
      ...ofNodes.filter(
        ({ names }) => nodeOfPod.size < instances.length || names.some((one) => usedNodes.has(one)),
      ),
    ],
    missingPods: instances.flatMap(({ id }) =>
      podLists.length === 0 || isCopy || listedPods.has(id) ? [] : id,
    ),
    strayPods: [...nodeOfPod].flatMap(([id, node]) =>
      knownNodes.size === 0 || knownNodes.has(node) ? [] : id,
    ),
    otherNamespaces: otherNamespacesOf(cluster, pods, listedPods),
    unshownKeys: isCopy ? [] : unshownKeys(listedNodes, cluster),
  };
  const isUsable =
    hasAllNodes && sources.unshownKeys.length === 0 && !ofNodes.some((one) => sources.disputes.includes(one));
  const nodes = isUsable ? listedNodes : undefined;
  const kubernetes = {
    ...cluster.kubernetes,
    nodes: nodes && growsPools ? withGrownPools(nodes, instances.length) : nodes,
    listedPods,
    nodeOfPod: nodeOfPod.size > 0 ? last.nodeOfPod : undefined,
    sources,
  };
  return { cluster: withDomains({ ...cluster, kubernetes }), podLists };
}

function pathsOf(lists: readonly List<unknown>[]): string[] {
  return lists.map(({ file }) => file.parsed.path);
}

/** Matches the listed Pods with the cluster's. Of a Pod that is listed twice, the last entry with a Node counts. */
function placed(cluster: Cluster, pods: readonly ImportedNode[], nodes: readonly KubectlNode[]) {
  // A table names no namespace, so it may show the same Pod as JSON does.
  const namespaces = new Map(
    pods.flatMap(({ address, owner }) => (owner?.namespace ? [[address, owner.namespace]] : [])),
  );
  const distinct = [
    ...new Map(
      [...pods, ...pods.filter(({ machine }) => machine)].map((pod) => [
        `${pod.owner?.namespace || namespaces.get(pod.address)}/${pod.address}`,
        pod,
      ]),
    ).values(),
  ];
  const findInstance = instanceFinder(cluster, distinct);
  const labelsOfNode = new Map(distinct.length === 0 ? [] : nodes.map(({ name, labels }) => [name, labels]));
  const [nodeOfPod, listedPods] = [new Map<string, string>(), new Map<string, ListedPod>()];
  for (const pod of distinct) {
    const [id, { machine = '', address: name }] = [findInstance(pod)?.id, pod];
    if (id === undefined) continue;
    if (machine !== '') nodeOfPod.set(id, machine);
    const labels = labelsOfNode.get(machine);
    listedPods.set(id, { name, nodeLabels: labels && Object.fromEntries(labels) });
  }
  return { nodeOfPod, listedPods };
}

function otherNamespacesOf(
  { kubernetes, instances }: Cluster,
  pods: readonly ImportedNode[],
  listedPods: ReadonlyMap<string, ListedPod>,
): string[] {
  const names = new Set([...listedPods.values()].map(({ name }) => name));
  const stated = new Set([kubernetes?.namespace, ...instances.map(({ namespace }) => namespace)]);
  const listed = pods.flatMap(({ address, owner }) => (names.has(address) && owner?.namespace) || []);
  return [...new Set(listed)].filter((namespace) => !stated.has(namespace));
}
