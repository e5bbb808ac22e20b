/** Works out the arithmetic of a count: the total demand, the use with this count, and the use with fewer nodes. */

import { sum } from '../../../base/collections/sum';
import { localized, type Message, message, tr, verbatim } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { printBytes, printNumber } from '../../../base/units/print';
import { nodeCount } from '../../../model/capacity/fleet';
import type { Shortfall } from '../../../model/capacity/judge';
import { isBeyond, loadsOf } from '../../../model/capacity/usage';
import type { Description } from '../../../model/description/describe';
import { type Resource, resourceNames } from '../../../model/results/resource';
import type { Basis } from '../../../model/results/size-result';
import { componentNames, countedName } from '../../../model/sizing/components';
import { familiesOf } from '../../../model/sizing/families';
import { countersOf } from '../count-nodes';
import { dateAfter, monthName } from '../dates';
import { lostLevelOf } from '../needs';
import type { Order } from '../order';
import type { Counts } from '../sites';
import { orderedCountsOf } from './accepted-orders';

const messages = {
  title: tr('Why {count} {name}: {resource}'),
  titleInMonth: tr('Why {count} {name}: {resource} in {when}'),
  nodes: tr('{name} of {size}'),
  cores: tr('{cores} cores'),
  allUp: tr('All up'),
  judged: tr('Against the limit'),
  repaired: tr('After a lost {lost} is repaired'),
  worstRepaired: tr('After the worst loss is repaired'),
  worst: tr('After the worst loss'),
  lost: tr('After one {lost} is lost'),
  jump: tr(
    '{count} TiKV keep no room for a repair, because PD has nowhere to rebuild. More stores need that room.',
  ),
};

const terms = {
  today: tr('{amount} today'),
  data: tr('{amount} of data'),
  added: tr('({today} + {amount} of growth)'),
  growth: tr('{left} × {factor} (growth)'),
  copies: tr('{left} × {count} copies × {factor} (compressed)'),
  overhead: tr('{left} × {count} copies × {factor} (overhead)'),
  perCore: tr('{left} ÷ {qps} QPS a core'),
  equals: tr('{left} = {total}'),
  inAll: tr('{total} in all'),
};

/** Returns the arithmetic of an order's count in `month`, or null if no resource decides it by mean shares. */
export function basisOf(
  cluster: Description,
  order: Order,
  month: number,
  today: string | undefined,
): Unrendered<Basis> | null {
  const { demand } = cluster;
  const { component, because: resource, present, each } = order;
  const counter = countersOf(cluster, demand).find((one) => one.component === component);
  if (counter === undefined || resource === null || resource === 'failures' || order.costsQuorum) return null;
  const { search } = counter;
  const rowOf = (counts: Counts) => {
    const usages = search
      .usages(counts, demand, { month, end: 'mid' })
      .filter((usage) => usage.component === component && usage.resource === resource);
    const allUp = fullestOf(usages.filter(({ failure }) => failure === undefined));
    const worst = fullestOf(usages);
    const count = nodeCount(search.fleetWith(counts).groups, component);
    return allUp && worst && { count, allUp: allUp.scalable, use: worst.scalable, worst };
  };
  const ordered = orderedCountsOf(cluster, counter, month);
  const own = rowOf(ordered);
  const smaller = search.fewer(ordered, component);
  const fewer = smaller && rowOf(smaller);
  if (!own || !fewer || !isBeyond(fewer.use, fewer.worst.limit)) return null;
  const todays = present > 0 && present < fewer.count ? rowOf(search.today) : undefined;
  const { groups } = search.fleetWith(ordered);
  const totalIn = (when: number) =>
    sum(
      loadsOf(
        demand.works.filter((work) => work.component === component && work.resource === resource),
        groups,
        { month: when, end: 'mid' },
      ).map(({ amount, perNode }) => amount + perNode * own.count),
    );
  const name = componentNames[component];
  const { disk } = familiesOf(demand.subject.cluster, demand.subject.plan);
  const size =
    resource === 'cpu'
      ? message(messages.cores, { cores: printNumber(each.cores) })
      : resource === 'disk-space' && printBytes(each.diskBytes, disk);
  const unit = component === 'tikv' ? 'store' : 'machine';
  const [lost, otherLost] = new Set(
    [fewer, own].flatMap(({ worst: { failure } }) =>
      failure === undefined ? [] : (lostLevelOf(cluster, component, failure) ?? unit),
    ),
  );
  const [afterLoss, afterWorst] =
    resource === 'disk-space' ? [messages.repaired, messages.worstRepaired] : [messages.lost, messages.worst];
  const isJump =
    resource === 'disk-space' &&
    todays &&
    todays.worst.failure === undefined &&
    fewer.worst.failure !== undefined;
  return {
    resource,
    month,
    total: totalIn(month),
    use: own.use,
    limit: own.worst.limit,
    fewer: { count: fewer.count, use: fewer.use },
    title: message(totalIn(month) > totalIn(0) ? messages.titleInMonth : messages.title, {
      count: own.count,
      name: countedName(component, own.count),
      resource: message(resourceNames[resource]),
      when: monthName({ month, date: dateAfter(today, month) }),
    }),
    sum: sumOf(cluster, order, resource, month, [totalIn(0), totalIn(month)]),
    headings: [
      size ? message(messages.nodes, { name, size }) : localized(() => name),
      message(messages.allUp),
      message(lost === undefined ? messages.judged : otherLost === undefined ? afterLoss : afterWorst, {
        lost: lost ?? '',
      }),
    ],
    rows: [...(todays ? [todays] : []), fewer, own].map(({ count, allUp, use }) => ({ count, allUp, use })),
    ...(isJump &&
      component === 'tikv' &&
      present <= demand.subject.replicas && { note: message(messages.jump, { count: present }) }),
  };
}

/** Returns the usage with the highest use. Among equal ones, it is the first, which has all nodes up. */
function fullestOf(usages: readonly Shortfall[]): Shortfall | undefined {
  return usages.reduce<Shortfall | undefined>(
    (worst, usage) => (worst && worst.scalable >= usage.scalable ? worst : usage),
    undefined,
  );
}

/** Returns the sum that leads from the plan's figures to the total demand, which is given for today and for `month`. */
function sumOf(
  { demand: { subject, sheet, growing } }: Description,
  { component, isEstimated }: Order,
  resource: Resource,
  month: number,
  [totalToday, total]: readonly [number, number],
): Message {
  const { disk, memory } = familiesOf(subject.cluster, subject.plan);
  const print = (amount: number): Message | string => {
    if (resource === 'cpu') return message(messages.cores, { cores: printNumber(amount) });
    if (resource === 'disk-space' || resource === 'memory')
      return printBytes(amount, resource === 'memory' ? memory : disk);
    if (resource === 'regions' || resource === 'connections') return printNumber(amount);
    return `${resource === 'iops' ? printNumber(amount) : printBytes(amount)}/s`;
  };
  const grown = (left: Message, factor: number) =>
    Math.abs(factor - 1) < 0.005 ? left : message(terms.growth, { left, factor: printNumber(factor) });
  const growsByBytes =
    resource === 'disk-space' && subject.plan?.workload.growth?.value.dimension === 'byteRate';
  const withGrowth = (left: Message, amount: number, factor: number) =>
    growsByBytes && factor > 1
      ? message(terms.added, { today: left, amount: print(amount * (factor - 1)) })
      : grown(left, factor);
  const equals = (left: Message) => message(terms.equals, { left, total: print(total) });
  const [data, qps] = [sheet.value('data')?.mid, sheet.value('qps')?.mid];
  if (isEstimated && resource === 'disk-space' && component === 'tikv' && data) {
    const factor = growing.data(month, 'mid');
    const left = withGrowth(message(terms.data, { amount: print(data) }), data, factor);
    const onDisk = total / (data * factor * subject.replicas);
    const args = { left, count: printNumber(subject.replicas), factor: printNumber(onDisk) };
    return equals(message(onDisk < 1 ? terms.copies : terms.overhead, args));
  }
  if (isEstimated && resource === 'cpu' && (component === 'tidb' || component === 'tikv') && qps) {
    const factor = growing.queries(month, 'mid');
    const left = grown(message(verbatim(`${printNumber(qps)} QPS`)), factor);
    return equals(message(terms.perCore, { left, qps: printNumber((qps * factor) / total) }));
  }
  return total > 1.005 * totalToday
    ? equals(withGrowth(message(terms.today, { amount: print(totalToday) }), totalToday, total / totalToday))
    : message(terms.inAll, { total: print(total) });
}
