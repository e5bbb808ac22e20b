/**
 * Defines one part of a disk's budget. A part keeps its formula and inputs, so that `--explain` can show how its size
 * was derived.
 */

import { sum } from '../../../base/collections/sum';
import { type Template, tr } from '../../../base/messages/message';
import type { Interval } from '../../../base/units/quantity';
import type { Sheet } from '../../../engines/formula/sheet';
import type { DiskPartName } from '../../results/budget';
import { sources } from '../assumptions';
import type { Demand } from '../demand';
import { amountAfterGrowth, type GrowingQuantity } from '../forecast/growing';
import { type IntervalEnd, lazyInterval } from '../intervals';

/** A named number in the derivation of a part. It comes from the cluster's files, and has no formula in the sheet. */
export interface Factor {
  readonly name: string;
  readonly title: Template;
  readonly value: number;
  readonly unit: 'B' | 'factor' | 'share';
  readonly source: Template;
}

export interface DiskPart {
  readonly name: DiskPartName;
  readonly bytes: Interval;
  /** The expression that gives `bytes`. Its variables are the names of formulas in `sheet` and the names in `factors`. */
  readonly expression: string;
  readonly sheet: Sheet;
  readonly factors: readonly Factor[];
}

/**
 * Returns an interval of whole bytes. The low and high ends are computed on first use, because sampling the formulas
 * is slow.
 */
export function lazyBytes(bytesAt: (end: IntervalEnd) => number): Interval {
  return lazyInterval((end) => Math.round(bytesAt(end)));
}

/**
 * Sums the low, middle or high estimates of the parts. A plain sum is valid, because the errors are correlated: all
 * large parts depend on the amount of data and its compression.
 */
export function bytesIn(parts: readonly DiskPart[], end: IntervalEnd): number {
  return sum(parts.map(({ bytes }) => bytes[end]));
}

/** Returns the part for one formula of the sheet, or an empty list if the formula has no value. */
export function formulaPart(name: DiskPartName, sheet: Sheet, formula: string): DiskPart[] {
  const bytes = sheet.value(formula);
  if (bytes === undefined) return [];
  return [{ name, bytes: lazyBytes((end) => bytes[end]), expression: formula, sheet, factors: [] }];
}

const growthTitles = {
  data: tr('Growth of the data over the planning period'),
  stored: tr('Growth of the stored bytes over the planning period'),
  regions: tr('Growth of the Regions over the planning period'),
  queries: tr('Growth of the queries over the planning period'),
} as const satisfies Readonly<Record<GrowingQuantity, Template>>;

/**
 * Returns the part for a formula after `month` months of growth, optionally times `share`. Empty if the formula has
 * no value.
 */
export function grownPart(
  name: DiskPartName,
  { sheet, growing }: Demand,
  month: number,
  formula: string,
  growsWith: GrowingQuantity,
  share?: Factor,
): DiskPart[] {
  const today = sheet.value(formula);
  if (today === undefined) return [];
  const growthFactor = growing[growsWith](month, 'mid');
  const growth: Factor = {
    name: 'growth',
    title: growthTitles[growsWith],
    value: growthFactor,
    unit: 'factor',
    source: sources.plan,
  };
  const factors = [...(share === undefined ? [] : [share]), ...(growthFactor === 1 ? [] : [growth])];
  return [
    {
      name,
      bytes: lazyBytes(
        (end) => (share?.value ?? 1) * amountAfterGrowth(today, growing[growsWith], month, end),
      ),
      expression: [formula, ...factors.map((factor) => factor.name)].join(' * '),
      sheet,
      factors,
    },
  ];
}
