/** Draws folds, and the sections of a summary that fill them. */

import type { Section } from '#core/present';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { nestedList, tableBlock, valueMarkup } from './values';

/**
 * Returns a collapsed section, whose content scrolls if it is too wide. An editor uses `id` to keep it open across
 * updates.
 */
export function collapsedSection(
  id: string,
  title: string,
  count: number | undefined,
  body: Markup,
  isOpen = false,
): Markup {
  return html`<details id="${id}"${isOpen ? html` open` : undefined}><summary>${title}${count === undefined ? undefined : html` <small>(${count})</small>`}</summary><div role="group" aria-label="${title}" tabindex="0">${body}</div></details>`;
}

/**
 * Returns the content of a costly fold, which is drawn only if the fold is open. An editor asks again when the user opens an
 * empty one.
 */
export function foldContent(
  name: string,
  { folds }: View,
  draw: () => Markup | undefined,
  attributes?: Markup,
): Markup {
  return html`<div${attributes} data-fold="${name}">${folds?.includes(name) === false ? undefined : draw()}</div>`;
}

/** Up to this many rows cost less than the wait for a second answer. */
const maxCheapRows = 40;

/** Returns the content of a fold with a list or a table, which is costly if it has many rows. */
export function rowsContent(name: string, rows: number, view: View, draw: () => Markup): Markup {
  return rows > maxCheapRows ? foldContent(name, view, draw) : draw();
}

/** Returns a fold for each section. */
export function collapsedSections(sections: readonly Section[], view: View): Markup[] {
  return sections.map((section, index) => {
    const { title, items, table } = section;
    // Sections may share an id, so this count makes the element's id unique.
    const sameIdCount = sections.slice(0, index).filter(({ id }) => id === section.id).length;
    const id = `${view.id}-${section.id}-${sameIdCount}`;
    const rows = (table?.rows ?? items)?.length;
    const body = rowsContent(id, rows ?? 0, view, () => sectionBody(section, view));
    // A title with a digit already states a count.
    return collapsedSection(id, title, /\d/.test(title) ? undefined : rows, body);
  });
}

/** Returns a section without its title. */
export function sectionBody({ text, items, table }: Section, view: View): Markup {
  return html`${text && html`<p>${prose(text)}</p>`}${nestedList(items ?? [], view)}${table && tableBlock(table, view)}`;
}

/** Returns the sections that explain a headline. They are not collapsed. */
export function reasonBlocks(reasons: readonly Section[], view: View): Markup[] {
  return reasons.map(
    ({ title, text = '', items = [], table }) =>
      html`<div class="reason"><p><b>${title}</b><br>${text}</p>${table && tableBlock(table, view)}${items.map((item) => html`<p>${valueMarkup(item, view)}</p>`)}</div>`,
  );
}
