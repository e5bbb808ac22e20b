/** The table of the roles in the tab *Capacity*. */

import type { SizeGlance } from '#core/model';
import { roleTable, toValue } from '#core/present';
import type { View } from '../links';
import type { Markup } from '../markup';
import { tableBlock } from '../summary';

/** These have a row only where something is wrong with them. */
const quiet: readonly string[] = ['pd', 'monitoring'];

const needsColumn = 2;

/** Returns the table without the ranges of the counts. A need whose safe count is still to come has an ellipsis. */
export function rolesTable(size: SizeGlance, view: View): Markup {
  const needs = size.needs.map((need) => ({ ...need, count: { mid: need.count.mid } }));
  const { columns, rows, components } = roleTable({ ...size, needs }, view.language);
  const shown = components.flatMap((component, at) => {
    const row = (rows[at] ?? []).map(toValue);
    if (quiet.includes(component) && row.every(({ status }) => status === undefined)) return [];
    const isPending = needs.some((need) => need.component === component && need.safeCount === undefined);
    return [row.map((cell, column) => (isPending && column === needsColumn ? { ...cell, note: '…' } : cell))];
  });
  return tableBlock({ columns, rows: shown }, view, 'answer');
}
