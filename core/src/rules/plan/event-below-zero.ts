/** Reports an event that takes away more data or more queries than there are. */

import { tr } from '../../base/messages/message';
import { firstToken } from '../../base/text/tree/walk';
import { monthDays } from '../../base/units/day';
import type { WorkloadEvent } from '../../input/formats/plan/workload-event';
import { describeCluster } from '../../model/description/describe';
import type { ForecastSeries } from '../../model/sizing/forecast/forecast';
import { partlyScaled, turningDays } from '../../model/sizing/forecast/growing';
import type { IntervalEnd } from '../../model/sizing/intervals';
import type { Rule } from '../rule';

const messages = {
  data: tr(
    'This event deletes more data than there is by then. Check its amount, and the measure of its key.',
  ),
  qps: tr('This event takes away more QPS than there is by then. Check its `qps`.'),
};

const deletes = ({ amount }: WorkloadEvent) => (amount?.bytes ?? 0) < 0;
const lowersQps = ({ addedQps = 0 }: WorkloadEvent) => addedQps < 0;

export const eventBelowZero: Rule = {
  code: 'plan/event-below-zero',
  severity: 'error',
  title: tr('An event takes away more than there is'),
  check: function* (cluster, { plan }) {
    if (!plan?.workload.events?.some((event) => deletes(event) || lowersQps(event))) return;
    const { forecast, sheet } = describeCluster(cluster, plan).demand;
    // A size on disk includes a part that does not follow the data, and the user may delete all of that size.
    const left = ({ amount }: WorkloadEvent, factor: number, end: IntervalEnd) =>
      amount?.kind === 'sizeOnDisk' ? partlyScaled(sheet, 'stored', factor, end) : factor;
    const [ofData, ofQueries] = [
      firstBelowZero(forecast.data, deletes, left),
      firstBelowZero(forecast.queries, lowersQps, (_, factor) => factor),
    ];
    if (ofData) yield { at: firstToken(ofData.place), template: messages.data };
    if (ofQueries) yield { at: firstToken(ofQueries.place), template: messages.qps };
  },
};

/**
 * Returns the latest event that lowers a series on the first day on which that is below 0. A range proves this only if
 * all its ends are.
 */
function firstBelowZero(
  { at, events }: ForecastSeries,
  lowers: (event: WorkloadEvent) => boolean,
  left: (event: WorkloadEvent, factor: number, end: IntervalEnd) => number,
): WorkloadEvent | undefined {
  const candidates = events.filter(({ event }) => lowers(event)).sort((a, b) => a.firstDay - b.firstDay);
  for (const day of turningDays(events).sort((a, b) => a - b)) {
    const event = candidates.findLast(({ firstDay, lastDay }) => firstDay <= day && day <= lastDay)?.event;
    const ends = ['low', 'mid', 'high'] as const;
    if (event && ends.every((end) => left(event, at(day / monthDays, end), end) < -1e-9)) return event;
  }
  return undefined;
}
