/** Draws the designs that are not the shown one: a card for a cheaper and a safer one, and all of them in a fold. */

import { formatIn, render, tr } from '#core/base';
import type { Designed } from '#core/generate';
import { costDifference, type Design } from '#core/model';
import {
  cheaperDesign,
  designComparisonFigures,
  designTitle,
  differencesOf,
  diskFigures,
  machineTable,
  type Section,
  waitFigures,
  yearlyFigures,
} from '#core/present';
import { copyButton } from '../command';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { collapsedSection, sectionBody } from '../screen/folds';
import { statusSign } from '../screen/heading';
import { tableBlock } from '../screen/values';
import { designPlot, plotStyle } from './plot';
import { designRequest } from './request';

const messages = {
  write: tr('Write this design'),
  copyRequest: tr('Copy the purchase request'),
  more: tr('Pay {amount} more'),
  less: tr('Pay {amount} less'),
  same: tr('Pay the same'),
  twoMachines: tr('It survives the loss of any two machines.'),
  wider: tr('It survives the loss of a {level:term}, but its writes wait for another {level:term}.'),
  has: tr('It has {nodes}.'),
  all: tr('All {count} designs'),
  one: tr('How likely it is to be enough'),
};

/** `.design` is the card of another design, and `.listed` is a design in the fold. */
export const cardStyle = `
.designs { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 280px), 1fr)); gap: 8px; margin-top: 20px; }
.design { display: flex; flex-direction: column; gap: 4px; padding: 10px 12px; border: 1px solid var(--line); border-radius: 10px; font-size: 13.5px; line-height: 1.4; }
.design header { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 0 12px; }
.design header > * { margin: 0; font-size: 14px; font-weight: 650; }
.design .acts { margin: auto 0 0; padding-top: 4px; }
.risk { display: flex; gap: 6px; align-items: baseline; }
.risk .sign { font-size: 10px; }
.listed { margin-top: 24px; }
.listed > * + * { margin-top: 8px; }
.write:disabled { opacity: .5; cursor: progress; }
${plotStyle}`;

/** What every design on a page is drawn with. */
export interface DesignsView extends View {
  readonly designed: Designed;
  readonly isLive: boolean;
}

/** Returns the buttons of a design. Only an editor shows the first, and a live page enables it once the files are ready. */
export function designButtons(design: Design, index: number, view: DesignsView): Markup[] {
  const { designed, isLive, language } = view;
  const { result, files } = designed;
  const format = formatIn(language);
  const isReady = files[result.designs.indexOf(design)] !== undefined;
  const state = !isLive ? html` hidden` : isReady ? undefined : html` disabled`;
  return [
    html`<button type="button" class="act write" id="write-${design.name}" data-design="${index}"${state}>${format(messages.write)}</button>`,
    copyButton(designRequest(design, result, language), format(messages.copyRequest), language),
  ];
}

/** Returns the cards and the fold. `designs` begins with the shown one, and `comparison` is their table. */
export function otherDesigns(
  designs: readonly [Design, ...Design[]],
  comparison: Section | undefined,
  view: DesignsView,
): { readonly cards: Markup | undefined; readonly fold: Markup } {
  const { language, designed } = view;
  const { result } = designed;
  const format = formatIn(language);
  const [shown, ...others] = designs;
  const has = (design: Design) => {
    const nodes = differencesOf(design, shown, language);
    return nodes && format(messages.has, { nodes });
  };
  const cheaper = cheaperDesign(result, shown, language);
  // After `--output`, the shown design may be another one than the recommended.
  const safer =
    others.find(({ name }) => name === result.recommended) ?? others.find(({ name }) => name === 'safer');
  const gainOf = ({ name, survives: level }: Design) =>
    name === 'safer'
      ? format(level === shown.survives ? messages.twoMachines : messages.wider, { level })
      : '';
  const offers = new Map<Design, string>();
  if (cheaper) offers.set(cheaper.design, render(cheaper.drawback, language));
  if (safer) offers.set(safer, `${gainOf(safer)} ${has(safer)}`.trim());
  const buttons = (design: Design) =>
    html`<p class="acts">${designButtons(design, designs.indexOf(design), view)}</p>`;
  const card = ([design, text]: [Design, string]) => {
    const name = designTitle(design, result, format);
    const extra = design.costPerMonth - shown.costPerMonth;
    const price = format(extra > 0 ? messages.more : extra < 0 ? messages.less : messages.same, {
      amount: costDifference(design, shown),
    });
    return html`<section class="design" aria-label="${name}"><header><h3>${name}</h3><p>${price}</p></header><p>${prose(text)}</p>${buttons(design)}</section>`;
  };
  const listed = designs.map((design) =>
    listedDesign(design, design === shown || offers.has(design) ? undefined : buttons(design), view),
  );
  return {
    cards: offers.size === 0 ? undefined : html`<div class="designs">${[...offers].map(card)}</div>`,
    fold: collapsedSection(
      `${view.id}-all`,
      format(others.length > 0 ? messages.all : messages.one, { count: designs.length }),
      undefined,
      html`${comparison && sectionBody(comparison, view)}${designPlot(result, language)}${listed}`,
    ),
  };
}

function listedDesign(design: Design, buttons: Markup | undefined, view: DesignsView): Markup {
  const { language, designed } = view;
  const format = formatIn(language);
  const { survives, limit } = designComparisonFigures(design, format, designed.result);
  const facts = [
    survives,
    ...waitFigures(design, format),
    ...diskFigures(design, language),
    ...yearlyFigures(design.yearly, format),
    ...(limit.text === '' ? [] : [limit]),
  ].map(({ label, text }) => html`<div><dt>${label}</dt> <dd>${prose(text)}</dd></div>`);
  const risks = design.risks.map(
    (risk) => html`<p class="risk">${statusSign('warning')}<span>${prose(risk)}</span></p>`,
  );
  return html`<div class="listed"><h3>${designTitle(design, designed.result, format)}</h3><dl class="facts">${facts}</dl>${risks}${tableBlock(machineTable(design, language, 'all'), view)}${buttons}</div>`;
}
