/** Draws the remedies of the *Capacity* tab. In an editor, a click on one previews it, and *Apply* then writes it. */

import { lacksCapacity } from '#core/answers';
import { tr, translate } from '#core/base';
import type { PendingOrder } from '#core/commands';
import { type RemedyKind, type SizeResult, statusMarks } from '#core/model';
import { arePriced, remedyCost, remedyNote, shortageSections } from '#core/present';
import { copyButton } from '../command';
import type { View } from '../links';
import { actionButton } from '../links';
import { html, type Markup, prose } from '../markup';
import { copyRequestLabel, purchaseRequest } from '../purchase-request';
import { reasonBlocks } from '../summary';
import { savingCard } from './saving';

const label = tr('Capacity options');
const pendingLabel = tr('The deployed cluster lacks these, so they must be bought:');

export const remedyStyle = `
.remedies { display: grid; gap: 6px; }
.saving { margin-bottom: 12px; }
.remedy { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: 2px 16px; position: relative; padding: 8px 12px; border: 1px solid var(--line); border-radius: 8px; text-align: left; }
.remedy > :nth-child(even) { text-align: right; }
button.remedy { padding-left: 34px; }
button.remedy::before { content: ""; position: absolute; left: 12px; top: 12px; width: 10px; height: 10px; border: 1px solid var(--faint); border-radius: 50%; }
button.remedy:hover, .remedy[aria-pressed=true] { border-color: var(--link); }
.remedy[aria-pressed=true] { box-shadow: inset 0 0 0 1px var(--link); }
button.remedy[aria-pressed=true]::before { border-color: var(--link); background: var(--link); }
.reason { margin: 12px 0; overflow-x: auto; }
.reason p { margin: 4px 0; }
.capacity:has(.remedy:first-child:not([data-remedy=nodes])) .files-steps .acts { display: none; }
[data-part=remedies] .acts { margin: 8px 0; }
`;

/**
 * Returns the remedies, and the button that copies the request for the `chosen` one. A `pending` order is named above that
 * button, which then requests it too. Empty without a shortage, a saving or such an order.
 */
export function remediesPart(
  size: SizeResult | undefined,
  view: View,
  chosen?: RemedyKind,
  pending?: PendingOrder,
  saving = size?.saving,
): Markup {
  const { id, language } = view;
  const short = size && (lacksCapacity(size.outcome) || size.costsQuorum) ? size : undefined;
  const remedy = short?.remedies.find(({ kind }) => kind === chosen);
  const items = pending?.remedy.purchases.map(({ item, count }) => html`<li>${count} × ${item}</li>`);
  const order = items && html`<p>${translate(pendingLabel, language)}</p><ul class="items">${items}</ul>`;
  const requested = pending?.size ?? short;
  const copyLabel = translate(copyRequestLabel, language);
  // The request is slow to write, so an editor asks for it at the click. A saved page must contain it.
  const button =
    requested &&
    (actionButton({ kind: 'purchase-request', remedy: chosen }, copyLabel, view) ??
      copyButton(purchaseRequest(requested, language, pending?.remedy ?? chosen), copyLabel, language));
  const copy = button && html`<p class="acts">${button}</p>`;
  return html`<div id="${id}-remedies" data-part="remedies">${short && [remedyList(short, view, chosen), reasonBlocks(shortageSections(short.needs, language, remedy), view)]}${saving ? savingCard(saving, view) : undefined}${order}${copy}</div>`;
}

function remedyList(
  size: SizeResult,
  { id, language, hrefOf }: View,
  chosen: RemedyKind | undefined,
): Markup {
  const { remedies, currency = 'USD' } = size;
  const isSavedPage = hrefOf !== undefined;
  const cards = remedies.map((remedy) => {
    const { kind, title, until, status } = remedy;
    const cost = arePriced(remedies) ? remedyCost(remedy, currency, language) : undefined;
    const cells = html`<b>${prose(title)}</b> <b>${cost}</b> <small>${prose(remedyNote(remedy, language))}</small> <small><span class="value ${status}">${statusMarks[status]}</span> ${until}</small>`;
    return isSavedPage
      ? html`<div class="remedy">${cells}</div>`
      : html`<button type="button" class="remedy" id="${id}-remedy-${kind}" data-remedy="${kind}" aria-pressed="${String(kind === chosen)}">${cells}</button>`;
  });
  return html`<div class="remedies" role="group" aria-label="${translate(label, language)}">${cards}</div>${size.noRemedy && html`<p>${prose(size.noRemedy)}</p>`}`;
}
