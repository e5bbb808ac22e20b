/** Describes a cluster as it will run with the stores of an order. No file is edited, so this also works for dumps. */

import type { Cluster, Instance } from '../../../input/cluster/cluster';
import type { Label } from '../../../input/cluster/label';
import { componentDisk } from '../../../input/formats/operator/resources';
import { type Description, describeCluster } from '../../../model/description/describe';
import type { NewNodes } from '../../../model/results/size-result';
import { withTodaysState } from '../../../workspace/proposal/todays-state';
import { type NewMachine, type NewProcess, newMachinesOf } from '../new-machines';

/** Returns the cluster with more TiKV stores. Its measurements remain those of today's stores. */
export function withNewStores(described: Description, add: readonly NewNodes[]): Description {
  if (add.length === 0) return described;
  const { cluster, plan } = described.source;
  const written = cluster.proposed?.written ?? cluster.running?.written ?? cluster;
  const runningIds = new Set(described.nodes.map(({ id }) => id));
  const instances = [
    ...written.instances.filter(({ id, role }) => role !== 'tikv' || runningIds.has(id)),
    ...newMachinesOf(described, [{ component: 'tikv', add }], { usedAddresses: [] }).flatMap((machine) =>
      machine.processes.flatMap((process) => newStore(written, machine, process)),
    ),
  ];
  return describeCluster(withTodaysState({ ...written, instances }, described.source), plan);
}

/** Returns a copy of the process's template on the new machine, or nothing if there is no template. */
function newStore(
  { kubernetes }: Cluster,
  { address }: NewMachine,
  { like, labels }: NewProcess,
): Instance[] {
  if (like === undefined) return [];
  const { host, port } = like;
  // A new machine is not on its template's host or in its rack, unless the order says so.
  const plannedDomains = like.plannedDomains?.filter(({ key }) => host === undefined || key in labels);
  const relabelled = (label: Label): Label => ({ ...label, value: labels[label.key] ?? label.value });
  // A new Pod gets only the requested volume, even if those of today have grown.
  const set = kubernetes?.podSets.find(({ pods, claims }) => claims && pods === like.node);
  const diskBytes = set && componentDisk(set.pods, set.role, set.spec);
  const isSmaller = diskBytes !== undefined && diskBytes.value < (like.resources.diskBytes?.value ?? 0);
  return [
    {
      ...like,
      ...(isSmaller && { resources: { ...like.resources, diskBytes } }),
      id: host === undefined ? address : `${address}:${port?.value}`,
      host: host && { ...host, value: address },
      labels: like.labels.map(relabelled),
      ...(plannedDomains && { plannedDomains: plannedDomains.map(relabelled) }),
    },
  ];
}
