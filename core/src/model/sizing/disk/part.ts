/** Defines a part of a disk's budget, with the inputs that `--explain` needs to derive it. */

import { sum } from '../../../base/collections/sum';
import { type Template, tr } from '../../../base/messages/message';
import type { Interval } from '../../../base/units/quantity';
import type { Sheet } from '../../../engines/formula/sheet';
import type { DiskPartName } from '../../results/budget';
import { sources } from '../assumptions';
import type { Demand } from '../demand';
import type { End } from '../growing';
import { type Grower, grown } from '../growing';
import { lazily } from '../intervals';

/** A number that comes from the cluster, and not from a formula. */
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
  /** The derivation, written with the names of formulas in `sheet` and of `factors`. */
  readonly expression: string;
  readonly sheet: Sheet;
  readonly factors: readonly Factor[];
}

/** Returns an interval of whole bytes. Its ends need samples of the formulas, so they are computed lazily. */
export function bytesBy(at: (end: End) => number): Interval {
  return lazily((end) => Math.round(at(end)));
}

/**
 * Sums the parts at one end. The ends can be added, because all large parts depend on the amount of data and its
 * compression.
 */
export function bytesIn(parts: readonly DiskPart[], end: End): number {
  return sum(parts.map(({ bytes }) => bytes[end]));
}

/** Returns the part for one formula of the sheet, or an empty list if the formula has no value. */
export function formulaPart(name: DiskPartName, sheet: Sheet, formula: string): DiskPart[] {
  const value = sheet.value(formula);
  if (value === undefined) return [];
  return [{ name, bytes: bytesBy((end) => value[end]), expression: formula, sheet, factors: [] }];
}

const titles = {
  data: tr('Growth of the data until the horizon'),
  queries: tr('Growth of the queries until the horizon'),
} as const satisfies Readonly<Record<Grower, Template>>;

/**
 * Returns the part for a formula after `month` months of growth, optionally times `share`. Empty if the formula has
 * no value.
 */
export function grownPart(
  name: DiskPartName,
  { sheet, growing }: Demand,
  month: number,
  formula: string,
  grows: Grower,
  share?: Factor,
): DiskPart[] {
  const today = sheet.value(formula);
  if (today === undefined) return [];
  const value = growing[grows](month, 'mid');
  const growth: Factor = {
    name: 'growth',
    title: titles[grows],
    value,
    unit: 'factor',
    source: sources.plan,
  };
  const factors = [...(share === undefined ? [] : [share]), ...(value === 1 ? [] : [growth])];
  return [
    {
      name,
      bytes: bytesBy((end) => (share?.value ?? 1) * grown(today, growing[grows], month, end)),
      expression: [formula, ...factors.map((factor) => factor.name)].join(' * '),
      sheet,
      factors,
    },
  ];
}
