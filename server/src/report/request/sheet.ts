/** Draws the purchase request with its chart, for the preview in the tab *Capacity* and for the saved page. */

import type { Language } from '#core/base';
import type { PurchasePlan, UseChart } from '#core/model';
import { mainBars } from '../capacity/budgets';
import { planFigures } from '../capacity/heading';
import { isFlat } from '../capacity/picture';
import { chartTitle } from '../capacity/plan/chart-words';
import { planTable } from '../capacity/plan/table';
import { useChart } from '../capacity/plan/use-chart';
import { html, type Markup } from '../markup';
import { figureRow } from '../screen/figures';
import { firstScreen } from '../screen/first-screen';
import { reasonBlocks } from '../screen/folds';
import { verdictHeading } from '../screen/heading';
import { type RequestBlock, requestOf } from './content';

/** A request with more characters than this is printed smaller, so that it still fits on one sheet. */
const maxUsualLength = 2800;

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
  const markupOf = (block: RequestBlock) => {
    if (typeof block === 'string') return html`<p>${block}</p>`;
    if ('columns' in block) return planTable(block);
    return 'title' in block
      ? reasonBlocks([{ ...block, items: [] }], { id: 'request', language })
      : html`<ul class="items">${block.map((item) => html`<li>${item}</li>`)}</ul>`;
  };
  const figure =
    chart &&
    !(isFlat(chart) && chart.resource === 'disk-space') &&
    html`<p><b>${chartTitle(chart, language)}</b></p>${useChart(chart, language)}`;
  const { deployed, remedy } = plan;
  const view = { id: 'request', language, hrefOf: () => undefined };
  const screen = firstScreen({
    heading: verdictHeading({ status: deployed.outcome.status, headline: lead }, undefined, level + 1),
    figures: figureRow(planFigures(deployed, remedy, language), view),
    picture: html`${figure || mainBars(plan.deployed.budgetsToday, language)}${order.map(markupOf)}`,
  });
  const details = sections.map(
    ({ heading, blocks }) => html`<h${level + 1}>${heading}</h${level + 1}>${blocks.map(markupOf)}`,
  );
  const isLong = lengthOf(html`${order.map(markupOf)}${details}`) > maxUsualLength;
  return html`<article class="request${isLong ? ' long' : ''}"><h${level} class="subject">${title}</h${level}>${screen}<div class="details">${details}</div></article>`;
}
