/** Computes the growth after some months, and the month in which growing data reaches a limit. */

import type { Interval } from '../../base/units/quantity';
import type { Values } from '../../engines/formula/sheet';
import type { Planned } from '../../input/formats/plan/plan';

/** One of the three estimates of an uncertain value: `low`, `mid` or `high`. */
export type End = keyof Interval;

/**
 * The quantities that grow. The data and the queries grow independently. The bytes on TiKV's disks (`stored`) and the
 * Regions follow the data, but each has a part that does not grow.
 */
export type GrowingQuantity = 'data' | 'stored' | 'regions' | 'queries';

/** The growth factor of each quantity, by month and by end of the range. Today's factor is 1. */
export type GrowthFactors = Readonly<Record<GrowingQuantity, (month: number, end: End) => number>>;

interface Rates {
  readonly growth?: Growth | undefined;
  readonly qpsGrowth?: Growth | undefined;
}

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
  end: End = 'mid',
): number {
  const [wholeFormula, partFormula] = partFormulas[quantity];
  const [whole, part] = [sheet.value(wholeFormula)?.[end], sheet.value(partFormula)?.[end]];
  return whole && part !== undefined && part < whole ? 1 + (part / whole) * (dataFactor - 1) : dataFactor;
}

/** Returns the growth factors for the plan's `workload.growth` and `workload.qpsGrowth`. */
export function growthFactorsOf({ growth, qpsGrowth }: Rates, sheet: Values): GrowthFactors {
  const data = sheet.value('data');
  const dataFactor = (month: number, end: End) => {
    const dataToday = data?.[end] ?? 0;
    return growth === undefined || dataToday <= 0 ? 1 : dataAfter(dataToday, month, growth, end) / dataToday;
  };
  const partly = (quantity: PartlyGrowing) => (month: number, end: End) =>
    growth === undefined || month === 0 ? 1 : partlyScaled(sheet, quantity, dataFactor(month, end), end);
  return {
    data: dataFactor,
    stored: partly('stored'),
    regions: partly('regions'),
    queries: (month, end) => (qpsGrowth === undefined ? 1 : dataAfter(1, month, qpsGrowth, end)),
  };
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
  end: End,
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

const monthsOfYear = 12;
const secondsOfMonth = (365 * 86_400) / monthsOfYear;

/** A growth rate as the plan gives it: a fraction per year, or bytes per second. */
export type Growth = Planned<'growth'> | Planned<'byteRate'>;

/**
 * Returns the months until `data` reaches `limit`: infinity if it never does, and 0 if it already has. Growth in
 * percent per year is exponential, and growth in bytes per second is linear.
 */
export function monthsUntil(data: number, limit: number, growth: Growth, end: End): number {
  if (data >= limit) return 0;
  const { value } = growth;
  const rate = value[end];
  if (rate <= 0 || data <= 0) return Number.POSITIVE_INFINITY;
  if (value.dimension === 'byteRate') return (limit - data) / (rate * secondsOfMonth);
  return (Math.log(limit / data) / Math.log(1 + rate)) * monthsOfYear;
}

/** Returns how fast `data` grows today, in bytes per second. */
export function growthRate(data: number, { value }: Growth, end: End): number {
  if (value.dimension === 'byteRate') return value[end];
  return Math.max(0, (data * Math.log(1 + value[end])) / (monthsOfYear * secondsOfMonth));
}

/** Returns the size of `data` after some months. */
export function dataAfter(data: number, months: number, { value }: Growth, end: End): number {
  const rate = value[end];
  if (value.dimension === 'byteRate') return data + rate * secondsOfMonth * months;
  return data * (1 + rate) ** (months / monthsOfYear);
}
