/**
 * Computes an order for each component: the needed count, the hardware of a node (`each`), the locations, and the
 * resource that decides the count. A `NodeCounter` searches for the node count of one component. A lack is a resource over
 * its limit, or too few nodes for the replicas.
 */

import { fewest } from '../../base/collections/fewest';
import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { monthDays } from '../../base/units/day';
import { roundUpToPrintedBytes } from '../../base/units/print';
import { exactly, type Interval } from '../../base/units/quantity';
import { isMachineLevel } from '../../input/cluster/level-names';
import { leastDiskOf } from '../../model/budgets/disk/space';
import { isAssumedDomain, placedFleetOf } from '../../model/capacity/assumed-domains';
import { type NodeShortage, needsNodes, type Shortfall } from '../../model/capacity/judge';
import { repairWayOf } from '../../model/capacity/losses/repair-way';
import type { Description } from '../../model/description/describe';
import { fillsUnknownDisks } from '../../model/disks/account/stated-disks';
import { writeStopOf } from '../../model/disks/fills';
import { levelName } from '../../model/results/names';
import type { Resource } from '../../model/results/resource';
import type { Component, NodeMachine } from '../../model/results/size-result';
import { instancesOf, roleOf } from '../../model/sizing/components';
import { coresOf } from '../../model/sizing/core-pools';
import { type Demand, knowsLoad } from '../../model/sizing/demand';
import { diskBytesReader } from '../../model/sizing/disk-parts';
import { median, memoryOf } from '../../model/sizing/hardware';
import { statedFillOf } from '../../model/sizing/measured/stated-fill';
import { listsOnlyStores } from '../../model/sizing/subject';
import { countedInputs, countersOf, type NodeCounter } from './count-nodes';
import { extraNodes, newNodesOf } from './new-nodes';
import type { Counts } from './node-sets';
import { needSentence, type Order } from './order';
import { firstScarce } from './schedule/cause';
import { deadlineIn, plannedMonths, shortageTime } from './schedule/period';
import { type DiskOrder, diskOrdersOf } from './verdict/disks';
import { withOutOfService } from './verdict/out-of-service';
import { limitingTypeOf } from './verdict/type-notes';

/** Matches the names of the formulas that let a plan set a node count directly. */
const countFormula = /^(?:tidb|tikv|tiflash)_count$|^tikv_stores_for_/;

/** A cache of orders by counters and horizon. The verdict, the cost and a rule all ask for the same orders. */
const orderCache = remembered((_: readonly NodeCounter[]) => new Map<number, readonly Order[]>());

/**
 * Proposes what the cluster needs within `horizon` months by the middle estimates. Each count comes from a search,
 * unless the plan sets it by a formula. Only `ordersOf` gives the orders that the verdict accepts.
 */
export function proposedOrdersOf(
  described: Description,
  horizon = plannedMonths(described),
  demand = described.demand,
  counters = countersOf(described, demand),
): readonly Order[] {
  return cached(orderCache(counters), horizon, () => newOrders(described, horizon, demand, counters));
}

function newOrders(
  described: Description,
  horizon: number,
  demand: Demand,
  counters: readonly NodeCounter[],
): Order[] {
  const planSetsCounts = demand.subject.plan?.formulas.some(({ name }) => countFormula.test(name));
  const sheet = planSetsCounts
    ? demand.sheet.with(countedInputs(described, demand, counters, horizon))
    : undefined;
  const orders = counters.map((counter) => {
    const order = orderOf(described, demand, counter, horizon);
    const formulaCount = sheet?.value(`${counter.component}_count`);
    return formulaCount === undefined ||
      !counter.smallest({ month: horizon, end: 'mid' }).isAccepted ||
      Math.round(formulaCount.mid) === order.count.mid
      ? order
      : fixedOrder(described, demand, counter.component, formulaCount);
  });
  const disks = demand === described.demand ? diskOrdersOf(described, horizon) : [];
  return [
    ...orders.map((order) => withDisk(order, disks)),
    ...pdOrder(described, demand, horizon),
    ...monitoringOrder(described, demand, horizon),
  ].map((order) => withOutOfService(order, described, demand, horizon));
}

/**
 * Adds the needed disk size to an order if the files give no disk size for its component. `disks` marks this case with
 * an entry that has no `scope`.
 */
function withDisk(order: Order, disks: readonly DiskOrder[]): Order {
  const disk = disks.find(({ component, scope }) => component === order.component && scope === undefined);
  return disk === undefined ? order : { ...order, each: { ...order.each, diskBytes: disk.bytes } };
}

function orderOf(described: Description, demand: Demand, counter: NodeCounter, horizon: number): Order {
  const { component, search } = counter;
  const present = instancesOf(demand.subject.cluster, component).length;
  const count = counter.range(horizon);
  const { counts, isAccepted } = counter.smallest({ month: horizon, end: 'mid' });
  // If no count is enough, nothing is ordered. The verdict names the cause.
  if (!isAccepted) return fixedOrder(described, demand, component, exactly(present));
  const lacksBy = (month: number) => lacksOf(counter, search.today, demand, month);
  const isShort = count.mid > present;
  const reason = isShort || knowsLoad(demand, component) ? reasonFor(counter, demand, horizon) : null;
  // The Compute Nodes that a schedule starts at some hours are not missing at the others.
  const scheduled = (demand.subject.plan?.computeNodes ?? []).map(({ replicas }) => replicas);
  const isScheduled = component === 'tiflash-compute' && isShort && scheduled.includes(count.mid);
  if (isScheduled && !lacksBy(horizon).some((lack) => 'resource' in lack))
    return fixedOrder(described, demand, component, exactly(present));
  // The reason `failures` means that only fault tolerance needs this many nodes, so further nodes are spare. But if the
  // disk sizes are unknown, every store may be needed for its space. The reason is then `disk-space`.
  const because =
    !isShort && reason === 'failures' && fillsUnknownDisks(demand, component) ? 'disk-space' : reason;
  const isShortAt = (month: number) => lacksBy(month).length > 0;
  const firstShortMonth = isShort ? (fewest(isShortAt, 0, horizon) ?? horizon) : undefined;
  const add = newNodesOf(described, counts, component);
  const firstLacks = firstShortMonth === undefined ? [] : lacksBy(firstShortMonth);
  const onlyFillsDisk = firstLacks.length > 0 && firstLacks.every((lack) => 'isFirstTarget' in lack);
  // The resource that decides the last count may have room on the first day, as the disks do beside a nightly job.
  const lacking = firstLacks.flatMap((lack) => ('resource' in lack ? lack.resource : []));
  const candidates = [...lacking.filter((one) => one === because), ...lacking];
  const firstReason =
    (because !== 'failures' &&
      firstScarce(counter, search.today, demand, firstShortMonth ?? 0, candidates)) ||
    because;
  const firstResource = firstReason !== because && firstReason !== 'failures' && firstReason;
  // The failures under which that resource is lacking, the worst first. An undefined entry means that it is
  // lacking even with all nodes up.
  const failures = firstLacks.flatMap((lack) =>
    'resource' in lack && lack.resource === firstReason ? [lack.failure] : [],
  );
  const allUp = failures.includes(undefined);
  const [worstFailure] = firstReason === 'disk-space' && !allUp ? failures : [];
  const lostLevel = worstFailure === undefined ? undefined : lostLevelOf(described, component, worstFailure);
  const fewerFillDisk =
    component === 'tikv' &&
    count.mid < present &&
    repairWayOf(demand.subject) === 'anywhere' &&
    isMeasured(demand, component, because) &&
    search.usages(counts, demand, { month: horizon, end: 'mid' }, 'in-place').some(needsNodes);
  const limitingType =
    component === 'tikv' && firstShortMonth !== undefined
      ? limitingTypeOf(demand.subject.cluster, firstResource || because)
      : undefined;
  return {
    component,
    present,
    count,
    add,
    // `like` is the id of the existing node that the new nodes copy.
    each: nodeHardwareOf(demand, component, add[0]?.like),
    because,
    short:
      firstShortMonth === undefined
        ? null
        : {
            ...shortageTime(isShortAt, firstShortMonth, demand),
            allUp,
            ...(firstResource && { resource: firstResource }),
            ...(onlyFillsDisk && { only: 'fills-disk' }),
            ...(lostLevel && { lost: lostLevel }),
            ...(component === 'tikv' && writeStopOf(described) && { refusesWrites: true }),
          },
    larger: null,
    ...(!isMeasured(demand, component, because) && { isEstimated: true }),
    ...(fewerFillDisk && { fewerFillDisk }),
    ...(limitingType && { limitingType }),
  };
}

/** Returns true if the load that decides a count was measured. If redundancy decides, the stores' disks or the CPU count. */
export function isMeasured({ subject }: Demand, component: Component, because: Order['because']): boolean {
  const { plan, measured } = subject;
  const role = roleOf(component);
  if (because === 'cpu' || (because === 'failures' && role === 'tidb'))
    return (
      (role === 'tidb' || role === 'tikv' || role === 'tiflash') && plan?.observed[`${role}Cpu`] !== undefined
    );
  if (because !== 'disk-space' && because !== 'failures') return false;
  return role === 'tikv'
    ? (measured.usedBytes ?? statedFillOf(subject)) !== undefined || plan?.workload.dataFrom === 'sizeOnDisk'
    : role === 'tiflash' && measured.tiflashBytes !== undefined;
}

/** Returns the level of a failure, such as `zone` or `machine`. Undefined if only one store fails. */
export function lostLevelOf(
  described: Description,
  component: Component,
  failure: string,
): string | undefined {
  // `tolerance` says what the cluster must survive. `unit` is `machine` if a machine or a whole domain may fail, and
  // `keys` are the labels that identify such a domain, from coarse to fine.
  const { tolerance, groups } = placedFleetOf(described);
  const { unit, keys } = tolerance;
  if (unit !== 'machine') return undefined;
  // A failure without a name is that of an assumed domain. If all domains have names, it is that of a new machine.
  const isNamed =
    groups.length > 0 && groups.every(({ location }) => ![...location.values()].some(isAssumedDomain));
  const level = /([^/=]+)=[^=]*$/.exec(failure)?.[1] ?? (isNamed ? undefined : keys.at(-1));
  if (level === 'store' || level === 'tiflash') return undefined;
  if (level !== undefined && !isMachineLevel(level)) return levelName(level);
  const stores = described.nodes.filter(({ role }) => role === roleOf(component));
  return new Set(stores.map(({ machine }) => machine)).size < stores.length ? 'machine' : undefined;
}

/** Returns what the counter's own component lacks with these counts, by the middle estimates. */
function lacksOf(
  { component, search }: NodeCounter,
  counts: Counts,
  demand: Demand,
  month: number,
): (Shortfall | NodeShortage)[] {
  return search.lacks(counts, demand, { month, end: 'mid' }).filter((lack) => lack.component === component);
}

/** Returns the reason for a count: what would run short first with one machine fewer. */
function reasonFor(counter: NodeCounter, demand: Demand, month: number): Resource | 'failures' {
  const { component, search, smallest } = counter;
  const { counts } = smallest({ month, end: 'mid' });
  const componentNodeSets = [...counts]
    .filter(([nodeSet]) => nodeSet.component === component)
    .sort((a, b) => b[1] - a[1]);
  const grownNodeSets = componentNodeSets.filter(([nodeSet, machines]) => machines > nodeSet.present);
  const reasonsWith = (fewer: Counts) =>
    lacksOf(counter, fewer, demand, month).map((lack) => ('resource' in lack ? lack.resource : 'failures'));
  // Uneven zones can lack what the next smaller order has, such as the room for a repair. That is no reason to buy.
  const smaller = grownNodeSets.length > 1 ? search.fewer(counts, component) : undefined;
  const possible = smaller ? reasonsWith(smaller) : [];
  const reducedCounts = new Map(counts);
  // Remove one machine from each node set in turn, until something is lacking. One removal may not be enough, because
  // zones that are kept equal may have a machine or two to spare.
  for (const [nodeSet, machines] of grownNodeSets.length > 0 ? grownNodeSets : componentNodeSets) {
    reducedCounts.set(nodeSet, Math.max(0, machines - 1));
    const reasons = reasonsWith(reducedCounts);
    if (reasons.includes('failures')) return 'failures';
    const resources = reasons.flatMap((one) =>
      one !== 'failures' && (possible.length === 0 || possible.includes(one)) ? one : [],
    );
    // Only a purchase is worth the search for the day. Otherwise the scarcest resource is named.
    const reason =
      grownNodeSets.length > 0 ? firstScarce(counter, reducedCounts, demand, month, resources) : resources[0];
    if (reason !== undefined) return reason;
  }
  return 'failures';
}

/** Returns the order for a count that a formula sets. */
function fixedOrder(
  described: Description,
  demand: Demand,
  component: Component,
  { low, mid, high }: Interval,
): Order {
  const present = instancesOf(demand.subject.cluster, component).length;
  const count = { low: Math.round(low), mid: Math.round(mid), high: Math.round(high) };
  const missingCount = count.mid - present;
  return {
    component,
    present,
    count,
    add: extraNodes(described, component, missingCount),
    each: nodeHardwareOf(demand, component),
    because: null,
    short: missingCount > 0 ? { month: 0, ...deadlineIn(0, demand), allUp: false } : null,
    larger: null,
  };
}

/**
 * Returns PD's order. The count depends only on fault tolerance. PD's leader does all the work, so more load needs
 * larger machines and not more of them.
 */
function pdOrder(described: Description, demand: Demand, horizon: number): Order[] {
  const { sheet, subject, works } = demand;
  const count = sheet.value('pd_count');
  if (count === undefined || described.standings.members === 'unknown' || listsOnlyStores(subject)) return [];
  const order: Order = { ...fixedOrder(described, demand, 'pd', count), because: 'failures' };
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

/**
 * Returns the order for one Prometheus. If its disk is unknown, it gets the advised size, or more if the metrics need
 * more.
 */
function monitoringOrder(described: Description, demand: Demand, horizon: number): Order[] {
  const { count, diskBytes } = demand.subject.shapes.monitoring;
  if (count === 0) return [];
  const order = fixedOrder(described, demand, 'monitoring', exactly(1));
  const needed = diskBytes ?? roundUpToPrintedBytes(leastDiskOf(described, 'monitoring', horizon));
  const each = { ...order.each, diskBytes: Math.max(order.each.diskBytes, needed) };
  return [{ ...order, each, because: 'disk-space' }];
}

/** Returns a function that gives an order's count in any month. */
export function monthlyCount(
  order: Order,
  counters: readonly NodeCounter[],
  horizon: number,
): (month: number) => number {
  const counter =
    order.because === null ? undefined : counters.find(({ component }) => component === order.component);
  const { raisedFrom = Number.POSITIVE_INFINITY, raisedAfter } = order;
  // The day lies in the month before `raisedFrom`, so only that month has to ask for it.
  const isRaised = (month: number) =>
    raisedAfter !== undefined &&
    month * monthDays >= Math.floor((raisedFrom - 1) * monthDays) &&
    (month >= raisedFrom + 1 / monthDays || month >= (raisedAfter() + 0.5) / monthDays);
  // On shared machines, an earlier month may divide the load differently. Its counts are then no step toward the order.
  const leadsToOrder = (month: number) =>
    counters.every(
      (other) =>
        other.search !== counter?.search ||
        other.count({ month, end: 'mid' }) <= other.count({ month: horizon, end: 'mid' }),
    );
  return (month) =>
    !isRaised(month) && counter && leadsToOrder(month)
      ? Math.min(
          counter.count({ month, end: 'mid' }),
          Number.isFinite(raisedFrom) ? order.count.mid : Number.POSITIVE_INFINITY,
        )
      : order.count.mid;
}

/** Returns the count of an order for each month up to the horizon. */
export function countsByMonth(order: Order, counters: readonly NodeCounter[], horizon: number): number[] {
  const countIn = monthlyCount(order, counters, horizon);
  // The load is a running peak, so if two months have equal counts, all months between them have that count too.
  const countsBetween = (from: number, to: number): number[] => {
    if (to - from <= 1 || countIn(from) === countIn(to))
      return Array.from({ length: to - from }, () => countIn(from));
    const middle = (from + to) >> 1;
    return [...countsBetween(from, middle), ...countsBetween(middle, to)];
  };
  return [...countsBetween(0, horizon), countIn(horizon)];
}

/** Returns an order as the answer has it. The caller adds the costly fields, and `byMonth` keeps the place of its key. */
export function needOf(order: Order, today?: string) {
  const { raisedAfter: _, ...shown } = order;
  return { ...shown, count: { ...order.count }, byMonth: [], sentence: needSentence(order, today) };
}

/**
 * Returns the hardware of one node of a component: that of the node with the id `templateId`, or else the median.
 * Values come from the plan or the topology, or else from TiDB's documentation. Nodes of a component that share a
 * machine each get a part of it.
 */
function nodeHardwareOf(
  { subject: { cluster }, sheet }: Demand,
  component: Component,
  templateId?: string | null,
): NodeMachine {
  const role = roleOf(component);
  const nodes = instancesOf(cluster, component);
  const templateIndex = nodes.findIndex(({ id }) => id === templateId);
  const statedValue = (values: readonly (number | undefined)[]) => values[templateIndex] ?? median(values);

  const defaultValue = (name: string) => sheet.value(name)?.mid ?? 0;
  // A Pod without a limit is bought with the memory that it requests, unless that is a placeholder.
  const requested = statedValue(nodes.map(({ resources }) => resources.requestedMemoryBytes?.value)) ?? 0;
  const requestedMemory = requested >= 2 ** 30 ? requested : undefined;
  const disk =
    statedValue(nodes.map(diskBytesReader(cluster))) ??
    defaultValue(role === 'tikv' ? 'store_disk' : `${role}_node_disk`);
  return {
    cores: statedValue(coresOf(nodes)) ?? defaultValue(`${role}_node_cores`),
    memoryBytes: Math.round(
      statedValue(memoryOf(nodes)) ?? requestedMemory ?? defaultValue(`${role}_node_memory`),
    ),
    diskBytes: role === 'tidb' || role === 'tiproxy' ? 0 : Math.round(disk),
  };
}
