/**
 * Builds the fleet: the machines of a cluster as the capacity judge sees them. Equal machines in the same location
 * form one group, so that judging a thousand stores costs little more than judging ten.
 */

import { cached, groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { isExclusiveLabel } from '../../engines/placement/label-constraint';
import type { StoreLabel } from '../../engines/placement/model/store';
import { labelValueIn } from '../../engines/placement/store/label';
import { isMachineLevel, rankOf } from '../../input/cluster/level-names';
import type { HostPlan } from '../../input/formats/plan/plan';
import type { Description } from '../description/describe';
import type { Node } from '../description/nodes';
import { storesOnSameDisk } from '../description/stores';
import type { CopyRule } from '../mean-shares/copy-rule';
import { uniqueLabelValue } from '../mean-shares/unique-label';
import type { Component } from '../results/size-result';
import { roleOf, workloadComponentOf } from '../sizing/components';
import { statedFillOf } from '../sizing/measured/stated-fill';
import { copyRulesOf, rulesFor } from './copy-rules';
import { type NodeWithHardware, poolsOf, type ResourcePool } from './pools';
import { type Tolerance, toleranceOf } from './tolerance';

/** Label values by key, coarse to fine. Keys are in lower case. */
export type Labels = ReadonlyMap<string, string>;

export interface FleetProcess {
  /** The index of the process on its machine. */
  readonly index: number;
  readonly component: Component;
  /** The store's labels, reduced to the location labels and those that the rules use. */
  readonly labels: Labels;
  /** The rules that may put copies on this process, as indexes into `Fleet.rules`. */
  readonly rules: readonly number[];
  /**
   * The store's weight when data is divided by disk size: its disk in bytes, less what colocated processes use. A
   * typical size stands in for an unknown one.
   */
  readonly diskWeight: number;
}

/** Equal machines in the same location. `processes` and `pools` describe one of them. */
export interface FleetGroup {
  /** The number of machines. */
  readonly count: number;
  /** A key that is equal for machines with the same processes, hardware and rules, in any location. */
  readonly kind: string;
  readonly processes: readonly FleetProcess[];
  /** The resources of a machine, such as its cores and disks, each with the processes that share it. */
  readonly pools: readonly ResourcePool[];
  /** True if the plan gives the hardware of these machines under `hosts`, instead of for the component. */
  readonly hasOwnHardware?: boolean;
  /** The location of the machines, as far as it is known. */
  readonly location: Labels;
  /** The groups that `coarsenedFleet` merged into this one. Their locations have one more level. */
  readonly merged?: readonly FleetGroup[];
  /** The nodes of each machine, by process index. Empty for machines that are still to be bought. */
  readonly machines: readonly (readonly Node[])[];
}

/** One store of a group of equal machines. It stands for the same store on each machine of the group. */
export interface StoreOfGroup {
  readonly group: FleetGroup;
  readonly process: FleetProcess;
}

/**
 * One store, repeated on every machine of a group of equal machines. `held` is its data, as a fraction of one full
 * copy.
 */
export interface StoreWithCopies extends StoreOfGroup {
  readonly held: number;
}

export interface Fleet {
  readonly groups: readonly FleetGroup[];
  readonly rules: readonly CopyRule[];
  /** The failure that the plan requires the cluster to survive. */
  readonly tolerance: Tolerance;
}

/** Returns the fleet of a described cluster. The order of the groups does not depend on the order in the file. */
export const fleetOf = remembered(
  (described: Description): Fleet => fleetFor(described, toleranceOf(described)),
);

/** Works like `fleetOf`, for other failures than those of the plan. */
export function fleetFor(described: Description, tolerance: Tolerance): Fleet {
  const rules = copyRulesOf(described);
  const uniqueLowerCase = (keys: readonly string[]) => [...new Set(keys.map((key) => key.toLowerCase()))];
  const constraintKeys = uniqueLowerCase(
    rules.flatMap(({ labelConstraints }) => labelConstraints.map(({ key }) => key)),
  );
  const levels = uniqueLowerCase([
    ...described.levels,
    ...rules.flatMap(({ locationLabels }) => locationLabels),
  ]);
  const locationKeys = uniqueLowerCase([...tolerance.keys, ...levels]);
  const labelKeys = uniqueLowerCase([...levels, ...constraintKeys]);
  const members = membersOf(described);
  const labelValueOf = labelReader(members, levels, constraintKeys);
  const labelsOf = (keys: readonly string[], member: Member, isLocation: boolean) => {
    const labels = new Map<string, string>();
    for (const key of keys) {
      const value = labelValueOf(member, key, isLocation);
      // Stop a location before the label that names a single machine, so that several machines can share the
      // location.
      if (value === uniqueLabelValue && isLocation) break;
      if (value !== '') labels.set(key, value);
    }
    return labels;
  };
  const machines = [...groupBy(members, ({ node }) => node.machine).values()];
  // Machines form one group if their nodes agree in hardware, location and labels.
  const machinesByKey = groupBy(machines, (machineMembers) =>
    machineMembers
      .map(
        (member) =>
          `${member.signature} ${locationKeys.map((key) => labelValueOf(member, key, true))} ${labelKeys.map((key) => labelValueOf(member, key, false))}`,
      )
      .join(),
  );
  const kindIds = new Map<string, string>();
  const { shapes: typicalHardware, plan } = described.demand.subject;
  const typicalDiskOf = (component: Component) =>
    (component === 'tikv' && statedFillOf(described.demand.subject)?.diskBytes) ||
    typicalHardware[roleOf(component)].diskBytes ||
    1;
  const groups = [...machinesByKey]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, equalMachines]): FleetGroup => {
      const [firstMachine] = equalMachines;
      const processes = firstMachine.map(
        (member, index): FleetProcess => ({
          index,
          component: member.component,
          labels: labelsOf(labelKeys, member, false),
          rules: rulesFor(rules, member.component, member.labels),
          diskWeight: member.diskBytes ?? typicalDiskOf(member.component),
        }),
      );
      const pools = poolsOf(firstMachine, plan?.observed ?? {});
      return {
        count: equalMachines.length,
        kind: cached(
          kindIds,
          JSON.stringify([pools, processes.map((one) => [one.component, one.rules])]),
          () => `${kindIds.size}`,
        ),
        processes,
        pools,
        hasOwnHardware: equalMachines.every(([{ node }]) =>
          hasOwnHardware(plan?.hosts.get(node.machineName)),
        ),
        location: labelsOf(locationKeys, firstMachine[0], true),
        machines: equalMachines.map((machineMembers) => machineMembers.map(({ node }) => node)),
      };
    });
  return { groups, rules, tolerance };
}

function hasOwnHardware(host: HostPlan | undefined): boolean {
  return (host?.cpu ?? host?.memory ?? host?.disks[0]) !== undefined;
}

/** A node together with the hardware and labels by which its machine is grouped. */
interface Member extends NodeWithHardware {
  readonly node: Node;
  readonly component: Component;
  /** The labels as PD stores them. Empty unless the member is a store. */
  readonly labels: readonly StoreLabel[];
  /** A key that is equal for equal hardware. */
  readonly signature: string;
}

/**
 * Returns the nodes that carry load, with TiKV first. A machine takes its location from its first node, and TiKV's
 * labels are the best source for that.
 */
function membersOf({ nodes, stores, hardware: hardwareById }: Description): Member[] {
  const storeOf = new Map(stores.map((one) => [one.node.id, one]));
  const members: Member[] = [];
  for (const node of nodes) {
    const component = workloadComponentOf(node);
    if (component === undefined) continue;
    const describedStore = storeOf.get(node.id);
    const diskBytes =
      (describedStore &&
        describedStore.store.capacityBytes / storesOnSameDisk(stores, describedStore).length) ||
      undefined;
    const hardware = hardwareById.get(node.id);
    const labels = describedStore?.store.labels ?? [];
    const exclusiveLabels = labels.filter(({ key }) => isExclusiveLabel(key));
    // Round the size, because disks of one model report slightly different sizes.
    const signature = `${component} ${diskBytes?.toPrecision(4)} ${exclusiveLabels.length} ${JSON.stringify(hardware)}`;
    members.push({ node, component, hardware, diskBytes, labels, signature });
  }
  // A signature starts with the component, so descending order puts TiKV before TiFlash, TiDB and PD.
  return members.sort((a, b) =>
    (a.signature === b.signature ? a.node.id < b.node.id : a.signature > b.signature) ? -1 : 1,
  );
}

/**
 * Returns a function that reads a member's value for a label: from its real location if `isLocation`, and else from the
 * labels that PD has. Where possible, it replaces a host name with `uniqueLabelValue`, so that equal machines can form
 * one group.
 */
function labelReader(
  members: readonly Member[],
  levels: readonly string[],
  constraintKeys: readonly string[],
) {
  // If the finest level has a custom name, assume that it identifies the host.
  const customFinestLevel =
    levels.length > 1 && rankOf(levels.at(-1) ?? '') === undefined ? levels.at(-1) : undefined;
  const hostKey = levels.find(isMachineLevel) ?? customFinestLevel ?? '';
  const keysDownToHost = levels.slice(0, levels.indexOf(hostKey) + 1);
  const membersWithHost = members.filter(({ node }) => node.domains.has(hostKey));
  const hosts = groupBy(membersWithHost, ({ node }) =>
    keysDownToHost.map((key) => node.domains.get(key)).join(),
  );
  // A member keeps its real host value if a rule uses the host label, or if several machines have that value.
  const membersKeepingHost = new Set(
    [...hosts.values()]
      .filter(
        (hostMembers) =>
          constraintKeys.includes(hostKey) ||
          hostMembers.some(({ node }) => node.machine !== hostMembers[0].node.machine),
      )
      .flat(),
  );
  return (member: Member, key: string, isLocation: boolean): string => {
    const value = isLocation ? (member.node.domains.get(key) ?? '') : labelValueIn(member.labels, key);
    return key === hostKey && value !== '' && !membersKeepingHost.has(member) ? uniqueLabelValue : value;
  };
}

/**
 * Returns a part of a group, as a list of one group: `count` machines from index `start`, optionally with only some
 * processes. The list is empty if no machine or no process remains.
 */
export function subgroupOf(
  group: FleetGroup,
  start: number,
  count: number,
  processes = group.processes,
): FleetGroup[] {
  if (count <= 0 || processes.length === 0) return [];
  const kind =
    processes.length === group.processes.length
      ? group.kind
      : `${group.kind}:${processes.map(({ index }) => index)}`;
  return [{ ...group, count, kind, processes, machines: group.machines.slice(start, start + count) }];
}

/** Returns the groups reduced to these nodes. A group is split if its machines keep different processes. */
export function groupsWith(groups: readonly FleetGroup[], nodes: readonly Node[]): FleetGroup[] {
  if (nodes.length === 0) return [];
  const ids = new Set(nodes.map(({ id }) => id));
  return groups.flatMap((group) => {
    if (group.machines.every((machineNodes) => machineNodes.every(({ id }) => ids.has(id)))) return group;
    const machinesByKeptProcesses = groupBy(group.machines, (machineNodes) =>
      machineNodes.map(({ id }) => ids.has(id)).join(),
    );
    return [...machinesByKeptProcesses.values()].flatMap((machines) =>
      subgroupOf(
        { ...group, machines },
        0,
        machines.length,
        group.processes.filter(({ index }) => ids.has(machines[0][index]?.id ?? '')),
      ),
    );
  });
}

export function processesOf({ processes }: FleetGroup, component: Component): FleetProcess[] {
  return processes.filter((one) => one.component === component);
}

/** Returns the pool of disk space that a store uses. */
export function diskPoolOf(
  { pools }: FleetGroup,
  { index }: Pick<FleetProcess, 'index'>,
): ResourcePool | undefined {
  return pools.find(({ resource, users }) => resource === 'disk-space' && users.includes(index));
}

/** Returns the size of a store's disk in bytes, or a typical size if it is unknown. */
export function diskOf(group: FleetGroup, store: FleetProcess): number {
  return diskPoolOf(group, store)?.capacity ?? store.diskWeight;
}

/** Returns the bytes on a store's disk that are not the data of any store. */
export function foreignBytesOf(group: FleetGroup, store: FleetProcess): number {
  return diskPoolOf(group, store)?.foreign ?? 0;
}

export function nodeCount(groups: readonly FleetGroup[], component: Component): number {
  let total = 0;
  for (const { count, processes } of groups)
    for (const one of processes) if (one.component === component) total += count;
  return total;
}

/** Returns how many stores on each machine of a group match any rule of `ruleSet`. `rules` are all rules of the fleet. */
export function storesMatching(
  { processes }: FleetGroup,
  ruleSet: readonly CopyRule[],
  rules: readonly CopyRule[],
): number {
  return processes.filter((store) => ruleSet.some((rule) => store.rules.includes(rules.indexOf(rule))))
    .length;
}

/** Formats labels as a path, such as `zone=z1/rack=r2`. */
export function pathOf(labels: Iterable<readonly [string, string]>): string {
  return [...labels].map(([key, value]) => `${key}=${value}`).join('/');
}
