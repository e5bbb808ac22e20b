/** Draws a table of the purchase plan. Its cells are not formatted, so the name of an event stays as it was written. */

import { width } from '#core/model';
import { type Cell, type Table, toValue } from '#core/present';
import { html, type Markup } from '../../markup';

/** A cell such as `3 TiDB` or `April 2027` stays on one line. */
const maxUnbrokenColumns = 10;

/** Returns the table. Each of the `totals` has a label that spans the columns, and a figure for the last one. */
export function planTable(
  { columns, rows }: Table,
  totals: readonly (readonly [label: string, figure: Markup | string])[] = [],
): Markup {
  const align = (index: number) => (columns[index]?.align === 'right' ? html` class="right"` : undefined);
  const cell = (item: Cell, index: number) => {
    const { text, isStrong } = toValue(item);
    const unbroken = width(text) <= maxUnbrokenColumns ? html`<span class="unit">${text}</span>` : text;
    const content = isStrong ? html`<b>${unbroken}</b>` : unbroken;
    return index === 0 ? html`<th scope="row">${content}</th>` : html`<td${align(index)}>${content}</td>`;
  };
  const headings = columns.map(({ title }, index) => html`<th scope="col"${align(index)}>${title}</th>`);
  const totalRows = totals.map(
    ([label, figure]) =>
      html`<tr><td colspan="${Math.max(1, columns.length)}"><p class="total"><span>${label}</span> <span class="unit">${figure}</span></p></td></tr>`,
  );
  return html`<table class="orders">${columns.length > 0 ? html`<thead><tr>${headings}</tr></thead>` : undefined}<tbody>${rows.map((row) => html`<tr>${row.map(cell)}</tr>`)}${totalRows}</tbody></table>`;
}
