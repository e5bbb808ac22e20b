/** Predicts when the data outgrows the cluster. */

import { type Message, message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { printNumber, printShare } from '../../base/units/print';
import type { Interval } from '../../base/units/quantity';
import type { Sheet } from '../../engines/formula/sheet';
import { lowSpaceShare, monthFilled } from '../../model/capacity/disk-fill';
import type { Description } from '../../model/description/describe';
import type { ForecastPoint, GrowthLimit } from '../../model/results/size-result';
import type { End } from '../../model/sizing/growing';
import { dataAfter, monthsUntil } from '../../model/sizing/growing';
import type { Subject } from '../../model/sizing/subject';
import { dateAfter, dateRemark } from './dates';
import { usableBytes } from './usable';

const messages = {
  already: tr('{limit}: reached already'),
  month: tr('{limit}: in {month} months{date}'),
  range: tr('{limit}: in {month} months{date}, at the earliest in {earliest}'),
  lowSpace: tr('Disks reach {share} (low-space-ratio)'),
  headroom: tr('The headroom of {share} is used up'),
  regions: tr('A store reaches {count} peers'),
};

type GrowthRow = Unrendered<GrowthLimit>;

/** Returns one row for each limit that the plan's growth reaches, the nearest first. */
export function growthOf(cluster: Description, today: string | undefined): GrowthRow[] {
  const { subject, sheet } = cluster.demand;
  const growth = subject.plan?.workload.growth;
  const data = sheet.value('data');
  if (growth === undefined || data === undefined) return [];
  return limitsOf(cluster)
    .flatMap(({ limit, at, name, fill }): GrowthRow[] => {
      const firstMonth = (end: End, room: End) => {
        if (fill !== undefined) return monthFilled(cluster, fill, end);
        const months = Math.ceil(monthsUntil(data[end], at[room], growth, end));
        return Number.isFinite(months) ? months : undefined;
      };
      const month = firstMonth('mid', 'mid');
      if (month === undefined) return [];
      // The earliest month follows from the least room and the fastest growth.
      const earliest = Math.min(month, firstMonth('high', 'low') ?? month);
      const later = earliest < month ? messages.range : messages.month;
      const template = month === 0 ? messages.already : later;
      const date = dateAfter(today, month);
      return [
        {
          limit,
          month,
          reached: month === 0,
          low: earliest,
          high: firstMonth('low', 'high') ?? null,
          bytes: Math.round(at.mid),
          lowBytes: Math.round(at.low),
          highBytes: Math.round(at.high),
          date,
          sentence: message(template, { limit: name, month, earliest, date: dateRemark(date) }),
        },
      ];
    })
    .sort((a, b) => a.month - b.month);
}

/** The possible lengths of a curve in months. A quarter of each length is a whole number of months. */
const horizons = [12, 24, 48, 96];

/** Returns a length for the curve that extends past the nearest limit, or the longest length if none does. */
function horizonOf([nearest]: readonly GrowthRow[]): number {
  const wanted = nearest === undefined ? 48 : nearest.month * 1.2;
  return horizons.find((months) => months >= wanted) ?? 96;
}

/** Returns the amount of data in each coming month. Empty if the plan gives no growth. */
export function forecastOf({ plan }: Subject, sheet: Sheet, limits: readonly GrowthRow[]): ForecastPoint[] {
  const growth = plan?.workload.growth;
  const data = sheet.value('data');
  if (growth === undefined || data === undefined || data.mid <= 0) return [];
  const after = (month: number, end: keyof Interval) => Math.round(dataAfter(data[end], month, growth, end));
  return Array.from({ length: horizonOf(limits) + 1 }, (_, month) => ({
    month,
    bytes: after(month, 'mid'),
    low: after(month, 'low'),
    high: after(month, 'high'),
  }));
}

interface Limit {
  readonly limit: GrowthLimit['limit'];
  /** The amount of data at which the limit is reached. */
  readonly at: Interval;
  readonly name: Message;
  /** For a limit of the disks, the fill as a fraction. The capacity model then computes the month. */
  readonly fill?: number;
}

function limitsOf(cluster: Description): Limit[] {
  const { subject, sheet } = cluster.demand;
  const ratio = subject.cluster.replication.lowSpaceRatio.value;
  const lowSpace = lowSpaceShare(cluster.demand);
  const usable = sheet.value('usable_share')?.mid ?? lowSpace;
  const headroom = sheet.value('headroom')?.mid ?? 0;
  const limits: Limit[] = [];
  const addDisks = (limit: Limit['limit'], fill: number, name: Message) => {
    const at = usableBytes(cluster, sheet, fill);
    if (at !== undefined) limits.push({ limit, at, name, fill });
  };
  addDisks('lowSpace', lowSpace, message(messages.lowSpace, { share: printShare(ratio) }));
  // If the headroom coincides with PD's low-space line, one row is enough.
  if (Math.abs(usable - lowSpace) > 1e-9)
    addDisks('headroom', usable, message(messages.headroom, { share: printShare(headroom) }));
  const peers = sheet.value('peers_comfortable')?.mid;
  if (peers !== undefined) {
    const bytes = (peers * subject.stores * subject.regionBytes) / subject.replicas;
    // If Regions are only half full, there are twice as many.
    const at = { low: bytes / 2, mid: bytes, high: bytes };
    limits.push({ limit: 'regions', at, name: message(messages.regions, { count: printNumber(peers) }) });
  }
  return limits;
}
