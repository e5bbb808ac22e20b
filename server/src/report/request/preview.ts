/** Draws the purchase request in the tab *Capacity*. Before that, it asks for the prices and the lead time that it lacks. */

import { formatIn, type Language, punctuation, tr } from '#core/base';
import type { PurchasePlan, UseChart } from '#core/model';
import type { PlanView, WantedValues } from '../../protocol/what-if';
import { choiceButton } from '../capacity/plan/switches';
import { copyButton } from '../command';
import { actionButton, type View } from '../links';
import { html, type Markup } from '../markup';
import { purchaseRequest } from '../purchase-request';
import { buttonRow, firstScreen } from '../screen/first-screen';
import { verdictHeading } from '../screen/heading';
import { assumesDeliveryAtOnce } from './content';
import { requestSheet } from './sheet';

const messages = {
  copy: tr('Copy as Markdown'),
  save: tr('Save as page…'),
  back: tr('Close the request'),
  enter: tr('Enter what is missing…'),
  goOn: tr('Go on without'),
  lacksBoth: tr('The request lacks prices and a lead time'),
};

const gaps = {
  prices: {
    headline: tr('The request lacks prices'),
    effect: tr('Without prices, the request names no cost, and another option may be much cheaper.'),
  },
  'objectives.leadTime': {
    headline: tr('The request lacks a lead time'),
    effect: tr('Without a lead time, its dates assume that an order is delivered at once.'),
  },
};

/** What an editor has asked for, and what it knows of the plan file. `ownMonths` is the horizon of that file. */
export interface PlanRequest {
  readonly shown: PlanView;
  readonly wanted: WantedValues;
  readonly ownMonths: number;
  readonly hasLeadTime?: boolean;
  readonly offersHistory?: boolean;
}

export const markdownOf = ({ deployed, remedy, metGoal }: PurchasePlan, language: Language) =>
  purchaseRequest(deployed, language, remedy, metGoal);

/** Returns the request below the buttons that pass it on, or else the question for what it lacks. */
export function requestPreview(
  plan: PurchasePlan,
  chart: UseChart | undefined,
  view: View,
  { shown, wanted, hasLeadTime }: PlanRequest,
): Markup {
  const { id, language } = view;
  const format = formatIn(language);
  // This button has the id of the one that opened the preview, so that it gets the focus.
  const back = choiceButton(`${id}-request`, 'request', '', format(messages.back), html`class="act"`);
  const keys = [
    ...(plan.deployed.priceSource === undefined ? (['prices'] as const) : []),
    ...(!hasLeadTime && assumesDeliveryAtOnce(plan, language) ? (['objectives.leadTime'] as const) : []),
  ];
  const [first, second] = keys;
  if (first && shown.request === 'open') {
    const headline = format(second ? messages.lacksBoth : gaps[first].headline);
    const effects = keys.map((key) => format(gaps[key].effect)).join(punctuation(language).sentence);
    return html`<div class="preview">${firstScreen({
      heading: verdictHeading({ status: 'unknown', headline }, effects),
      buttons: buttonRow([
        actionButton({ kind: 'ask', keys }, format(messages.enter), view),
        choiceButton(`${id}-anyway`, 'request', 'anyway', format(messages.goOn), html`class="act"`),
        back,
      ]),
    })}</div>`;
  }
  const copy = copyButton(markdownOf(plan, language), format(messages.copy), language);
  const save = actionButton({ kind: 'purchase-request', wanted, shown }, format(messages.save), view);
  return html`<div class="preview">${buttonRow([save, copy, back])}${requestSheet(plan, chart, language, 4)}</div>`;
}
