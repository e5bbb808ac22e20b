/** Gives the monthly bill today and at the end of the period. *Overview*, *Capacity* and the purchase request share it. */

import { formatIn, type Language, sum, tr } from '#core/base';
import type { PurchaseLine, SizeResult } from '#core/model';
import { horizonMonthsOf } from '#core/present';

export interface BillCourse {
  readonly today: number;
  /** What traffic, S3 and backups add by the end of the period, because the load grows. */
  readonly byLoad: number;
  readonly atEnd: number;
}

/** Returns the two bills, or undefined if a price is unknown. Nodes that are given back are no part of the later one. */
export function billCourseOf(
  { billToday, costPerMonth }: SizeResult,
  added: number | null,
  purchases: readonly Pick<PurchaseLine, 'until' | 'costPerMonth'>[] = [],
): BillCourse | undefined {
  if (billToday === undefined || costPerMonth === null || added === null) return undefined;
  const givenBack = sum(purchases.map((one) => (one.until ? (one.costPerMonth ?? 0) : 0)));
  const today = billToday.total;
  return { today, byLoad: costPerMonth - today, atEnd: costPerMonth + added - givenBack };
}

const periods = {
  year: tr('1 year'),
  years: tr('{years} years'),
  month: tr('1 month'),
  months: tr('{months} months'),
};

/** Names a period, such as `2 years` or `18 months`. An answer of `size` stands for its horizon. */
export function periodName(period: number | SizeResult, language: Language): string {
  const months = typeof period === 'number' ? period : horizonMonthsOf(period);
  const [one, several] =
    months % 12 === 0 && months > 0 ? [periods.year, periods.years] : [periods.month, periods.months];
  return formatIn(language)(months === 1 || months === 12 ? one : several, { months, years: months / 12 });
}
