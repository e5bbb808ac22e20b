/** Builds the figures for the database tables that a plan lists. */

import { type Template, tr } from '../../../base/messages/message';
import { exactly, type Interval } from '../../../base/units/quantity';
import type { Figure } from '../../../model/results/size-result';
import { sources } from '../../../model/sizing/assumptions';
import { indexCount } from '../../../model/sizing/tables/bytes';
import { hotTables } from '../../../model/sizing/tables/hot-table';
import { computedDerivation, type FigureContext, figure } from './figure';

/** The expression that is shown for the number of Regions of a table. */
const regionCountExpression =
  'max(bytes / region-split-size, keys / region-split-keys, partitions that are not merged)';

/** The title, the unit and the displayed expression (`how`) of each kind of figure. */
const figureKinds = {
  keys: {
    title: tr('Keys of rows and indexes'),
    unit: 'count',
    how: 'rows * (1 + indexes)',
  },
  rowRegions: {
    title: tr('Regions of the rows'),
    unit: 'count',
    how: regionCountExpression,
  },
  indexRegions: {
    title: tr('Regions of each index'),
    unit: 'count',
    how: regionCountExpression,
  },
  hotShare: {
    title: tr('Writes that go to its last Region'),
    unit: 'share',
    how: 'bytes / bytes of all tables / partitions',
  },
} as const satisfies Readonly<Record<string, { title: Template; unit: string; how: string }>>;

/**
 * Returns the figures of each table in the plan: its keys, its Regions, and the share of all writes that go to its
 * last Region. The scope of each figure is `table=NAME`.
 */
export function tableFigures(context: FigureContext): Figure[] {
  const { tables } = context.subject.workload;
  const hotShares = new Map(hotTables(tables).map(({ table, share }) => [table, share]));
  return tables.flatMap(({ table, name, rows, indexes }) => {
    const figureIfPositive = (kind: keyof typeof figureKinds, value: Interval): Figure[] => {
      const { title, unit, how: expression } = figureKinds[kind];
      const derivation = computedDerivation(
        context,
        `table.${kind}`,
        title,
        value,
        unit,
        expression,
        sources.plan,
      );
      return value.mid > 0 ? [figure(context, `table.${kind}`, `table=${name}`, derivation)] : [];
    };
    return [
      ...figureIfPositive('keys', exactly((rows.keys ?? 0) + (indexes.keys ?? 0))),
      ...figureIfPositive('rowRegions', regionCountRange(rows.regions)),
      ...figureIfPositive('indexRegions', regionCountRange(indexes.regions / Math.max(1, indexCount(table)))),
      ...figureIfPositive('hotShare', exactly(hotShares.get(table) ?? 0)),
    ];
  });
}

/** Returns the range of a Region count. If Regions are only half full, there are twice as many. */
function regionCountRange(fullRegions: number): Interval {
  return { ...exactly(Math.ceil(fullRegions)), high: Math.ceil(2 * fullRegions) };
}
