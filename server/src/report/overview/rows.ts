/** This module draws the five rows of the overview. Each row has one answer and links to its details. */

import { isEnough, priceAfterOrder } from '#core/answers';
import {
  formatIn,
  joinList,
  type Language,
  printBytes,
  printNumber,
  punctuation,
  type Template,
  tr,
  trAs,
  translate,
} from '#core/base';
import {
  type ClusterReport,
  componentNames,
  type Headline,
  isWorse,
  type SizeResult,
  statusMarks,
} from '#core/model';
import { componentName, leadsWithOrder, left, right, serviceCosts } from '#core/present';
import { actButton, tabLink, type View } from '../links';
import { html, type Markup, prose } from '../markup';
import { tableBlock } from '../summary';
import { isLedByOrder, type Outcomes } from './lead';

const messages = {
  survival: tr('Survival'),
  recovery: tr('Recovery'),
  capacity: tr('Capacity'),
  files: tr('Files'),
  cost: tr('Cost'),
  simulate: tr('Simulate'),
  whatIf: tr('What if'),
  bill: tr('Bill'),
  noGoal: tr('The plan sets no goal for the downtime'),
  unjudged: tr('Not judged until the files are corrected'),
  takes: tr('Takes up to {most}'),
  takesMore: tr('Takes up to {most}. Today: {today}'),
  noLoad: tr('The plan has no data size and no QPS'),
  size: tr('Size this cluster…'),
  price: tr('{cost} {currency} a month'),
  ordered: tr('{price}. With {nodes}: {cost}'),
  more: tr('{more} more {name}'),
  noPrices: tr('The plan lacks prices'),
  prices: tr('Add prices…'),
  item: trAs('line of a bill', 'Item'),
  perMonth: tr('{currency} a month'),
};

const recoveryKeys = ['rto', 'rpo', 'restore'];

/** Returns the rows. An incomplete cluster or a template has only the row *Files*. */
export function answerRows(cluster: ClusterReport, outcomes: Outcomes, view: View): Markup {
  const { language } = view;
  const { survive, size, objectives = [] } = cluster;
  const row = (label: Template, tab: keyof Outcomes, answer: Headline | Template, action?: Template) => {
    const name = translate(label, language);
    // A saved report can neither simulate nor try other values.
    const words =
      action && view.hrefOf === undefined
        ? translate(action, language)
        : html`<span class="unseen">${name}</span>`;
    return html`<div class="answer-row">${cells(name, answer, language)}${tabLink(tab, html`${words} ›`, view, 'onward')}</div>`;
  };
  const files = row(messages.files, 'findings', outcomes.findings);
  if (survive === undefined) return html`<div class="answer-rows">${files}</div>`;
  const ofCapacity = objectives.filter(
    ({ key, topic }) => topic === 'capacity' && !recoveryKeys.includes(key),
  );
  const ofSurvival = objectives.filter(({ key, topic }) => topic === 'failures' && key === 'survive');
  const [goal, ...otherGoals] = recoveryKeys.flatMap((key) => objectives.filter((one) => one.key === key));
  const found = goal && worst(goal, otherGoals);
  const hasFaultyFiles = survive.outcome.conditions.some(({ what }) => what === 'files');
  const withoutGoal = hasFaultyFiles ? messages.unjudged : messages.noGoal;
  const recovery = found?.status === 'ok' ? { ...found, headline: found.sentence } : (found ?? withoutGoal);
  const capacity = worst(size ? headroom(cluster, size, language) : outcomes.capacity, ofCapacity);
  // With errors in the files, the headline of `size` may only repeat the failure of the row *Survival*. Do not show
  // it twice.
  const isEcho =
    hasFaultyFiles && survive.outcome.status === 'failed' && size && !leadsWithOrder(size.outcome);
  const isUnasked = size && isEnough(size.needs) === undefined && (capacity.status === 'unknown' || isEcho);
  const asking = (label: Template, text: Template, button: Template, keys?: readonly string[]) =>
    html`<div class="answer-row">${cells(translate(label, language), text, language)}${actButton({ kind: 'ask', ...(keys && { keys }) }, translate(button, language), view)}</div>`;
  const rows = [
    row(messages.survival, 'failures', worst(outcomes.failures, ofSurvival), messages.simulate),
    row(messages.recovery, found?.key === 'restore' ? 'capacity' : 'failures', recovery),
    isUnasked
      ? asking(messages.capacity, messages.noLoad, messages.size)
      : row(messages.capacity, 'capacity', isEcho ? messages.unjudged : capacity, messages.whatIf),
    files,
    size &&
      (size.costPerMonth === null
        ? asking(messages.cost, messages.noPrices, messages.prices, ['prices'])
        : costRow(size, size.costPerMonth, view)),
  ];
  return html`<div class="answer-rows">${rows}</div>`;
}

/** Returns the name and the answer of a row. A `Template` says why there is no answer, and is shown without a mark. */
function cells(name: string, answer: Headline | Template, language: Language): Markup {
  const text =
    'status' in answer
      ? html`<span><b class="value ${answer.status}">${statusMarks[answer.status]}</b> ${prose(answer.headline)}</span>`
      : html`<small>${translate(answer, language)}</small>`;
  return html`<span>${name}</span> ${text} `;
}

function worst<One extends Headline>(first: One, others: readonly One[]): One {
  return others.reduce((found, one) => (isWorse(one.status, found.status) ? one : found), first);
}

/**
 * Returns the capacity row: the largest data size and QPS that the nodes can carry, with the status of the sizing.
 * Returns the sizing's own headline if it reports a problem that the top of the page does not show.
 */
function headroom(
  cluster: ClusterReport,
  { outcome, additions, headroom: { data, qps } }: SizeResult,
  language: Language,
): Headline {
  const format = formatIn(language);
  const amounts = (bytes?: number | null, queries?: number | null) =>
    joinList(
      [...(bytes ? [printBytes(bytes)] : []), ...(queries ? [`${printNumber(queries)} QPS`] : [])],
      language,
    );
  const rounded = (value = 0) => Number(value.toPrecision(2));
  const [most, today] = [
    amounts(rounded(data?.most.mid), rounded(qps?.most.mid)),
    amounts(data?.today, qps?.today),
  ];
  const isLimit = additions.every(
    ({ component }) => component === data?.component || component === qps?.component,
  );
  if (most === '' || !(outcome.status === 'ok' || (isLedByOrder(cluster) && isLimit))) return outcome;
  return {
    status: outcome.status,
    headline: format(today === '' ? messages.takes : messages.takesMore, { most, today }),
  };
}

/** Returns the row with the total cost, which expands to the bill. */
function costRow(size: SizeResult, total: number, view: View): Markup {
  const { id, language } = view;
  const format = formatIn(language);
  const { currency = 'USD' } = size;
  const price = format(messages.price, { cost: printNumber(total), currency });
  const after = priceAfterOrder(size);
  const nodes = size.needs.flatMap(({ component, present, count, short }) =>
    short === null
      ? []
      : format(messages.more, { more: count.mid - present, name: componentNames[component] }),
  );
  const text =
    after === undefined
      ? price
      : format(messages.ordered, { price, nodes: joinList(nodes, language), cost: printNumber(after) });
  const machines = size.needs.flatMap(({ component, present }) =>
    size.bill
      .filter(({ what, costPerMonth }) => what === component && costPerMonth.mid > 0)
      .map(({ costPerMonth }) => [
        `${componentName(component, language)} × ${present}`,
        printNumber(costPerMonth.mid),
      ]),
  );
  const services = serviceCosts(size, format).map(({ name, range, cost }) => [
    range === '' ? name : name + punctuation(language).remark(range),
    cost,
  ]);
  const bill = {
    columns: [left(format(messages.item)), right(format(messages.perMonth, { currency }))],
    rows: [...machines, ...services],
  };
  return html`<details id="${id}-bill"><summary class="answer-row"><span>${format(messages.cost)}</span> <span>${prose(text)}</span> <span class="onward">${format(messages.bill)} ›</span></summary><div>${tableBlock(bill, view)}</div></details>`;
}
