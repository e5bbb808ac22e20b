/** Finds clusters of one run that use the same ports or directories on a machine. */

import { append } from '../base/collections/maps';
import type { Finding } from '../base/findings/finding';
import type { Cluster } from '../input/cluster/cluster';
import type { Violation } from '../rules/rule';
import { toFinding } from '../rules/run';
import { crossClusterDirs, crossClusterNesting, crossClusterPorts } from '../rules/tiup/cross-cluster';
import { clustersSharingMachines, type Known, knownOf } from '../workspace/coexisting';

/**
 * Returns at most one finding for each cluster that clashes with an earlier one. TiUP refuses a deployment only if it
 * manages the other cluster. A `meta.yaml` proves that and gives a warning; two topologies give an information.
 */
export function crossClusterFindings(clusters: readonly Cluster[]): Finding[] {
  const whole = clusters.filter(
    ({ kind, fragment }) =>
      kind === 'tiup-scale-out' || ((kind === 'tiup' || kind === 'tiup-meta') && !fragment),
  );
  if (whole.length < 2) return [];
  const known = whole.map((cluster) => knownOf(cluster));
  const onMachine = new Map<string, Known[]>();
  const findings: Finding[] = [];
  for (const one of known) {
    const found = firstClash(one, clustersSharingMachines(one, onMachine));
    if (found !== undefined) findings.push(found);
    for (const machine of one.machines) append(onMachine, machine, one);
  }
  return findings;
}

function firstClash(one: Known, others: Iterable<Known>): Finding | undefined {
  for (const other of others) {
    const name = other.cluster.name;
    const isDeployed = one.cluster.kind === 'tiup-meta' || other.cluster.kind === 'tiup-meta';
    const severity = isDeployed ? 'warning' : 'information';
    for (const clashes of checksOf(one, other)) {
      for (const refusal of clashes(one.topology, other.topology, name)) {
        if (isOwn(refusal, one, other))
          return toFinding({ code: 'tiup/cross-cluster-conflict', severity }, refusal);
      }
    }
  }
  return undefined;
}

/**
 * Returns whether the clash is reported in this cluster's file. A clash of a scale-out file's base is reported in the base. A
 * scale-out file without a base may extend the other cluster, and then both share the exporters of a machine.
 */
function isOwn({ at, args }: Violation, one: Known, other: Known): boolean {
  const ofMachine = args?.section === 'monitored';
  return at.block.path === one.cluster.path && !(ofMachine && isLone(one, other));
}

/** Returns the checks for a pair. A scale-out file without a base has unknown directories, so only ports count. */
function checksOf(one: Known, other: Known): readonly (typeof crossClusterPorts)[] {
  return isLone(one, other)
    ? [crossClusterPorts]
    : [crossClusterPorts, crossClusterDirs, crossClusterNesting];
}

function isLone(one: Known, other: Known): boolean {
  return one.cluster.fragment || other.cluster.fragment;
}
