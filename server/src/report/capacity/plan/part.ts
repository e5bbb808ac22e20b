/**
 * Draws the purchase plan of the tab *Capacity*: the chart, the options, the orders and the buttons. In an editor, each
 * switch asks the server for the part again. A saved page has no switches.
 */

import {
  formatIn,
  joinList,
  type Language,
  printNumber,
  punctuation,
  type Template,
  tr,
  trAs,
} from '#core/base';
import {
  deadlineName,
  type PurchasePlan,
  printAddedCost,
  type Remedy,
  type RemedyKind,
  resourceNames,
  type SizeResult,
  shownRemedies,
} from '#core/model';
import {
  arePriced,
  componentName,
  ordersTable,
  remedyCost,
  remedyNote,
  shortageSections,
} from '#core/present';
import { type PlanView, planPeriods, type WantedValues } from '../../../protocol/what-if';
import { historyOffer } from '../../acts/history';
import { copyButton } from '../../command';
import { actionButton, type View } from '../../links';
import { html, type Markup, prose } from '../../markup';
import { purchaseRequest } from '../../purchase-request';
import { periodName } from '../../request/bill';
import { billOf, purchasesIn } from '../../request/content';
import { requestSheet } from '../../request/sheet';
import { collapsedSection, reasonBlocks } from '../../screen/folds';
import { chartKey, chartName, chartTable, chartTitle, chosenChart } from './chart-words';
import { planTable } from './table';
import { useChart } from './use-chart';

export const copyRequestLabel = tr('Copy the purchase request');

const messages = {
  resource: trAs('switch', 'Resource'),
  period: trAs('switch', 'Period'),
  options: tr('Capacity options'),
  disks: tr('Larger disks'),
  pending: tr('The deployed cluster lacks these, so they must be bought:'),
  nothing: tr('Nothing has to be bought within {period}.'),
  optionLasts: tr('This is enough {until}.'),
  lasts: tr('{name} has enough {resource} until {when}.'),
  byLoad: tr('More traffic and backups as the load grows'),
  bill: tr('The monthly bill in {currency}, today and in {period}'),
  request: tr('Purchase request…'),
  add: tr('Add {nodes} to the file'),
  nodes: tr('{count} {name}'),
  write: tr('Write this option into the files'),
  alerts: tr('Alert rules…'),
  copy: tr('Copy as Markdown'),
  save: tr('Save as page…'),
  back: tr('Close the request'),
  why: tr('Why these orders'),
  table: tr('The chart as a table'),
};

const optionNames: Readonly<Record<RemedyKind, Template>> = {
  nodes: tr('Add nodes'),
  machines: tr('Larger machines'),
  setting: tr('Change a setting'),
  objective: tr('Replace lost machines by hand'),
};

/** What an editor has asked for. `ownMonths` is the horizon of the plan file. */
export interface PlanRequest {
  readonly shown: PlanView;
  readonly wanted: WantedValues;
  readonly ownMonths: number;
  readonly offersHistory?: boolean;
}

/** Returns the part with the plan. Without a plan, it is empty until the editor has asked for one. */
export function planPart(plan: PurchasePlan | undefined, view: View, asked?: PlanRequest): Markup {
  const content = plan && (asked?.shown.request ? preview(plan, view, asked) : planBlock(plan, view, asked));
  return html`<div class="purchase-plan" id="${view.id}-plan" data-part="plan">${content}</div>`;
}

/** Returns the part with the folds that explain the plan: the arithmetic of the orders, and the chart as a table. */
export function reasonsPart(plan: PurchasePlan | undefined, view: View, shown?: PlanView): Markup {
  const { id, language } = view;
  const format = formatIn(language);
  const reasons = plan ? shortageSections(plan.deployed.needs, language, plan.remedy) : [];
  const why = reasons.length === 1 ? reasons[0]?.title : undefined;
  const chart = plan && chosenChart(plan.charts, shown?.chart);
  const table = chart && html`<p>${chartTitle(chart, language)}</p>${planTable(chartTable(chart, language))}`;
  return html`<div class="plan-folds" id="${id}-reasons" data-part="plan">${
    reasons.length > 0
      ? collapsedSection(
          `${id}-why`,
          why ?? format(messages.why),
          undefined,
          html`${reasonBlocks(reasons, view)}`,
        )
      : undefined
  }${table && collapsedSection(`${id}-chart-table`, format(messages.table), undefined, table)}</div>`;
}

/** Returns a button that sets one field of the `PlanView`. */
function choiceButton(
  id: string,
  field: keyof PlanView,
  value: string,
  label: string | Markup,
  attributes: Markup,
) {
  return html`<button type="button" id="${id}" data-choice="${field}" data-value="${value}" ${attributes}>${label}</button>`;
}

function switchOf(
  { id }: View,
  field: keyof PlanView,
  title: string,
  choices: readonly (readonly [value: string, label: string | Markup])[],
  chosen: string | undefined,
): Markup | undefined {
  const buttons = choices.map(([value, label]) =>
    choiceButton(
      `${id}-${field}-${value}`,
      field,
      value,
      label,
      html`aria-pressed="${String(value === chosen)}"`,
    ),
  );
  return choices.length < 2
    ? undefined
    : html`<div class="switch" role="group" aria-label="${title}">${buttons}</div>`;
}

function optionName({ kind, changes }: Remedy): Template {
  const hardware = changes.filter(({ key }) => key.startsWith('hardware.'));
  const growsDisks = hardware.length > 0 && hardware.every(({ key }) => key.endsWith('.disk'));
  return kind === 'machines' && growsDisks ? messages.disks : optionNames[kind];
}

/** Returns the label of an option's switch: its name, and its price if any option has one. */
function optionLabel(remedy: Remedy, { remedies, currency = 'USD' }: SizeResult, language: Language): Markup {
  const price = arePriced(remedies)
    ? html` <small>${remedyCost(remedy, currency, language)}</small>`
    : undefined;
  return html`${formatIn(language)(optionName(remedy))}${price}`;
}

function planBlock(plan: PurchasePlan, view: View, asked: PlanRequest | undefined): Markup | undefined {
  const { language } = view;
  const format = formatIn(language);
  const { charts, size, deployed, remedy, months } = plan;
  const chart = chosenChart(charts, asked?.shown.chart);
  const purchases = purchasesIn(plan, language);
  const noRemedy = size.noRemedy && html`<p class="option">${prose(size.noRemedy)}</p>`;
  // A cluster that does not exist yet has no past, and nothing to watch.
  const alerts =
    asked && !size.isNew ? actionButton({ kind: 'alerts' }, format(messages.alerts), view) : undefined;
  const history = asked?.offersHistory && !size.isNew ? historyOffer(view) : undefined;
  // A history without a limit is no reason for a purchase request.
  const hasRequest = remedy || purchases.length > 0 || size.isNew || charts.length > 1 || chart?.steps[0];
  if (!chart && !hasRequest)
    return html`${noRemedy}${alerts && html`<div class="offers">${history}${alerts}</div>`}`;
  const periods = [...new Set([...planPeriods, asked?.ownMonths ?? months])].sort((a, b) => a - b);
  const chartSwitch =
    asked &&
    switchOf(
      view,
      'chart',
      format(messages.resource),
      charts.map((one) => [chartKey(one), chartName(one, language)]),
      chart && chartKey(chart),
    );
  const periodSwitch =
    asked &&
    switchOf(
      view,
      'months',
      format(messages.period),
      periods.map((one) => [String(one), periodName(one, language)]),
      String(months),
    );
  // The chosen option stays on the switch, although another period may put it out of proportion.
  const options = [
    ...new Set([...shownRemedies(size), ...size.remedies.filter(({ kind }) => kind === plan.option)]),
  ];
  const optionSwitch =
    asked &&
    switchOf(
      view,
      'option',
      format(messages.options),
      options.map((one) => [one.kind, optionLabel(one, size, language)]),
      plan.option,
    );
  const title = chart && html`<b>${chartTitle(chart, language)}</b>`;
  const pending = deployed === size ? undefined : html`<p class="option">${format(messages.pending)}</p>`;
  const note = remedy && optionNote(remedy, language);
  return html`<div class="switches${months === (asked?.ownMonths ?? months) ? '' : ' other-period'}">${chartSwitch ?? title}${periodSwitch}</div>${chart && useChart(chart, language)}${optionSwitch}${pending}${optionLine(plan, language)}${ordersBlock(plan, language)}${note && html`<p class="note">${prose(note)}</p>`}${noRemedy}<p class="acts">${hasRequest ? buttonsOf(plan, view, asked) : undefined}${alerts}</p>${history}`;
}

/** Says how long the chosen option lasts, and what its orders leave out. */
function optionNote(remedy: Remedy, language: Language): string {
  const lasts =
    remedy.until &&
    remedy.untilMonth !== 0 &&
    remedy.remains.length === 0 &&
    formatIn(language)(messages.optionLasts, { until: remedy.until });
  return [lasts, remedyNote(remedy, language)].filter(Boolean).join(punctuation(language).sentence);
}

/** Names an option that changes more than its table of orders shows, or else says when the present nodes end. */
function optionLine({ remedy, deployed, months }: PurchasePlan, language: Language): Markup | undefined {
  const format = formatIn(language);
  const { curve, outcome, today } = deployed;
  if (remedy !== undefined) {
    const isOnlyBought = remedy.purchases.length > 0 && !remedy.settings && !remedy.givesUpSafety;
    return isOnlyBought ? undefined : html`<p class="option"><b>${prose(remedy.title)}</b></p>`;
  }
  if (outcome.status !== 'ok' || deployed.isNew) return undefined;
  const end =
    curve?.daysLeft &&
    format(messages.lasts, {
      name: componentName(curve.component, language),
      resource: format(resourceNames[curve.resource]),
      when: deadlineName(curve.daysLeft, today),
    });
  const sentences = [
    deployed.laterOrder ?? format(messages.nothing, { period: periodName(months, language) }),
    end,
  ];
  return html`<p class="option">${sentences.filter(Boolean).join(punctuation(language).sentence)}</p>`;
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

function buttonsOf(plan: PurchasePlan, view: View, asked: PlanRequest | undefined): Markup {
  const { id, language } = view;
  const format = formatIn(language);
  if (asked === undefined) return copyButton(markdownOf(plan, language), format(copyRequestLabel), language);
  const request = choiceButton(
    `${id}-request`,
    'request',
    'open',
    format(messages.request),
    html`class="act main"`,
  );
  // While other values are tried, *Apply* writes them.
  const isTrying = Object.keys(asked.wanted).length > 0;
  return html`${request}${isTrying ? undefined : writeButton(plan, view)}`;
}

/** Returns the button that writes the first order's nodes, or else the whole option. */
function writeButton({ size, option, months }: PurchasePlan, view: View): Markup | undefined {
  const { language } = view;
  const format = formatIn(language);
  const write = (remedy: RemedyKind, horizon: number, label: string) =>
    actionButton({ kind: 'what-if', wanted: { remedy, horizon } }, label, view);
  const [first] = size.additions;
  if (option !== 'nodes' || first === undefined)
    return option && write(option, months, format(messages.write));
  // The order for a shorter period has just these nodes: it ends with the last month for which they are enough.
  const lastMonth = size.needs
    .find(({ component }) => component === first.component)
    ?.byMonth.filter(({ count }) => count <= first.count)
    .at(-1)?.month;
  const others = size.additions.filter(({ month }) => month > first.month).map(({ month }) => month - 1);
  const isWhole = (month: number) =>
    size.needs.some(
      ({ component, byMonth }) => component === first.component && byMonth[month]?.count === first.count,
    );
  const horizon =
    [Math.min(months, ...others), lastMonth].find((month) => month !== undefined && isWhole(month)) ?? months;
  const nodes = size.needs.flatMap(({ component, present, byMonth, short }) => {
    const count = (byMonth[horizon]?.count ?? 0) - present;
    return short && count > 0
      ? format(messages.nodes, { count, name: componentName(component, language) })
      : [];
  });
  return write(option, horizon, format(messages.add, { nodes: joinList(nodes, language) }));
}

const markdownOf = ({ deployed, remedy, metGoal }: PurchasePlan, language: Language) =>
  purchaseRequest(deployed, language, remedy, metGoal);

/** Returns the request in the place of the plan, below the buttons that pass it on. */
function preview(plan: PurchasePlan, view: View, { shown, wanted }: PlanRequest): Markup {
  const { id, language } = view;
  const format = formatIn(language);
  // This button has the id of the one that opened the preview, so that it gets the focus.
  const back = choiceButton(`${id}-request`, 'request', '', format(messages.back), html`class="act"`);
  const copy = copyButton(markdownOf(plan, language), format(messages.copy), language);
  const save = actionButton(
    { kind: 'purchase-request', wanted, shown },
    format(messages.save),
    view,
    'act main',
  );
  return html`<p class="acts">${back}${copy}${save}</p>${requestSheet(plan, chosenChart(plan.charts, shown.chart), language, 4)}`;
}
