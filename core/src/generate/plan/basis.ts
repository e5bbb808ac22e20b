/** Lists the values on which a purchase plan is based, as chips. Each opens the field or the event that has the value. */

import { type Language, type Message, message, render, tr } from '../../base/messages/message';
import { asSequence, resolve } from '../../base/text/tree/walk';
import { daySeconds } from '../../base/units/factors';
import { printBytes, printBytesRange, printNumber, printShare, printThousands } from '../../base/units/print';
import { printDay } from '../../base/units/print-day';
import { type Interval, isExact } from '../../base/units/quantity';
import { planNodeAt } from '../../input/formats/plan/entries';
import { changeText, eventText } from '../../input/formats/plan/event-text';
import { dataMeasures, dataPerByteOf, shownPerStatedByte } from '../../input/formats/plan/other-sizes';
import { leadDaysOf } from '../../input/formats/plan/period';
import { describeCluster } from '../../model/description/describe';
import type { Chip } from '../../model/results/report';
import { dataUnitOf, statedAmount } from '../../model/sizing/data-unit';
import type { Demand } from '../../model/sizing/demand';
import { upcomingEvents } from '../../model/sizing/forecast/forecast';
import { scaled } from '../../model/sizing/intervals';
import { statedFillOf } from '../../model/sizing/measured/stated-fill';
import { shareKey } from './data-fields';
import { eventKey } from './event-form';
import type { PlannedCluster } from './question';

const messages = {
  change: tr('Change this value'),
  noData: tr('data not given'),
  full: tr('disks {share} full'),
  dated: tr('{amount}, {day}'),
  noGrowth: tr('no growth'),
  byShare: tr('grows {share} a year'),
  byAmount: tr('grows {bytes} a day'),
  range: tr('{low} to {high}'),
  noQps: tr('QPS not given'),
  steadyQps: tr('{qps} QPS, not growing'),
  growingQps: tr('{qps} QPS, {share} more a year'),
  unnamed: tr('Event'),
  event: tr('{name}, {day}: {change}'),
  noLeadTime: tr('delivery at once'),
  leadDays: tr('delivery in {count} days'),
  leadWeeks: tr('delivery in {count} weeks'),
  leadDay: tr('delivery in a day'),
};

/** The most characters of an event's name that a chip shows. */
const maxNameLength = 24;

/** Returns the chips for the data, its growth, the QPS, each upcoming event and the lead time. */
export function basisChips({ cluster, plan }: PlannedCluster, language: Language): Chip[] {
  const { demand } = describeCluster(cluster, plan);
  const chip = (key: string, label: Message, question = message(messages.change)): Chip => ({
    key,
    label: render(label, language),
    question: render(question, language),
    settles: [],
    topics: [],
  });
  const items = asSequence(planNodeAt(plan?.root, ['workload', 'events']))?.items ?? [];
  const eventChips = upcomingEvents(demand.forecast).map((event) => {
    const label = message(messages.event, {
      name: event.name ? shortened(event.name) : message(messages.unnamed),
      day: printDay(event.from, demand.forecast.today),
      change: changeText(event),
    });
    return chip(eventKey(items.findIndex((item) => resolve(item) === event.place)), label, eventText(event));
  });
  const isOfOneStore =
    plan?.workload.data === undefined && plan?.observed.storeUsed?.value.dimension === 'bytes';
  return [
    chip(isOfOneStore ? shareKey : 'workload.data', dataText(demand)),
    chip('workload.growth', growthText(demand)),
    chip('workload.qps', qpsText(demand)),
    ...eventChips,
    chip('objectives.leadTime', leadTimeText(leadDaysOf(plan))),
  ];
}

function shortened(name: string): string {
  const characters = [...name];
  return characters.length > maxNameLength ? `${characters.slice(0, maxNameLength - 1).join('')}…` : name;
}

function dataText(demand: Demand): Message {
  const { subject, forecast } = demand;
  const { plan, measured, workload } = subject;
  const fill = statedFillOf(subject);
  if (fill === undefined && (!workload.knowsData || workload.startsEmpty)) return message(messages.noData);
  const amount = workload.knowsData
    ? statedAmount(demand)
    : message(messages.full, { share: printShare(fill?.share.mid ?? 0) });
  const day = measured.day ?? plan?.asOf?.value;
  return day ? message(messages.dated, { amount, day: printDay(day, forecast.today) }) : amount;
}

/** Prints a share such as `40 %`, or its range, such as `30 to 50 %`. */
function shareText(share: Interval): Message {
  const high = printShare(share.high);
  return isExact(share) ? high : message(messages.range, { low: printNumber(100 * share.low), high });
}

function growthText(demand: Demand): Message {
  const { growth } = demand.forecast.rates;
  if (!growth?.value.high) return message(messages.noGrowth);
  if (growth.value.dimension === 'growth')
    return message(messages.byShare, { share: shareText(growth.value) });
  const dataUnit = dataUnitOf(demand);
  const onDisk = shownPerStatedByte('sizeOnDisk', demand.subject.replicas) / dataPerByteOf('sizeOnDisk');
  const daily = scaled(growth.value, daySeconds * (growth.isOnDisk ? onDisk : dataUnit.factor));
  const bytes = isExact(daily)
    ? printBytes(daily.mid, dataUnit.family)
    : printBytesRange(daily, dataUnit.family);
  // The chip of the data names the measure, unless the growth has another.
  const hasOwnMeasure = growth.isOnDisk && dataUnit.kind !== 'sizeOnDisk';
  return message(messages.byAmount, {
    bytes: hasOwnMeasure ? message(dataMeasures.sizeOnDisk.amount, { bytes }) : bytes,
  });
}

function qpsText({ subject, forecast }: Demand): Message {
  const stated = subject.workload.given.get('qps')?.value.mid;
  if (stated === undefined) return message(messages.noQps);
  const qps = printThousands(stated);
  const growth = forecast.rates.qpsGrowth?.value;
  return growth?.high
    ? message(messages.growingQps, { qps, share: shareText(growth) })
    : message(messages.steadyQps, { qps });
}

function leadTimeText(days: number): Message {
  if (days <= 1) return message(days === 0 ? messages.noLeadTime : messages.leadDay);
  return days > 7 && days % 7 === 0
    ? message(messages.leadWeeks, { count: days / 7 })
    : message(messages.leadDays, { count: days });
}
