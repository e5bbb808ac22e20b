/** Which store of PD is which instance of the file. */

import { asMap, asScalar, find } from '../../../base/text/tree/walk';
import type { Cluster, Instance } from '../../cluster/cluster';
import type { RunningMember, RunningStore } from '../../cluster/running';
import { findPath } from '../keys';

export interface Matched {
  readonly storeOf: ReadonlyMap<Instance, RunningStore>;
  /** Stores that no instance is. */
  readonly others: readonly RunningStore[];
}

export function matchStores(cluster: Cluster, stores: readonly RunningStore[]): Matched {
  const byAddress = new Map<string, RunningStore>();
  // Of two stores with one address, the one that lives answers there.
  const living = (store: RunningStore) => (store.state === 'Tombstone' ? 1 : 0);
  for (const store of [...stores].sort((a, b) => living(b) - living(a))) {
    byAddress.set(nameOf(store.address, cluster), store);
  }
  const storeOf = new Map<Instance, RunningStore>();
  for (const instance of cluster.instances) {
    if (instance.role !== 'tikv' && instance.role !== 'tiflash') continue;
    const found = addressesOf(instance)
      .map((address) => byAddress.get(plain(address)))
      .find((store) => store !== undefined);
    if (found !== undefined) storeOf.set(instance, found);
  }
  const taken = new Set(storeOf.values());
  return { storeOf, others: stores.filter((store) => !taken.has(store)) };
}

/** The PD member that an instance is: by its address or Pod, else by its name. */
export function memberOf({ running }: Cluster, { role, name, id }: Instance): RunningMember | undefined {
  const members = role === 'pd' ? running?.state.members : undefined;
  return (
    members?.find(({ address }) => plain(address) === plain(id)) ??
    members?.find((member) => member.name === (name?.value ?? id))
  );
}

/** On Kubernetes the Pod's name: the first label of `basic-tikv-0.basic-tikv-peer.tidb.svc:20160`. */
function nameOf(address: string, cluster: Cluster): string {
  const name = cluster.instances.some(({ host }) => host !== undefined) ? address : address.split('.')[0];
  return plain(name ?? address);
}

/** PD has an IPv6 address in brackets, an instance's id does not. */
function plain(address: string): string {
  return address.toLowerCase().replace(/[[\]]/g, '');
}

/** What an instance may be known by: what it advertises, else its own address. */
function addressesOf(instance: Instance): string[] {
  const advertised = [
    ...(instance.role === 'tikv'
      ? [
          asScalar(find(asMap(instance.node), 'advertise_addr')?.value),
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
  const port = asScalar(find(asMap(instance.node), 'flash_service_port')?.value)?.text;
  return `${host.value}:${port ?? tiflashServicePort}`;
}

/** TiUP's default of `flash_service_port`. */
const tiflashServicePort = 3930;
