/** Matches PD's stores and members with the instances of a file. */

import { groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { asMap, asScalar, scalarAt, textAt } from '../../../base/text/tree/walk';
import type { Cluster, Instance } from '../../cluster/cluster';
import { isStore } from '../../cluster/cluster';
import type { RunningMember, RunningStore } from '../../cluster/running';
import { findPath } from '../keys';
import { matchPods } from './match-pods';

/** A node in the output of a program. */
interface PrintedNode {
  readonly component: Instance['role'];
  readonly address: string;
}

export interface Matched {
  readonly storeOf: ReadonlyMap<Instance, RunningStore>;
  /** The stores that match no instance. */
  readonly others: readonly RunningStore[];
}

export function matchStores(cluster: Cluster, stores: readonly RunningStore[]): Matched {
  // If two stores have the same address, prefer the store that is not a Tombstone.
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

/** Returns the PD member of an instance, matched by address or Pod, or else by name. */
export function memberOf(cluster: Cluster, { role, name, id }: Instance): RunningMember | undefined {
  const members = role === 'pd' ? cluster.running?.state.members : undefined;
  if (members === undefined) return undefined;
  return (
    members.find(({ address }) => plain(address) === plain(id)) ??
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

/** Returns the PD member of each Pod, by the Pod's id. */
const membersOfPods = remembered((cluster: Cluster): ReadonlyMap<string, RunningMember> => {
  const pods = cluster.instances.filter(({ role, host }) => role === 'pd' && host === undefined);
  const matched = matchPods(cluster, pods, cluster.running?.state.members ?? []);
  return new Map([...matched].map(([{ id }, member]) => [id, member]));
});

/** Normalizes an address. PD writes an IPv6 address in brackets, but an instance's id does not. */
function plain(address: string): string {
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
