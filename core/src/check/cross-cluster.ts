/**
 * Finds clusters of one run that use the same ports or directories on a machine. A `ClusterFootprint` is a cluster
 * with the sets of its machines and instances. The base of a scale-out file is the topology that the file extends.
 */

import { append } from '../base/collections/maps';
import type { Finding } from '../base/findings/finding';
import type { Cluster } from '../input/cluster/cluster';
import type { Violation } from '../rules/rule';
import { toFinding } from '../rules/run';
import { crossClusterDirs, crossClusterNesting, crossClusterPorts } from '../rules/tiup/cross-cluster';
import { type ClusterFootprint, clustersSharingMachines, footprintOf } from '../workspace/coexisting';

/**
 * Returns at most one finding for each cluster that clashes with an earlier one. TiUP refuses a deployment only if it
 * already manages the other cluster. If one of the two files is TiUP's own `meta.yaml`, that is certain, and the
 * finding is a warning. Otherwise its severity is `information`.
 */
export function crossClusterFindings(clusters: readonly Cluster[]): Finding[] {
  const tiupClusters = clusters.filter(
    ({ kind, fragment }) =>
      kind === 'tiup-scale-out' || ((kind === 'tiup' || kind === 'tiup-meta') && !fragment),
  );
  if (tiupClusters.length < 2) return [];
  const footprints = tiupClusters.map((cluster) => footprintOf(cluster));
  const clustersByMachine = new Map<string, ClusterFootprint[]>();
  const findings: Finding[] = [];
  for (const current of footprints) {
    const finding = firstClash(current, clustersSharingMachines(current, clustersByMachine));
    if (finding !== undefined) findings.push(finding);
    for (const machine of current.machines) append(clustersByMachine, machine, current);
  }
  return findings;
}

function firstClash(current: ClusterFootprint, others: Iterable<ClusterFootprint>): Finding | undefined {
  for (const other of others) {
    const name = other.cluster.name;
    const isDeployed = current.cluster.kind === 'tiup-meta' || other.cluster.kind === 'tiup-meta';
    const severity = isDeployed ? 'warning' : 'information';
    for (const findClashes of checksOf(current, other)) {
      for (const violation of findClashes(current.topology, other.topology, name)) {
        if (isReportable(violation, current, other))
          return toFinding({ code: 'tiup/cross-cluster-conflict', severity }, violation);
      }
    }
  }
  return undefined;
}

/**
 * Returns whether a clash should be reported for `current`. It must lie in that cluster's own file, and not in its
 * base. A clash of the monitoring exporters (section `monitored`) does not count for a scale-out file without a base,
 * because that file may extend the other cluster, and then both share the exporters.
 */
function isReportable({ at, args }: Violation, current: ClusterFootprint, other: ClusterFootprint): boolean {
  const isExporterClash = args?.section === 'monitored';
  return at.block.path === current.cluster.path && !(isExporterClash && involvesFragment(current, other));
}

/** Returns the checks for a pair. A scale-out file without a base has unknown directories, so only ports count. */
function checksOf(current: ClusterFootprint, other: ClusterFootprint): readonly (typeof crossClusterPorts)[] {
  return involvesFragment(current, other)
    ? [crossClusterPorts]
    : [crossClusterPorts, crossClusterDirs, crossClusterNesting];
}

/**
 * Returns whether either cluster is a scale-out file without a base. Such files are the only fragments compared here.
 */
function involvesFragment(current: ClusterFootprint, other: ClusterFootprint): boolean {
  return current.cluster.fragment || other.cluster.fragment;
}
