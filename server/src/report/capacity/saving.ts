/** Draws the saving of the *Capacity* tab. In an editor, a click makes its edits the proposal. */

import type { Saving } from '#core/model';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';

/** Returns the part with a card like that of a remedy. It is empty without a saving. */
export function savingPart(saving: Saving | null | undefined, view: View): Markup {
  return html`<div id="${view.id}-savings" data-part="saving">${saving ? savingCard(saving, view) : undefined}</div>`;
}

function savingCard({ edits, sentence, measureFirst }: Saving, { id, hrefOf }: View): Markup {
  const cells = html`<b>${prose(sentence)}</b> <b></b> ${measureFirst ? html`<small>${prose(measureFirst.sentence)}</small>` : undefined}`;
  const card =
    hrefOf === undefined
      ? html`<button type="button" class="remedy" id="${id}-saving" data-saving="${edits.join(';')}" aria-pressed="false">${cells}</button>`
      : html`<div class="remedy">${cells}</div>`;
  return html`<div class="remedies saving">${card}</div>`;
}
