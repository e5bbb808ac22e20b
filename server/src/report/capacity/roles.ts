/** Draws the table of components in the *Capacity* tab. Each row shows how many nodes a component has and needs. */

import type { QuickSizeResult } from '#core/model';
import { leftColumn, roleTable, toValue } from '#core/present';
import type { View } from '../links';
import type { Markup } from '../markup';
import { tableBlock } from '../summary';

/** The components that have a row only if they have a problem. */
const hiddenUnlessProblem: readonly string[] = ['pd', 'monitoring'];

/** The index of the column with the number of needed nodes. */
const needsColumn = 2;

/**
 * Returns the table, with middle estimates instead of ranges. An ellipsis after a needed count shows that its
 * calculation is not finished (`safeCount` is still missing).
 */
export function rolesTable(size: QuickSizeResult, view: View): Markup {
  const needs = size.needs.map((need) => ({ ...need, count: { mid: need.count.mid } }));
  // If the size of a disk or of memory is unknown, the table shows the minimum size that is needed. Keep such budgets
  // only for TiKV, where that minimum decides what to buy.
  const budgetsToday = size.budgetsToday.filter(
    ({ totalBytes, components }) => totalBytes !== null || components.includes('tikv'),
  );
  const { columns, rows, components } = roleTable({ ...size, needs, budgetsToday }, view.language);
  const visibleRows = components.flatMap((component, index) => {
    const row = (rows[index] ?? []).map(toValue);
    if (hiddenUnlessProblem.includes(component) && row.every(({ status }) => status === undefined)) return [];
    const isPending = needs.some((need) => need.component === component && need.safeCount === undefined);
    return [row.map((cell, column) => (isPending && column === needsColumn ? { ...cell, note: '…' } : cell))];
  });
  return tableBlock(
    { columns: columns.map(({ title }) => leftColumn(title)), rows: visibleRows },
    view,
    'answer',
  );
}
