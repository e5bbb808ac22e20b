/** PD's majority is one of the members that it has, whatever the file lists. */
import type { Cluster } from '../../input/cluster/cluster';
import { unlistedInstance } from '../../input/formats/pd/apply';
import { memberOf } from '../../input/formats/pd/match';

/**
 * The cluster with the PD members of its dump. The file's stay if the dump has as many, or none of them: then the two
 * more likely spell the same members differently.
 */
export function withDumpedMembers(cluster: Cluster): Cluster {
  const members = cluster.running?.state.members;
  if (members === undefined || cluster.kind === 'tiup-scale-out') return cluster;
  const listed = cluster.instances.filter(({ role }) => role === 'pd');
  const matched = new Set(listed.flatMap((instance) => memberOf(cluster, instance) ?? []));
  if (matched.size === 0 || listed.length === members.length) return cluster;
  const kept = cluster.instances.filter((instance) => instance.role !== 'pd' || memberOf(cluster, instance));
  const added = members
    .filter((member) => !matched.has(member))
    .map((member) => ({
      ...unlistedInstance('pd', member, cluster),
      name: { value: member.name, origin: 'state' as const, at: member.at },
    }));
  return { ...cluster, instances: [...kept, ...added] };
}
