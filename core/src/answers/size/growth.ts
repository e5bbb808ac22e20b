/** Predicts when the data outgrows the cluster. */

import { type Message, message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { printNumber, printShare } from '../../base/units/print';
import type { Interval } from '../../base/units/quantity';
import type { Description } from '../../model/description/describe';
import { diskLimitsOf, lowSpaceShare, printLowSpace } from '../../model/disks/account/limits';
import { isAnyDiskFullerThan } from '../../model/disks/fill-date';
import { dateAfter, deadlineName } from '../../model/results/size/dates';
import type { ForecastPoint, GrowthLimit } from '../../model/results/size-result';
import type { Demand } from '../../model/sizing/demand';
import { firstTimeOf } from '../../model/sizing/forecast/deadline';
import { dataChanges } from '../../model/sizing/forecast/forecast';
import type { IntervalEnd } from '../../model/sizing/intervals';
import { usableBytes } from './usable';

const messages = {
  already: tr('{limit}: reached already'),
  month: tr('{limit}: {when}'),
  range: tr('{limit}: {when}, at the earliest {earliest}'),
  lowSpace: tr('Disks reach {share} (low-space-ratio)'),
  headroom: tr('The headroom of {share} is used up'),
  regions: tr('A store reaches {count} peers'),
};

type GrowthRow = Unrendered<GrowthLimit>;

/** Returns one row for each limit that the plan's growth reaches, the nearest first. */
export function growthOf(described: Description, today: string | undefined): GrowthRow[] {
  const { sheet, forecast, growing } = described.demand;
  const data = sheet.value('data');
  if (!dataChanges(forecast) || data === undefined) return [];
  return limitsOf(described)
    .flatMap(({ limit, bytes: limitBytes, name, fill }): GrowthRow[] => {
      // Returns the month and the day on which the limit is reached, or undefined if it never is. The growth and the
      // limit are both uncertain, and the arguments choose the low, middle or high estimate of each.
      const reachedAt = (end: IntervalEnd, limitEnd: IntervalEnd) =>
        firstTimeOf(
          (month) =>
            fill === undefined
              ? data[end] * growing.data(month, end) >= limitBytes[limitEnd]
              : isAnyDiskFullerThan(described, fill, { month, end }),
          forecast,
        );
      const expected = reachedAt('mid', 'mid');
      if (expected === undefined) return [];
      const { month } = expected;
      // The earliest time follows from the least room and the fastest growth.
      const fast = reachedAt('high', 'low') ?? expected;
      const earliest = Math.min(month, fast.month);
      const futureTemplate = earliest < month ? messages.range : messages.month;
      const template = month === 0 ? messages.already : futureTemplate;
      const date = dateAfter(today, month);
      return [
        {
          limit,
          month,
          reached: month === 0,
          low: earliest,
          high: reachedAt('low', 'high')?.month ?? null,
          bytes: Math.round(limitBytes.mid),
          date,
          sentence: message(template, {
            limit: name,
            when: deadlineName(expected.daysLeft, today),
            earliest: deadlineName(Math.max(0, fast.daysLeft), today),
          }),
        },
      ];
    })
    .sort((a, b) => a.month - b.month);
}

/** The possible lengths of the forecast in months. Each divides by 4, so the quarters of a chart's axis are whole months. */
const forecastLengths = [12, 24, 48, 96];

/** Returns the shortest forecast length that extends past the nearest limit, up to 96 months. */
function forecastLength([nearest]: readonly GrowthRow[]): number {
  const minMonths = nearest === undefined ? 48 : nearest.month * 1.2;
  return forecastLengths.find((months) => months >= minMonths) ?? 96;
}

/** Returns the most data up to each coming month. Empty if the data does not change. */
export function forecastPoints(
  { sheet, forecast, growing }: Demand,
  limits: readonly GrowthRow[],
): ForecastPoint[] {
  const data = sheet.value('data');
  if (!dataChanges(forecast) || data === undefined || data.mid <= 0) return [];
  const bytesAfter = (month: number, end: IntervalEnd) => Math.round(data[end] * growing.data(month, end));
  return Array.from({ length: forecastLength(limits) + 1 }, (_, month) => ({
    month,
    bytes: bytesAfter(month, 'mid'),
    low: bytesAfter(month, 'low'),
    high: bytesAfter(month, 'high'),
  }));
}

interface Limit {
  readonly limit: GrowthLimit['limit'];
  /** The amount of data at which the limit is reached. */
  readonly bytes: Interval;
  readonly name: Message;
  /** The fraction of a disk that may be filled. Set only for a limit on disk space. */
  readonly fill?: number;
}

function limitsOf(described: Description): Limit[] {
  const { subject, sheet } = described.demand;
  const lowSpace = lowSpaceShare(described.demand);
  const usableShare = sheet.value('usable_share')?.mid ?? lowSpace;
  const headroom = sheet.value('headroom')?.mid ?? 0;
  const limits: Limit[] = [];
  const addDisks = (limit: Limit['limit'], fill: number, name: Message) => {
    const limitBytes = usableBytes(described, sheet, fill);
    if (limitBytes !== undefined) limits.push({ limit, bytes: limitBytes, name, fill });
  };
  addDisks('lowSpace', lowSpace, message(messages.lowSpace, { share: printLowSpace(diskLimitsOf(subject)) }));
  // Skip the headroom's row if the headroom is used up at the same fill as PD's `low-space-ratio`.
  if (Math.abs(usableShare - lowSpace) > 1e-9)
    addDisks('headroom', usableShare, message(messages.headroom, { share: printShare(headroom) }));
  const comfortablePeers = sheet.value('peers_comfortable')?.mid;
  if (comfortablePeers !== undefined) {
    const bytes = (comfortablePeers * subject.stores * subject.regionBytes) / subject.replicas;
    // The low estimate assumes that Regions are only half full, so that half the data reaches the same number of
    // peers.
    const limitBytes = { low: bytes / 2, mid: bytes, high: bytes };
    limits.push({
      limit: 'regions',
      bytes: limitBytes,
      name: message(messages.regions, { count: printNumber(comfortablePeers) }),
    });
  }
  return limits;
}
