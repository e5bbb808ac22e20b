/**
 * Finds the first resource limit that today's nodes will reach, either with all nodes up or after a failure that the
 * cluster must survive.
 */

import { fewest } from '../../../base/collections/fewest';
import { monthDays } from '../../../base/units/day';
import { isMachineLevel } from '../../../input/cluster/level-names';
import type { RepairWay } from '../../../input/formats/plan/plan';
import type { Component, Resource } from '../../results/resource';
import { type Demand, knowsLoad } from '../../sizing/demand';
import { daysLeftUntil } from '../../sizing/forecast/deadline';
import { changesOverTime } from '../../sizing/forecast/forecast';
import type { Outlook } from '../../sizing/work';
import { needsNodes, type Shortfall } from '../judge';
import { repairWayOf } from '../losses/repair-way';
import { usagesBeyond } from '../usage';

/** How many months ahead to search for a limit. */
export const maxLimitSearchMonths = 96;

/** The nodes of one component, as the capacity judge sees them. */
export interface JudgedComponent {
  readonly component: Component;
  /** The cause of its order. It wins among the resources that run short on the same day. */
  readonly cause?: Resource | undefined;
  /**
   * Returns the use of each resource, with all nodes up and after each failure. Despite the type's name, the list
   * includes uses below their limits, unless `usagesIn` leaves them out. It may also include other components.
   */
  readonly usages: (
    demand: Demand,
    outlook: Outlook,
    way?: RepairWay,
    usagesIn?: typeof usagesBeyond,
  ) => readonly Shortfall[];
}

export interface FirstReachedLimit<One extends JudgedComponent = JudgedComponent> {
  readonly judged: One;
  /** The usage in `month`, or today if `month` is null. */
  readonly usage: Shortfall;
  /** The first month beyond the limit, or null if the limit is not reached. */
  readonly month: number | null;
  /** The days until the last day within the limit, or null if the limit is not reached. */
  readonly daysLeft: number | null;
}

/** Returns the limit that is reached first, or undefined if no load is known. */
export function firstReachedLimitOf<One extends JudgedComponent>(
  components: readonly One[],
  demand: Demand,
): FirstReachedLimit<One> | undefined {
  const limits = components
    .filter(({ component }) => knowsLoad(demand, component))
    .flatMap((judged) => firstLimitOf(judged, demand) ?? []);
  const firstMonth = Math.min(...limits.map(({ month }) => month ?? Number.POSITIVE_INFINITY));
  return limits
    .filter(({ month }) => (month ?? Number.POSITIVE_INFINITY) === firstMonth)
    .map(({ judged, usage, month }) => {
      if (month === null) return { judged, usage, month, daysLeft: null };
      const scarceAt = (time: number) => shortages(judged, demand, time).map(({ resource }) => resource);
      const daysLeft = daysLeftUntil((time) => scarceAt(time).length > 0, month, demand.forecast);
      // Of two resources that run short within one month, the earlier one decides, as it does for a purchase.
      const scarce = scarceAt((daysLeft + 1) / monthDays);
      const first = judged.cause && scarce.includes(judged.cause) ? [judged.cause] : scarce;
      const earlier = first.includes(usage.resource)
        ? undefined
        : closestToLimit(shortages(judged, demand, month).filter(({ resource }) => first.includes(resource)));
      return { judged, usage: earlier ?? usage, month, daysLeft };
    })
    .sort(
      (a, b) => (a.daysLeft ?? 0) - (b.daysLeft ?? 0) || ratioToLimit(b.usage) - ratioToLimit(a.usage),
    )[0];
}

/**
 * Returns the fraction of a resource that is in use after the worst failure, and that failure. For disk space, only the
 * failures of the level of `failure` count, because the figure is named after it.
 */
export function highestUseOf(
  { usages }: JudgedComponent,
  { component, resource, failure, limit }: Shortfall,
  demand: Demand,
  outlook: Outlook,
): Pick<Shortfall, 'use' | 'failure'> {
  // Compute only this resource and the disk space. The disk space is needed because the placement of the copies
  // depends on how full the disks are.
  const works = demand.works.filter((work) => work.resource === resource || work.resource === 'disk-space');
  const isDisk = resource === 'disk-space';
  const highestUse = (way?: RepairWay) => {
    const highest = closestToLimit(
      usages({ ...demand, works }, outlook, way).filter(
        (usage) =>
          usage.component === component &&
          usage.resource === resource &&
          (!isDisk || usage.failure === undefined || isSameLevel(usage.failure, failure)),
      ),
    );
    // `scalable` counts only use that more nodes can lower. It ignores a machine that is full without any load, because
    // such a machine needs other settings.
    return { use: highest?.scalable ?? 0, failure: (isDisk && highest?.failure) || failure };
  };
  const judged = highestUse();
  // With `anywhere`, the judged use is a mean. PD fills its first targets up to their limit before it uses the others.
  const isMean = isDisk && failure !== undefined && repairWayOf(demand.subject) === 'anywhere';
  if (!isMean || judged.use >= limit) return judged;
  const first = highestUse('in-place');
  return first.use > judged.use ? { ...first, use: Math.min(limit, first.use) } : judged;
}

/** A failure without a name is that of a machine on order, or of an assumed domain, so it may be of any level. */
function isSameLevel(one: string, other: string | undefined): boolean {
  if (other === undefined) return false;
  const [level, otherLevel] = [levelOfFailure(one), levelOfFailure(other)];
  if (level === undefined || otherLevel === undefined || level === otherLevel) return true;
  return [level, otherLevel].every((key) => key === 'machine' || isMachineLevel(key));
}

/** Returns the last key of a failed domain's path: `rack` for `zone=z1/rack=r1`. */
export function levelOfFailure(failure = ''): string | undefined {
  return /([^/=]+)=[^=]*$/.exec(failure)?.[1];
}

/** Returns true if the data or the queries grow, or if an event will change them. */
export function hasGrowth({ forecast }: Demand): boolean {
  return changesOverTime(forecast);
}

/**
 * Returns true if the data size is known but TiKV's disk size is not. The disks may then fill long before any other
 * limit is reached.
 */
export function hasUnknownDisks({ subject: { workload, shapes } }: Demand): boolean {
  return workload.knowsData && shapes.tikv.diskBytes === undefined;
}

/**
 * Returns the limit that one component reaches first. If the component reaches no limit, returns the limit that it is
 * closest to today.
 */
function firstLimitOf<One extends JudgedComponent>(
  judged: One,
  demand: Demand,
): Omit<FirstReachedLimit<One>, 'daysLeft'> | undefined {
  const month =
    fewest(
      (candidateMonth) => shortages(judged, demand, candidateMonth).length > 0,
      0,
      hasGrowth(demand) ? maxLimitSearchMonths : 0,
    ) ?? null;
  // Memory and guessed capacities count only once their limits are exceeded. Memory always looks nearly full because of
  // the caches, and being close to a guessed limit means nothing.
  const usage = closestToLimit(
    ownUsages(judged, demand, month ?? 0).filter(
      (candidate) => needsNodes(candidate) || (candidate.resource !== 'memory' && !candidate.isAssumed),
    ),
  );
  return usage && { judged, usage, month };
}

function ownUsages({ component, usages }: JudgedComponent, demand: Demand, month: number): Shortfall[] {
  return usages(demand, { month, end: 'mid' }).filter((usage) => usage.component === component);
}

/** Returns the usages that more nodes must lower. This is far cheaper than `ownUsages`, so the searches ask it. */
function shortages({ component, usages }: JudgedComponent, demand: Demand, month: number): Shortfall[] {
  return usages(demand, { month, end: 'mid' }, undefined, usagesBeyond).filter(
    (usage) => usage.component === component && needsNodes(usage),
  );
}

/** Returns the usage that is highest relative to its limit. On a tie, the first wins. */
function closestToLimit(usages: readonly Shortfall[]): Shortfall | undefined {
  const highestRatio = Math.max(...usages.map(ratioToLimit).filter(Number.isFinite));
  return highestRatio > 0 ? usages.find((usage) => ratioToLimit(usage) === highestRatio) : undefined;
}

function ratioToLimit({ scalable, limit }: Shortfall): number {
  return scalable / limit;
}
