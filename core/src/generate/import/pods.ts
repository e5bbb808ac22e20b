/**
 * Matches up the Pods that the sources of an import mention. Some sources give only a Pod's name, and others add its
 * namespace and its DNS domain. Also finds each Pod's owner: the TidbCluster that it belongs to.
 */

import { groupBy } from '../../base/collections/maps';
import { type Message, message, tr } from '../../base/messages/message';
import {
  mayBeSamePod,
  type PodAddress,
  parsePodAddress,
  podIds,
} from '../../input/formats/operator/pod-address';
import type { ImportedNode, Inventory, PodOwner } from '../../input/import/inventory';
import { messages as terminalMessages } from '../../input/import/terminal/messages';

const messages = {
  whichPod: tr(
    'Several namespaces have a Pod {pods}, and the Pod list shows no namespaces. The Pod’s Node and state are left out. List the Pods with `kubectl get pods -o wide -A`.',
  ),
};

/** One source's record of a node. */
interface Sighting {
  readonly node: ImportedNode;
  /** The Pod's name, namespace and domain. Undefined for a process that is not a Pod. */
  readonly address: PodAddress | undefined;
  /** The name of the TidbCluster, if the source gives it. */
  readonly cluster: string | undefined;
  /** True if PD or TiDB gave the address, so the Pod is certainly in the cluster. */
  readonly isMember: boolean;
}

export interface NamedPods {
  /** All nodes. The `address` of a Pod is replaced by its id, and its `owner` is set. */
  readonly nodes: readonly ImportedNode[];
  readonly warnings: readonly Message[];
  /** Set if the Pods belong to more than one cluster. */
  readonly problem?: Message;
}

/** Gives all records of one Pod the same id, and different Pods different ids. */
export function namePods(inventories: readonly Inventory[]): NamedPods {
  const sightings = inventories.flatMap((inventory) =>
    (inventory.nodes ?? []).map((node) => sightingOf(node, inventory)),
  );
  const byName = groupBy(
    sightings.flatMap(({ address }) => address ?? []),
    ({ pod }) => pod,
  );
  const resolved = sightings.map((sighting) => ({
    ...sighting,
    possiblePods:
      sighting.address === undefined
        ? []
        : possiblePodsOf(sighting.address, byName.get(sighting.address.pod) ?? []),
  }));
  // A sighting that could be any of several Pods is left out, with a warning.
  const unambiguous = resolved
    .filter(({ possiblePods }) => possiblePods.length < 2)
    .map((sighting): Sighting => ({ ...sighting, address: sighting.possiblePods[0] }));
  const idOf = podIds(unambiguous.flatMap(({ address }) => address ?? []));
  const ownerOf = ownerFinder(unambiguous);
  const nodes = unambiguous.map(({ node, address, cluster }) =>
    address === undefined ? node : { ...node, address: idOf(address), owner: ownerOf(address, cluster) },
  );
  const ambiguousNames = new Set(
    resolved.flatMap(({ node, possiblePods }) => (possiblePods.length < 2 ? [] : node.address)),
  );
  const problem = severalClusters(nodes, new Set(nodes.filter((_, index) => unambiguous[index]?.isMember)));
  return {
    nodes,
    warnings:
      ambiguousNames.size === 0 ? [] : [message(messages.whichPod, { pods: [...ambiguousNames].join(', ') })],
    ...(problem && { problem }),
  };
}

function sightingOf(node: ImportedNode, { name, namespace }: Inventory): Sighting {
  const advertised = parsePodAddress(node.address);
  if (advertised !== undefined) return { node, address: advertised, cluster: undefined, isMember: true };
  // Only a Pod has a name without a port.
  const address = node.address.includes(':')
    ? undefined
    : { pod: node.address, namespace: namespace ?? '', domain: '' };
  return { node, address, cluster: namespace === undefined ? undefined : name, isMember: false };
}

/** Returns the Pods that an address can refer to, each with the most complete address that any source gives. */
function possiblePodsOf(address: PodAddress, namesakes: readonly PodAddress[]): PodAddress[] {
  const completeness = ({ namespace, domain }: PodAddress) =>
    (namespace === '' ? 0 : 1) + (domain === '' ? 0 : 1);
  const matches = namesakes
    .filter((other) => mayBeSamePod(address, other))
    .sort((a, b) => completeness(b) - completeness(a));
  return matches.filter((one, index) => !matches.slice(0, index).some((fuller) => mayBeSamePod(one, fuller)));
}

/**
 * Returns a function that finds a Pod's TidbCluster. TiDB Operator 1 names a Pod CLUSTER-COMPONENT-NUMBER. In version
 * 2, only a label names the cluster, and a Pod without the label takes the cluster's name from another Pod in its
 * namespace.
 */
function ownerFinder(
  sightings: readonly Sighting[],
): (address: PodAddress, cluster: string | undefined) => PodOwner {
  const clusterInPodName = ({ pod }: PodAddress) => /^(.+)-[a-z]+-\d{1,4}$/.exec(pod)?.[1];
  const pods = sightings.flatMap(({ address, cluster }) =>
    address === undefined ? [] : { ...address, cluster },
  );
  const podsWithNamespace = pods.filter(({ namespace }) => namespace !== '');
  const labelled = pods.filter((pod) => pod.cluster !== undefined && clusterInPodName(pod) === undefined);
  const podsByCluster = groupBy(podsWithNamespace, clusterInPodName);
  return (address, cluster) => {
    // A Pod without a namespace takes the namespace of the other Pods of its TidbCluster.
    const namespace =
      address.namespace ||
      (podsByCluster.get(clusterInPodName(address)) ?? podsWithNamespace)[0]?.namespace ||
      '';
    const labelledInNamespace = labelled.find(
      (other) => other.namespace === '' || other.namespace === namespace,
    );
    return {
      name: clusterInPodName(address) ?? cluster ?? labelledInNamespace?.cluster ?? 'tidb',
      namespace,
    };
  };
}

/** Returns the name as kubectl writes it: `NAMESPACE/NAME`. */
export function ownerName(owner: PodOwner | undefined): string {
  return [owner?.namespace, owner?.name].filter(Boolean).join('/');
}

/** Returns a problem if the Pods form several clusters. `members` are the Pods that PD or TiDB lists. */
function severalClusters(
  nodes: readonly ImportedNode[],
  members: ReadonlySet<ImportedNode>,
): Message | undefined {
  const tidbClusters = [...groupBy(nodes, ({ owner }) => ownerName(owner))].filter(([name]) => name !== '');
  // A TidbCluster without PD joins another TidbCluster, so it does not count, unless none has PD.
  const withPd = tidbClusters.filter(([, pods]) => pods.some(({ component }) => component === 'pd'));
  const counted = withPd.length > 0 ? withPd : tidbClusters;
  // The TidbClusters that contain members form one cluster together. Each of the others is a separate cluster.
  const withoutMembers = counted.filter(([, pods]) => !pods.some((pod) => members.has(pod)));
  const clusterCount = withoutMembers.length + (withoutMembers.length < counted.length ? 1 : 0);
  const names = counted.map(([name]) => name).join(', ');
  return clusterCount > 1 ? message(terminalMessages.severalClusters, { names }) : undefined;
}
