/** Writes the purchase request as a page of its own, which prints on one sheet. */

import type { Language } from '#core/base';
import type { PurchasePlan, UseChart } from '#core/model';
import { version } from '../../version';
import { html } from '../markup';
import { wholePage } from '../page';
import { pageStyle } from '../style';
import { requestOf } from './content';
import { requestSheet } from './sheet';

const printStyle = `
@page { margin: 12mm 14mm; }
main { max-width: 820px; padding-top: 24px; }
@media print {
  main { padding: 0; }
  .request { zoom: .8; }
  .request.long { zoom: .66; }
  .request .details { columns: 2; column-gap: 28px; }
  .request .details > :first-child { margin-top: 0; }
  .request .reason { overflow: visible; break-inside: avoid; }
  footer { margin-top: 8px; font-size: 10px; }
}`;

/** Returns the request as a page of its own, with `{{nonce}}` left for `withNonce`. */
export function requestPage(plan: PurchasePlan, chart: UseChart | undefined, language: Language): string {
  const { today } = plan.deployed;
  const body = html`<main>${requestSheet(plan, chart, language, 1)}<footer>Regionwise ${version}${today && ` · ${today}`}</footer></main>`;
  return wholePage(requestOf(plan, language).title, language, pageStyle + printStyle, body);
}
