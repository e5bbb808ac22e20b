/** This module draws what a history that has just been read says, for the top of the tab *Capacity*. */

import { formatIn, type Language, punctuation, tr } from '#core/base';
import { forecastNews } from '#core/commands';
import type { ImportResult } from '#core/model';
import { composeScreen, importSummary } from '#core/present';
import { html, prose } from '../markup';
import { statusSign } from '../screen/heading';
import { tableBlock } from '../screen/values';

const messages = {
  read: tr('The history was read'),
};

export const reviewStyle = `
.review:not(:empty) { margin: 0 0 12px; padding: 0 0 0 10px; border-left: 3px solid var(--line); font-size: 13px; }
.review p, .review table { margin: 2px 0; }`;

/** Returns the content of `reviewSlot`. It leaves out the order, which is the tab's own headline. */
export function historyReview(result: ImportResult, language: Language): string | undefined {
  if (result.history === undefined) return undefined;
  const { figures, table } = composeScreen(importSummary(result, language, true), language, 'page');
  const { colon } = punctuation(language);
  const warnings = result.warnings.map((text) => html`<p>${statusSign('warning')} ${prose(text)}</p>`);
  const found = table
    ? tableBlock(table, { id: 'review', language })
    : figures.map(({ label, text }) => html`<p>${label}${colon}${text}</p>`);
  const notes = result.notes?.map((text) => html`<p class="note">${prose(text)}</p>`);
  const title = formatIn(language)(forecastNews(result.history) ?? messages.read);
  return html`<p><b>${title}</b></p>${warnings}${found}${notes}`.text;
}
