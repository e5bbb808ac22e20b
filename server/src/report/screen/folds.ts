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

/** Returns a fold for each section. */
export function collapsedSections(sections: readonly Section[], view: View): Markup[] {
  return sections.map((section, index) => {
    const { title, items, table } = section;
    // Sections may share an id, so this count makes the element's id unique.
    const sameIdCount = sections.slice(0, index).filter(({ id }) => id === section.id).length;
    // A title with a digit already states a count.
    const count = /\d/.test(title) ? undefined : (table?.rows ?? items)?.length;
    return collapsedSection(
      `${view.id}-${section.id}-${sameIdCount}`,
      title,
      count,
      sectionBody(section, view),
    );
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
