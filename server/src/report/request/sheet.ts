/** Draws the purchase request with its chart, for the preview in the tab *Capacity* and for the saved page. */

import type { Language } from '#core/base';
import type { PurchasePlan, UseChart } from '#core/model';
import { chartTitle } from '../capacity/plan/chart-words';
import { planTable } from '../capacity/plan/table';
import { useChart } from '../capacity/plan/use-chart';
import { html, type Markup } from '../markup';
import { reasonBlocks } from '../screen/folds';
import { type Block, requestOf } from './content';

/** A request with more characters than this is printed smaller, so that it still fits on one sheet. */
const maxUsualLength = 3200;

/** Returns the number of characters that some markup shows. A row of a table leaves about half a line empty. */
const lengthOf = ({ text }: Markup) => text.replaceAll('<tr>', ' '.repeat(60)).replace(/<[^>]*>/g, '').length;

/** Returns the request. `level` is that of its first heading. */
export function requestSheet(
  plan: PurchasePlan,
  chart: UseChart | undefined,
  language: Language,
  level: number,
): Markup {
  const { title, lead, order, sections } = requestOf(plan, language);
  // The texts are not formatted, because they may quote the name of an event. The sums behind each row would not fit.
  const markupOf = (block: Block) => {
    if (typeof block === 'string') return html`<p>${block}</p>`;
    if ('columns' in block) return planTable(block);
    return 'title' in block
      ? reasonBlocks([{ ...block, items: [] }], { id: 'request', language })
      : html`<ul class="items">${block.map((item) => html`<li>${item}</li>`)}</ul>`;
  };
  const figure = chart && html`<p><b>${chartTitle(chart, language)}</b></p>${useChart(chart, language)}`;
  const details = sections.map(
    ({ heading, blocks }) => html`<h${level + 1}>${heading}</h${level + 1}>${blocks.map(markupOf)}`,
  );
  const isLong = lengthOf(html`${order.map(markupOf)}${details}`) > maxUsualLength;
  return html`<article class="request${isLong ? ' long' : ''}"><h${level} class="subject">${title}</h${level}><p class="lead">${lead}</p>${order.map(markupOf)}${figure}<div class="details">${details}</div></article>`;
}
