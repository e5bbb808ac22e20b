/** A part of a disk's budget, with what `--explain` needs to derive it. */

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

/** A number that follows from the cluster, and not from a formula. */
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
  /** In the names of formulas of `sheet` and of `factors`. */
  readonly expression: string;
  readonly sheet: Sheet;
  readonly factors: readonly Factor[];
}

/** Whole bytes. The ends need samples of the formulas, so they are worked out when they are read. */
export function bytesBy(at: (end: End) => number): Interval {
  return lazily((end) => Math.round(at(end)));
}

/** The large parts all follow the amount of data and its compression, so their ends add up. */
export function bytesIn(parts: readonly DiskPart[], end: End): number {
  return sum(parts.map(({ bytes }) => bytes[end]));
}

/** The part that is one formula of the sheet. Nothing where that has no value. */
export function formulaPart(name: DiskPartName, sheet: Sheet, formula: string): DiskPart[] {
  const value = sheet.value(formula);
  if (value === undefined) return [];
  return [{ name, bytes: bytesBy((end) => value[end]), expression: formula, sheet, factors: [] }];
}

const titles = {
  data: tr('Growth of the data until the horizon'),
  queries: tr('Growth of the queries until the horizon'),
} as const satisfies Readonly<Record<Grower, Template>>;

/** A formula after `month` months of growth, or a share of that. Nothing where it has no value. */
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
