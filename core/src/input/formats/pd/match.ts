/** Which store of PD is which instance of the file. */

import { groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { asMap, asScalar, scalarAt, textAt } from '../../../base/text/tree/walk';
import type { Cluster, Instance } from '../../cluster/cluster';
import { isStore } from '../../cluster/cluster';
import type { RunningMember, RunningStore } from '../../cluster/running';
import { findPath } from '../keys';
import { matchPods } from './match-pods';

/** A node as a program lists it. */
interface PrintedNode {
  readonly component: Instance['role'];
  readonly address: string;
}

export interface Matched {
  readonly storeOf: ReadonlyMap<Instance, RunningStore>;
  /** Stores that no instance is. */
  readonly others: readonly RunningStore[];
}

export function matchStores(cluster: Cluster, stores: readonly RunningStore[]): Matched {
  // Of two stores with one address, the one that lives answers there.
  const byAddress = new Map<string, RunningStore>();
  const living = (store: RunningStore) => (store.state === 'Tombstone' ? 1 : 0);
  for (const store of [...stores].sort((a, b) => living(b) - living(a)))
    byAddress.set(plain(store.address), store);
  const listed = cluster.instances.filter(isStore);
  const storeOf =
    cluster.kubernetes === undefined
      ? new Map<Instance, RunningStore>()
      : matchPods(
          cluster,
          listed,
          [...byAddress.values()].sort((a, b) => living(a) - living(b)),
        );
  for (const instance of cluster.kubernetes === undefined ? listed : []) {
    const found = addressesOf(instance)
      .map((address) => byAddress.get(plain(address)))
      .find((store) => store !== undefined);
    if (found !== undefined) storeOf.set(instance, found);
  }
  const taken = new Set(storeOf.values());
  return { storeOf, others: stores.filter((store) => !taken.has(store)) };
}

/** The PD member that an instance is: by its address or Pod, else by its name. */
export function memberOf(cluster: Cluster, { role, name, id }: Instance): RunningMember | undefined {
  const members = role === 'pd' ? cluster.running?.state.members : undefined;
  if (members === undefined) return undefined;
  return (
    members.find(({ address }) => plain(address) === plain(id)) ??
    membersOfPods(cluster).get(id) ??
    members.find((member) => member.name === (name?.value ?? id))
  );
}

/** Finds the instance of each node that a program lists: by its component, and by its address or the name of its Pod. */
export function instanceFinder(
  cluster: Cluster,
  nodes: readonly PrintedNode[],
): (node: PrintedNode) => Instance | undefined {
  const byName = new Map(
    cluster.instances.flatMap((instance) =>
      [instance.id, ...addressesOf(instance)].map(
        (name) => [`${instance.role} ${plain(name)}`, instance] as const,
      ),
    ),
  );
  const pods = cluster.instances.filter(({ host }) => host === undefined);
  // One paste may list a Pod twice: by its name, and by its address.
  const lists = [...groupBy(nodes, ({ address }) => address.includes(':')).values()];
  const matched = lists.flatMap((list) => [...matchPods(cluster, pods, list)]);
  const ofPods = new Map(matched.map(([instance, node]) => [node, instance]));
  return (node) =>
    pods.length > 0 ? ofPods.get(node) : byName.get(`${node.component} ${plain(node.address)}`);
}

/** By the Pod's id. */
const membersOfPods = remembered((cluster: Cluster): ReadonlyMap<string, RunningMember> => {
  const pods = cluster.instances.filter(({ role, host }) => role === 'pd' && host === undefined);
  const matched = matchPods(cluster, pods, cluster.running?.state.members ?? []);
  return new Map([...matched].map(([{ id }, member]) => [id, member]));
});

/** PD has an IPv6 address in brackets, an instance's id does not. */
function plain(address: string): string {
  return address.toLowerCase().replace(/[[\]]/g, '');
}

/** The address under which PD lists the store of an instance. */
export function storeAddressOf(instance: Instance): string {
  return addressesOf(instance)[0] ?? instance.id;
}

/** What an instance may be known by: what it advertises, else its own address. */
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

/** TiFlash is known to PD by the port of its service, and not by the one that names it. */
function ownAddress(instance: Instance): string {
  const { host, role } = instance;
  if (role !== 'tiflash' || host === undefined) return instance.id;
  const port = textAt(asMap(instance.node), 'flash_service_port');
  return `${host.value}:${port ?? tiflashServicePort}`;
}

/** TiUP's default of `flash_service_port`. */
const tiflashServicePort = 3930;
