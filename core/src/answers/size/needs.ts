/** The machines to have: how many of each component, what each is, where they go, and which resource decides. */

import { fewest } from '../../base/collections/fewest';
import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import type { Unrendered } from '../../base/messages/rendered';
import { roundedUp } from '../../base/units/print';
import { exactly, type Interval } from '../../base/units/quantity';
import { isMachineLevel } from '../../input/cluster/level-names';
import { leastDiskOf } from '../../model/budgets/disk/space';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { fillsUnknownDisks } from '../../model/capacity/stated-disks';
import type { Description } from '../../model/description/describe';
import { levelName } from '../../model/results/names';
import type { Resource } from '../../model/results/resource';
import type { Component, Need, NodeMachine } from '../../model/results/size-result';
import { instancesOf, roleOf } from '../../model/sizing/components';
import { coresOf } from '../../model/sizing/core-pools';
import { type Demand, knowsLoad } from '../../model/sizing/demand';
import { diskParts } from '../../model/sizing/disk-parts';
import { median, memoryOf } from '../../model/sizing/hardware';
import { type Counter, countedInputs, countersOf, usualHorizon } from './count-nodes';
import { newNodesOf, withMore } from './new-nodes';
import { needSentence, type Order } from './order';
import { type Counts, sitesOf } from './sites';
import { type DiskOrder, diskOrdersOf } from './verdict/disks';
import { withOutOfService } from './verdict/out-of-service';

/** Formulas by which a plan sets a count itself. */
const countFormula = /^(?:tidb|tikv|tiflash)_count$|^tikv_stores_for_/;

/** By horizon. Counters belong to one cluster and one demand. The verdict, the cost and a rule ask for the same orders. */
const ordersBy = remembered((_: readonly Counter[]) => new Map<number, readonly Order[]>());

/** What the cluster needs within `horizon` months. The judge has accepted every count that the plan does not set itself. */
export function ordersOf(
  cluster: Description,
  horizon = usualHorizon,
  demand = cluster.demand,
  counters = countersOf(cluster, demand),
): readonly Order[] {
  return cached(ordersBy(counters), horizon, () => newOrders(cluster, horizon, demand, counters));
}

function newOrders(
  cluster: Description,
  horizon: number,
  demand: Demand,
  counters: readonly Counter[],
): Order[] {
  const setsCounts = demand.subject.plan?.formulas.some(({ name }) => countFormula.test(name));
  const sheet = setsCounts ? demand.sheet.with(countedInputs(cluster, demand, counters, horizon)) : undefined;
  const orders = counters.map((counter) => {
    const order = orderOf(cluster, demand, counter, horizon);
    const own = sheet?.value(`${counter.component}_count`);
    return own === undefined || Math.round(own.mid) === order.count.mid
      ? order
      : fixedOrder(cluster, demand, counter.component, own);
  });
  const disks = demand === cluster.demand ? diskOrdersOf(cluster, horizon) : [];
  return [
    ...orders.map((order) => withDisk(order, disks)),
    ...pdOrder(cluster, demand, horizon),
    ...monitoringOrder(cluster, demand, horizon),
  ].map((order) => withOutOfService(order, cluster, demand, horizon));
}

/** Where no disk of a component is known, its nodes have the one that they need. */
function withDisk(order: Order, disks: readonly DiskOrder[]): Order {
  const disk = disks.find(({ component, scope }) => component === order.component && scope === undefined);
  return disk === undefined ? order : { ...order, each: { ...order.each, diskBytes: disk.bytes } };
}

function orderOf(cluster: Description, demand: Demand, counter: Counter, horizon: number): Order {
  const { component, search } = counter;
  const present = instancesOf(demand.subject.cluster, component).length;
  const count = counter.range(horizon);
  const { counts } = counter.smallest({ month: horizon, end: 'mid' });
  const lacks = (tried: Counts, month: number) =>
    search.lacks(tried, demand, { month, end: 'mid' }).filter((lack) => lack.component === component);
  const isShort = count.mid > present;
  const reason = isShort || knowsLoad(demand, component) ? reasonFor(counter, demand, horizon) : null;
  // Stores whose disks are unknown stay for their data.
  const because =
    !isShort && reason === 'failures' && fillsUnknownDisks(demand, component) ? 'disk-space' : reason;
  const month = isShort
    ? (fewest((tried) => lacks(search.today, tried).length > 0, 0, horizon) ?? horizon)
    : undefined;
  const add = newNodesOf(cluster, counts, component);
  // The furthest beyond its limit comes first.
  const failures = (month === undefined ? [] : lacks(search.today, month)).flatMap((lack) =>
    'resource' in lack && lack.resource === because ? [lack.failure] : [],
  );
  const allUp = failures.includes(undefined);
  const [worst] = because === 'disk-space' && !allUp ? failures : [];
  const lost = worst === undefined ? undefined : widerLoss(cluster, component, worst);
  return {
    component,
    present,
    count,
    add,
    each: eachOf(demand, component, add[0]?.like),
    because,
    short: month === undefined ? null : { month, allUp, ...(lost && { lost }) },
    larger: null,
  };
}

/** The level of a failure that the judge has tried. Undefined where it takes only one store. */
function widerLoss(cluster: Description, component: Component, failure: string): string | undefined {
  const { unit, keys } = placedFleetOf(cluster).tolerance;
  if (unit !== 'machine') return undefined;
  const level = keys.at(-1);
  if (level !== undefined && !isMachineLevel(level) && !failure.startsWith('machine='))
    return levelName(level);
  const stores = cluster.nodes.filter(({ role }) => role === roleOf(component));
  return new Set(stores.map(({ machine }) => machine)).size < stores.length ? 'machine' : undefined;
}

/** What the judge finds lacking with one machine fewer. */
function reasonFor(
  { component, search, smallest }: Counter,
  demand: Demand,
  month: number,
): Resource | 'failures' {
  const outlook = { month, end: 'mid' } as const;
  const { counts } = smallest(outlook);
  const own = [...counts].filter(([site]) => site.component === component).sort((a, b) => b[1] - a[1]);
  const grown = own.filter(([site, machines]) => machines > site.present);
  const fewer = new Map(counts);
  // Zones that are kept equal may have a machine or two to spare.
  for (const [site, machines] of grown.length > 0 ? grown : own) {
    fewer.set(site, Math.max(0, machines - 1));
    const lacks = search.lacks(fewer, demand, outlook).filter((lack) => lack.component === component);
    const reason = lacks.find((lack) => !('resource' in lack)) ?? lacks[0];
    if (reason !== undefined) return 'resource' in reason ? reason.resource : 'failures';
  }
  return 'failures';
}

/** For a count that a formula sets. */
function fixedOrder(
  cluster: Description,
  demand: Demand,
  component: Component,
  { low, mid, high }: Interval,
): Order {
  const present = instancesOf(demand.subject.cluster, component).length;
  const count = { low: Math.round(low), mid: Math.round(mid), high: Math.round(high) };
  const more = count.mid - present;
  return {
    component,
    present,
    count,
    add:
      more > 0
        ? newNodesOf(cluster, withMore(sitesOf(placedFleetOf(cluster), component), more), component)
        : [],
    each: eachOf(demand, component),
    because: null,
    short: more > 0 ? { month: 0, allUp: false } : null,
    larger: null,
  };
}

/** As many members as the failures ask for. One leads, so that a larger load needs larger machines and not more. */
function pdOrder(cluster: Description, demand: Demand, horizon: number): Order[] {
  const { sheet, subject, works } = demand;
  const count = sheet.value('pd_count');
  if (count === undefined) return [];
  const order: Order = { ...fixedOrder(cluster, demand, 'pd', count), because: 'failures' };
  const cpu = works.find(({ component, resource }) => component === 'pd' && resource === 'cpu');
  const cores =
    cpu === undefined ? 0 : Math.ceil(cpu.amount({ month: horizon, end: 'mid' }, subject.stores) / cpu.limit);
  if (cores <= order.each.cores) return [order];
  return [
    subject.shapes.pd.cpuCores === undefined
      ? { ...order, each: { ...order.each, cores } }
      : { ...order, larger: { cores } },
  ];
}

/** One Prometheus scrapes all processes. A disk that no file gives is the advised one, or larger if the metrics need that. */
function monitoringOrder(cluster: Description, demand: Demand, horizon: number): Order[] {
  const { count, diskBytes } = demand.subject.shapes.monitoring;
  if (count === 0) return [];
  const order = fixedOrder(cluster, demand, 'monitoring', exactly(1));
  const needed = diskBytes ?? roundedUp(leastDiskOf(cluster, 'monitoring', horizon));
  const each = { ...order.each, diskBytes: Math.max(order.each.diskBytes, needed) };
  return [{ ...order, each, because: 'disk-space' }];
}

/** The middle count of an order in a month. */
export function monthlyCount(order: Order, counters: readonly Counter[]): (month: number) => number {
  const counter =
    order.because === null ? undefined : counters.find(({ component }) => component === order.component);
  return (month) => counter?.count({ month, end: 'mid' }) ?? order.count.mid;
}

/** An order with its count for each month up to the horizon, and its sentence. */
export function needOf(
  order: Order,
  counters: readonly Counter[],
  horizon: number,
  today?: string,
): Omit<Unrendered<Need>, 'costPerMonth' | 'safeCount'> {
  const countIn = monthlyCount(order, counters);
  // The load only grows, so the months between two with equal counts have that count too.
  const between = (from: number, to: number): number[] => {
    if (to - from <= 1 || countIn(from) === countIn(to))
      return Array.from({ length: to - from }, () => countIn(from));
    const middle = (from + to) >> 1;
    return [...between(from, middle), ...between(middle, to)];
  };
  const byMonth = [...between(0, horizon), countIn(horizon)].map((count, month) => ({ month, count }));
  return { ...order, count: { ...order.count }, byMonth, sentence: needSentence(order, today) };
}

/**
 * The hardware of one node: of the node with the id `like`, else the median. It comes from the plan or the topology, else
 * from TiDB's documentation. Nodes of a component that share a machine get a part of it each.
 */
function eachOf(
  { subject: { cluster }, sheet }: Demand,
  component: Component,
  like?: string | null,
): NodeMachine {
  const role = roleOf(component);
  const nodes = instancesOf(cluster, component);
  const at = nodes.findIndex(({ id }) => id === like);
  const stated = (values: readonly (number | undefined)[]) => values[at] ?? median(values);

  const usual = (name: string) => sheet.value(name)?.mid ?? 0;
  const disk =
    stated(nodes.map(diskParts(cluster))) ?? usual(role === 'tikv' ? 'store_disk' : `${role}_node_disk`);
  return {
    cores: stated(coresOf(nodes)) ?? usual(`${role}_node_cores`),
    memoryBytes: Math.round(stated(memoryOf(nodes)) ?? usual(`${role}_node_memory`)),
    diskBytes: role === 'tidb' || role === 'tiproxy' ? 0 : Math.round(disk),
  };
}
