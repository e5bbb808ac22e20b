/** Describes the workload of a plan in sentences, for a purchase request. */

import { fewest } from '../../base/collections/fewest';
import { sum } from '../../base/collections/sum';
import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { printNumber, printShare } from '../../base/units/print';
import { exactly } from '../../base/units/quantity';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { exceedsAnyLimit, needsNodes } from '../../model/capacity/judge';
import type { Description } from '../../model/description/describe';
import { withoutGuessedDisks } from '../../model/disks/account/stated-disks';
import { levelWord } from '../../model/results/names';
import { dataUnitOf, printGrowthInDataUnit, statedAmount } from '../../model/sizing/data-unit';
import { type Demand, demandOf } from '../../model/sizing/demand';
import type { Growth } from '../../model/sizing/growing';
import { dateAfter, monthName } from './dates';

const messages = {
  data: tr('The database has {data}, and is taken not to grow.'),
  dataByShare: tr('The database has {data} and grows by {share} a year.'),
  dataByAmount: tr('The database has {data} and grows by {bytes} a day.'),
  empty: tr('The database is taken to start empty, and grows by {bytes} a day.'),
  queries: tr('It serves up to {qps} queries per second.'),
  queriesByShare: tr('It serves up to {qps} queries per second, and {share} more each year.'),
  analytics: tr('It also runs {count} analytic queries an hour.'),
  fasterByShare: tr('With {share} growth a year, the shortage begins by {when}.'),
  fasterByAmount: tr('With {bytes} of growth a day, the shortage begins by {when}.'),
  survives: tr('It must keep serving if any one {level} fails.'),
};

/** Returns the sentences on the data, the queries and the failure to survive, as far as the files state them. */
export function workloadText(demand: Demand): Message {
  const { subject } = demand;
  const { growth, qpsGrowth } = subject.plan?.workload ?? {};
  const { survive } = subject.plan?.objectives ?? {};
  const [data, qps] = ['data', 'qps'].map((name) => subject.workload.given.get(name)?.value.mid);
  const unit = dataUnitOf(demand);
  const [dataRate = 0, qpsRate = 0] = [growth?.value.mid, qpsGrowth?.value.mid];
  const byAmount = subject.workload.startsEmpty ? messages.empty : messages.dataByAmount;
  const growing = growth?.value.dimension === 'byteRate' ? byAmount : messages.dataByShare;
  const analyticsPerHour = sum(
    (subject.plan?.workload.analytics ?? []).map(({ perHour }) => perHour?.value.mid ?? 0),
  );
  const sentences = [
    data &&
      message(dataRate > 0 ? growing : messages.data, {
        data: statedAmount(demand),
        share: printShare(dataRate),
        bytes: printGrowthInDataUnit(dataRate * 86_400, unit),
      }),
    qps &&
      message(qpsRate > 0 ? messages.queriesByShare : messages.queries, {
        qps: printNumber(qps),
        share: printShare(qpsRate),
      }),
    analyticsPerHour > 0 && message(messages.analytics, { count: printNumber(analyticsPerHour) }),
    survive && survive.unit !== 'nothing' && message(messages.survives, { level: levelWord(survive.value) }),
  ];
  return paragraph(sentences.flatMap((sentence) => sentence || []));
}

/** Says when today's nodes run short with 1.5 times the growth of the data. Undefined unless that is before `dueMonth`. */
export function fasterGrowthText(
  cluster: Description,
  dueMonth: number,
  today: string | undefined,
): Message | undefined {
  const { subject } = cluster.demand;
  const { plan } = subject;
  if (plan?.workload.growth === undefined || dueMonth <= 1) return undefined;
  const { value } = plan.workload.growth;
  const rate = 1.5 * value.mid;
  const growth = { ...plan.workload.growth, value: { ...value, ...exactly(rate) } } as Growth;
  const faster = withoutGuessedDisks(
    demandOf({ ...subject, plan: { ...plan, workload: { ...plan.workload, growth } } }),
  );
  const isShortIn = (month: number) =>
    exceedsAnyLimit(placedFleetOf(cluster), faster, { month, end: 'mid' }, needsNodes);
  const month = fewest(isShortIn, dueMonth - 1, dueMonth - 1);
  if (month === undefined) return undefined;
  return message(value.dimension === 'byteRate' ? messages.fasterByAmount : messages.fasterByShare, {
    share: printShare(rate),
    bytes: printGrowthInDataUnit(rate * 86_400, dataUnitOf(cluster.demand)),
    when: monthName({ month, date: dateAfter(today, month) }),
  });
}
