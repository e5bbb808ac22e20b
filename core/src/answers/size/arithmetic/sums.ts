/** Writes the two sums that a reader can redo: from the plan to the total demand, and from there to the busiest node. */

import { type Message, message, tr, verbatim, type Wording } from '../../../base/messages/message';
import { printBytes, printHardwareBytes, printNumber, printShare } from '../../../base/units/print';
import { dataAmount, dataUnitOf, printGrowthInDataUnit } from '../../../model/sizing/data-unit';
import { familiesOf } from '../../../model/sizing/families';
import type { ForecastSeries } from '../../../model/sizing/forecast/forecast';
import { growsByBytes } from '../../../model/sizing/forecast/rates';
import { fillGrowthOf, statedFillOf } from '../../../model/sizing/measured/stated-fill';
import { isMeasured } from '../needs';
import type { FleetUse } from './fleet-use';

const terms = {
  cores: tr('{cores} cores'),
  disks: tr('{count} × one disk'),
  filled: tr('{count} equal disks × {share} full'),
  today: tr('{amount} today'),
  added: tr('({today} + {amount} of growth)'),
  addedWithEvents: tr('({today} + {amount} of growth and events)'),
  withEvents: tr('{left} × {factor} (growth and events)'),
  onlyGrowth: tr('{amount} of growth'),
  growth: tr('{left} × {factor} (growth)'),
  converted: tr('{left} × {factor} (assumed in TiDB)'),
  copies: tr('{left} × {count} replicas × {factor} (compressed)'),
  overhead: tr('{left} × {count} replicas × {factor} (overhead)'),
  perCore: tr('{left} ÷ {qps} QPS a core'),
  measured: tr('{cores} cores × {share} (measured)'),
  deadline: tr('{count} at once × {cpu} s of CPU a query ÷ {seconds} s to finish'),
  equals: tr('{left} = {total}'),
  inAll: tr('{total} in all'),
  inTime: tr('{total} to finish the analytic queries in time'),
  part: tr('{amount} × {share} (the largest share)'),
  meanPart: tr('{amount} × {share} (the mean share)'),
  parts: tr('({writes} for writes × {copies} + {reads} for reads × {queries})'),
  uneven: tr('{left} × {factor} (uneven load)'),
  other: tr('({left} + {amount} of other use)'),
  use: tr('{left} ÷ {capacity} = {use}'),
};

/** A term that changes a result by less than this share is left out. */
const negligible = 0.005;

const isSame = (one: number, other: number) => Math.abs(one - other) <= negligible * other;

/** Prints an amount of a row's resource, with its unit. */
export function printAmountOf(
  { described, worst: { component, resource } }: FleetUse,
  amount: number,
): Wording {
  const { subject } = described.demand;
  const { disk, memory } = familiesOf(subject.cluster, subject.plan);
  const stated = resource === 'disk-space' && component === 'tikv' && statedFillOf(subject);
  if (stated) return message(terms.disks, { count: printNumber(amount / stated.diskBytes) });
  if (resource === 'cpu') return message(terms.cores, { cores: printNumber(amount) });
  if (resource === 'disk-space' || resource === 'memory')
    return printBytes(amount, resource === 'memory' ? memory : disk);
  if (resource === 'regions' || resource === 'connections') return printNumber(amount);
  return `${resource === 'iops' ? printNumber(amount) : printBytes(amount)}/s`;
}

/** Prints the size of one node. A whole number of GiB was written so, whatever unit the plan has for other sizes. */
export function printSizeOf(row: FleetUse, size: number): Wording {
  const { component, resource } = row.worst;
  const isShare = component === 'tikv' && statedFillOf(row.described.demand.subject) !== undefined;
  const isOfDisk = resource === 'disk-space' && !isShare;
  return isOfDisk && size % 2 ** 30 === 0 ? printHardwareBytes(size) : printAmountOf(row, size);
}

/** Returns the sum that leads from the plan's figures to a row's total demand in `month`. */
export function demandSum(row: FleetUse, month: number): Message {
  const total = printAmountOf(row, row.total);
  const { isDeadline } = row.worst;
  const left = isDeadline
    ? fromDeadline(row)
    : (fromStatedFill(row, month) ??
      fromData(row, month) ??
      fromQueries(row, month) ??
      fromMeasuredCpu(row) ??
      fromToday(row));
  return left
    ? message(terms.equals, { left, total })
    : message(isDeadline ? terms.inTime : terms.inAll, { total });
}

function grown(left: Message, factor: number, series?: ForecastSeries): Message {
  const template = series?.events.length ? terms.withEvents : terms.growth;
  return isSame(factor, 1) ? left : message(template, { left, factor: printNumber(factor) });
}

/** Returns the term with its growth: the amount `added` if the plan states bytes, and otherwise the `factor`. */
function withGrowth({ described, worst }: FleetUse, today: Message, factor: number, added: Wording): Message {
  const { subject, forecast } = described.demand;
  const isOfData = worst.resource === 'disk-space' || worst.resource === 'regions';
  const series = isOfData ? forecast.data : forecast.queries;
  const inBytes = isOfData && (growsByBytes(subject.plan) || series.events.length > 0);
  if (!inBytes || factor <= 1) return grown(today, factor, series);
  const withEvents = series.events.length > 0 ? terms.addedWithEvents : terms.added;
  return message(subject.workload.startsEmpty ? terms.onlyGrowth : withEvents, { today, amount: added });
}

function fromStatedFill({ described, worst }: FleetUse, month: number): Message | undefined {
  const { subject } = described.demand;
  const stated = worst.resource === 'disk-space' && worst.component === 'tikv' && statedFillOf(subject);
  if (!stated) return undefined;
  // The reader knows the share on the disks that were measured, which a remedy may have added to.
  const count = subject.measuredOn.tikv.count || subject.stores;
  const left = message(terms.filled, {
    count,
    share: printShare((stated.share.mid * subject.stores) / count),
  });
  return grown(left, fillGrowthOf(described.demand)(month, 'mid'));
}

function fromData(row: FleetUse, month: number): Message | undefined {
  const { demand } = row.described;
  const { component, resource } = row.worst;
  const { subject, sheet, growing } = demand;
  const data = sheet.value('data')?.mid;
  if (resource !== 'disk-space' || component !== 'tikv' || !data || isMeasured(demand, component, resource))
    return undefined;
  const unit = dataUnitOf(demand);
  const factor = growing.data(month, 'mid');
  const stated = withGrowth(
    row,
    dataAmount(data, unit),
    factor,
    printGrowthInDataUnit(data * (factor - 1), unit),
  );
  const onDisk = row.total / (data * factor * subject.replicas);
  const product = message(onDisk < 1 ? terms.copies : terms.overhead, {
    left:
      unit.factor === 1
        ? stated
        : message(terms.converted, { left: stated, factor: printNumber(1 / unit.factor) }),
    count: printNumber(subject.replicas),
    factor: printNumber(onDisk),
  });
  // The data may be stated in TB and the disks in TiB. The total is then given in both.
  const total = printBytes(row.total, unit.family);
  return total === printAmountOf(row, row.total) ? product : message(terms.equals, { left: product, total });
}

function fromQueries({ described: { demand }, worst, total }: FleetUse, month: number): Message | undefined {
  const { component, resource } = worst;
  const qps = demand.sheet.value('qps')?.mid;
  const servesQueries = component === 'tidb' || component === 'tikv' || component === 'pd';
  if (resource !== 'cpu' || !servesQueries || !qps || isMeasured(demand, component, resource))
    return undefined;
  const factor = demand.growing.queries(month, 'mid');
  const left = grown(message(verbatim(`${printNumber(qps)} QPS`)), factor, demand.forecast.queries);
  return message(terms.perCore, { left, qps: printNumber((qps * factor) / total) });
}

function fromMeasuredCpu({ described, worst, total, totalToday }: FleetUse): Message | undefined {
  const { component, resource } = worst;
  if (resource !== 'cpu' || (component !== 'tidb' && component !== 'tikv')) return undefined;
  const { plan, measuredOn } = described.demand.subject;
  const share = plan?.observed[`${component}Cpu`]?.value.mid;
  const { cores } = measuredOn[component];
  if (!share || !cores || !isSame(cores * share, totalToday)) return undefined;
  const left = message(terms.measured, { cores: printNumber(cores), share: printShare(share) });
  return grown(left, total / totalToday, described.demand.forecast.queries);
}

function fromDeadline({ described, total }: FleetUse): Message | undefined {
  for (const { cpuTime, within, atOnce } of described.demand.subject.plan?.workload.analytics ?? []) {
    if (cpuTime === undefined || within === undefined) continue;
    const [count, cpu, seconds] = [atOnce?.value ?? 1, cpuTime.value.mid / 1000, within.value.mid / 1000];
    if (isSame((count * cpu) / seconds, total))
      return message(terms.deadline, { count, cpu: printNumber(cpu), seconds: printNumber(seconds) });
  }
  return undefined;
}

function fromToday(row: FleetUse): Message | undefined {
  const { total, totalToday } = row;
  if (total <= (1 + negligible) * totalToday) return undefined;
  const today = message(terms.today, { amount: printAmountOf(row, totalToday) });
  return withGrowth(row, today, total / totalToday, printAmountOf(row, total - totalToday));
}

export interface UseSum {
  /** Such as `8.76 TB × 16.7 % ÷ 2 TB = 73 %`. */
  readonly text: Message;
  /** True if the node has another share of the writes than of the reads. */
  readonly isSplit: boolean;
  /** True if the sum is only one share of the total, which a reader finds without help. */
  readonly isPlain: boolean;
}

/** Returns the sum that leads from a row's total demand to its worst use. Undefined if no single node has that use. */
export function useSum(row: FleetUse): UseSum | undefined {
  const { total, use, worst } = row;
  if (worst.items === undefined || use !== worst.use || !hasAmounts(row)) return undefined;
  const { capacity, own, shareByCopies, ofCopies, ofQueries } = worst.items;
  const print = (amount: number) => printAmountOf(row, amount);
  const isSplit = shareByCopies > 0 && shareByCopies < 1 && !isSame(ofCopies, ofQueries);
  const share =
    worst.resource === 'cpu' || isSplit
      ? shareByCopies * ofCopies + (1 - shareByCopies) * ofQueries
      : own / total;
  const printExactly = (part: number) => printShare(part, 'exact');
  const part = isSplit
    ? message(terms.parts, {
        writes: print(total * shareByCopies),
        copies: printExactly(ofCopies),
        reads: print(total * (1 - shareByCopies)),
        queries: printExactly(ofQueries),
      })
    : message(row.isMean ? terms.meanPart : terms.part, { amount: print(total), share: printExactly(share) });
  const ownPart = isSame(own, total * share)
    ? part
    : message(terms.uneven, { left: part, factor: printNumber(own / (total * share)) });
  const left = isSame(own, use * capacity)
    ? ownPart
    : message(terms.other, { left: ownPart, amount: print(use * capacity - own) });
  return {
    text: message(terms.use, { left, capacity: print(capacity), use: printShare(use) }),
    isSplit,
    isPlain: !isSplit && left === part,
  };
}

/** Returns false for a load that is known only as a share of a node, such as PD's timestamps. */
export function hasAmounts({ worst }: FleetUse): boolean {
  return worst.resource === 'cpu' || worst.items?.capacity !== 1;
}
