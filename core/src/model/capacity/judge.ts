/**
 * The capacity judge: checks whether a fleet has enough of every resource for a demand, with all nodes up and after
 * each failure that the plan must survive.
 */

import { groupBy } from '../../base/collections/maps';
import { once, remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { companionRoles } from '../../base/facts/hardware';
import type { Component } from '../results/size-result';
import { isLoaded } from '../sizing/companions';
import { type Demand, knowsLoad } from '../sizing/demand';
import { hasWorkload } from '../sizing/subject';
import type { Outlook } from '../sizing/work';
import { coarsened } from './coarsen';
import type { CopyRule } from './copy-rules';
import { singleFailures } from './failures';
import { type Fleet, type Group, nodeCount } from './fleet';
import { leastNodes } from './least-nodes';
import { placedCopies } from './placed-copies';
import { type Situation, situationOf } from './shares';
import { isBeyond, type Load, loadsOf, type Usage, usagesBeyond, usagesOf } from './usage';

/** A resource beyond its limit. */
export interface Shortfall extends Usage {
  /** The failure that causes the shortfall, as in `SingleFailure`. Undefined if it occurs with all nodes up. */
  readonly failure: string | undefined;
}

/** A component with too few nodes to survive a failure, whatever the load is. */
export interface TooFew {
  readonly component: Component;
  /** The failure that takes all nodes of the component, if that is the reason. */
  readonly failure?: string;
}

export interface Capacity {
  /** The usages with all nodes up. */
  readonly usages: readonly Usage[];
  /** The shortfalls, sorted by how far they exceed their limits, worst first. */
  readonly shortfalls: readonly Shortfall[];
  readonly tooFew: readonly TooFew[];
}

/** Returns the placement of the data with all nodes up. */
export const allUp = remembered((fleet: Fleet) => situationOf(fleet.rules, coarsened(fleet).groups, false));

/**
 * Returns the placement after each kind of failure, once PD has rebuilt what it can. Each is lazy, because a search
 * seldom needs all.
 */
export const afterFailures = remembered((fleet: Fleet) =>
  singleFailures(coarsened(fleet)).map(({ domain, survivors }) => ({
    domain,
    survivors,
    situation: once(() => situationOf(fleet.rules, survivors, true)),
  })),
);

function judgedFailures(fleet: Fleet, { subject }: Demand) {
  return hasWorkload(subject) ? afterFailures(fleet) : [];
}

/** Returns the use of each resource with all nodes up. */
export function usagesAllUp(fleet: Fleet, { works }: Demand, outlook: Outlook): Usage[] {
  return usagesOf(allUp(fleet), loadsOf(works, fleet.groups, outlook));
}

/** Judges a fleet in one month. The placement is cached for each fleet, so other months are cheap. */
export function judgeCapacity(fleet: Fleet, demand: Demand, outlook: Outlook): Capacity {
  return {
    usages: usagesOf(allUp(fleet), loadsOf(demand.works, coarsened(fleet).groups, outlook)),
    shortfalls: beyondLimits(fleet, demand, outlook),
    tooFew: tooFewOf(fleet, demand),
  };
}

/** Returns only the `shortfalls` of `judgeCapacity`. */
export function beyondLimits(fleet: Fleet, demand: Demand, outlook: Outlook): Shortfall[] {
  return judgedUsages(fleet, demand, outlook, usagesBeyond).sort((a, b) => b.use / b.limit - a.use / a.limit);
}

/** Returns true if `judgeCapacity` would find a shortage that more nodes of these components fix. Stops at the first. */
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
    lacksRoom(fleet, demand, outlook, components)
  );
}

/** Returns true if the load needs more nodes of these components. Unlike `lacksNodes`, ignores the minimum counts. */
export function lacksRoom(
  fleet: Fleet,
  demand: Demand,
  outlook: Outlook,
  components: readonly Component[],
): boolean {
  return exceeds(
    fleet,
    demand,
    outlook,
    (usage) => components.includes(usage.component) && needsNodes(usage),
  );
}

/** Returns true if `beyondLimits` has a shortfall for which `matters` is true. Stops at the first. */
export function exceeds(
  fleet: Fleet,
  demand: Demand,
  outlook: Outlook,
  matters: (usage: Usage) => boolean,
): boolean {
  const loads = loadsOf(demand.works, coarsened(fleet).groups, outlook);
  const isShort = (situation: Situation, own: readonly Load[]) => usagesBeyond(situation, own).some(matters);
  const lasting = duringFailures(loads);
  // Try the failures first, because the widest failure rejects most fleets.
  return (
    judgedFailures(fleet, demand).some(({ situation }) => isShort(situation(), lasting)) ||
    isShort(allUp(fleet), loads)
  );
}

/**
 * Returns all usages that `judgeCapacity` compares with the limits, including those below them. Those with all nodes
 * up come first.
 */
export function judgedUsages(
  fleet: Fleet,
  demand: Demand,
  outlook: Outlook,
  usagesIn = usagesOf,
): Shortfall[] {
  const loads = loadsOf(demand.works, coarsened(fleet).groups, outlook);
  const lasting = duringFailures(loads);
  return [
    ...usagesIn(allUp(fleet), loads).map((usage) => ({ failure: undefined, ...usage })),
    ...judgedFailures(fleet, demand).flatMap(({ domain, situation }) =>
      usagesIn(situation(), lasting).map((usage) => ({ failure: domain, ...usage })),
    ),
  ];
}

/**
 * Returns `judgedUsages`, plus the disk use that PD's real placement gives after a repair. Node counts rely on all
 * free space, which PD uses only as a last resort.
 */
export function placedUsages(fleet: Fleet, demand: Demand, outlook: Outlook): Shortfall[] {
  const afterRepairs = judgedFailures(fleet, demand).flatMap(({ domain, survivors, situation }) =>
    placedDisks(fleet, survivors, situation(), demand, outlook).map((usage) => ({
      ...usage,
      failure: domain,
    })),
  );
  return [...judgedUsages(fleet, demand, outlook), ...afterRepairs];
}

/** Returns the disk use that PD's placement gives with all nodes up. */
export function placedAllUp(fleet: Fleet, demand: Demand, outlook: Outlook): Usage[] {
  return placedDisks(fleet, coarsened(fleet).groups, allUp(fleet), demand, outlook);
}

/** Returns the disk use that PD's placement gives on the `serving` groups. `situation` must describe the same groups. */
function placedDisks(
  fleet: Fleet,
  serving: readonly Group[],
  situation: Situation,
  demand: Demand,
  outlook: Outlook,
): Usage[] {
  const { groups, rules } = coarsened(fleet);
  const disks = loadsOf(
    demand.works.filter(({ resource }) => resource === 'disk-space'),
    groups,
    outlook,
  );
  const tikv = disks.find(({ work }) => work.component === 'tikv');
  const filling = {
    copyBytes: tikv ? tikv.amount / tikv.work.copies : 0,
    lowSpaceRatio: demand.subject.cluster.replication.lowSpaceRatio.value,
  };
  const held = groupBy(placedCopies(serving, rules, filling), ({ group }) => group);
  const placed = situation.map(({ group, shares }) => ({
    group,
    shares: shares.map((share) => ({
      ...share,
      room: held.get(group)?.find(({ process: one }) => one.index === share.index)?.held ?? 0,
    })),
  }));
  return usagesOf(placed, disks);
}

/**
 * Returns the loads that apply during a failure. A restore is left out, because it runs on a cluster with all of its
 * nodes.
 */
function duringFailures(loads: readonly Load[]): readonly Load[] {
  const isRestore = ({ work }: Load) => work.resource === 'restore';
  return loads.some(isRestore) ? loads.filter((load) => !isRestore(load)) : loads;
}

/** Returns true if the usage exceeds its limit and more nodes of the component would lower it. */
export function needsNodes({ scalable, limit }: Usage): boolean {
  return isBeyond(scalable, limit);
}

/** Returns only the `tooFew` of `judgeCapacity`. */
export function tooFewOf(fleet: Fleet, demand: Demand): TooFew[] {
  const { subject } = demand;
  const { groups, rules, tolerance } = coarsened(fleet);
  const result: TooFew[] = [...leastNodes(subject)].flatMap(([component, least]) =>
    nodeCount(groups, component) < least ? [{ component }] : [],
  );
  const placesFor = (own: readonly CopyRule[]) =>
    sum(
      groups.map(({ count, processes }) => {
        const stores = processes.filter((store) =>
          own.some((rule) => store.rules.includes(rules.indexOf(rule))),
        ).length;
        return count * (tolerance.unit === 'nothing' ? stores : Math.min(1, stores));
      }),
    );
  const onTikv = subject.workload.knowsData ? rules.filter(({ component }) => component === 'tikv') : [];
  const sets = [...onTikv.map((rule) => [rule]), ...groupBy(onTikv, ({ dataClass }) => dataClass).values()];
  if (sets.some((own) => placesFor(own) < sum(own.map(({ count }) => count))))
    result.push({ component: 'tikv' });
  const serving: Component[] = [
    ...(subject.isTikvAlone ? [] : (['tidb'] as const)),
    ...companionRoles.filter((role) => isLoaded(subject, role)),
    ...(knowsLoad(demand, 'tiflash-compute') ? (['tiflash-compute'] as const) : []),
  ];
  const allLost = serving.flatMap((component) => {
    const fatal = judgedFailures(fleet, demand).find(
      ({ survivors }) => nodeCount(survivors, component) === 0,
    );
    return fatal === undefined ? [] : [{ component, failure: fatal.domain }];
  });
  return [...allLost, ...result];
}
