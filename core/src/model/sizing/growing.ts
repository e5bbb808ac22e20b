/** How much more there is after some months than today, and when growing data reaches a limit. */

import type { Interval } from '../../base/units/quantity';
import type { Values } from '../../engines/formula/sheet';
import type { Planned } from '../../input/formats/plan/plan';

export type End = keyof Interval;

/** What grows on its own: the data, the queries, or nothing. */
export type Grower = 'data' | 'queries';

/** Factors from 1 on, by month and end of the range. */
export type Growing = Readonly<Record<Grower, (month: number, end: End) => number>>;

interface Rates {
  readonly growth?: Growth | undefined;
  readonly qpsGrowth?: Growth | undefined;
}

/** By the plan's `workload.growth` and `workload.qpsGrowth`. */
export function growingOf({ growth, qpsGrowth }: Rates, sheet: Values): Growing {
  const data = sheet.value('data');
  return {
    data: (month, end) => {
      const now = data?.[end] ?? 0;
      return growth === undefined || now <= 0 ? 1 : dataAfter(now, month, growth, end) / now;
    },
    queries: (month, end) => (qpsGrowth === undefined ? 1 : dataAfter(1, month, qpsGrowth, end)),
  };
}

/**
 * One end of the range of an amount after some months. The amount and its growth are uncertain independently, so their
 * errors add by squares: both at their 90th percentile would be far rarer than one case in ten.
 */
export function grown(amount: Interval, growth: Growing[Grower], month: number, end: End): number {
  const factor = growth(month, 'mid');
  if (end === 'mid') return amount.mid * factor;
  const [ofAmount, ofGrowth] = [Math.log(amount[end] / amount.mid), Math.log(growth(month, end) / factor)];
  if (!(ofAmount * ofGrowth > 0)) return amount[end] * growth(month, end);
  return amount.mid * factor * Math.exp(Math.sign(ofAmount) * Math.hypot(ofAmount, ofGrowth));
}

const monthsOfYear = 12;
const secondsOfMonth = (365 * 86_400) / monthsOfYear;

export type Growth = Planned<'growth'> | Planned<'byteRate'>;

/**
 * Months until `data` has grown to `limit`: a share a year is compounded, bytes a second add up. Infinity
 * where it never does, 0 where it has.
 */
export function monthsUntil(data: number, limit: number, growth: Growth, end: End): number {
  if (data >= limit) return 0;
  const { value } = growth;
  const rate = value[end];
  if (rate <= 0 || data <= 0) return Number.POSITIVE_INFINITY;
  if (value.dimension === 'byteRate') return (limit - data) / (rate * secondsOfMonth);
  return (Math.log(limit / data) / Math.log(1 + rate)) * monthsOfYear;
}

/** The bytes a second by which `data` grows today. */
export function growthRate(data: number, { value }: Growth, end: End): number {
  if (value.dimension === 'byteRate') return value[end];
  return Math.max(0, (data * Math.log(1 + value[end])) / (monthsOfYear * secondsOfMonth));
}

/** What `data` has grown to after some months. */
export function dataAfter(data: number, months: number, { value }: Growth, end: End): number {
  const rate = value[end];
  if (value.dimension === 'byteRate') return data + rate * secondsOfMonth * months;
  return data * (1 + rate) ** (months / monthsOfYear);
}
