/** Builds the figures for the tables of a plan. */

/** The expression that is shown for the number of Regions of a table. */
import { type Template, tr } from '../../../base/messages/message';
import { exactly, type Interval } from '../../../base/units/quantity';
import type { Figure } from '../../../model/results/size-result';
import { sources } from '../../../model/sizing/assumptions';
import { indexCount } from '../../../model/sizing/tables/bytes';
import { hotTables } from '../../../model/sizing/tables/hot-table';
import { computed, type FigureContext, figure } from './figure';

const split = 'max(bytes / region-split-size, keys / region-split-keys, partitions that are not merged)';

const kinds = {
  keys: {
    title: tr('Keys of rows and indexes'),
    unit: 'count',
    how: 'rows * (1 + indexes)',
  },
  rowRegions: {
    title: tr('Regions of the rows'),
    unit: 'count',
    how: split,
  },
  indexRegions: {
    title: tr('Regions of each index'),
    unit: 'count',
    how: split,
  },
  hotShare: {
    title: tr('Writes that go to its last Region'),
    unit: 'share',
    how: 'bytes / bytes of all tables / partitions',
  },
} as const satisfies Readonly<Record<string, { title: Template; unit: string; how: string }>>;

/** Returns the keys, Regions and hot-spot share of each table in the plan. The scope of each figure is `table=NAME`. */
export function tableFigures(context: FigureContext): Figure[] {
  const { tables } = context.subject.workload;
  const hot = new Map(hotTables(tables).map(({ table, share }) => [table, share]));
  return tables.flatMap(({ table, name, rows, indexes }) => {
    const stated = (kind: keyof typeof kinds, value: Interval): Figure[] => {
      const { title, unit, how } = kinds[kind];
      const derivation = computed(context, `table.${kind}`, title, value, unit, how, sources.plan);
      return value.mid > 0 ? [figure(context, `table.${kind}`, `table=${name}`, derivation)] : [];
    };
    return [
      ...stated('keys', exactly((rows.keys ?? 0) + (indexes.keys ?? 0))),
      ...stated('rowRegions', fullOrHalfFull(rows.regions)),
      ...stated('indexRegions', fullOrHalfFull(indexes.regions / Math.max(1, indexCount(table)))),
      ...stated('hotShare', exactly(hot.get(table) ?? 0)),
    ];
  });
}

function fullOrHalfFull(full: number): Interval {
  return { ...exactly(Math.ceil(full)), high: Math.ceil(2 * full) };
}
