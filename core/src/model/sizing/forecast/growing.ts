/**
 * Turns a forecast into the factors that searches use. These follow the running peak of the demand, so nodes that are
 * enough in one month are enough in all earlier months.
 */

import { cached } from '../../../base/collections/maps';
import { monthDays } from '../../../base/units/day';
import type { Interval } from '../../../base/units/quantity';
import type { Values } from '../../../engines/formula/sheet';
import type { IntervalEnd } from '../intervals';
import type { Forecast, ForecastSeries } from './forecast';

/**
 * The quantities that grow. The data and the queries grow independently. The bytes on TiKV's disks (`stored`) and the
 * Regions follow the data, but each has a part that does not grow.
 */
export type GrowingQuantity = 'data' | 'stored' | 'regions' | 'queries';

/** The multiple of its stated figure that each quantity reaches up to a month, by end of the range. */
export type GrowthFactors = Readonly<Record<GrowingQuantity, (month: number, end: IntervalEnd) => number>>;

/** For each of these quantities, the formula of its whole, and that of the part which is proportional to the data. */
const partFormulas = {
  stored: ['stored_copies', 'growing_copies'],
  regions: ['regions_count', 'growing_regions'],
} as const;
type PartlyGrowing = keyof typeof partFormulas;

/** Returns the factor by which a quantity changes if the data changes by `dataFactor`. */
export function partlyScaled(
  sheet: Values,
  quantity: PartlyGrowing,
  dataFactor: number,
  end: IntervalEnd = 'mid',
): number {
  const [wholeFormula, partFormula] = partFormulas[quantity];
  const [whole, part] = [sheet.value(wholeFormula)?.[end], sheet.value(partFormula)?.[end]];
  return whole && part !== undefined && part < whole ? 1 + (part / whole) * (dataFactor - 1) : dataFactor;
}

/** Returns the factors of a forecast. With `fromDay`, the days before that one no longer count for the peak. */
export function growthFactorsOf(forecast: Forecast, sheet: Values, fromDay = 0): GrowthFactors {
  const peak = runningPeak(forecast.data, fromDay);
  const isConstant = forecast.rates.growth === undefined && forecast.data.events.length === 0;
  const data = isConstant || !sheet.value('data')?.mid ? () => 1 : peak;
  const partly = (quantity: PartlyGrowing) => (month: number, end: IntervalEnd) => {
    const factor = data(month, end);
    return factor === 1 ? 1 : partlyScaled(sheet, quantity, factor, end);
  };
  return {
    data,
    stored: partly('stored'),
    regions: partly('regions'),
    queries: runningPeak(forecast.queries, fromDay),
  };
}

/** Returns the days beside each change. A series only rises between events, so its extremes lie on these days. */
export function turningDays(events: ForecastSeries['events']): number[] {
  return events
    .flatMap(({ firstDay, lastDay }) => [firstDay - 1, firstDay, lastDay, lastDay + 1])
    .filter(Number.isFinite);
}

/** Returns the day from today on which a series is highest, or undefined if that is at the end of `months`. */
export function peakDayOf({ at, events }: ForecastSeries, months: number): number | undefined {
  const days = turningDays(events).filter((day) => day >= 0 && day <= months * monthDays);
  const values = days.map((day) => at(day / monthDays, 'mid'));
  const highest = Math.max(...values);
  return highest > at(months, 'mid') ? days[values.indexOf(highest)] : undefined;
}

/** A factor is never 0, because amounts are divided by it. */
const leastFactor = 1e-6;

/**
 * Returns the highest value of a series from `fromDay` up to a month. For an earlier month, it gives the lowest value
 * since then, so that a search finds the day on which the present shortage began.
 */
function runningPeak({ at, events }: ForecastSeries, fromDay: number): GrowthFactors['data'] {
  if (events.length === 0) return at;
  const turns = [...new Set([fromDay, ...turningDays(events)])].map((day) => day / monthDays);
  const start = fromDay / monthDays;
  const valueAt = memoized(at);
  return memoized((month, end) => {
    const passed = turns.filter((turn) => Math.min(start, month) <= turn && turn <= Math.max(start, month));
    const values = [month, ...passed].map((time) => valueAt(time, end));
    return Math.max(leastFactor, month < start ? Math.min(...values) : Math.max(...values));
  });
}

/** The judge asks about the same few times again and again, and each value goes through all events. */
function memoized(valueAt: ForecastSeries['at']): ForecastSeries['at'] {
  const known = new Map<IntervalEnd, Map<number, number>>();
  return (month, end) =>
    cached(
      cached(known, end, () => new Map<number, number>()),
      month,
      () => valueAt(month, end),
    );
}

/**
 * Returns the low, middle or high estimate of an amount after some months. Multiplying the high amount by the high
 * growth would exaggerate: each is a 90th percentile, and they are independent, so they rarely occur together. Their
 * errors are therefore combined as the root of the sum of squares.
 */
export function amountAfterGrowth(
  amount: Interval,
  growth: GrowthFactors[GrowingQuantity],
  month: number,
  end: IntervalEnd,
): number {
  const factor = growth(month, 'mid');
  if (end === 'mid') return amount.mid * factor;
  const [amountError, growthError] = [
    Math.log(amount[end] / amount.mid),
    Math.log(growth(month, end) / factor),
  ];
  // If an error is 0 or not a number, or the two have opposite signs, the plain product applies.
  if (!(amountError * growthError > 0)) return amount[end] * growth(month, end);
  return amount.mid * factor * Math.exp(Math.sign(amountError) * Math.hypot(amountError, growthError));
}

/** Returns the factor by which `storage_provisioned` grows until `month`. The Raft logs in it do not grow. */
export function storageGrowthOf(
  { sheet, growing }: { readonly sheet: Values; readonly growing: GrowthFactors },
  month: number,
): number {
  const [all, copies = 0] = ['storage_provisioned', 'stored_copies'].map((name) => sheet.value(name)?.mid);
  return all ? 1 + (copies * (growing.stored(month, 'mid') - 1)) / all : 1;
}
