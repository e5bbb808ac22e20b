/**
 * Decides which hardware is assumed where no file states it, and describes the cluster as if its plan stated that.
 * Memory is never assumed, because a large cache would then look like a shortage.
 */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { advisedShapes } from '../../../base/facts/hardware';
import { parseFile } from '../../../base/text/parse';
import { type Instance, isStore } from '../../../input/cluster/cluster';
import { planPath } from '../../../input/formats/plan/edit';
import type { Hardware, Plan } from '../../../input/formats/plan/plan';
import { readPlan } from '../../../input/formats/plan/read';
import { isOnOneMachine } from '../../../input/formats/plan/trial-cluster';
import { type Description, describeCluster } from '../../../model/description/describe';
import { instancesOf, machineOf } from '../../../model/sizing/components';
import { assumedCores, corePools, numaPartOf } from '../../../model/sizing/core-pools';
import { diskBytesReader } from '../../../model/sizing/disk-parts';
import { familiesOf } from '../../../model/sizing/families';
import type { Subject } from '../../../model/sizing/subject';
import { withPlanApplied } from '../../../workspace/plans';

/** One key of a plan with its assumed value, and the nodes that lack that fact. */
export interface AssumedValue {
  readonly path: readonly [section: 'hardware' | 'hosts', name: string, resource: 'cpu' | 'disk'];
  readonly value: number | string;
  readonly nodes: readonly Instance[];
}

/** Returns the TiKV and TiDB nodes of which neither the cores nor their measured use are known. */
export function nodesWithoutCores({ cluster, plan }: Subject): Instance[] {
  return (['tidb', 'tikv'] as const).flatMap((role) =>
    plan?.observed[`${role}Cpu`]
      ? []
      : instancesOf(cluster, role).filter((node) => corePools(node).length === 0),
  );
}

/** Returns the stores of a component whose disk no file gives. */
export function storesWithoutDisk({ cluster }: Subject, component: 'tikv' | 'tiflash'): Instance[] {
  const diskOf = diskBytesReader(cluster);
  return instancesOf(cluster, component).filter((store) => diskOf(store) === undefined);
}

/** Assumes that a machine or Pod has the recommended cores for each of its TiKV and TiDB. */
export function assumedCpu(subject: Subject): AssumedValue[] {
  return assumedValues(subject, 'cpu', nodesWithoutCores(subject), (processes) => {
    // The plan may state the machine's cores for only one of its roles.
    const stated = processes.find(({ resources }) => resources.machineCores)?.resources.machineCores;
    const servers = processes.filter(({ role }) => role === 'tikv' || role === 'tidb');
    const coresFor = (some: readonly Instance[]) =>
      sum(some.map(({ resources }) => Math.max(assumedCores, resources.cpuCores?.value ?? 0)));
    // Processes with a `numa_node` run on a part of the machine, so that part must have their cores.
    const forPinned = [...groupBy(servers, (one) => numaPartOf(one).nodes).values()].map(
      (pinned) => coresFor(pinned) / (numaPartOf(pinned[0]).share || 1),
    );
    return stated?.value ?? Math.max(coresFor(servers), ...forPinned);
  });
}

/** Assumes the recommended disk for each store of a component. A plan's disk is divided among all stores of a machine. */
export function assumedDisks(subject: Subject, component: 'tikv' | 'tiflash'): AssumedValue[] {
  const { diskBytes } = advisedShapes.physical[component];
  return assumedValues(subject, 'disk', storesWithoutDisk(subject, component), (processes) => {
    // A part of the assumed disk must not lower the stated capacity of another store on the machine.
    const wouldShrink = processes.some(
      ({ role, resources }) => role === component && (resources.diskBytes?.value ?? 0) > diskBytes,
    );
    return wouldShrink ? undefined : `${(processes.filter(isStore).length * diskBytes) / 1e12} TB`;
  });
}

/** Returns one key for a role if all its nodes lack the same value, and otherwise one key for each machine. */
function assumedValues(
  { cluster }: Subject,
  resource: 'cpu' | 'disk',
  lacking: readonly Instance[],
  valueFor: (processes: readonly Instance[]) => AssumedValue['value'] | undefined,
): AssumedValue[] {
  // A single machine is usually a laptop, of which the recommended hardware says nothing.
  if (lacking.length === 0 || isOnOneMachine(cluster)) return [];
  // A node of TiUP without a host is an error, and has no machine to make assumptions about.
  if (cluster.kubernetes === undefined && lacking.some(({ host }) => !host?.value)) return [];
  const machines = groupBy(cluster.instances, machineOf);
  const valueAt = (node: Instance) => valueFor(machines.get(machineOf(node)) ?? [node]);
  const byRole = [...groupBy(lacking, ({ role }) => role)];
  const isUniform = byRole.every(
    ([role, nodes]) =>
      nodes.length === cluster.instances.filter((node) => node.role === role).length &&
      new Set(nodes.map(valueAt)).size === 1,
  );
  return (isUniform ? byRole : [...groupBy(lacking, machineOf)]).flatMap(([name, nodes]): AssumedValue[] => {
    const value = valueAt(nodes[0]);
    return value === undefined
      ? []
      : [{ path: [isUniform ? 'hardware' : 'hosts', name, resource], value, nodes }];
  });
}

/** Describes the cluster with a plan that also states these values. `tables`, in the plan's syntax, replace the workload. */
export function withAssumed(
  described: Description,
  values: readonly AssumedValue[],
  tables?: readonly object[],
): Description {
  const { cluster, plan: stated } = described.source;
  if (stated !== undefined && values.length === 0 && tables === undefined) return described;
  // The plan's disks decide the unit in which sizes are printed, and an assumed disk must not change that unit.
  const isBinary = familiesOf(cluster, stated).disk === 'binary';
  const written = ({ path, value }: AssumedValue) =>
    path[2] === 'disk' && isBinary ? `${(Number.parseFloat(String(value)) * 1e12) / 2 ** 30} GiB` : value;
  const sectionOf = (section: AssumedValue['path'][0]) => {
    const byName = groupBy(
      values.filter(({ path }) => path[0] === section),
      ({ path }) => path[1],
    );
    return Object.fromEntries(
      [...byName].map(([name, own]) => [
        name,
        Object.fromEntries(own.map((one) => [one.path[2], written(one)])),
      ]),
    );
  };
  const keys = { hardware: sectionOf('hardware'), hosts: sectionOf('hosts'), workload: { tables } };
  const text = Object.entries(keys).map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`);
  const { plan: added } = readPlan(parseFile(planPath(cluster.path), text.join('')));
  const plan: Plan =
    stated === undefined
      ? added
      : {
          ...stated,
          hardware: merged(stated.hardware, added.hardware),
          hosts: merged(stated.hosts, added.hosts),
          ...(tables && { workload: added.workload }),
        };
  return describeCluster(withPlanApplied(cluster, plan), plan);
}

function merged<Machine extends Hardware>(
  stated: ReadonlyMap<string, Machine>,
  added: ReadonlyMap<string, Machine>,
): Map<string, Machine> {
  const all = new Map(stated);
  for (const [name, machine] of added) {
    const own = stated.get(name);
    all.set(name, { ...machine, ...own, disks: [...(own?.disks ?? []), ...machine.disks] });
  }
  return all;
}
