/**
 * Lists the single failures that a fleet must survive: the loss of one domain, machine or process. Of several
 * failures with the same effect, only one is listed. Of those that differ only in their disks, only the bounds are.
 */

import { cached, groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { domainNameOfProcess } from '../../input/cluster/location';
import type { RepairWay } from '../../input/formats/plan/plan';
import { isAssumedDomain } from './assumed-domains';
import {
  type Fleet,
  type FleetGroup,
  type FleetProcess,
  nodeCount,
  pathOf,
  processesOf,
  subgroupOf,
} from './fleet';
import {
  boundingLosses,
  isWorthBounding,
  lossKindOf,
  tikvBytesOf,
  type WeighedLoss,
} from './losses/bounding-losses';
import { domainPath, matchesLocation } from './tolerance';

export interface SingleFailure {
  /** The domain in the syntax of `--fail`. Empty for a machine that is still to be bought, or a domain without a name. */
  readonly domain: string;
  /** The machines and processes that remain. */
  readonly survivors: readonly FleetGroup[];
  /** The label keys that identify the domain, coarse to fine. Undefined for a machine or a process. */
  readonly keys?: readonly string[];
}

/** Returns true if the disks must have room to rebuild what a failure takes. The fleet must survive it in any case. */
export function isRebuilt(
  { groups, tolerance }: Fleet,
  { keys, survivors }: SingleFailure,
  way: RepairWay,
): boolean {
  const { rebuilt } = tolerance;
  if (way === 'replace') return false;
  if (rebuilt === undefined || (way === 'in-place' && !rebuilt.isStated)) return true;
  if (keys !== undefined) return keys.includes(rebuilt.keys.at(-1) ?? '');
  return rebuilt.unit !== 'process' || nodeCount(groups, 'tikv') - nodeCount(survivors, 'tikv') <= 1;
}

/**
 * Returns one failure of each kind, starting with the failures of whole domains. Two failures are of the same kind if
 * they remove equal machines from domains with equal contents.
 * - `unit` is the smallest thing that may fail.
 * - `keys` are the label keys of the domains that may fail.
 * - `application` is the location of the application.
 */
export function singleFailures(fleet: Fleet): SingleFailure[] {
  const { groups, tolerance } = fleet;
  const { unit, keys, application } = tolerance;
  if (unit === 'nothing') return [];
  const kindInDomain = kindsInDomain(groups);
  // Machines at the application's location are a kind of their own, because the queries arrive there.
  const kindOf = (group: FleetGroup) =>
    kindInDomain(group) + (application && matchesLocation(group.location, application) ? ' near' : '');
  const domains = [...groupBy(groups, ({ location }) => domainPath(location, keys))].flatMap(
    ([domain, lost]) => (domain === undefined ? [] : [lost]),
  );
  const domainFailures = firstOfEachKind(domains, (lost) =>
    lost
      .map((group) => `${group.count} ${kindOf(group)}`)
      .sort()
      .join(),
  ).map((lost) => {
    const location = [...lost[0].location].filter(
      ([key, value]) => keys.includes(key) && !isAssumedDomain(value),
    );
    return { domain: pathOf(location), keys, survivors: groups.filter((group) => !lost.includes(group)) };
  });
  const unitLosses = firstOfEachKind(groups, kindOf).flatMap((group) => lossesOn(group, unit));
  const unitFailures = withoutBounded(fleet, unitLosses).map((loss) => failureOf(groups, loss));
  return [...domainFailures, ...finerFailures(groups, keys, kindOf), ...unitFailures];
}

/**
 * Returns the failures of the domains between the level of `keys` and the machine, such as racks. The copies of a lost
 * rack stay in its zone, so its loss can need more room than that of the zone.
 */
function finerFailures(
  groups: readonly FleetGroup[],
  keys: readonly string[],
  kindOf: (group: FleetGroup) => string,
): SingleFailure[] {
  const parts = groups.flatMap((group) =>
    (group.merged ?? [group]).flatMap(({ location, count }) => {
      const labels = domainPath(location, keys) === undefined ? [] : [...location];
      return labels.flatMap(([, value], depth) =>
        depth < keys.length || isAssumedDomain(value)
          ? []
          : { domain: pathOf(labels.slice(0, depth + 1)), depth, group, count },
      );
    }),
  );
  const domains = [...groupBy(parts, ({ domain }) => domain).values()].filter(
    (lost) => lost.length > 1 || lost[0].count > 1,
  );
  const contentsOf = (lost: typeof parts) =>
    lost
      .map(({ group, count }) => `${count} ${kindOf(group)}`)
      .sort()
      .join();
  return firstOfEachKind(domains, contentsOf).map((lost) => ({
    domain: lost[0].domain,
    keys: [...(lost[0].group.merged?.[0] ?? lost[0].group).location.keys()].slice(0, lost[0].depth + 1),
    survivors: groups.flatMap((group) => {
      const lostCount = sum(lost.map((part) => (part.group === group ? part.count : 0)));
      return lostCount === 0 ? group : subgroupOf(group, 0, group.count - lostCount);
    }),
  }));
}

/** The loss of the first machine of a group, or of only one process on it. */
interface UnitLoss extends WeighedLoss {
  readonly parts: readonly [FleetGroup];
  readonly only: FleetProcess | undefined;
}

/** Returns the losses on a group. If `unit` is `process`, each process fails alone. Otherwise the whole machine fails. */
function lossesOn(group: FleetGroup, unit: 'process' | 'machine'): UnitLoss[] {
  const lossOf = (only?: FleetProcess): UnitLoss => ({
    parts: [group],
    only,
    bytes: tikvBytesOf(only ? [only] : group.processes),
  });
  if (unit === 'process') return group.processes.map(lossOf);
  // On a machine with several stores, each kind of store also fails alone. That can need more disk space than losing
  // the machine, because the store's copies may all have to move to the other stores of the same machine.
  const stores = group.processes.filter(({ component }) => component === 'tikv');
  const distinctStores =
    stores.length > 1 ? firstOfEachKind(stores, ({ diskWeight, rules }) => `${diskWeight} ${rules}`) : [];
  return [lossOf(), ...distinctStores.map(lossOf)];
}

/** Leaves out the losses that cannot be the worst. The first of each kind stays, because it is named if all are equal. */
function withoutBounded(fleet: Fleet, losses: readonly UnitLoss[]): readonly UnitLoss[] {
  if (!isWorthBounding(losses)) return losses;
  const kinds = groupBy(losses, ({ parts: [group], only }) =>
    lossKindOf(fleet, group, only ? [only] : group.processes, processesOf(group, 'tikv').length),
  );
  const kept = new Set(
    [...kinds.values()].flatMap((kind) =>
      isWorthBounding(kind) ? [kind[0], ...boundingLosses(kind)] : kind,
    ),
  );
  return losses.filter((loss) => kept.has(loss));
}

function failureOf(groups: readonly FleetGroup[], { parts: [group], only }: UnitLoss): SingleFailure {
  const otherMachines = [
    ...groups.filter((other) => other !== group),
    ...subgroupOf(group, 1, group.count - 1),
  ];
  const node = group.machines[0]?.[only?.index ?? 0];
  if (only === undefined)
    return { domain: node ? `machine=${node.machineName}` : '', survivors: otherMachines };
  const remainingProcesses = group.processes.filter((other) => other !== only);
  return {
    domain: node ? domainNameOfProcess(node.role, node.id, node.name) : '',
    survivors: [...otherMachines, ...subgroupOf(group, 0, 1, remainingProcesses)],
  };
}

function firstOfEachKind<Item>(items: readonly Item[], kindOf: (item: Item) => string): Item[] {
  return [...groupBy(items, kindOf).values()].map(([first]) => first);
}

/**
 * Returns a function that gives each group a key. Two groups have the same key if their machines are equal, and their
 * enclosing domains have equal contents on every level.
 */
export function kindsInDomain(groups: readonly FleetGroup[]): (group: FleetGroup) => string {
  const kinds = new Map(groups.map((group) => [group, group.kind]));
  const idByContents = new Map<string, number>();
  const visit = (enclosedGroups: readonly FleetGroup[], depth: number) => {
    for (const [labelValue, domainGroups] of groupBy(
      enclosedGroups,
      ({ location }) => [...location.values()][depth],
    )) {
      if (labelValue === undefined) continue;
      const contents = domainGroups
        .map(({ count, kind }) => `${count} ${kind}`)
        .sort()
        .join();
      const contentsId = cached(idByContents, contents, () => idByContents.size);
      for (const group of domainGroups) kinds.set(group, `${kinds.get(group)}/${contentsId}`);
      visit(domainGroups, depth + 1);
    }
  };
  visit(groups, 0);
  return (group) => kinds.get(group) ?? '';
}
