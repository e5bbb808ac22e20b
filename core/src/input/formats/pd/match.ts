/** Matches PD's stores and members with the instances of a file. */

import { groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { asMap, asScalar, scalarAt, textAt } from '../../../base/text/tree/walk';
import type { Cluster, Instance } from '../../cluster/cluster';
import { isStore } from '../../cluster/cluster';
import type { RunningMember, RunningStore } from '../../cluster/running';
import { findPath } from '../keys';
import { matchPods } from './match-pods';

/** A node in the output of `tiup cluster display`, `kubectl get pods` or a similar command. */
interface PrintedNode {
  readonly component: Instance['role'];
  readonly address: string;
}

export interface Matched {
  readonly storeOf: ReadonlyMap<Instance, RunningStore>;
  /** The stores that match no instance. */
  readonly unmatchedStores: readonly RunningStore[];
}

/** Matches each TiKV and TiFlash instance with its store in PD: by Pod on Kubernetes, and otherwise by address. */
export function matchStores(cluster: Cluster, stores: readonly RunningStore[]): Matched {
  // The Tombstone stores are inserted first, so that a live store with the same address replaces them.
  const byAddress = new Map<string, RunningStore>();
  const tombstoneRank = (store: RunningStore) => (store.state === 'Tombstone' ? 1 : 0);
  for (const store of [...stores].sort((a, b) => tombstoneRank(b) - tombstoneRank(a)))
    byAddress.set(normalizeAddress(store.address), store);
  const storeInstances = cluster.instances.filter(isStore);
  // On Kubernetes, `matchPods` fills the map at once. Otherwise the map starts empty, and the loop below fills it.
  const storeOf =
    cluster.kubernetes === undefined
      ? new Map<Instance, RunningStore>()
      : matchPods(
          cluster,
          storeInstances,
          [...byAddress.values()].sort((a, b) => tombstoneRank(a) - tombstoneRank(b)),
        );
  for (const instance of cluster.kubernetes === undefined ? storeInstances : []) {
    const matchingStore = addressesOf(instance)
      .map((address) => byAddress.get(normalizeAddress(address)))
      .find((store) => store !== undefined);
    if (matchingStore !== undefined) storeOf.set(instance, matchingStore);
  }
  const matchedStores = new Set(storeOf.values());
  return { storeOf, unmatchedStores: stores.filter((store) => !matchedStores.has(store)) };
}

/** Returns the PD member of an instance, matched by address or Pod, or else by name. */
export function memberOf(cluster: Cluster, { role, name, id }: Instance): RunningMember | undefined {
  const members = role === 'pd' ? cluster.running?.state.members : undefined;
  if (members === undefined) return undefined;
  return (
    members.find(({ address }) => normalizeAddress(address) === normalizeAddress(id)) ??
    membersOfPods(cluster).get(id) ??
    members.find((member) => member.name === (name?.value ?? id))
  );
}

/** Returns a function that finds the instance of each listed node, by its component and its address or Pod name. */
export function instanceFinder(
  cluster: Cluster,
  nodes: readonly PrintedNode[],
): (node: PrintedNode) => Instance | undefined {
  const byName = new Map(
    cluster.instances.flatMap((instance) =>
      [instance.id, ...addressesOf(instance)].map(
        (name) => [`${instance.role} ${normalizeAddress(name)}`, instance] as const,
      ),
    ),
  );
  const pods = cluster.instances.filter(({ host }) => host === undefined);
  // Pasted output may list a Pod twice: by its name, and by its address with a port. The two forms are matched
  // separately, so that both find the Pod.
  const nodesByForm = [...groupBy(nodes, ({ address }) => address.includes(':')).values()];
  const matched = nodesByForm.flatMap((list) => [...matchPods(cluster, pods, list)]);
  const instanceByPodNode = new Map(matched.map(([instance, node]) => [node, instance]));
  return (node) =>
    pods.length > 0
      ? instanceByPodNode.get(node)
      : byName.get(`${node.component} ${normalizeAddress(node.address)}`);
}

/** Returns the PD member of each Pod, by the Pod's id. */
const membersOfPods = remembered((cluster: Cluster): ReadonlyMap<string, RunningMember> => {
  const pods = cluster.instances.filter(({ role, host }) => role === 'pd' && host === undefined);
  const matched = matchPods(cluster, pods, cluster.running?.state.members ?? []);
  return new Map([...matched].map(([{ id }, member]) => [id, member]));
});

/** Normalizes an address. PD writes an IPv6 address in brackets, but an instance's id does not. */
function normalizeAddress(address: string): string {
  return address.toLowerCase().replace(/[[\]]/g, '');
}

/** Returns the address under which PD lists the store of an instance. */
export function storeAddressOf(instance: Instance): string {
  return addressesOf(instance)[0] ?? instance.id;
}

/** Returns the addresses that PD may have for an instance: the advertised addresses, and then its own. */
function addressesOf(instance: Instance): string[] {
  const advertised = [
    ...(instance.role === 'tikv'
      ? [
          scalarAt(asMap(instance.node), 'advertise_addr'),
          asScalar(findPath(asMap(instance.config), 'server.advertise-addr')?.value),
        ]
      : []),
    ...(instance.role === 'tiflash'
      ? [asScalar(findPath(asMap(instance.config), 'flash.service_addr')?.value)]
      : []),
  ].flatMap((scalar) => (scalar === undefined ? [] : [scalar.text]));
  return [...advertised, ownAddress(instance)];
}

/** Returns an instance's own address. PD lists TiFlash with its service port, and not with the port in its id. */
function ownAddress(instance: Instance): string {
  const { host, role } = instance;
  if (role !== 'tiflash' || host === undefined) return instance.id;
  const port = textAt(asMap(instance.node), 'flash_service_port');
  return `${host.value}:${port ?? tiflashServicePort}`;
}

/** TiUP's default of `flash_service_port`. */
const tiflashServicePort = 3930;
