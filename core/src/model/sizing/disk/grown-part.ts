/** A part of a disk's budget that grows with the data or with the queries. */

import { type Template, tr } from '../../../base/messages/message';
import type { DiskPartName } from '../../results/budget';
import { sources } from '../assumptions';
import type { Demand } from '../demand';
import { type Grower, grown } from '../growing';
import { bytesBy, type DiskPart, type Factor } from './part';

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
