/** Describes the workload of a plan in sentences, for a purchase request. */

import { sum } from '../../base/collections/sum';
import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { monthDays } from '../../base/units/day';
import { printNumber, printShare } from '../../base/units/print';
import { eventText } from '../../input/formats/plan/event-text';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { exceedsAnyLimit, needsNodes } from '../../model/capacity/judge';
import type { Description } from '../../model/description/describe';
import { withoutGuessedDisks } from '../../model/disks/account/stated-disks';
import { levelWord } from '../../model/results/names';
import { deadlineName } from '../../model/results/size/dates';
import { printedGrowth, statedAmount } from '../../model/sizing/data-unit';
import { type Demand, withForecast } from '../../model/sizing/demand';
import { firstTimeOf } from '../../model/sizing/forecast/deadline';
import { forecastOf, upcomingEvents } from '../../model/sizing/forecast/forecast';
import { growsByBytes, withRate } from '../../model/sizing/forecast/rates';
import { statedFillOf } from '../../model/sizing/measured/stated-fill';

const messages = {
  data: tr('The database has {data}, and is taken not to grow.'),
  dataByShare: tr('The database has {data} and grows by {share} a year.'),
  dataByAmount: tr('The database has {data} and grows by {bytes} a day.'),
  empty: tr('The database is taken to start empty, and grows by {bytes} a day.'),
  fillByShare: tr('The data grows by {share} a year.'),
  queries: tr('It serves up to {qps} queries per second.'),
  queriesByShare: tr('It serves up to {qps} queries per second, and {share} more each year.'),
  event: tr('{event}.'),
  analytics: tr('It also runs {count} analytic queries an hour.'),
  fasterByShare: tr('With {share} growth a year, the nodes last until {when}.'),
  fasterByAmount: tr('With {bytes} of growth a day, the nodes last until {when}.'),
  survives: tr('It must keep serving if any one {level} fails.'),
};

/** Returns the sentences on the data, the queries and the failure to survive, as far as the files state them. */
export function workloadText(demand: Demand): Message {
  const { subject } = demand;
  const { growth, qpsGrowth } = demand.forecast.rates;
  const { survive } = subject.plan?.objectives ?? {};
  const [data, qps] = ['data', 'qps'].map((name) => subject.workload.given.get(name)?.value.mid);
  const [dataRate = 0, qpsRate = 0] = [growth?.value.mid, qpsGrowth?.value.mid];
  const byAmount = subject.workload.startsEmpty ? messages.empty : messages.dataByAmount;
  const growing = growsByBytes(subject.plan) ? byAmount : messages.dataByShare;
  const analyticsPerHour = sum(
    (subject.plan?.workload.analytics ?? []).map(({ perHour }) => perHour?.value.mid ?? 0),
  );
  const sentences = [
    data &&
      message(dataRate > 0 ? growing : messages.data, {
        data: statedAmount(demand),
        share: printShare(dataRate),
        bytes: printedGrowth(dataRate, demand),
      }),
    !data &&
      statedFillOf(subject) &&
      dataRate > 0 &&
      !growsByBytes(subject.plan) &&
      message(messages.fillByShare, { share: printShare(dataRate) }),
    qps &&
      message(qpsRate > 0 ? messages.queriesByShare : messages.queries, {
        qps: printNumber(qps),
        share: printShare(qpsRate),
      }),
    ...upcomingEvents(demand.forecast).map((event) => message(messages.event, { event: eventText(event) })),
    analyticsPerHour > 0 && message(messages.analytics, { count: printNumber(analyticsPerHour) }),
    survive && survive.unit !== 'nothing' && message(messages.survives, { level: levelWord(survive.value) }),
  ];
  return paragraph(sentences.flatMap((sentence) => sentence || []));
}

/** Says when today's nodes run short with 1.5 times the growth of the data. Undefined unless that is in an earlier month. */
export function fasterGrowthText(
  described: Description,
  daysLeft: number,
  today: string | undefined,
): Message | undefined {
  const { demand } = described;
  const { rates } = demand.forecast;
  const lastMonth = Math.floor(daysLeft / monthDays);
  if (rates.growth === undefined || lastMonth < 1) return undefined;
  const rate = 1.5 * rates.growth.value.mid;
  const forecast = forecastOf(demand.subject, demand.sheet, {
    ...rates,
    growth: withRate(rates.growth, rate),
  });
  const faster = withoutGuessedDisks(withForecast(demand, forecast));
  const isShort = (month: number) =>
    exceedsAnyLimit(placedFleetOf(described), faster, { month, end: 'mid' }, needsNodes);
  const first = firstTimeOf(isShort, forecast, lastMonth);
  if (first === undefined) return undefined;
  return message(growsByBytes(demand.subject.plan) ? messages.fasterByAmount : messages.fasterByShare, {
    share: printShare(rate),
    bytes: printedGrowth(rate, demand),
    when: deadlineName(Math.max(0, first.daysLeft), today),
  });
}
