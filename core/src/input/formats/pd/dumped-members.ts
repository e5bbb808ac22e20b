import type { Cluster } from '../../cluster/cluster';
import { unlistedInstance } from './apply';
import { memberOf } from './match';

/**
 * Replaces the file's PD members with those of the dump. Changes nothing if the two lists have the same length or have
 * no member in common, because they then probably spell the same members differently.
 */
export function withDumpedMembers(cluster: Cluster): Cluster {
  const members = cluster.running?.state.members;
  if (members === undefined) return cluster;
  const listed = cluster.instances.filter(({ role }) => role === 'pd');
  const matched = new Set(listed.flatMap((instance) => memberOf(cluster, instance) ?? []));
  // If `import` wrote the file without seeing PD, the file's members are not real, so no match is expected.
  const isPdUnseen = cluster.shown?.unseen.has('pd') === true;
  if ((matched.size === 0 && !isPdUnseen) || listed.length === members.length) return cluster;
  const confirmedInstances = cluster.instances.filter(
    (instance) => instance.role !== 'pd' || memberOf(cluster, instance),
  );
  const added = members
    .filter((member) => !matched.has(member))
    .map((member) => ({
      ...unlistedInstance('pd', member, cluster, members),
      name: { value: member.name, origin: 'state' as const, at: member.at },
    }));
  return { ...cluster, instances: [...confirmedInstances, ...added] };
}
