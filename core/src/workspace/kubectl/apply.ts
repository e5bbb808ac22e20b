/** Gives a cluster the Nodes and Pods that kubectl lists. */

import { rememberedOver } from '../../base/collections/remembered';
import type { KubernetesNode } from '../../engines/scheduler/model';
import type { Cluster, ListedPod } from '../../input/cluster/cluster';
import { withDomains } from '../../input/formats/operator/domains';
import { instanceFinder } from '../../input/formats/pd/match';
import type { ImportedNode, Inventory } from '../../input/import/inventory';
import type { InputFile, ReadFile } from '../files';
import { folderOf } from '../paths';
import { clustersBeside } from '../state';
import { dumpsReach } from '../tree/scopes';
import { withGrownPools } from './grown-pools';
import { hasPods, type KubectlOutput } from './output';

type File = ReadFile & { readonly kubectl?: KubectlOutput | undefined };

/** Returns the files of kubectl's output that concern a cluster. They reach the same clusters as dumps do. */
export function kubectlFilesOf<F extends File>(
  cluster: Cluster,
  clusters: readonly Cluster[],
  files: readonly F[],
): F[] {
  if (cluster.kubernetes === undefined) return [];
  return files.filter(({ kubectl, parsed }) => {
    if (kubectl === undefined) return false;
    const owners = clustersBeside(folderOf(parsed.path), clusters);
    return owners.length > 0
      ? owners.some(({ path }) => path === cluster.path)
      : dumpsReach(folderOf(parsed.path), cluster, files);
  });
}

/** Returns the files with one kind of list. Those that the user named replace those that were only found. */
function filesWith(files: readonly File[], isWanted: (part: Inventory) => unknown) {
  const lists = files.flatMap(({ kubectl, parsed, companion }) => {
    const parts = kubectl?.parts.filter(isWanted) ?? [];
    return parts.length === 0 ? [] : { parsed, companion, parts };
  });
  return lists.some(({ companion }) => !companion) ? lists.filter(({ companion }) => !companion) : lists;
}

/** Merges lists of Nodes, such as one for each pool. A table does not erase the taints and sizes of another list. */
const mergedNodes = rememberedOver((lists: readonly (readonly KubernetesNode[])[]) => {
  if (lists.length < 2) return lists[0];
  const byName = new Map<string, KubernetesNode>();
  for (const node of lists.flat()) byName.set(node.name, { ...byName.get(node.name), ...node });
  return [...byName.values()];
});

/** Returns the listed Pods. Other namespaces count only if the cluster's own has none, as after an overlay changed it. */
function podsIn(parts: readonly Inventory[], { kubernetes, instances }: Cluster): ImportedNode[] {
  const namespaces = new Set([kubernetes?.namespace, ...instances.map(({ namespace }) => namespace)]);
  const own = parts.filter(({ namespace }) => namespace === '' || namespaces.has(namespace));
  return (own.length > 0 ? own : parts).flatMap(({ nodes = [], name = '', namespace = '' }) =>
    nodes.map((node) => ({ owner: { name, namespace }, ...node })),
  );
}

/** The scheduler's answers are cached by the identity of this map, so an equal one is reused after a keystroke. */
const lastPlacement = rememberedOver(
  (_: readonly Inventory[]): { nodeOfPod?: ReadonlyMap<string, string> } => ({}),
);

/** Returns the cluster with its Nodes and the locations of its Pods, and the lists that show the states of those Pods. */
export function withKubectlOutput(
  cluster: Cluster,
  files: readonly File[],
  growsPools = false,
): { readonly cluster: Cluster; readonly podLists: readonly InputFile[] } {
  // A proposal takes all this over from its base.
  if (cluster.kubernetes === undefined || cluster.base !== undefined || files.length === 0)
    return { cluster, podLists: [] };
  const nodeParts = filesWith(files, ({ machines }) => machines).flatMap(({ parts }) => parts);
  const nodes = mergedNodes(
    nodeParts.flatMap(({ kubernetesNodes }) => (kubernetesNodes ? [kubernetesNodes] : [])),
  );
  const lostNodes = new Set(nodes?.filter(({ closed }) => closed === 'not-ready').map(({ name }) => name));
  const podFiles = filesWith(files, hasPods);
  const podLists = podFiles.map(({ parsed: { path, text }, parts }) => ({
    path,
    text,
    // A table shows the Pod of a lost Node as Running until it is evicted.
    nodes: podsIn(parts, cluster).map((pod) =>
      pod.state === 'Running' && lostNodes.has(pod.machine ?? '') ? { ...pod, state: 'NotReady' } : pod,
    ),
  }));
  const pods = podLists.flatMap((list) => list.nodes);
  // Of a Pod that is listed twice, the last entry with a Node counts.
  const distinct = [
    ...new Map(
      [...pods, ...pods.filter(({ machine }) => machine)].map((pod) => [
        `${pod.owner?.namespace}/${pod.address}`,
        pod,
      ]),
    ).values(),
  ];
  const findInstance = instanceFinder(cluster, distinct);
  const [nodeOfPod, listedPods] = [new Map<string, string>(), new Map<string, ListedPod>()];
  for (const pod of distinct) {
    const [id, { machine = '', address: name }] = [findInstance(pod)?.id, pod];
    if (id === undefined) continue;
    if (machine !== '') nodeOfPod.set(id, machine);
    const shown = nodeParts.map(({ machines }) => machines?.get(machine)).filter(Boolean);
    listedPods.set(id, { name, nodeLabels: shown.length > 1 ? Object.assign({}, ...shown) : shown[0] });
  }
  const last = lastPlacement(podFiles.flatMap(({ parts }) => parts));
  if (
    last.nodeOfPod?.size !== nodeOfPod.size ||
    [...nodeOfPod].some(([id, node]) => last.nodeOfPod?.get(id) !== node)
  )
    last.nodeOfPod = nodeOfPod;
  const kubernetes = {
    ...cluster.kubernetes,
    nodes: nodes && growsPools ? withGrownPools(nodes, cluster.instances.length) : nodes,
    listedPods,
    nodeOfPod: nodeOfPod.size > 0 ? last.nodeOfPod : undefined,
  };
  return { cluster: withDomains({ ...cluster, kubernetes }), podLists };
}
