/**
 * Builds the fleet: the machines of a cluster as the capacity judge sees them. Equal machines in the same place form
 * one group, so that judging a thousand stores costs little more than judging ten.
 */

import { cached, groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { isExclusiveLabel } from '../../engines/placement/label-constraint';
import type { StoreLabel } from '../../engines/placement/model/store';
import { labelValueIn } from '../../engines/placement/store/label';
import { isMachineLevel, rankOf } from '../../input/cluster/level-names';
import type { HostPlan } from '../../input/formats/plan/plan';
import type { Description } from '../description/describe';
import type { Node } from '../description/nodes';
import type { Component } from '../results/size-result';
import { loadedComponentOf, roleOf } from '../sizing/components';
import { type CopyRule, copyRulesOf, rulesFor } from './copy-rules';
import { type Equipped, type Pool, poolsOf } from './pools';
import { type Tolerance, toleranceOf } from './tolerance';

/** Label values by key, coarse to fine. Keys are in lower case. */
export type Labels = ReadonlyMap<string, string>;

/** A placeholder for a label value that no other machine has, such as a host name. */
export const ownValue = '*';

export interface Process {
  /** The index of the process on its machine. */
  readonly index: number;
  readonly component: Component;
  /** The labels of a store that the rules use. */
  readonly labels: Labels;
  /** The indexes of the rules that may put copies on this process. */
  readonly rules: readonly number[];
  /** The disk size less what colocated processes use, or the usual size. Only the ratios between stores matter. */
  readonly diskWeight: number;
}

export interface Group {
  /** The number of machines. */
  readonly count: number;
  /** A key that is equal for machines with the same processes, hardware and rules, in any place. */
  readonly kind: string;
  readonly processes: readonly Process[];
  readonly pools: readonly Pool[];
  /** True if the plan gives the hardware of these machines under `hosts`, instead of for the component. */
  readonly isSpecial?: boolean;
  /** The location of the machines, as far as it is known. */
  readonly place: Labels;
  /** The nodes of each machine, by process index. Empty for machines that are still to be bought. */
  readonly machines: readonly (readonly Node[])[];
}

export interface Fleet {
  readonly groups: readonly Group[];
  readonly rules: readonly CopyRule[];
  /** The failure that the plan requires the cluster to survive. */
  readonly tolerance: Tolerance;
}

/** Returns the fleet of a described cluster. The order of the groups does not depend on the order in the file. */
export const fleetOf = remembered((cluster: Description): Fleet => {
  const rules = copyRulesOf(cluster);
  const tolerance = toleranceOf(cluster);
  const lower = (keys: readonly string[]) => [...new Set(keys.map((key) => key.toLowerCase()))];
  const constrained = lower(rules.flatMap(({ labelConstraints }) => labelConstraints.map(({ key }) => key)));
  const levels = lower([...cluster.levels, ...rules.flatMap(({ locationLabels }) => locationLabels)]);
  const placeKeys = lower([...tolerance.keys, ...levels]);
  const labelKeys = lower([...levels, ...constrained]);
  const members = membersOf(cluster);
  const valueOn = labelReader(members, levels, constrained);
  const labelsOf = (keys: readonly string[], member: Member, isPlace: boolean) => {
    const labels = new Map<string, string>();
    for (const key of keys) {
      const value = valueOn(member, key, isPlace);
      if (value === ownValue && isPlace) break;
      if (value !== '') labels.set(key, value);
    }
    return labels;
  };
  const machines = [...groupBy(members, ({ node }) => node.machine).values()];
  const alike = groupBy(machines, (own) =>
    own
      .map(
        (member) =>
          `${member.signature} ${placeKeys.map((key) => valueOn(member, key, true))} ${labelKeys.map((key) => valueOn(member, key, false))}`,
      )
      .join(),
  );
  const kinds = new Map<string, string>();
  const { shapes, plan } = cluster.demand.subject;
  const groups = [...alike]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, same]): Group => {
      const [first] = same;
      const processes = first.map(
        (member, index): Process => ({
          index,
          component: member.component,
          labels: labelsOf(labelKeys, member, false),
          rules: rulesFor(rules, member.component, member.labels),
          diskWeight: member.diskBytes ?? (shapes[roleOf(member.component)].diskBytes || 1),
        }),
      );
      const pools = poolsOf(first, plan?.observed ?? {});
      return {
        count: same.length,
        kind: cached(
          kinds,
          JSON.stringify([pools, processes.map((one) => [one.component, one.rules])]),
          () => `${kinds.size}`,
        ),
        processes,
        pools,
        isSpecial: same.every(([{ node }]) => hasOwnHardware(plan?.hosts.get(node.machineName))),
        place: labelsOf(placeKeys, first[0], true),
        machines: same.map((own) => own.map(({ node }) => node)),
      };
    });
  return { groups, rules, tolerance };
});

function hasOwnHardware(host: HostPlan | undefined): boolean {
  return (host?.cpu ?? host?.memory ?? host?.disks[0]) !== undefined;
}

interface Member extends Equipped {
  readonly node: Node;
  readonly component: Component;
  /** The labels as PD stores them. Empty unless the member is a store. */
  readonly labels: readonly StoreLabel[];
  /** A key that is equal for equal hardware. */
  readonly signature: string;
}

/** Returns the nodes that carry load, TiKV first, because its labels locate a machine best. */
function membersOf({ nodes, stores, hardware: hardwareById }: Description): Member[] {
  const storeOf = new Map(stores.map((one) => [one.node.id, one]));
  const onDisk = groupBy(stores, ({ disk }) => disk);
  const members: Member[] = [];
  for (const node of nodes) {
    const component = loadedComponentOf(node);
    if (component === undefined) continue;
    const described = storeOf.get(node.id);
    const diskBytes =
      (described && described.store.capacityBytes / (onDisk.get(described.disk)?.length ?? 1)) || undefined;
    const hardware = hardwareById.get(node.id);
    const labels = described?.store.labels ?? [];
    const exclusive = labels.filter(({ key }) => isExclusiveLabel(key));
    // Round the size, because disks of one model report slightly different sizes.
    const signature = `${component} ${diskBytes?.toPrecision(4)} ${exclusive.length} ${JSON.stringify(hardware)}`;
    members.push({ node, component, hardware, diskBytes, labels, signature });
  }
  return members.sort((a, b) =>
    (a.signature === b.signature ? a.node.id < b.node.id : a.signature > b.signature) ? -1 : 1,
  );
}

/**
 * Returns a function that reads labels. It gives `ownValue` for a host label that names one machine and that no rule
 * uses.
 */
function labelReader(members: readonly Member[], levels: readonly string[], constrained: readonly string[]) {
  const unnamed = levels.length > 1 && rankOf(levels.at(-1) ?? '') === undefined ? levels.at(-1) : undefined;
  const hostKey = levels.find(isMachineLevel) ?? unnamed ?? '';
  const path = levels.slice(0, levels.indexOf(hostKey) + 1);
  const named = members.filter(({ node }) => node.domains.has(hostKey));
  const hosts = groupBy(named, ({ node }) => path.map((key) => node.domains.get(key)).join());
  const shared = new Set(
    [...hosts.values()]
      .filter(
        (own) =>
          constrained.includes(hostKey) || own.some(({ node }) => node.machine !== own[0].node.machine),
      )
      .flat(),
  );
  return (member: Member, key: string, isPlace: boolean): string => {
    const value = isPlace ? (member.node.domains.get(key) ?? '') : labelValueIn(member.labels, key);
    return key === hostKey && value !== '' && !shared.has(member) ? ownValue : value;
  };
}

/**
 * Returns a subgroup of `count` machines from index `start`, optionally with only some processes. Empty if nothing
 * remains.
 */
export function partOf(group: Group, start: number, count: number, processes = group.processes): Group[] {
  if (count <= 0 || processes.length === 0) return [];
  const kind =
    processes.length === group.processes.length
      ? group.kind
      : `${group.kind}:${processes.map(({ index }) => index)}`;
  return [{ ...group, count, kind, processes, machines: group.machines.slice(start, start + count) }];
}

/** Returns the groups reduced to these nodes. */
export function groupsWith(groups: readonly Group[], nodes: readonly Node[]): Group[] {
  if (nodes.length === 0) return [];
  const ids = new Set(nodes.map(({ id }) => id));
  return groups.flatMap((group) => {
    if (group.machines.every((own) => own.every(({ id }) => ids.has(id)))) return group;
    const alike = groupBy(group.machines, (own) => own.map(({ id }) => ids.has(id)).join());
    return [...alike.values()].flatMap((machines) =>
      partOf(
        { ...group, machines },
        0,
        machines.length,
        group.processes.filter(({ index }) => ids.has(machines[0][index]?.id ?? '')),
      ),
    );
  });
}

export function processesOf({ processes }: Group, component: Component): Process[] {
  return processes.filter((one) => one.component === component);
}

/** Returns the pool of disk space that a store uses. */
export function diskPoolOf({ pools }: Group, { index }: Pick<Process, 'index'>): Pool | undefined {
  return pools.find(({ resource, users }) => resource === 'disk-space' && users.includes(index));
}

/** Returns the size of a store's disk in bytes, or the usual size if it is unknown. */
export function diskOf(group: Group, store: Process): number {
  return diskPoolOf(group, store)?.capacity ?? store.diskWeight;
}

/** Returns the bytes on a store's disk that are not the data of any store. */
export function foreignBytesOf(group: Group, store: Process): number {
  return diskPoolOf(group, store)?.foreign ?? 0;
}

export function nodeCount(groups: readonly Group[], component: Component): number {
  return sum(groups.map((group) => group.count * processesOf(group, component).length));
}

/** Formats labels as a path, such as `zone=z1/rack=r2`. */
export function pathOf(labels: Iterable<readonly [string, string]>): string {
  return [...labels].map(([key, value]) => `${key}=${value}`).join('/');
}
