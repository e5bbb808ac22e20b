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
import { isExpected, type Series } from '../../../model/sizing/forecast/forecast';
import { storageGrowthOf } from '../../../model/sizing/forecast/growing';
import { fillGrowthOf, statedFillOf } from '../../../model/sizing/measured/stated-fill';
import type { Order } from '../order';

const messages = {
  passed: tr('The deadline passed on {day}, by an estimate. Measure again, and update the plan file.'),
  sentence: tr('The files give {amounts}.'),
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
  const both = ({ firstDay }: Series, [stated, expected]: readonly (Message | string)[]) =>
    stated === undefined || expected === undefined
      ? []
      : message(messages.both, { stated, expected, day: printDay(addDays(today, firstDay)) });
  const clauses = [both(data, dataTexts(demand)), both(queries, queryTexts(demand))].flat();
  if (clauses.length === 0) return undefined;
  const daysLeft = Math.min(...orders.flatMap(({ short }) => (short?.isExpected ? short.daysLeft : [])));
  return {
    since: addDays(today, data.firstDay),
    dataFactor: demand.growing.data(0, 'mid'),
    storageFactor: storageGrowthOf(demand, 0),
    queryFactor: demand.growing.queries(0, 'mid'),
    sentence: message(messages.sentence, { amounts: listOf(clauses) }),
    ...(Number.isFinite(daysLeft) && {
      advice: message(messages.passed, { day: printDay(addDays(today, daysLeft)) }),
    }),
  };
}

function dataTexts(demand: Demand): (Message | string)[] {
  const [bytes, factor] = [demand.sheet.value('data')?.mid, demand.growing.data(0, 'mid')];
  const unit = dataUnitOf(demand);
  if (bytes && factor !== 1) return [dataAmount(bytes, unit), printInDataUnit(bytes * factor, unit)];
  const [share, grown] = [statedFillOf(demand.subject)?.share.mid, fillGrowthOf(demand)(0, 'mid')];
  return share && grown !== 1
    ? [message(messages.full, { share: printShare(share) }), printShare(share * grown)]
    : [];
}

function queryTexts({ sheet, growing }: Demand): (Message | string)[] {
  const [qps, factor] = [sheet.value('qps')?.mid, growing.queries(0, 'mid')];
  if (factor === 1) return [];
  return qps
    ? [message(messages.qps, { qps: printNumber(qps) }), printNumber(Math.round(qps * factor))]
    : [message(messages.load), message(messages.times, { factor: printNumber(factor) })];
}
