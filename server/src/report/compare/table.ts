/** Draws the table of `compare`, for the tab *Design* and for the saved page. What differs from today is bold, and a screen folds the equal rows away. */

import type { Language } from '#core/base';
import { type CompareResult, statusMarks } from '#core/model';
import { compareTable, equalRowsText, pendingFigure, toValue } from '#core/present';
import { html, type Markup, prose } from '../markup';

export const tableStyle = `
.compared { margin-top: 10px; border-bottom: 1px solid var(--line); font-size: 13.5px; }
.compared tbody :is(th, td) { padding-block: 6px; }
.compared tbody th { color: var(--faint); }
.compared thead th { white-space: normal; }
.compared thead small { display: block; font-size: 11.5px; }
.compared .differs { font-weight: 650; }
.scrolls { overflow-x: auto; }
.scrolls + details.equal-rows { margin: 0; border: 0; color: var(--faint); }
@media screen { .scrolls:has(+ .equal-rows:not([open])) tr.equal { display: none; } }
@media print { .equal-rows { display: none; } }`;

export interface TableExtras {
  /** A line below the title of each option. */
  readonly subtitles?: readonly (string | undefined)[];
}

export function optionsTable(
  result: CompareResult,
  language: Language,
  { subtitles }: TableExtras = {},
): Markup {
  const table = compareTable(result, language);
  const { titles, rows } = table;
  const body = rows.map(({ title, cells, isEqual }, rowIndex) => {
    const texts = cells.map((cell) => toValue(cell).text);
    const isChangeRow = rowIndex === rows.length - 1 && result.options.some(({ change }) => change);
    const drawn = texts.map((text) => {
      const differs =
        !isChangeRow && text !== texts[0] && text !== pendingFigure && texts[0] !== pendingFigure;
      return html`<td${differs ? html` class="differs"` : undefined}>${withColouredMarks(text)}</td>`;
    });
    return html`<tr${isEqual ? html` class="equal"` : undefined}><th scope="row">${title}</th>${drawn}</tr>`;
  });
  const heads = titles.map((title, index) => {
    const subtitle = subtitles?.[index];
    return html`<th scope="col">${title}${subtitle && html`<small>${subtitle}</small>`}</th>`;
  });
  const folded = equalRowsText(table, language);
  return html`<div class="scrolls"><table class="compared"><thead><tr><td></td>${heads}</tr></thead><tbody>${body}</tbody></table></div>${folded && html`<details class="equal-rows"><summary>${folded}</summary></details>`}`;
}

/** Colours each mark of a text, and leaves its words in the colour of the page. */
export function withColouredMarks(text: string): Markup {
  // `split` puts the marks at the odd indexes.
  const parts = text.split(/(?<=^| {2})([✓▲✕?])(?= )/).map((part, index) => {
    const status = index % 2 === 1 && Object.entries(statusMarks).find(([, mark]) => mark === part)?.[0];
    return status
      ? html`<span class="value ${status}">${part}</span>`
      : prose(part.replace(/ {2}$/, '\u2003'));
  });
  return html`${parts}`;
}
