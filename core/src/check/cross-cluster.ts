/** Finds clusters of one run that use the same ports or directories on a machine. */

import { append } from '../base/collections/maps';
import type { Finding } from '../base/findings/finding';
import type { Cluster } from '../input/cluster/cluster';
import type { Violation } from '../rules/rule';
import { toFinding } from '../rules/run';
import { crossClusterDirs, crossClusterNesting, crossClusterPorts } from '../rules/tiup/cross-cluster';
import { type ClusterFootprint, clustersSharingMachines, footprintOf } from '../workspace/coexisting';

/**
 * Returns at most one finding for each cluster that clashes with an earlier one. A clash blocks a deployment only if
 * TiUP already manages the other cluster. So the finding is a warning if either file is TiUP's `meta.yaml` of a
 * deployed cluster, and `information` otherwise.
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
 * Returns whether a clash should be reported for `current`. For a scale-out file, the clash must be in the file itself
 * and not in its *base*, the topology that it extends.
 */
function isReportable({ at, args }: Violation, current: ClusterFootprint, other: ClusterFootprint): boolean {
  // A scale-out file without a known base may in fact extend the other cluster. The two would then share their
  // monitoring exporters, so a clash between exporters is ignored.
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
