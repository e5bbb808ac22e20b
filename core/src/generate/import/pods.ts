/** Identifies the Pod that each source refers to, and the TidbCluster that the Pod belongs to. */

import { groupBy } from '../../base/collections/maps';
import { type Message, message, tr } from '../../base/messages/message';
import {
  mayBeSamePod,
  type PodAddress,
  parsePodAddress,
  podIds,
} from '../../input/formats/operator/pod-address';
import type { ImportedNode, Inventory, PodOwner } from '../../input/import/inventory';
import { messages as pasted } from '../../input/import/terminal/messages';

const messages = {
  whichPod: tr(
    'Several namespaces have a Pod {pods}, and its list names none. Its Node and state are left out. List the Pods with `kubectl get pods -o wide -A`.',
  ),
};

/** One source's record of a node. */
interface Sighting {
  readonly node: ImportedNode;
  /** Undefined for a process on a machine. */
  readonly address: PodAddress | undefined;
  /** The name of the TidbCluster, if the source gives it. */
  readonly cluster: string | undefined;
  /** True if PD or TiDB gave the address, so the Pod is certainly in the cluster. */
  readonly isMember: boolean;
}

export interface NamedPods {
  /** All nodes. A Pod has its id as its address, and has an owner. */
  readonly nodes: readonly ImportedNode[];
  readonly warnings: readonly Message[];
  /** Set if the Pods belong to more than one cluster. */
  readonly problem?: Message;
}

/** Gives all records of one Pod the same id, and different Pods different ids. */
export function namePods(parts: readonly Inventory[]): NamedPods {
  const seen = parts.flatMap((part) => (part.nodes ?? []).map((node) => sightingOf(node, part)));
  const byName = groupBy(
    seen.flatMap(({ address }) => address ?? []),
    ({ pod }) => pod,
  );
  const resolved = seen.map((one) => ({
    ...one,
    fitting: one.address === undefined ? [] : fullest(one.address, byName.get(one.address.pod) ?? []),
  }));
  const clear = resolved
    .filter(({ fitting }) => fitting.length < 2)
    .map((one): Sighting => ({ ...one, address: one.fitting[0] }));
  const idOf = podIds(clear.flatMap(({ address }) => address ?? []));
  const ownerOf = owners(clear);
  const nodes = clear.map(({ node, address, cluster }) =>
    address === undefined ? node : { ...node, address: idOf(address), owner: ownerOf(address, cluster) },
  );
  const unclear = new Set(resolved.flatMap(({ node, fitting }) => (fitting.length < 2 ? [] : node.address)));
  const problem = severalClusters(nodes, new Set(nodes.filter((_, index) => clear[index]?.isMember)));
  return {
    nodes,
    warnings: unclear.size === 0 ? [] : [message(messages.whichPod, { pods: [...unclear].join(', ') })],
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
function fullest(address: PodAddress, namesakes: readonly PodAddress[]): PodAddress[] {
  const detail = ({ namespace, domain }: PodAddress) => (namespace === '' ? 0 : 1) + (domain === '' ? 0 : 1);
  const fitting = namesakes
    .filter((other) => mayBeSamePod(address, other))
    .sort((a, b) => detail(b) - detail(a));
  return fitting.filter((one, index) => !fitting.slice(0, index).some((fuller) => mayBeSamePod(one, fuller)));
}

/**
 * Returns a function that finds a Pod's TidbCluster. TiDB Operator 1 names a Pod CLUSTER-COMPONENT-NUMBER. In version
 * 2, only a label names the cluster.
 */
function owners(seen: readonly Sighting[]): (address: PodAddress, cluster: string | undefined) => PodOwner {
  const inName = ({ pod }: PodAddress) => /^(.+)-[a-z]+-\d{1,4}$/.exec(pod)?.[1];
  const pods = seen.flatMap(({ address, cluster }) => (address === undefined ? [] : { ...address, cluster }));
  const placed = pods.filter(({ namespace }) => namespace !== '');
  const labelled = pods.filter((pod) => pod.cluster !== undefined && inName(pod) === undefined);
  const namespaces = groupBy(placed, inName);
  return (address, cluster) => {
    // A Pod without a namespace takes the namespace of the other Pods of its TidbCluster.
    const namespace = address.namespace || (namespaces.get(inName(address)) ?? placed)[0]?.namespace || '';
    const beside = labelled.find((other) => other.namespace === '' || other.namespace === namespace);
    return { name: inName(address) ?? cluster ?? beside?.cluster ?? 'tidb', namespace };
  };
}

/** Returns the name as kubectl writes it: `NAMESPACE/NAME`. */
export function ownerName(owner: PodOwner | undefined): string {
  return [owner?.namespace, owner?.name].filter(Boolean).join('/');
}

/**
 * Returns a problem if the Pods form several clusters. A TidbCluster without PD joins another, so only those with PD
 * count. All TidbClusters whose Pods PD or TiDB lists form one cluster.
 */
function severalClusters(
  nodes: readonly ImportedNode[],
  members: ReadonlySet<ImportedNode>,
): Message | undefined {
  const all = [...groupBy(nodes, ({ owner }) => ownerName(owner))].filter(([name]) => name !== '');
  const withPd = all.filter(([, pods]) => pods.some(({ component }) => component === 'pd'));
  const founders = withPd.length > 0 ? withPd : all;
  const apart = founders.filter(([, pods]) => !pods.some((pod) => members.has(pod)));
  const count = apart.length + (apart.length < founders.length ? 1 : 0);
  const names = founders.map(([name]) => name).join(', ');
  return count > 1 ? message(pasted.severalClusters, { names }) : undefined;
}
