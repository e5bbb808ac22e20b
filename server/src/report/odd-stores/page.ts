/** Draws the page that explains a pasted list of stores. */

import { type Language, translate } from '#core/base';
import type { WhyResult } from '#core/model';
import { html, prose } from '../markup';
import { wholePage } from '../page';
import { statusSign } from '../screen/heading';
import { pageStyle } from '../style';
import { oddStoresBlock, whyTitle } from './section';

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
