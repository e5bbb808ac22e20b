/** How much more there is after some months than today. */

import type { Interval } from '../../base/units/quantity';
import type { Values } from '../../engines/formula/sheet';
import { dataAfter, type Growth } from './months';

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
