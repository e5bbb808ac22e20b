/**
 * Defines the node sets in which machines of a component can be added or removed. A node set is one tier in one zone. A *tier*
 * is a set of stores that match the same placement rules, such as all stores with `disk=ssd`. A `FleetGroup` is a number of
 * equal machines in one location.
 */

import { fewest } from '../../base/collections/fewest';
import { cached, groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { isMachineLevel } from '../../input/cluster/level-names';
import { rulesFor } from '../../model/capacity/copy-rules';
import {
  diskOf,
  type Fleet,
  type FleetGroup,
  type Labels,
  pathOf,
  processesOf,
  subgroupOf,
} from '../../model/capacity/fleet';
import { poolsOf } from '../../model/capacity/pools';
import { matchesLocation } from '../../model/capacity/tolerance';
import { uniqueLabelValue } from '../../model/mean-shares/unique-label';
import type { Component } from '../../model/results/size-result';
import { roleOf } from '../../model/sizing/components';

export interface NodeSet {
  readonly component: Component;
  /** The key that identifies the tier. */
  readonly tier: string;
  /** The machines that run the component here today. `present` is their number. */
  readonly groups: readonly FleetGroup[];
  readonly present: number;
  /** True for the TiDB servers in the application's zone. They get all queries while one of them runs. */
  readonly servesApplication: boolean;
  /** The typical machine of the tier. New machines get its hardware, but run only this component. */
  readonly model: FleetGroup;
  /** Returns `count` new machines. They go to the racks with the fewest machines. */
  readonly added: (count: number) => FleetGroup[];
  /** Picks `count` machines to remove, from the racks with the most machines. Returns how many each group loses. */
  readonly removed: (count: number) => ReadonlyMap<FleetGroup, number>;
}

/**
 * Returns a component's node sets. New TiKV machines go only to locations that already have stores of their tier. Other
 * components may be added in any failure domain that has TiKV. With `usesAllZones`, components whose zones are known
 * may go to each zone of TiKV, even if the plan does not ask to survive the loss of one.
 */
export function nodeSetsOf(fleet: Fleet, component: Component, usesAllZones = false): NodeSet[] {
  const groupsRunning = (wanted: Component) =>
    fleet.groups.filter((group) => processesOf(group, wanted).length > 0);
  const componentGroups = groupsRunning(component);
  const tikvGroups = groupsRunning('tikv');
  const zoneOf = zoneReader(tikvGroups);
  const domainKeys = fleet.tolerance.keys.filter((key) => !isMachineLevel(key));
  const application = component === 'tidb' ? fleet.tolerance.application : undefined;
  const tiers = groupBy(
    componentGroups.length > 0 ? componentGroups : [firstMachine(fleet, component)],
    (group) => [...new Set(processesOf(group, component).map(({ rules }) => rules.join()))].sort().join(' '),
  );
  return [...tiers].flatMap(([tier, members]) => {
    const model = typicalMachine(members, component);
    const followsTikvDomains =
      component !== 'tikv' && tiers.size === 1 && domainKeys.length > 0 && tikvGroups.length > 0;
    // A slot is a location in which new machines may be placed.
    const slotOf = ({ location }: FleetGroup): Labels =>
      new Map(
        [...location].filter(([key]) =>
          followsTikvDomains ? domainKeys.includes(key) : !isMachineLevel(key),
        ),
      );
    const ownZones = new Set(componentGroups.map(({ location }) => zoneOf(location)));
    const spreads = usesAllZones && tiers.size === 1 && ownZones.size > 0 && !ownZones.has('');
    const inOtherZones = tikvGroups.filter(({ location }) => spreads && !ownZones.has(zoneOf(location)));
    const slots = [
      ...groupBy(
        [
          ...(componentGroups.length > 0 || !followsTikvDomains ? members : []),
          ...(followsTikvDomains ? tikvGroups : inOtherZones),
        ].map(slotOf),
        pathOf,
      ),
    ]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([, [slot]]) => slot);
    return [...groupBy(slots, zoneOf)].map(([zone, zoneSlots]): NodeSet => {
      const groups = members.filter((group) => group.count > 0 && zoneOf(slotOf(group)) === zone);
      const additions = evenDistributor(
        zoneSlots.map((location) => newMachine(model, component, location)),
        groups,
        1,
      );
      // Take the component off shared machines last, because those must still be paid for.
      const removalOrder = (group: FleetGroup) =>
        group.processes.length * 2 + Number(group.kind === model.kind);
      return {
        component,
        tier,
        groups,
        servesApplication:
          application !== undefined && groups.some(({ location }) => matchesLocation(location, application)),
        model,
        present: sum(groups.map(({ count }) => count)),
        added: (count) => [...additions(count)].map(([group, machines]) => ({ ...group, count: machines })),
        removed: evenDistributor(
          groups.toSorted((a, b) => removalOrder(a) - removalOrder(b)),
          groups,
          -1,
        ),
      };
    });
  });
}

/** Returns a function that gives a location's zone. "Zone" means the coarsest label on which the TiKV stores differ. */
export function zoneReader(tikvGroups: readonly FleetGroup[]): (location: Labels) => string {
  const key = [...(tikvGroups[0]?.location.keys() ?? [])].find(
    (level) => new Set(tikvGroups.map(({ location }) => location.get(level))).size > 1,
  );
  return (location) => location.get(key ?? '')?.toLowerCase() ?? '';
}

/** Returns the plan's machine for the component, or else the median machine by disks and cores. */
function typicalMachine(groups: readonly [FleetGroup, ...FleetGroup[]], component: Component): FleetGroup {
  const disks = (group: FleetGroup) => sum(processesOf(group, component).map((one) => diskOf(group, one)));
  const cores = ({ pools }: FleetGroup) => pools.find(({ resource }) => resource === 'cpu')?.capacity ?? 0;
  const standard = groups.filter(({ hasOwnHardware }) => !hasOwnHardware);
  const sorted = (standard.length > 0 ? standard : groups).toSorted(
    (a, b) => disks(a) - disks(b) || cores(a) - cores(b),
  );
  let machinesLeft = sum(sorted.map(({ count }) => count)) / 2;
  for (const group of sorted) {
    machinesLeft -= group.count;
    if (machinesLeft <= 0) return group;
  }
  return groups[0];
}

/** Returns a copy of `model` in another location. It runs only `component`, and nothing of other clusters. */
function newMachine(model: FleetGroup, component: Component, location: Labels): FleetGroup {
  const processes = processesOf(model, component).map((one) => ({
    ...one,
    diskWeight: diskOf(model, one),
    labels: new Map(
      [...one.labels].map(([key, value]) => [
        key,
        isMachineLevel(key) ? uniqueLabelValue : (location.get(key) ?? value),
      ]),
    ),
  }));
  // A pool is a resource such as the cores or a disk. Its `foreign` part is used by others, such as another cluster.
  const isSameAsModel =
    processes.length === model.processes.length && model.pools.every(({ foreign }) => foreign === 0);
  const pools = model.pools.map((pool) => ({ ...pool, foreign: 0, growing: 0 }));
  return {
    count: 1,
    kind: isSameAsModel ? model.kind : `${model.kind} ${component}`,
    processes,
    pools,
    location,
    machines: [],
  };
}

/** Returns the model machine for a component that the cluster does not have yet. */
function firstMachine({ rules }: Fleet, component: Component): FleetGroup {
  const labels = component === 'tiflash' ? [{ key: 'engine', value: 'tiflash' }] : [];
  const processes = [
    { index: 0, component, labels: new Map(), rules: rulesFor(rules, component, labels), diskWeight: 1 },
  ];
  const pools = poolsOf(
    [{ node: { role: roleOf(component) }, hardware: undefined, diskBytes: undefined }],
    {},
  );
  return { count: 0, kind: component, processes, pools, location: new Map(), machines: [] };
}

/**
 * Returns a function that spreads `count` machines over the groups in `choices`, and returns the number per group.
 * `step` is 1 to add machines and -1 to remove them. Machines are picked one at a time, so that the locations stay as
 * even as possible, coarse levels first. The picks are remembered between calls.
 */
function evenDistributor(
  choices: readonly FleetGroup[],
  present: readonly FleetGroup[],
  step: 1 | -1,
): (count: number) => Map<FleetGroup, number> {
  const counterByPath = new Map<string, { machines: number }>();
  // Returns the machine counters of the locations that contain a group, from coarse to fine.
  const countersOf = ({ location }: FleetGroup) =>
    [...location].map((_, depth, labels) =>
      cached(counterByPath, pathOf(labels.slice(0, depth + 1)), () => ({ machines: 0 })),
    );
  for (const group of present) for (const counter of countersOf(group)) counter.machines += group.count;
  let candidates = choices.map((group) => ({
    group,
    path: countersOf(group),
    left: step > 0 ? Number.POSITIVE_INFINITY : group.count,
  }));
  // For each group, the indexes of the steps that picked it. [0, 3] means the first and the fourth step.
  const picksByGroup = new Map<FleetGroup, number[]>(choices.map((group) => [group, []]));
  let stepsTaken = 0;
  return (count) => {
    while (stepsTaken < count && candidates.length > 0) {
      const next = candidates.reduce((best, other) => {
        const depth = best.path.findIndex(({ machines }, index) => machines !== other.path[index]?.machines);
        return depth >= 0 &&
          step * ((other.path[depth]?.machines ?? 0) - (best.path[depth]?.machines ?? 0)) < 0
          ? other
          : best;
      });
      for (const counter of next.path) counter.machines += step;
      if (--next.left === 0) candidates = candidates.filter((one) => one !== next);
      picksByGroup.get(next.group)?.push(stepsTaken++);
    }
    const pickCounts = [...picksByGroup].map(([group, picks]) => {
      // Count the group's picks among the first `count` steps, by searching for its first later pick.
      const machines = fewest((index) => (picks[index] ?? count) >= count, 0, picks.length);
      return [group, machines ?? 0] as const;
    });
    return new Map(pickCounts.filter(([, machines]) => machines > 0));
  };
}

/** The number of machines in each node set. */
export type Counts = ReadonlyMap<NodeSet, number>;

/** Returns the fleet with these counts. */
export function resized(fleet: Fleet, counts: Counts): Fleet {
  const removals = [...counts].flatMap(([nodeSet, count]) =>
    [...nodeSet.removed(Math.max(0, nodeSet.present - count))].map(([group, machines]) => ({
      group,
      machines,
      component: nodeSet.component,
    })),
  );
  const byGroup = groupBy(removals, ({ group }) => group);
  const kept = fleet.groups.flatMap((group) => {
    const groupRemovals = byGroup.get(group);
    if (groupRemovals === undefined) return group;
    // Every component is removed starting at the group's first machine, so that whole machines become free. The group
    // is then split into subgroups whose machines still run the same components.
    const starts = [...new Set([0, ...groupRemovals.map(({ machines }) => machines)])].sort((a, b) => a - b);
    return starts.flatMap((start, index) => {
      const processes = group.processes.filter(
        ({ component }) =>
          !groupRemovals.some((removal) => removal.component === component && removal.machines > start),
      );
      return subgroupOf(group, start, (starts[index + 1] ?? group.count) - start, processes);
    });
  });
  const added = [...counts].flatMap(([nodeSet, count]) =>
    nodeSet.added(Math.max(0, count - nodeSet.present)),
  );
  return { rules: fleet.rules, tolerance: fleet.tolerance, groups: [...kept, ...added] };
}

/** Returns the counts with at least today's machines in each node set. */
export function withPresentMachines(counts: Counts): Counts {
  return new Map([...counts].map(([nodeSet, count]) => [nodeSet, Math.max(nodeSet.present, count)]));
}
