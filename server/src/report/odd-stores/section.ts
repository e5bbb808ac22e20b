/** Draws the answer of `why`: the comparison of the stores, the causes, and what fills the disk of an odd store. */

import { formatIn, type Language, tr, translate } from '#core/base';
import type { WhyResult } from '#core/model';
import { toValue, whySummary } from '#core/present';
import { accountBar } from '../capacity/bars';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { wholePage } from '../page';
import { pageStyle } from '../style';
import { statusSign, summaryBlock } from '../summary';

export const whyTitle = tr('Stores');
const diskTitle = tr('What fills the disk of {store}');

export function oddStoresBlock(result: WhyResult, view: View): Markup {
  const { language } = view;
  const disk = result.symptoms?.find((symptom) => symptom.disk)?.disk;
  const bar = disk && accountBar(formatIn(language)(diskTitle, { store: disk.address }), disk, language);
  const { table, ...rest } = whySummary(result, { language });
  const drawn = table && {
    ...table,
    rows: table.rows.map((row) =>
      row.map(toValue).map((cell) => (cell.bar === undefined ? cell : { ...cell, text: '' })),
    ),
  };
  const summary = { ...rest, ...(drawn && { table: drawn }), subject: [], sections: [] };
  return html`<div class="odd-stores">${summaryBlock(summary, { ...view, id: `${view.id}-why`, chips: undefined, button: undefined }, bar)}</div>`;
}

/** Returns the page for pasted output. It belongs to no file, so it prints commands as a saved page does. */
export function whyPage(result: WhyResult, language: Language): string {
  const title = translate(whyTitle, language);
  const warnings = result.warnings?.map((text) => html`<p>${statusSign('warning')} ${prose(text)}</p>`);
  const block = oddStoresBlock(result, { language, id: 'pasted', hrefOf: () => undefined });
  return wholePage(
    title,
    language,
    pageStyle,
    html`<main><h1 class="unseen">${title}</h1>${block}${warnings}</main>`,
  );
}
