/** Handles figures from an earlier day. Today's amounts are then estimates, which can warn but prove nothing. */

import { type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { addDays } from '../../../base/units/day';
import { printNumber, printShare } from '../../../base/units/print';
import { printDay } from '../../../base/units/print-day';
import { statedPlanOf } from '../../../input/formats/plan/period';
import { type Description, describeCluster } from '../../../model/description/describe';
import type { Expected } from '../../../model/results/size/deadline';
import { dataAmount, dataUnitOf, printInDataUnit } from '../../../model/sizing/data-unit';
import type { Demand } from '../../../model/sizing/demand';
import { type ForecastSeries, isExpected } from '../../../model/sizing/forecast/forecast';
import { storageGrowthOf } from '../../../model/sizing/forecast/growing';
import { fillGrowthOf, statedFillOf } from '../../../model/sizing/measured/stated-fill';
import type { Order } from '../order';

const messages = {
  passed: tr('By this estimate, the deadline passed on {day}. Measure again, and update the plan file.'),
  sentence: tr('The files give {amounts}.'),
  stated: tr('{stated} on {day}'),
  both: tr('{stated} on {day}, which growth brings to about {expected} today'),
  full: tr('disks {share} full'),
  qps: tr('{qps} QPS'),
  load: tr('the measured load'),
  times: tr('{factor} times that'),
};

/** Returns the same cluster on the day of its figures, or undefined if its demand has not changed since. */
export function asStated({ source: { cluster, plan }, demand }: Description): Description | undefined {
  return plan?.today !== undefined && isExpected(demand.forecast)
    ? describeCluster(cluster, statedPlanOf(plan))
    : undefined;
}

/** Returns the cluster by which failures are judged. An expected amount proves no failure, so it has the stated figures. */
export function provenOf(described: Description): Description {
  return asStated(described) ?? described;
}

/** Returns the stated and the expected amounts, or undefined if they are equal. */
export function expectedOf(demand: Demand, orders: readonly Order[]): Unrendered<Expected> | undefined {
  const { today, data, queries } = demand.forecast;
  if (today === undefined) return undefined;
  const clausesOf = ({ firstDay }: ForecastSeries, amounts: Amounts | undefined) =>
    amounts ? { ...amounts, day: printDay(addDays(today, firstDay)) } : [];
  const clauses = [clausesOf(data, dataAmounts(demand)), clausesOf(queries, queryAmounts(demand))].flat();
  if (clauses.length === 0) return undefined;
  const daysLeft = Math.min(...orders.flatMap(({ short }) => (short?.isExpected ? short.daysLeft : [])));
  // An estimate that makes a deadline pass is news, however slight the growth is.
  const isAlike = clauses.every(({ factor }) => isSlight(factor)) && !Number.isFinite(daysLeft);
  const amounts = clauses.map(({ stated, expected, day }) =>
    isAlike ? message(messages.stated, { stated, day }) : message(messages.both, { stated, expected, day }),
  );
  return {
    dataFactor: demand.growing.data(0, 'mid'),
    storageFactor: storageGrowthOf(demand, 0),
    sentence: message(messages.sentence, { amounts: listOf(amounts) }),
    ...(isAlike && { isAlike }),
    ...(Number.isFinite(daysLeft) && {
      advice: message(messages.passed, { day: printDay(addDays(today, daysLeft)) }),
    }),
  };
}

/** A stated amount and what growth has made of it. */
interface Amounts {
  readonly stated: Message | string;
  readonly expected: Message | string;
  readonly factor: number;
}

/** Amounts have three digits, so a change of less than 1 % shows in the last one at most. */
const isSlight = (factor: number) => Math.abs(factor - 1) < 0.01;

function dataAmounts(demand: Demand): Amounts | undefined {
  const [bytes, factor] = [demand.sheet.value('data')?.mid, demand.growing.data(0, 'mid')];
  const unit = dataUnitOf(demand);
  if (bytes && factor !== 1)
    return { stated: dataAmount(bytes, unit), expected: printInDataUnit(bytes * factor, unit), factor };
  const [share, grown] = [statedFillOf(demand.subject)?.share.mid, fillGrowthOf(demand)(0, 'mid')];
  if (!share || grown === 1) return undefined;
  return {
    stated: message(messages.full, { share: printShare(share) }),
    expected: printShare(share * grown),
    factor: grown,
  };
}

function queryAmounts({ sheet, growing }: Demand): Amounts | undefined {
  const [qps, factor] = [sheet.value('qps')?.mid, growing.queries(0, 'mid')];
  if (factor === 1) return undefined;
  return {
    stated: qps ? message(messages.qps, { qps: printNumber(qps) }) : message(messages.load),
    expected: qps
      ? printNumber(Math.round(qps * factor))
      : message(messages.times, { factor: printNumber(factor) }),
    factor,
  };
}
