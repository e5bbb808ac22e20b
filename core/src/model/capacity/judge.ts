/**
 * Checks whether a fleet has enough of every resource for a demand, with all nodes up and after each failure that the
 * plan must survive.
 * - `ServingGroups`: the machines that serve, with each process's share of the data.
 * - `Load`: how much of one resource a component needs in one outlook.
 * - `Usage`: the fraction of a resource in use on a component's busiest node.
 */

import { cached, groupBy } from '../../base/collections/maps';
import { remembered, rememberedPair } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { companionRoles } from '../../base/facts/hardware';
import type { RepairWay } from '../../input/formats/plan/plan';
import { diskLimitsOf } from '../disks/account/limits';
import type { CopyRule } from '../mean-shares/copy-rule';
import type { Component } from '../results/size-result';
import { carriesLoad } from '../sizing/companions';
import { type Demand, knowsLoad } from '../sizing/demand';
import { hasWorkload } from '../sizing/subject';
import type { Outlook } from '../sizing/work';
import { coarsenedFleet } from './coarsen';
import { isRebuilt, singleFailures } from './failures';
import { type Fleet, type FleetGroup, nodeCount, type StoreWithCopies, storesMatching } from './fleet';
import { leastNodes } from './least-nodes';
import { displacesVoters } from './losses/displaced-voters';
import { repairableData, repairWayOf } from './losses/repair-way';
import { maxSkewOf, placedCopies, proportionalCopies } from './placed-copies';
import { evenAnywhere, evenInPlace, mayHaveTooManyRegions } from './places/even-shares';
import { withLogsInCopies, withoutOwnLogs } from './places/raft-logs';
import { sampledCopies } from './sampled-copies';
import { type ServingGroups, situationOf } from './shares';
import { isBeyond, type Load, loadsOf, staysWithinLimits, type Usage, usagesBeyond, usagesOf } from './usage';

/**
 * A usage that exceeds its limit, with the failure that causes it. `judgedUsages` also uses this type for
 * usages within their limits.
 */
export interface Shortfall extends Usage {
  /** The failed domain in the syntax of `--fail`, or empty if it has no name. Undefined with all nodes up. */
  readonly failure: string | undefined;
  /**
   * True for the disk that PD fills first, in a repair or among unequal disks. If only this usage is beyond its limit,
   * PD fills that disk and then goes on elsewhere.
   */
  readonly isFirstTarget?: boolean;
}

/** A component with too few nodes to survive a failure, whatever the load is. */
export interface NodeShortage {
  readonly component: Component;
  /** The failure that takes all nodes of the component, if that is the reason. */
  readonly failure?: string;
}

export interface Capacity {
  /** The usages with all nodes up. */
  readonly usages: readonly Usage[];
  /** The shortfalls, sorted by how far they exceed their limits, worst first. */
  readonly shortfalls: readonly Shortfall[];
  /** The components that need more nodes under any load. */
  readonly tooFew: readonly NodeShortage[];
}

/** Returns the situation with all nodes up. */
export const situationAllUp = remembered((fleet: Fleet) =>
  situationOf(fleet.rules, coarsenedFleet(fleet).groups),
);

/**
 * Returns the situation after each kind of failure, once PD has rebuilt what it can. The situations are computed
 * lazily, because a search for a node count seldom needs them all.
 */
export const afterFailures = remembered((fleet: Fleet) =>
  singleFailures(coarsenedFleet(fleet)).map((failure) => {
    const { survivors } = failure;
    const situations = new Map<number, ServingGroups>();
    // The ways differ only in whether two copies may share a machine.
    const sharesMachines = survivors.some(({ processes }) => processes.length > 1);
    const situation = (way: RepairWay, { subject }: Demand) => {
      const { lowSpace } = diskLimitsOf(subject);
      return cached(situations, sharesMachines && way === 'anywhere' ? -lowSpace : lowSpace, () =>
        situationOf(fleet.rules, survivors, { way, lowSpace, before: () => situationAllUp(fleet) }),
      );
    };
    return { ...failure, situation };
  }),
);

/** Returns the failures to judge. Without a workload there are none. */
function judgedFailures(fleet: Fleet, { subject }: Demand) {
  return hasWorkload(subject) ? afterFailures(fleet) : [];
}

/** Returns the use of each resource with all nodes up. */
export function usagesAllUp(fleet: Fleet, { works }: Demand, outlook: Outlook): Usage[] {
  return usagesOf(situationAllUp(fleet), loadsOf(works, fleet.groups, outlook));
}

/** Judges a fleet in one month. The placement is cached for each fleet, so other months are cheap. */
export function judgeCapacity(fleet: Fleet, demand: Demand, outlook: Outlook): Capacity {
  return {
    usages: usagesOf(situationAllUp(fleet), loadsOf(demand.works, coarsenedFleet(fleet).groups, outlook)),
    shortfalls: beyondLimits(fleet, demand, outlook),
    tooFew: tooFewOf(fleet, demand),
  };
}

/** Returns only the `shortfalls` of `judgeCapacity`. */
export function beyondLimits(fleet: Fleet, demand: Demand, outlook: Outlook): Shortfall[] {
  return judgedUsages(fleet, demand, outlook, usagesBeyond).sort((a, b) => b.use / b.limit - a.use / a.limit);
}

/** Returns true if any of these components needs more nodes. Unlike `judgeCapacity`, it stops at the first shortage. */
export function lacksNodes(
  fleet: Fleet,
  demand: Demand,
  outlook: Outlook,
  components: readonly Component[],
): boolean {
  // Counting nodes is cheap, so it comes first.
  const tooFew = tooFewOf(fleet, demand);
  return (
    tooFew.some(({ component }) => components.includes(component)) ||
    lacksNodesForLoad(fleet, demand, outlook, components)
  );
}

/** Returns true if the load needs more nodes of these components. Unlike `lacksNodes`, ignores the minimum counts. */
export function lacksNodesForLoad(
  fleet: Fleet,
  demand: Demand,
  outlook: Outlook,
  components: readonly Component[],
): boolean {
  return exceedsAnyLimit(
    fleet,
    demand,
    outlook,
    (usage) => components.includes(usage.component) && needsNodes(usage),
  );
}

/** Returns true if `matters` is true for any usage beyond its limit. Stops at the first such usage. */
export function exceedsAnyLimit(
  fleet: Fleet,
  demand: Demand,
  outlook: Outlook,
  matters: (usage: Shortfall) => boolean,
): boolean {
  const { allUp, after } = usageReader(fleet, demand, outlook, usagesBeyond);
  // Try the failures first, because the widest failure rejects most fleets.
  return (
    judgedFailures(fleet, demand).some((failure) => after(failure).some(matters)) || allUp().some(matters)
  );
}

/**
 * Returns the usages with all nodes up, and then after each failure. By default, usages within their limits are
 * included, and the disks keep the room for a repair that the plan asks for.
 */
export function judgedUsages(
  fleet: Fleet,
  demand: Demand,
  outlook: Outlook,
  usagesIn = usagesOf,
  way?: RepairWay,
): Shortfall[] {
  const { allUp, after } = usageReader(fleet, demand, outlook, usagesIn, way);
  return [...allUp(), ...judgedFailures(fleet, demand).flatMap(after)];
}

/** Returns functions that give the usages with all nodes up, and after one failure. */
function usageReader(
  fleet: Fleet,
  demand: Demand,
  outlook: Outlook,
  usagesIn: typeof usagesOf,
  way = repairWayOf(demand.subject),
) {
  const allLoads = loadsOf(demand.works, coarsenedFleet(fleet).groups, outlook);
  const loads = allLoads.filter(({ work }) => work.resource !== 'regions');
  const regionLoads = allLoads.filter(({ work }) => work.resource === 'regions');
  const regionsIn = (situation: ServingGroups, even: () => ServingGroups, failure?: string): Shortfall[] =>
    regionLoads.some(
      (load) => usagesIn !== usagesBeyond || mayHaveTooManyRegions(fleet.rules, situation, load),
    )
      ? usagesIn(even(), regionLoads).map((usage) => ({ failure, ...usage }))
      : [];
  // A restore runs on a cluster with all of its nodes, so it is no load during a failure.
  const isRestore = ({ work }: Load) => work.resource === 'restore';
  const failureLoads = loads.some(isRestore) ? loads.filter((load) => !isRestore(load)) : loads;
  const diskLoads = withLogsInCopies(
    fleet,
    loads.filter(({ work }) => work.resource === 'disk-space'),
  );
  const firstTargets = (
    serving: readonly FleetGroup[],
    situation: ServingGroups,
    failure?: string,
  ): Shortfall[] => {
    if (diskLoads.length === 0) return [];
    if (usagesIn === usagesBeyond && hasRoomInAnyBalance(fleet, serving, situation, diskLoads)) return [];
    const placed = placedSituation(fleet, serving, situation, demand, diskLoads);
    return usagesIn(placed, diskLoads).map((usage) => ({ failure, isFirstTarget: true, ...usage }));
  };
  const after = (lost: ReturnType<typeof afterFailures>[number]): Shortfall[] => {
    const { domain: failure, survivors } = lost;
    const situation = lost.situation(way, demand);
    // In `situation`, the repair uses all free space. PD does that only after it has filled its first targets.
    const usages: Shortfall[] = usagesIn(situation, failureLoads).map((usage) => ({ failure, ...usage }));
    const needsRoom = isRebuilt(fleet, lost, way);
    const even = () => (way === 'anywhere' ? evenAnywhere(fleet.rules, situation) : evenInPlace(situation));
    if (needsRoom && repairableData(fleet.rules) !== 'none')
      usages.push(...regionsIn(situation, even, failure));
    if (needsRoom && way === 'in-place') return [...usages, ...firstTargets(survivors, situation, failure)];
    return [
      ...(needsRoom ? usagesIn(situation, diskLoads) : []).map((usage) => ({ failure, ...usage })),
      ...usages.filter(({ resource }) => resource !== 'disk-space'),
    ];
  };
  const withoutTikvRepair: typeof after = (failure) =>
    after(failure).filter(({ component, resource }) => component !== 'tikv' || resource !== 'disk-space');
  return {
    allUp: (): Shortfall[] => [
      ...usagesIn(situationAllUp(fleet), loads).map((usage) => ({ failure: undefined, ...usage })),
      ...regionsIn(situationAllUp(fleet), () => evenInPlace(situationAllUp(fleet))),
      ...(judgesBalance(fleet, way) ? firstTargets(coarsenedFleet(fleet).groups, situationAllUp(fleet)) : []),
    ],
    after: repairableData(fleet.rules) === 'none' ? withoutTikvRepair : after,
  };
}

/** PD fills small disks first, and the headroom limits each disk before a loss. With `in-place`, the repairs cover that. */
function judgesBalance({ tolerance, rules }: Fleet, way: RepairWay): boolean {
  return way === 'anywhere' && tolerance.unit !== 'nothing' && repairableData(rules) !== 'none';
}

/** Returns the disk use that PD's placement gives with all nodes up. */
export function placedAllUp(fleet: Fleet, demand: Demand, outlook: Outlook, needsSample: boolean): Usage[] {
  const diskLoads = diskLoadsOf(fleet, demand, outlook);
  const { groups } = coarsenedFleet(fleet);
  return usagesOf(
    placedSituation(fleet, groups, situationAllUp(fleet), demand, diskLoads, needsSample),
    diskLoads,
  );
}

/** Returns the situation from which `judgedUsages` has worked out a use of the disks. */
export function situationBehind(
  fleet: Fleet,
  demand: Demand,
  outlook: Outlook,
  { failure, isFirstTarget }: Pick<Shortfall, 'failure' | 'isFirstTarget'>,
  way: RepairWay,
): ServingGroups {
  const after =
    failure === undefined ? undefined : afterFailures(fleet).findLast(({ domain }) => domain === failure);
  const situation = after?.situation(way, demand) ?? situationAllUp(fleet);
  if (!isFirstTarget) return situation;
  return placedSituation(
    fleet,
    after?.survivors ?? coarsenedFleet(fleet).groups,
    situation,
    demand,
    diskLoadsOf(fleet, demand, outlook),
  );
}

/**
 * Returns the situations for which the disks must have room: those after the repairs, and PD's balance of unequal disks.
 * A store needs its `room` in copies of the data, and its own Raft log besides.
 */
export function repairSituations(fleet: Fleet, demand: Demand, outlook: Outlook): ServingGroups[] {
  const diskLoads = diskLoadsOf(fleet, demand, outlook);
  const { groups } = coarsenedFleet(fleet);
  const way = repairWayOf(demand.subject);
  const withLogs = withoutOwnLogs(fleet, demand, outlook);
  const placed = (serving: readonly FleetGroup[], situation: ServingGroups) =>
    withLogs(placedSituation(fleet, serving, situation, demand, diskLoads));
  const repaired = judgedFailures(fleet, demand)
    .filter((failure) => isRebuilt(fleet, failure, way))
    .flatMap((lost) => {
      const after = lost.situation(way, demand);
      return way === 'anywhere' ? [withLogs(after)] : [after, placed(lost.survivors, after)];
    });
  if (repairableData(fleet.rules) === 'none')
    return repaired.map((one) =>
      one.map(({ group, shares }) => ({
        group,
        shares: shares.filter(({ component }) => component !== 'tikv'),
      })),
    );
  return repaired.length > 0 && judgesBalance(fleet, way)
    ? [...repaired, placed(groups, situationAllUp(fleet))]
    : repaired;
}

function diskLoadsOf(fleet: Fleet, { works }: Demand, outlook: Outlook): Load[] {
  const diskWorks = works.filter(({ resource }) => resource === 'disk-space');
  return withLogsInCopies(fleet, loadsOf(diskWorks, coarsenedFleet(fleet).groups, outlook));
}

/** Returns `situation`, which describes the `serving` groups, with the copies where PD puts them while disks have room. */
function placedSituation(
  { rules }: Fleet,
  serving: readonly FleetGroup[],
  situation: ServingGroups,
  { subject }: Demand,
  diskLoads: readonly Load[],
  needsSample = false,
): ServingGroups {
  const tikvLoad = diskLoads.find(({ work }) => work.component === 'tikv');
  const copyBytes = tikvLoad ? tikvLoad.amount / tikvLoad.work.copies : 0;
  const lowSpaceRatio = diskLimitsOf(subject).lowSpace;
  const place = needsSample ? sampledCopies : placedCopies;
  return withRoomFor(place(serving, rules, { copyBytes, lowSpaceRatio }), situation);
}

/** Returns true if unequal disks stay within their limits however PD balances them. This is far cheaper than balancing. */
function hasRoomInAnyBalance(
  { rules }: Fleet,
  serving: readonly FleetGroup[],
  situation: ServingGroups,
  diskLoads: readonly Load[],
): boolean {
  const proportional = proportionalCopies(serving, rules);
  const skew = maxSkewOf(proportional);
  return skew > 1 && staysWithinLimits(withRoomFor(proportional, situation), diskLoads, skew);
}

/** Sets the `room` of each store, from which the use of its disk is computed, to the copies that it holds. */
const withRoomFor = rememberedPair(
  (stores: readonly StoreWithCopies[], situation: ServingGroups): ServingGroups => {
    const storesByGroup = groupBy(stores, ({ group }) => group);
    return situation.map(({ group, shares }) => ({
      group,
      shares: shares.map((share) => ({
        ...share,
        room: storesByGroup.get(group)?.find(({ process: store }) => store.index === share.index)?.held ?? 0,
      })),
    }));
  },
);

/**
 * Returns true if the component needs more nodes. `scalable` is like `use`, but ignores machines that are full even
 * without load, because more nodes do not help them.
 */
export function needsNodes({ scalable, limit }: Usage): boolean {
  return isBeyond(scalable, limit);
}

/** Returns only the `tooFew` of `judgeCapacity`. */
export function tooFewOf(fleet: Fleet, demand: Demand): NodeShortage[] {
  const { subject } = demand;
  const { groups, rules, tolerance } = coarsenedFleet(fleet);
  const belowMinimum: NodeShortage[] = [...leastNodes(subject)].flatMap(([component, minCount]) =>
    nodeCount(groups, component) < minCount ? [{ component }] : [],
  );
  // Returns how many copies of one Region fit on the stores that match these rules. A machine holds at most one copy,
  // unless the plan need not survive any failure.
  const copySlotsFor = (ruleSet: readonly CopyRule[]) =>
    sum(
      groups.map((group) => {
        const stores = storesMatching(group, ruleSet, rules);
        return group.count * (tolerance.unit === 'nothing' ? stores : Math.min(1, stores));
      }),
    );
  const tikvRules = subject.workload.knowsData ? rules.filter(({ component }) => component === 'tikv') : [];
  // There must be enough stores for each rule alone, and for all rules of a data class together.
  const ruleSets = [
    ...tikvRules.map((rule) => [rule]),
    ...groupBy(tikvRules, ({ dataClass }) => dataClass).values(),
  ];
  const lacksStores = ruleSets.some(
    (ruleSet) => copySlotsFor(ruleSet) < sum(ruleSet.map(({ count }) => count)),
  );
  if (lacksStores || (tikvRules.length > 0 && displacesVoters(coarsenedFleet(fleet))))
    belowMinimum.push({ component: 'tikv' });
  const statelessComponents: Component[] = [
    ...(leastNodes(subject).has('tidb') ? (['tidb'] as const) : []),
    ...companionRoles.filter((role) => carriesLoad(subject, role)),
    ...(knowsLoad(demand, 'tiflash-compute') ? (['tiflash-compute'] as const) : []),
  ];
  const lostByOneFailure = statelessComponents.flatMap((component) => {
    const fatal = judgedFailures(fleet, demand).find(
      ({ survivors }) => nodeCount(survivors, component) === 0,
    );
    return fatal === undefined ? [] : [{ component, failure: fatal.domain }];
  });
  return [...lostByOneFailure, ...belowMinimum];
}
