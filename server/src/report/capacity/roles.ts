/** Draws the table of components in the *Capacity* tab. Each row shows how many nodes a component has and needs. */

import type { QuickSizeResult } from '#core/model';
import { leftColumn, roleTable, toValue } from '#core/present';
import type { View } from '../links';
import type { Markup } from '../markup';
import { tableBlock } from '../screen/values';

/** The components that have a row only if they have a problem. */
const hiddenUnlessProblem: readonly string[] = ['pd', 'monitoring'];

const needsColumn = 2;

/** Returns the table, without the components that need no attention. */
export function rolesTable(size: QuickSizeResult, view: View): Markup {
  const { columns, rows, components } = roleTable(size, view.language);
  const visibleRows = components.flatMap((component, index) => {
    const row = (rows[index] ?? []).map(toValue);
    if (hiddenUnlessProblem.includes(component) && row.every(({ status }) => status === undefined)) return [];
    return [row];
  });
  // The column *Needs* says nothing while no count is short, spare or in doubt. A table of holdings has dropped it already.
  const showsNeeds =
    size.holdings !== undefined ||
    Boolean(size.saving) ||
    size.unread !== undefined ||
    size.needs.some(({ short }) => short !== null) ||
    rows.some((row) => toValue(row[needsColumn] ?? '').status);
  const isShown = (_: unknown, index: number) => showsNeeds || index !== needsColumn;
  return tableBlock(
    {
      columns: columns.filter(isShown).map(({ title }) => leftColumn(title)),
      rows: visibleRows.map((row) => row.filter(isShown)),
    },
    view,
    'answer',
  );
}
