/** Defines the sites at which machines of a component can be added or removed. A site is one tier in one zone. */

import { fewest } from '../../base/collections/fewest';
import { cached, groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { isMachineLevel } from '../../input/cluster/level-names';
import { rulesFor } from '../../model/capacity/copy-rules';
import {
  diskOf,
  type Fleet,
  type Group,
  type Labels,
  ownValue,
  partOf,
  pathOf,
  processesOf,
} from '../../model/capacity/fleet';
import { poolsOf } from '../../model/capacity/pools';
import type { Component } from '../../model/results/size-result';
import { roleOf } from '../../model/sizing/components';

export interface Site {
  readonly component: Component;
  /** The key of the tier. Stores that the same placement rules may use form one tier. */
  readonly tier: string;
  /** The machines that run the component here today. */
  readonly groups: readonly Group[];
  readonly present: number;
  /** The usual machine of the tier. New machines copy it, but run only this component. */
  readonly model: Group;
  /** Returns `count` new machines, placed in the racks that have the fewest. */
  readonly added: (count: number) => Group[];
  /** Returns how many of `count` removed machines each group loses, taken from the racks that have the most. */
  readonly removed: (count: number) => ReadonlyMap<Group, number>;
}

/** Returns a component's sites. TiKV grows where its tier is today. Other components may use any failure domain of TiKV. */
export function sitesOf(fleet: Fleet, component: Component): Site[] {
  const running = (wanted: Component) =>
    fleet.groups.filter((group) => processesOf(group, wanted).length > 0);
  const own = running(component);
  const stores = running('tikv');
  const zoneOf = zoneReader(stores);
  const keys = fleet.tolerance.keys.filter((key) => !isMachineLevel(key));
  const tiers = groupBy(own.length > 0 ? own : [firstMachine(fleet, component)], (group) =>
    [...new Set(processesOf(group, component).map(({ rules }) => rules.join()))].sort().join(' '),
  );
  return [...tiers].flatMap(([tier, members]) => {
    const model = usualMachine(members, component);
    const spreads = component !== 'tikv' && tiers.size === 1 && keys.length > 0 && stores.length > 0;
    const slotOf = ({ place }: Group): Labels =>
      new Map([...place].filter(([key]) => (spreads ? keys.includes(key) : !isMachineLevel(key))));
    const slots = [
      ...groupBy(
        [...(own.length > 0 || !spreads ? members : []), ...(spreads ? stores : [])].map(slotOf),
        pathOf,
      ),
    ]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([, [slot]]) => slot);
    return [...groupBy(slots, zoneOf)].map(([zone, places]): Site => {
      const groups = members.filter((group) => group.count > 0 && zoneOf(slotOf(group)) === zone);
      const additions = evenOrder(
        places.map((place) => newMachine(model, component, place)),
        groups,
        1,
      );
      // Shared machines are removed last, because they are paid for anyway.
      const rank = (group: Group) => group.processes.length * 2 + Number(group.kind === model.kind);
      return {
        component,
        tier,
        groups,
        model,
        present: sum(groups.map(({ count }) => count)),
        added: (count) => [...additions(count)].map(([group, machines]) => ({ ...group, count: machines })),
        removed: evenOrder(
          groups.toSorted((a, b) => rank(a) - rank(b)),
          groups,
          -1,
        ),
      };
    });
  });
}

/** Returns a function that gives a location's zone. Zones are the domains of the coarsest level that has several. */
function zoneReader(stores: readonly Group[]): (place: Labels) => string {
  const key = [...(stores[0]?.place.keys() ?? [])].find(
    (level) => new Set(stores.map(({ place }) => place.get(level))).size > 1,
  );
  return (place) => place.get(key ?? '')?.toLowerCase() ?? '';
}

/** Returns the plan's machine for the component, or else the median machine by disks and cores. */
function usualMachine(groups: readonly [Group, ...Group[]], component: Component): Group {
  const disks = (group: Group) => sum(processesOf(group, component).map((one) => diskOf(group, one)));
  const cores = ({ pools }: Group) => pools.find(({ resource }) => resource === 'cpu')?.capacity ?? 0;
  const standard = groups.filter(({ isSpecial }) => !isSpecial);
  const sorted = (standard.length > 0 ? standard : groups).toSorted(
    (a, b) => disks(a) - disks(b) || cores(a) - cores(b),
  );
  let left = sum(sorted.map(({ count }) => count)) / 2;
  for (const group of sorted) {
    left -= group.count;
    if (left <= 0) return group;
  }
  return groups[0];
}

function newMachine(model: Group, component: Component, place: Labels): Group {
  const processes = processesOf(model, component).map((one) => ({
    ...one,
    diskWeight: diskOf(model, one),
    labels: new Map(
      [...one.labels].map(([key, value]) => [
        key,
        isMachineLevel(key) ? ownValue : (place.get(key) ?? value),
      ]),
    ),
  }));
  const isSame =
    processes.length === model.processes.length && model.pools.every(({ foreign }) => foreign === 0);
  const pools = model.pools.map((pool) => ({ ...pool, foreign: 0, growing: 0 }));
  return {
    count: 1,
    kind: isSame ? model.kind : `${model.kind} ${component}`,
    processes,
    pools,
    place,
    machines: [],
  };
}

/** Returns the model machine for a component that the cluster does not have yet. */
function firstMachine({ rules }: Fleet, component: Component): Group {
  const labels = component === 'tiflash' ? [{ key: 'engine', value: 'tiflash' }] : [];
  const processes = [
    { index: 0, component, labels: new Map(), rules: rulesFor(rules, component, labels), diskWeight: 1 },
  ];
  const pools = poolsOf(
    [{ node: { role: roleOf(component) }, hardware: undefined, diskBytes: undefined }],
    {},
  );
  return { count: 0, kind: component, processes, pools, place: new Map(), machines: [] };
}

/**
 * Returns a function that says how often each choice is taken in `count` steps that keep the locations as even as
 * possible.
 */
function evenOrder(
  choices: readonly Group[],
  present: readonly Group[],
  step: 1 | -1,
): (count: number) => Map<Group, number> {
  const places = new Map<string, { machines: number }>();
  const around = ({ place }: Group) =>
    [...place].map((_, depth, all) =>
      cached(places, pathOf(all.slice(0, depth + 1)), () => ({ machines: 0 })),
    );
  for (const group of present) for (const place of around(group)) place.machines += group.count;
  let open = choices.map((group) => ({
    group,
    path: around(group),
    left: step > 0 ? Number.POSITIVE_INFINITY : group.count,
  }));
  const steps = new Map<Group, number[]>(choices.map((group) => [group, []]));
  let taken = 0;
  return (count) => {
    while (taken < count && open.length > 0) {
      const next = open.reduce((best, other) => {
        const depth = best.path.findIndex(({ machines }, at) => machines !== other.path[at]?.machines);
        return depth >= 0 &&
          step * ((other.path[depth]?.machines ?? 0) - (best.path[depth]?.machines ?? 0)) < 0
          ? other
          : best;
      });
      for (const place of next.path) place.machines += step;
      if (--next.left === 0) open = open.filter((one) => one !== next);
      steps.get(next.group)?.push(taken++);
    }
    const times = [...steps].map(([group, own]) => {
      const machines = fewest((times) => (own[times] ?? count) >= count, 0, own.length);
      return [group, machines ?? 0] as const;
    });
    return new Map(times.filter(([, machines]) => machines > 0));
  };
}

/** The number of machines at each site. */
export type Counts = ReadonlyMap<Site, number>;

/** Returns the fleet with these counts. */
export function resized(fleet: Fleet, counts: Counts): Fleet {
  const cuts = [...counts].flatMap(([site, count]) =>
    [...site.removed(Math.max(0, site.present - count))].map(([group, machines]) => ({
      group,
      machines,
      component: site.component,
    })),
  );
  const byGroup = groupBy(cuts, ({ group }) => group);
  const kept = fleet.groups.flatMap((group) => {
    const own = byGroup.get(group);
    if (own === undefined) return group;
    // All components leave the first machines of the group, so that whole machines become free.
    const starts = [...new Set([0, ...own.map(({ machines }) => machines)])].sort((a, b) => a - b);
    return starts.flatMap((start, at) => {
      const processes = group.processes.filter(
        ({ component }) => !own.some((cut) => cut.component === component && cut.machines > start),
      );
      return partOf(group, start, (starts[at + 1] ?? group.count) - start, processes);
    });
  });
  const added = [...counts].flatMap(([site, count]) => site.added(Math.max(0, count - site.present)));
  return { rules: fleet.rules, tolerance: fleet.tolerance, groups: [...kept, ...added] };
}
