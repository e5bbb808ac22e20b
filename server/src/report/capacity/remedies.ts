/** Draws the remedies side by side. In an editor, a click makes one the proposal, and *Apply* then writes it. */

import { formatIn, tr } from '#core/base';
import { type RemedyKind, type SizeResult, shownRemedies, statusMarks } from '#core/model';
import { arePriced, remedyCost, remedyNote } from '#core/present';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { periodName } from '../request/bill';

const label = tr('The options for {period}');

export const remedyStyle = `
.remedies { display: grid; gap: 6px; }
.saving { margin-top: 12px; }
.remedy { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: 2px 16px; position: relative; padding: 8px 12px; border: 1px solid var(--line); border-radius: 8px; text-align: left; }
.remedy > :nth-child(even) { text-align: right; }
button.remedy { padding-left: 34px; }
button.remedy::before { content: ""; position: absolute; left: 12px; top: 12px; width: 10px; height: 10px; border: 1px solid var(--faint); border-radius: 50%; }
button.remedy:hover, .remedy[aria-pressed=true] { border-color: var(--link); }
.remedy[aria-pressed=true] { box-shadow: inset 0 0 0 1px var(--link); }
button.remedy[aria-pressed=true]::before { border-color: var(--link); background: var(--link); }
.reason { margin: 12px 0; overflow-x: auto; }
.reason p { margin: 4px 0; }
`;

/** Returns the part with the remedies of the files. It is empty without any. */
export function remediesPart(size: SizeResult | undefined, view: View, chosen?: RemedyKind): Markup {
  return html`<div id="${view.id}-remedies" data-part="remedies">${size?.remedies.length ? remedyList(size, view, chosen) : undefined}</div>`;
}

function remedyList(
  size: SizeResult,
  { id, language, hrefOf }: View,
  chosen: RemedyKind | undefined,
): Markup {
  const [remedies, { currency = 'USD' }] = [shownRemedies(size), size];
  const isSavedPage = hrefOf !== undefined;
  const cards = remedies.map((remedy) => {
    const { kind, title, until, status } = remedy;
    const cost = arePriced(remedies) ? remedyCost(remedy, currency, language) : undefined;
    const cells = html`<b>${prose(title)}</b> <b>${cost}</b> <small>${prose(remedyNote(remedy, language))}</small> <small><span class="value ${status}">${statusMarks[status]}</span> ${until}</small>`;
    return isSavedPage
      ? html`<div class="remedy">${cells}</div>`
      : html`<button type="button" class="remedy" id="${id}-remedy-${kind}" data-remedy="${kind}" aria-pressed="${String(kind === chosen)}">${cells}</button>`;
  });
  const title = formatIn(language)(label, { period: periodName(size, language) });
  return html`<h4>${title}</h4><div class="remedies" role="group" aria-label="${title}">${cards}</div>`;
}
