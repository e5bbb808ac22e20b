/** Keeps the nodes that only the dumps know in a proposal, because no edit of the files asks to remove them. */

import { asRunning, isTombstone } from '../../input/cluster/as-running';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { withDumpedMembers } from '../../input/formats/pd/dumped-members';

/**
 * Returns the stores and PD members that the dumps have and the file lacks. Such stores are already among
 * `today.instances`, and `running.unlisted` identifies them.
 */
export function onlyInDumps(today: Cluster): Instance[] {
  const listed = new Set(today.instances);
  return withDumpedMembers(asRunning(today)).instances.filter(
    (instance) => !listed.has(instance) || today.running?.unlisted.has(instance),
  );
}

/** Returns true if a cluster has a node with the id of the instance. */
export function hasNode({ instances }: Cluster, { id }: Instance): boolean {
  return instances.some((instance) => instance.id.toLowerCase() === id.toLowerCase());
}

/** Returns the cluster after the change: the wanted nodes, plus nodes that only a dump has, minus Tombstone stores. */
export function withDriftedNodes(wanted: Cluster, today: Cluster): Cluster {
  const tombstoneIds = new Set(
    today.instances.flatMap((instance) => (isTombstone(today, instance) ? instance.id : [])),
  );
  const staying = onlyInDumps(today).filter((instance) => !hasNode(wanted, instance));
  if (tombstoneIds.size + staying.length === 0) return wanted;
  // Give a node that only a dump has the resources of a wanted node of its role, because a measured disk is not
  // comparable with the disks in the wanted files.
  const withWantedResources = (instance: Instance): Instance => ({
    ...instance,
    resources: wanted.instances.find(({ role }) => role === instance.role)?.resources ?? {},
  });
  return {
    ...wanted,
    instances: [
      ...wanted.instances.filter(({ id }) => !tombstoneIds.has(id)),
      ...staying.map(withWantedResources),
    ],
  };
}
