/** This module draws the table of roles in the *Capacity* tab. */

import type { QuickSizeResult } from '#core/model';
import { roleTable, toValue } from '#core/present';
import type { View } from '../links';
import type { Markup } from '../markup';
import { tableBlock } from '../summary';

/** The components that have a row only if they have a problem. */
const quiet: readonly string[] = ['pd', 'monitoring'];

const needsColumn = 2;

/** Returns the table with mid estimates instead of ranges. An ellipsis marks a need whose safe count is still pending. */
export function rolesTable(size: QuickSizeResult, view: View): Markup {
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
