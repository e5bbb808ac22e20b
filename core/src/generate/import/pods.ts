/** Which Pod each source means, and the TidbCluster that it belongs to. */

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

/** One source's account of a node. */
interface Sighting {
  readonly node: ImportedNode;
  /** Absent for a process on a machine. */
  readonly address: PodAddress | undefined;
  /** The TidbCluster, where the source names it. */
  readonly cluster: string | undefined;
  /** PD or TiDB gave the address, so the Pod is in the cluster for certain. */
  readonly isMember: boolean;
}

export interface NamedPods {
  /** All nodes. A Pod has its id as its address, and its owner. */
  readonly nodes: readonly ImportedNode[];
  readonly warnings: readonly Message[];
  /** The Pods are of more than one cluster. */
  readonly problem?: Message;
}

/** Gives the accounts of one Pod the same id, and different Pods different ones. */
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
  // Only a Pod goes by a name without a port.
  const address = node.address.includes(':')
    ? undefined
    : { pod: node.address, namespace: namespace ?? '', domain: '' };
  return { node, address, cluster: namespace === undefined ? undefined : name, isMember: false };
}

/** The Pods that an address can mean, each by the most that any source says of it. */
function fullest(address: PodAddress, namesakes: readonly PodAddress[]): PodAddress[] {
  const detail = ({ namespace, domain }: PodAddress) => (namespace === '' ? 0 : 1) + (domain === '' ? 0 : 1);
  const fitting = namesakes
    .filter((other) => mayBeSamePod(address, other))
    .sort((a, b) => detail(b) - detail(a));
  return fitting.filter((one, index) => !fitting.slice(0, index).some((fuller) => mayBeSamePod(one, fuller)));
}

/** TiDB Operator 1 calls a Pod CLUSTER-COMPONENT-NUMBER. In version 2 only a label names the cluster. */
function owners(seen: readonly Sighting[]): (address: PodAddress, cluster: string | undefined) => PodOwner {
  const inName = ({ pod }: PodAddress) => /^(.+)-[a-z]+-\d{1,4}$/.exec(pod)?.[1];
  const pods = seen.flatMap(({ address, cluster }) => (address === undefined ? [] : { ...address, cluster }));
  const placed = pods.filter(({ namespace }) => namespace !== '');
  const labelled = pods.filter((pod) => pod.cluster !== undefined && inName(pod) === undefined);
  const namespaces = groupBy(placed, inName);
  return (address, cluster) => {
    // A Pod without a namespace is in that of the other Pods of its TidbCluster.
    const namespace = address.namespace || (namespaces.get(inName(address)) ?? placed)[0]?.namespace || '';
    const beside = labelled.find((other) => other.namespace === '' || other.namespace === namespace);
    return { name: inName(address) ?? cluster ?? beside?.cluster ?? 'tidb', namespace };
  };
}

/** As kubectl would name it: `NAMESPACE/NAME`. */
export function ownerName(owner: PodOwner | undefined): string {
  return [owner?.namespace, owner?.name].filter(Boolean).join('/');
}

/**
 * A TidbCluster without PD joins another, so only those with PD count. All whose Pods PD or TiDB lists are one cluster.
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
