/** Draws *Read a history…*, which says what to export from Grafana before it asks for the file. */

import { formatIn, tr } from '#core/base';
import { maxHistoryBytes } from '#core/input';
import { actionButton, type View } from '../links';
import { html, type Markup } from '../markup';

const messages = {
  title: tr('Read a history…'),
  panel: tr('In Grafana, open TiKV-Details › Cluster › Store size, and show the last 90 days.'),
  options: tr(
    'In the panel’s menu, choose Inspect › Data. Select “Series joined by time”, turn “Formatted data” off, and download the CSV.',
  ),
  effect: tr(
    'A spreadsheet of dates and sizes works too. The used space and its growth are saved in the plan file.',
  ),
  choose: tr('Choose the file…'),
};

export const historyOfferStyle = `
main details.read-history { margin: 0; border: 0; }
main .read-history > summary { width: fit-content; padding: 3px 0; color: var(--link); font-size: 12.5px; }
.read-history ol { margin: 0 0 4px; padding-left: 20px; list-style: decimal; font-size: 12.5px; }
.read-history .act { margin: 6px 0; }`;

export function historyOffer(view: View): Markup {
  const format = formatIn(view.language);
  const button = actionButton({ kind: 'history', maxBytes: maxHistoryBytes }, format(messages.choose), view);
  return html`<details class="read-history" id="${view.id}-history"><summary>${format(messages.title)}</summary><ol><li>${format(messages.panel)}</li><li>${format(messages.options)}</li></ol><p class="note">${format(messages.effect)}</p>${button}</details>`;
}
