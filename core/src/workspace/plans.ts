/** Attaches plans to the clusters that they describe. */

import type { Finding } from '../base/findings/finding';
import { newFinding } from '../base/findings/finding';
import { nearest } from '../base/findings/nearest';
import { message, tr } from '../base/messages/message';
import { find } from '../base/text/tree/walk';
import type { DimensionName } from '../base/units/dimension';
import {
  type PlannedDisk,
  type PlannedHardware,
  type PlannedHost,
  withPlan,
} from '../input/cluster/apply-plan';
import { withInstances } from '../input/cluster/as-running';
import type { Cluster, Label, StatedDiskSpeed } from '../input/cluster/cluster';
import { isStore } from '../input/cluster/cluster';
import { baseOf, filesOf } from '../input/cluster/described-in';
import { fullLevelName } from '../input/cluster/level-names';
import type { Sourced } from '../input/cluster/source';
import { isStandIn } from '../input/cluster/stand-ins';
import { isRegionKey, withSites } from '../input/formats/operator/domains';
import { planPath } from '../input/formats/plan/edit';
import {
  type Hardware,
  type HostPlan,
  type Plan,
  type PlanDiskEntry,
  type Planned,
  statedSurvival,
} from '../input/formats/plan/plan';
import { speedAlone } from '../input/formats/plan/speed-alone';
import type { Scenario } from '../input/formats/scenario/scenario';
import { unknownRebuiltLevel } from '../input/formats/schema/intended-word';
import { withNodeTypes } from './machine-types/node-types';
import { withVolumeLimits } from './machine-types/volume-limits';
import { sameFolder } from './paths';
import { proposedPlan } from './proposal/proposed-plan';
import { scenarioTargets } from './scenario-targets';

/** A plan with the file that it was read from. */
export interface PlanWithPath {
  readonly path: string;
  readonly plan: Plan;
}

/** A plan, and its cluster with the plan's values applied. */
export interface PlannedCluster {
  readonly cluster: Cluster;
  readonly plan: Plan | undefined;
}

export interface PlannedClusters {
  readonly clusters: readonly Cluster[];
  /** The plan of each cluster that has one. */
  readonly plans: ReadonlyMap<Cluster, Plan>;
  readonly findings: readonly Finding[];
}

const messages = {
  unusedSites: tr(
    '`sites` places no node here. It applies to Pods that a manifest spreads by zone with maxSkew 1 without naming the zones. PD’s location labels must include the zone.',
  ),
  unknownHost: tr('{topology} has no instance on {host}.'),
  nearHost: tr('{topology} has no instance on {host}; did you mean {near}?'),
  rename: tr('Change {host} to {near}'),
};

export { planPath };

/** Returns the path of an overlay's plan file if that is its base's. */
export function borrowedPlanPath({ cluster, plan }: PlannedCluster): string | undefined {
  const isBorrowed = cluster.overlay && plan && !plan.hasNoFile && !sameFolder(plan.path, cluster.path);
  return isBorrowed ? plan.path : undefined;
}

/**
 * Applies each plan to its cluster. Reports a host in the plan if it runs no instance, even after the scale-out files
 * and scenarios.
 */
export function applyPlans(
  clusters: readonly Cluster[],
  plans: readonly PlanWithPath[],
  scenarios: readonly Scenario[],
): PlannedClusters {
  const planByCluster = new Map<Cluster, Plan>();
  const planByPath = new Map(plans.map(({ path, plan }) => [path.toLowerCase(), plan]));
  const planOf = (cluster: Cluster, seen: readonly Cluster[] = []): Plan | undefined => {
    // An overlay without a plan file has that of its base.
    const [own] = [...filesOf(cluster), ...(cluster.overlay?.bases ?? [])].flatMap(
      (path) => planByPath.get(planPath(path).toLowerCase()) ?? [],
    );
    const base = seen.includes(cluster) ? undefined : baseOf(cluster, clusters);
    return base === undefined ? own : proposedPlan(planOf(base, [...seen, cluster]), own, cluster);
  };
  const plannedClusters = clusters.map((cluster) => {
    const plan = planOf(cluster);
    if (plan === undefined) return withMachineTypes(cluster);
    const plannedCluster = withPlanApplied(cluster, plan);
    planByCluster.set(plannedCluster, withFullLevel(plan, cluster));
    return plannedCluster;
  });
  const findings = plans.flatMap(({ plan }) => {
    const clustersOfPlan = plannedClusters.filter(
      (cluster) => planByCluster.get(cluster)?.path === plan.path,
    );
    if (clustersOfPlan.length === 0) return [];
    return [
      ...unknownHosts(plan, [...clustersOfPlan, ...laterStates(clustersOfPlan, plannedClusters, scenarios)]),
      ...unusedSitesFindings(plan, clustersOfPlan),
    ];
  });
  return { clusters: plannedClusters, plans: planByCluster, findings };
}

/** Returns the later states of these clusters, from scale-out files and scenarios. The plan also covers their machines. */
function laterStates(
  clustersOfPlan: readonly Cluster[],
  allClusters: readonly Cluster[],
  scenarios: readonly Scenario[],
): Cluster[] {
  const paths = new Set(clustersOfPlan.map(({ path }) => path));
  return [
    ...allClusters.filter(({ base }) => base !== undefined && paths.has(base)),
    ...scenarioTargets(scenarios, allClusters).flatMap(({ base, target }) =>
      clustersOfPlan.includes(base) ? [target] : [],
    ),
  ];
}

/** Returns the cluster with the version, the hardware and the locations of a plan. */
export function withPlanApplied(cluster: Cluster, plan: Plan): Cluster {
  const instances = cluster.instances.map((instance) => {
    // A store's labels are only those that PD sees, so its location from the plan is kept apart. A Pod has no host, so
    // the plan lists it by name.
    const takesPlannedDomains = isStore(instance) || instance.host === undefined;
    const host = takesPlannedDomains ? plan.hosts.get(instance.host?.value ?? instance.id) : undefined;
    return host === undefined ? instance : { ...instance, plannedDomains: labelsOf(host) };
  });
  const located = withSites(withInstances(cluster, instances), plan.sites);
  return withMachineTypes(withPlan(located, hardwareOf(withFullLevel(plan, cluster))));
}

/** Returns the cluster with the types of its Kubernetes Nodes, and with the limits of all types on the volumes. */
export function withMachineTypes(cluster: Cluster): Cluster {
  return withVolumeLimits(withNodeTypes(cluster));
}

/**
 * Expands the levels of the plan's objectives to the cluster's full label names. For example, `zone` may become
 * `topology.kubernetes.io/zone`. It also raises `survive` to `rebuild`, because only the cluster orders its levels.
 */
export function withFullLevel(plan: Plan, cluster: Cluster): Plan {
  const labels = cluster.replication.locationLabels.value;
  let { objectives } = plan;
  for (const key of ['survive', 'rebuild'] as const) {
    const level = objectives[key];
    const value = level && fullLevelName(level.value, labels);
    if (level && value !== level.value) objectives = { ...objectives, [key]: { ...level, value } };
  }
  const survive = statedSurvival({ ...plan, objectives }, labels);
  // A level that the cluster lacks is an error, and must not hide the one to survive.
  if (survive && survive !== objectives.survive && !unknownRebuiltLevel(survive, cluster))
    objectives = { ...objectives, survive };
  return objectives === plan.objectives ? plan : { ...plan, objectives };
}

/** Reports the plan's `sites` (the zones of the Kubernetes Nodes) if no Pod gets a label from them. */
function unusedSitesFindings({ root, path }: Plan, clustersOfPlan: readonly Cluster[]): Finding[] {
  const at = find(root, 'sites')?.key;
  // A label comes from `sites` if its value is written in the plan. A region label always counts as coming from
  // `sites`: a manifest may name the zones, but only the plan knows their regions.
  const isFromSite = ({ key, where, valueAt }: Label) =>
    where === 'scheduling' && (valueAt.block.path === path || isRegionKey(key));
  const isUsed = clustersOfPlan.some(
    ({ instances, kubernetes }) =>
      // The output of kubectl replaces `sites`, which still serves the runs without it.
      kubernetes?.listedPods || instances.some(({ labels }) => labels.some(isFromSite)),
  );
  if (at === undefined || isUsed) return [];
  return [newFinding('plan/idle-key', 'information', at, messages.unusedSites)];
}

function unknownHosts(plan: Plan, clustersOfPlan: readonly Cluster[]): Finding[] {
  const hosts = new Set(
    clustersOfPlan.flatMap(({ instances }) => instances.flatMap(({ host }) => host?.value ?? [])),
  );
  const topology =
    (clustersOfPlan.find(({ base }) => base === undefined) ?? clustersOfPlan[0])?.path.split('/').at(-1) ??
    '';
  return [...plan.hosts].flatMap(([host, { key }]): Finding[] => {
    if (hosts.has(host) || hosts.size === 0) return [];
    // Stand-ins look alike, but are different machines. `tiup/stand-in-left` finds the address of this one.
    const nearestHost = isStandIn(host) ? undefined : nearest(host, [...hosts]);
    const template = nearestHost === undefined ? messages.unknownHost : messages.nearHost;
    const fix = {
      title: message(messages.rename, { host, near: nearestHost ?? '' }),
      safe: false,
      edits: [{ at: key, newText: nearestHost ?? '' }],
    };
    const args = { topology, host, near: nearestHost ?? '' };
    return [
      newFinding('plan/unknown-host', 'error', key, template, {
        args,
        fixes: nearestHost === undefined ? [] : [fix],
      }),
    ];
  });
}

/** Converts the plan's hardware to the types of the cluster model. */
function hardwareOf(plan: Plan): PlannedHardware {
  const { version, objectives } = plan;
  const defaultHardware = plan.hardware.get('default');
  const roles = [...plan.hardware].filter(([role]) => role !== 'default');
  return {
    ...(version === undefined ? {} : { version }),
    ...(objectives.survive === undefined ? {} : { survive: objectives.survive }),
    hosts: new Map([...plan.hosts].map(([address, host]) => [address, plannedHost(host, labelsOf(host))])),
    byRole: new Map(roles.map(([role, hardware]) => [role, plannedHost(hardware, [])])),
    ...(defaultHardware === undefined ? {} : { otherHosts: plannedHost(defaultHardware, []) }),
  };
}

function labelsOf({ labels }: HostPlan): PlannedHost['labels'] {
  return labels.map((label) => ({ ...label, notString: false, where: 'plan' }));
}

function plannedHost(hardware: Hardware, labels: PlannedHost['labels']): PlannedHost {
  const { type, unknownType, cpu, memory, disks, numa } = hardware;
  // An item of `disks` may state only a speed, without a size or a path.
  const speed = speedAlone(hardware);
  return {
    labels,
    ...(type && { machineType: type }),
    ...(unknownType && { unknownType }),
    ...(cpu === undefined ? {} : { cpuCores: middle(cpu) }),
    ...(memory === undefined ? {} : { memoryBytes: middle(memory) }),
    ...(numa === undefined ? {} : { numaNodes: numa }),
    disks: disks.flatMap(plannedDisk),
    ...(speed && { diskSpeed: speedOf(speed) }),
  };
}

function plannedDisk(disk: PlanDiskEntry): PlannedDisk[] {
  const { path, size } = disk;
  if (size === undefined) return [];
  return [{ ...(path && { path: path.value }), sizeBytes: middle(size), ...speedOf(disk) }];
}

function speedOf({ iops, bandwidth }: PlanDiskEntry): StatedDiskSpeed {
  return { ...(iops && { iops: middle(iops) }), ...(bandwidth && { bytesPerSecond: middle(bandwidth) }) };
}

/** Returns the middle of a planned interval. The cluster model uses one value, while sizing uses the whole interval. */
function middle<D extends DimensionName>(planned: Planned<D>): Sourced<number> {
  return { ...planned, value: planned.value.mid };
}
