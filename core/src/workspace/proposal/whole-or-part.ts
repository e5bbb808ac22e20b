/**
 * Decides whether a TiUP file is a whole cluster, or a part that adds nodes to another topology, its *base*. The
 * sections alone do not tell, because a scale-out file may add PD and TiKV, and may repeat the base's settings.
 */

import type { ParsedFile } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import { isCalledScaleOut } from '../../input/formats/tiup/detect';

/**
 * Returns true if the cluster of a file only adds nodes to `base`. That holds if its sections cannot be a cluster, or
 * if the file's name or a comment `# regionwise: base=FILE` says so. Such a file is still a whole cluster if it lists
 * most nodes of the base again.
 */
export function isPart(cluster: Cluster, file: ParsedFile, base?: Cluster): boolean {
  if (cluster.kind !== 'tiup' || cluster.fragment) return cluster.kind === 'tiup-scale-out';
  return isCalledScaleOut(file) && !(base !== undefined && repeats(cluster, base));
}

/** Returns true if two TiUP topologies are versions of one cluster: one of them lists most nodes of the other. */
export function areVersions(one: Cluster, other: Cluster): boolean {
  return one.kubernetes === undefined && (repeats(one, other) || repeats(other, one));
}

function repeats({ instances }: Cluster, base: Cluster): boolean {
  const ids = new Set(instances.map(({ id }) => id));
  return 2 * base.instances.filter(({ id }) => ids.has(id)).length > base.instances.length;
}
