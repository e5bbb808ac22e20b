/**
 * Draws the parts of the tab *Capacity* that show the purchase plan. In an editor, each switch asks the server for them
 * again. A saved page has no switches.
 */

import { formatIn, joinList, type Language, printNumber, tr, trAs } from '#core/base';
import { chosenRemedy, firstPurchasesOf, type PurchasePlan, printAddedCost } from '#core/model';
import { ordersTable, remedyNote } from '#core/present';
import { planPeriods } from '../../../protocol/what-if';
import { historyOffer } from '../../acts/history';
import { copyButton } from '../../command';
import { actionButton, type View } from '../../links';
import { html, type Markup, prose } from '../../markup';
import { periodName } from '../../request/bill';
import { billOf, purchasesIn } from '../../request/content';
import type { PlanRequest } from '../../request/preview';
import { markdownOf, requestPreview } from '../../request/preview';
import { buttonRow } from '../../screen/first-screen';
import { collapsedSection } from '../../screen/folds';
import { taskList } from '../../screen/tasks';
import { type ChartView, isFlat, picturesOf } from '../picture';
import { chartTitle, chosenChart } from './chart-words';
import { optionCards } from './options';
import { choiceButton, switchOf } from './switches';
import { planTable } from './table';

export const copyRequestLabel = tr('Copy the purchase request');

const messages = {
  resource: trAs('switch', 'Resource'),
  period: trAs('switch', 'Period'),
  pending: tr('The deployed cluster lacks these, so they must be bought:'),
  byLoad: tr('More traffic and backups as the load grows'),
  bill: tr('The monthly bill in {currency}, today and in {period}'),
  request: tr('Purchase request…'),
  add: tr('Add {nodes} to the file'),
  write: tr('Write this option into the files'),
  writeFirst: tr('Write the first order into the files'),
  alerts: tr('Alert rules…'),
  orders: tr('Orders and bill'),
  option: tr('The option in full'),
  watching: tr('Alerts and history'),
  onlyAlerts: tr('Alerts'),
};

/** `orders` and `watching` are folds. */
type PlanParts = Record<'picture' | 'options' | 'buttons' | 'orders' | 'watching', Markup>;

/** Returns the parts. Without a plan, they have at most the picture until the editor has asked for one. */
export function planParts(
  plan: PurchasePlan | undefined,
  picture: ChartView | undefined,
  view: View,
  asked?: PlanRequest,
): PlanParts {
  const part = (name: string, content: Markup | undefined) =>
    html`<div class="purchase-${name}" id="${view.id}-${name}" data-part="plan">${content}</div>`;
  const hasRequest = plan !== undefined && (plan.size.isNew || purchasesIn(plan, view.language).length > 0);
  const preview =
    hasRequest && asked?.shown.request
      ? requestPreview(plan, chosenChart(plan.charts, asked.shown.chart), view, asked)
      : undefined;
  const shown = preview ? undefined : plan;
  const drawn = picture?.draw();
  return {
    picture: part('plan', preview ?? html`${plan && switchesOf(plan, picture, view, asked)}${drawn}`),
    options: part('options', shown && optionsBlock(shown, view)),
    buttons: part('buttons', shown && buttonsOf(shown, hasRequest, view, asked)),
    orders: part('orders', shown && ordersFold(shown, view)),
    watching: part('watching', shown && asked && watchingFold(shown, view, asked)),
  };
}

function switchesOf(plan: PurchasePlan, picture: ChartView | undefined, view: View, asked?: PlanRequest) {
  const { language } = view;
  const format = formatIn(language);
  const { size, charts, months } = plan;
  const { chart, key } = picture ?? {};
  const changes = chart !== undefined && !isFlat(chart);
  if (!asked)
    return changes ? html`<p class="switches"><b>${chartTitle(chart, language)}</b></p>` : undefined;
  const pictures = picturesOf(size, charts, language).map((one) => [one.key, one.label] as const);
  const periods = [...new Set([...planPeriods, asked.ownMonths])]
    .sort((a, b) => a - b)
    .map((one) => [String(one), periodName(one, language)] as const);
  const hasPeriod =
    changes || (size.dataGrowth !== 1 && size.additions.length > 0) || months !== asked.ownMonths;
  return html`<div class="switches">${switchOf(view, 'chart', format(messages.resource), pictures, key)}${hasPeriod ? switchOf(view, 'months', format(messages.period), periods, String(months)) : undefined}</div>`;
}

/** Returns the cards, with the trouble that the chosen one leaves. Machines that are in the files but not bought follow. */
function optionsBlock(plan: PurchasePlan, view: View): Markup {
  const { language } = view;
  const { size, deployed, remedy } = plan;
  const isRisky = remedy && size.remedies.length > 1 && (remedy.givesUpSafety || remedy.remains.length > 0);
  const risk =
    isRisky && taskList([{ id: 'risk', sign: 'warning', text: prose(remedyNote(remedy, language)) }], view);
  const pending =
    deployed === size
      ? undefined
      : html`<p class="option-note">${formatIn(language)(messages.pending)}</p>${ordersBlock(plan, language)}`;
  return html`${optionCards(plan, view)}${risk || undefined}${pending}`;
}

function ordersFold(plan: PurchasePlan, { id, language }: View): Markup | undefined {
  const table = plan.deployed === plan.size ? ordersBlock(plan, language) : undefined;
  const note = plan.remedy && plan.size.remedies.length > 1 ? remedyNote(plan.remedy, language) : '';
  if (!table && !note) return undefined;
  const body = html`${table}${note && html`<p class="option-note">${prose(note)}</p>`}`;
  return collapsedSection(
    `${id}-order-list`,
    formatIn(language)(table ? messages.orders : messages.option),
    undefined,
    body,
  );
}

/** A cluster that does not exist yet has no past, and nothing to watch. */
function watchingFold(
  { size }: PurchasePlan,
  view: View,
  { offersHistory }: PlanRequest,
): Markup | undefined {
  if (size.isNew) return undefined;
  const format = formatIn(view.language);
  const alerts = actionButton({ kind: 'alerts' }, format(messages.alerts), view);
  const title = format(offersHistory ? messages.watching : messages.onlyAlerts);
  const body = html`<p class="acts">${alerts}</p>${offersHistory ? historyOffer(view) : undefined}`;
  return collapsedSection(`${view.id}-alerts`, title, undefined, body);
}

/** Returns the table of the orders, which ends with the monthly bill. */
function ordersBlock(plan: PurchasePlan, language: Language): Markup | undefined {
  const format = formatIn(language);
  const { deployed, months } = plan;
  const table = ordersTable(purchasesIn(plan, language), deployed, language);
  const bill = billOf(plan, language);
  if (bill === undefined) return table && planTable(table);
  const label = format(messages.bill, {
    currency: deployed.currency ?? 'USD',
    period: periodName(months, language),
  });
  return planTable(table ?? { columns: [], rows: [] }, [
    ...(Math.abs(bill.byLoad) >= 1
      ? [[format(messages.byLoad), printAddedCost(Math.round(bill.byLoad))] as const]
      : []),
    [label, html`${printNumber(bill.today)} → <b>${printNumber(bill.atEnd)}</b>`],
  ]);
}

function buttonsOf(plan: PurchasePlan, hasRequest: boolean, view: View, asked: PlanRequest | undefined) {
  const { id, language } = view;
  const format = formatIn(language);
  if (asked === undefined)
    return hasRequest
      ? buttonRow([copyButton(markdownOf(plan, language), format(copyRequestLabel), language)])
      : undefined;
  const request = hasRequest
    ? choiceButton(`${id}-request`, 'request', 'open', format(messages.request), html`class="act"`)
    : undefined;
  // While other values are tried, *Apply* writes them, and is the main button.
  const isTrying = Object.keys(asked.wanted).length > 0;
  return isTrying
    ? request && html`<p class="acts">${request}</p>`
    : buttonRow([request, writeButton(plan, view)]);
}

/** Returns the button that writes the first order of the chosen option. */
function writeButton({ size, option, months }: PurchasePlan, view: View): Markup | undefined {
  const { language } = view;
  const format = formatIn(language);
  const remedy = option && chosenRemedy(size, option);
  if (remedy === undefined) return undefined;
  const first = firstPurchasesOf(remedy);
  const nodes = joinList(
    first.map(({ what }) => what),
    language,
  );
  const label =
    option === 'nodes' && first.length > 0
      ? format(messages.add, { nodes })
      : format(first.length < remedy.purchases.length ? messages.writeFirst : messages.write);
  const wanted = { remedy: remedy.kind, horizon: months };
  return actionButton({ kind: 'what-if', wanted }, label, view);
}
