/**
 * Finds the steps of a chart's limit. A stage is the time for which a component keeps the same nodes. Its limit comes
 * from the judge that gives the deadlines, so the use crosses the limit on the day of the order.
 */

import { fewest } from '../../../base/collections/fewest';
import { sum } from '../../../base/collections/sum';
import { monthDays } from '../../../base/units/day';
import { nodeCount } from '../../../model/capacity/fleet';
import type { Description } from '../../../model/description/describe';
import type { Component, Resource } from '../../../model/results/resource';
import type { Deadline } from '../../../model/results/size/deadline';
import type { LimitStep } from '../../../model/results/size/purchase-plan';
import type { Work } from '../../../model/sizing/work';
import { countersOf } from '../count-nodes';
import type { Counts } from '../node-sets';
import { deliveriesOf } from '../schedule/deliveries';
import { deadlineIn } from '../schedule/period';
import { orderedCountsOf, ordersOf } from '../verdict/accepted-orders';

export interface Charted {
  readonly component: Component;
  readonly resource: Resource;
}

/** What an option does to a cluster within `horizon` months. */
export interface Course {
  readonly today: Description;
  /** The cluster with the changes that are made at once, such as larger disks. It is `today` if there are none. */
  readonly changed: Description;
  /** True if the nodes that `changed` still needs are added, each when it is due. */
  readonly addsNodes: boolean;
  readonly horizon: number;
}

export interface ChartStage {
  readonly step: Omit<LimitStep, 'limit' | 'deadline'>;
  readonly described: Description;
  /** The machines in each node set. Undefined for those that the cluster has. */
  readonly counts: Counts | undefined;
  /** The day whose load is judged: the deadline of the next stage, or else the end of the period. */
  readonly judgedDay: number;
  readonly isEnded: boolean;
  /** True if PD's uneven placement fills a disk after that day, although the mean shares would still fit. */
  readonly fillsFirst: boolean;
}

/** Nodes cannot arrive before an order of today would bring them. */
const arrivalOf = ({ daysLeft, daysToOrder }: Deadline) => daysLeft - Math.min(0, daysToOrder);

/** Returns the stages of a component, the earliest first. */
export function stagesOf({ today, changed, addsNodes, horizon }: Course, charted: Charted): ChartStage[] {
  const { component, resource } = charted;
  const orderIn = (described: Description) =>
    ordersOf(described, horizon).find((order) => order.component === component);
  const [before, after] = [orderIn(today), orderIn(changed)];
  const deliveries = (
    addsNodes && after?.short ? deliveriesOf(changed, ordersOf(changed, horizon), horizon) : []
  ).filter((delivery) => delivery.component === component);
  const sizeField = resource === 'disk-space' ? 'diskBytes' : resource === 'cpu' ? 'cores' : undefined;
  const each = sizeField && after?.each[sizeField] !== before?.each[sizeField] && after?.each[sizeField];
  const isChanged =
    changed !== today && Boolean(before?.short ?? (each || before?.present !== after?.present));
  const changeDue = before?.short ?? deadlineIn(0, today.demand);
  const turns = [
    ...(isChanged ? [{ day: arrivalOf(changeDue), due: changeDue.daysLeft, more: 0 }] : []),
    ...deliveries.flatMap(({ more, lastDay, ...deadline }) => [
      { day: arrivalOf(deadline), due: deadline.daysLeft, more },
      ...(lastDay === undefined
        ? []
        : [{ day: Math.max(lastDay + 1, arrivalOf(deadline)), due: lastDay, more: -more }]),
    ]),
  ].sort((a, b) => a.day - b.day || a.due - b.due);
  const days = [...new Set(turns.map(({ day }) => day))];
  return [undefined, ...days].map((firstDay, index) => {
    const next = turns.find(({ day }) => day === days[index]);
    const judgedDay = next?.due ?? Math.floor(horizon * monthDays);
    const [described, order] = firstDay === undefined ? [today, before] : [changed, after];
    const added = sum(turns.map(({ day, more }) => (firstDay !== undefined && day <= firstDay ? more : 0)));
    const nodes = (order?.present ?? 0) + added;
    return {
      step: { nodes, ...(firstDay !== undefined && { firstDay, ...(each && { each }) }) },
      described,
      counts: added === 0 ? undefined : countsWith(described, component, nodes, judgedDay, horizon),
      judgedDay,
      isEnded: next !== undefined,
      fillsFirst:
        resource === 'disk-space' &&
        order?.raisedAfter !== undefined &&
        Math.max(0, order.raisedAfter()) === judgedDay,
    };
  });
}

/** Returns the machines in each node set once the component has this many nodes. */
function countsWith(
  described: Description,
  component: Component,
  nodes: number,
  day: number,
  horizon: number,
): Counts | undefined {
  const counter = countersOf(described, described.demand).find((one) => one.component === component);
  if (counter === undefined) return undefined;
  const { search, smallest } = counter;
  const nodesIn = (counts: Counts) => nodeCount(search.fleetWith(counts).groups, component);
  const needed = smallest({ month: Math.min(horizon, day / monthDays), end: 'mid' }).counts;
  if (nodesIn(needed) === nodes) return needed;
  let counts: Counts | undefined = orderedCountsOf(described, counter, horizon);
  while (counts && nodesIn(counts) > nodes) counts = search.fewer(counts, component);
  return counts;
}

/** The factors that are tried are powers of this one. Their exponents reach from −`maxExponent` to `maxExponent`. */
const factorStep = 1.0005;
const maxExponent = 40_000;

/**
 * Returns the factor by which the load of the judged day could grow before the stage lacks the resource. It is rounded
 * down, but never across 1, so the limit lies between the use of a deadline and that of the next day.
 */
export function headroomFactor(stage: ChartStage, { component, resource }: Charted): number {
  const { described, counts, judgedDay } = stage;
  const { demand } = described;
  const search = countersOf(described, demand).find((one) => one.component === component)?.search;
  if (search === undefined) return 1;
  const outlook = { month: judgedDay / monthDays, end: 'mid' } as const;
  // The other components on a shared machine grow too. The disks decide where PD puts the replicas.
  const scaled = (factor: number) => ({
    ...demand,
    works: demand.works.flatMap((work): Work | [] => {
      if (work.resource !== resource) return work.resource === 'disk-space' ? work : [];
      return { ...work, amount: (time, stores) => factor * work.amount(time, stores) };
    }),
  });
  const isOwn = (one: Pick<Charted, 'component'> & Partial<Charted>) =>
    one.component === component && one.resource === resource;
  const judged = counts ?? search.today;
  const factorAt = (index: number) => factorStep ** (index - maxExponent);
  const loads = search.usages(judged, scaled(1), outlook).filter(isOwn);
  const load = Math.max(1e-9, ...loads.map(({ scalable, limit }) => scalable / limit));
  const firstShort = fewest(
    (index) => search.lacks(judged, scaled(factorAt(index)), outlook).some(isOwn),
    maxExponent + Math.ceil(-Math.log(load) / Math.log(factorStep)),
    2 * maxExponent,
  );
  const factor = factorAt((firstShort ?? 2 * maxExponent) - 1);
  return stage.fillsFirst ? Math.min(1, factor) : factor;
}
