/** Attaches plans to the clusters that they describe. */

import type { Finding } from '../base/findings/finding';
import { newFinding } from '../base/findings/finding';
import { nearest } from '../base/findings/nearest';
import { message, tr, withParts } from '../base/messages/message';
import { find } from '../base/text/tree/walk';
import type { DimensionName } from '../base/units/dimension';
import {
  type DiskSpeed,
  type PlannedDisk,
  type PlannedHardware,
  type PlannedHost,
  withPlan,
} from '../input/cluster/apply-plan';
import type { Cluster, Label } from '../input/cluster/cluster';
import { filesOf } from '../input/cluster/described-in';
import { fullLevelName } from '../input/cluster/level-names';
import type { Sourced } from '../input/cluster/source';
import { isRegionKey, withSites } from '../input/formats/operator/domains';
import { planPath } from '../input/formats/plan/edit';
import {
  type Disk,
  type Hardware,
  type HostPlan,
  type Plan,
  type Planned,
  speedAlone,
} from '../input/formats/plan/plan';
import type { Scenario } from '../input/formats/scenario/scenario';
import { scenarioTargets } from './scenario-targets';

/** A plan with the file that it was read from. */
export interface PlanAtHand {
  readonly path: string;
  readonly plan: Plan;
}

export interface PlannedClusters {
  readonly clusters: readonly Cluster[];
  /** The plan of each cluster that has one. */
  readonly plans: ReadonlyMap<Cluster, Plan>;
  readonly findings: readonly Finding[];
}

const messages = {
  idleSites: tr(
    '`sites` places no node here. It applies to Pods that a manifest spreads by zone with maxSkew 1 without naming the zones. PD’s location labels must include the zone.',
  ),
  unknownHost: tr('{topology} has no instance on {host}{near}.'),
  near: tr('; did you mean {near}?'),
  rename: tr('Change {host} to {near}'),
};

export { planPath };

/** Applies each plan to its cluster, and reports planned hosts that no topology has, counting those that scenarios add. */
export function applyPlans(
  clusters: readonly Cluster[],
  plans: readonly PlanAtHand[],
  scenarios: readonly Scenario[],
): PlannedClusters {
  const found = new Map<Cluster, Plan>();
  const byPath = new Map(plans.map(({ path, plan }) => [path.toLowerCase(), plan]));
  const planned = clusters.map((cluster) => {
    const [plan] = filesOf(cluster).flatMap((path) => byPath.get(planPath(path).toLowerCase()) ?? []);
    if (plan === undefined) {
      // A scale-out file takes only the hardware from its base's plan, whose observations were made with fewer
      // stores.
      const ofBase =
        cluster.kind === 'tiup-scale-out'
          ? byPath.get(planPath(cluster.root?.block.path ?? '').toLowerCase())
          : undefined;
      return ofBase === undefined ? cluster : plannedBy(cluster, ofBase);
    }
    const made = plannedBy(cluster, plan);
    found.set(made, withFullLevel(plan, cluster));
    return made;
  });
  const findings = plans.flatMap(({ plan }) => {
    const users = planned.filter((cluster) => found.get(cluster)?.path === plan.path);
    if (users.length === 0) return [];
    return [
      ...unknownHosts(plan, [...users, ...laterStates(users, planned, scenarios)]),
      ...idleSites(plan, users),
    ];
  });
  return { clusters: planned, plans: found, findings };
}

/** Returns the later states of these clusters, from scale-out files and scenarios. The plan also covers their machines. */
function laterStates(
  users: readonly Cluster[],
  all: readonly Cluster[],
  scenarios: readonly Scenario[],
): Cluster[] {
  const paths = new Set(users.map(({ path }) => path));
  return [
    ...all.filter(({ kind, root }) => kind === 'tiup-scale-out' && paths.has(root?.block.path ?? '')),
    ...scenarioTargets(scenarios, all).flatMap(({ base, target }) => (users.includes(base) ? [target] : [])),
  ];
}

/** Returns the cluster with the version, the hardware and the locations of a plan. */
export function plannedBy(cluster: Cluster, plan: Plan): Cluster {
  const instances = cluster.instances.map((instance) => {
    // The plan lists a Pod under its name.
    const isPlaced = instance.role === 'tiflash' || instance.host === undefined;
    const host = isPlaced ? plan.hosts.get(instance.host?.value ?? instance.id) : undefined;
    return host === undefined ? instance : { ...instance, plannedDomains: labelsOf(host) };
  });
  return withPlan(withSites({ ...cluster, instances }, plan.sites), hardwareOf(withFullLevel(plan, cluster)));
}

/** Returns the plan with `objectives.survive` spelled as the cluster spells that level. */
function withFullLevel(plan: Plan, { replication }: Cluster): Plan {
  const { survive } = plan.objectives;
  if (survive === undefined) return plan;
  const value = fullLevelName(survive.value, replication.locationLabels.value);
  if (value === survive.value) return plan;
  return { ...plan, objectives: { ...plan.objectives, survive: { ...survive, value } } };
}

function idleSites({ root, path }: Plan, users: readonly Cluster[]): Finding[] {
  const at = find(root, 'sites')?.key;
  // A manifest may name the zones, but only the plan knows their regions.
  const isFromSite = ({ key, where, valueAt }: Label) =>
    where === 'scheduling' && (valueAt.block.path === path || isRegionKey(key));
  const isUsed = users.some(({ instances }) => instances.some(({ labels }) => labels.some(isFromSite)));
  if (at === undefined || isUsed) return [];
  return [newFinding('plan/idle-key', 'information', at, messages.idleSites)];
}

function unknownHosts(plan: Plan, users: readonly Cluster[]): Finding[] {
  const hosts = new Set(users.flatMap(({ instances }) => instances.flatMap(({ host }) => host?.value ?? [])));
  const topology = users[0]?.path.split('/').at(-1) ?? '';
  return [...plan.hosts].flatMap(([host, { key }]): Finding[] => {
    if (hosts.has(host) || hosts.size === 0) return [];
    const near = nearest(host, [...hosts]);
    const template = withParts(messages.unknownHost, { near: near === undefined ? '' : messages.near });
    const fix = {
      title: message(messages.rename, { host, near: near ?? '' }),
      safe: false,
      edits: [{ at: key, newText: near ?? '' }],
    };
    const args = { topology, host, near: near ?? '' };
    return [
      newFinding('plan/unknown-host', 'error', key, template, {
        args,
        fixes: near === undefined ? [] : [fix],
      }),
    ];
  });
}

/** Converts the plan's hardware to the types of the cluster model. */
function hardwareOf(plan: Plan): PlannedHardware {
  const { version, workload, objectives } = plan;
  const other = plan.hardware.get('default');
  const roles = [...plan.hardware].filter(([role]) => role !== 'default');
  return {
    ...(version === undefined ? {} : { version }),
    ...(objectives.survive === undefined ? {} : { survive: objectives.survive }),
    ...(workload.replicaRead === undefined ? {} : { replicaRead: workload.replicaRead }),
    hosts: new Map([...plan.hosts].map(([address, host]) => [address, plannedHost(host, labelsOf(host))])),
    byRole: new Map(roles.map(([role, hardware]) => [role, plannedHost(hardware, [])])),
    ...(other === undefined ? {} : { otherHosts: plannedHost(other, []) }),
  };
}

function labelsOf({ labels }: HostPlan): PlannedHost['labels'] {
  return labels.map((label) => ({ ...label, notString: false, where: 'plan' }));
}

function plannedHost(hardware: Hardware, labels: PlannedHost['labels']): PlannedHost {
  const { cpu, memory, disks, numa } = hardware;
  const speed = speedAlone(hardware);
  return {
    labels,
    ...(cpu === undefined ? {} : { cpuCores: middle(cpu) }),
    ...(memory === undefined ? {} : { memoryBytes: middle(memory) }),
    ...(numa === undefined ? {} : { numaNodes: numa }),
    disks: disks.flatMap(plannedDisk),
    ...(speed && { diskSpeed: speedOf(speed) }),
  };
}

function plannedDisk(disk: Disk): PlannedDisk[] {
  const { path, size } = disk;
  if (size === undefined) return [];
  return [{ ...(path && { path: path.value }), sizeBytes: middle(size), ...speedOf(disk) }];
}

function speedOf({ iops, bandwidth }: Disk): DiskSpeed {
  return { ...(iops && { iops: middle(iops) }), ...(bandwidth && { bytesPerSecond: middle(bandwidth) }) };
}

/** Returns the middle of a planned interval. The cluster model uses one value, while sizing uses the whole interval. */
function middle<D extends DimensionName>(planned: Planned<D>): Sourced<number> {
  return { ...planned, value: planned.value.mid };
}
