/** This module draws the rows of the overview. Each row has one answer and links to its details. */

import { isAboutAbsentNodes, isEnough, priceAfterOrder } from '#core/answers';
import {
  formatIn,
  joinList,
  type Language,
  printNumber,
  punctuation,
  render,
  type Template,
  tr,
  trAs,
  translate,
  verbatim,
} from '#core/base';
import {
  type ClusterReport,
  chosenRemedy,
  componentNames,
  dataAmount,
  type Headline,
  hasSameCause,
  isWorse,
  type SizeResult,
  statusMarks,
} from '#core/model';
import {
  componentName,
  isHeadlineAboutNodeCount,
  leftColumn,
  rightColumn,
  serviceCosts,
} from '#core/present';
import { actionButton, tabLink, type View } from '../links';
import { html, type Markup, prose } from '../markup';
import { periodName } from '../request/bill';
import { tableBlock } from '../screen/values';
import { isVerdictToAddNodes, type TabHeadlines } from './lead';

const messages = {
  survival: tr('Survival'),
  recovery: tr('Recovery'),
  capacity: tr('Capacity'),
  files: tr('Files'),
  cost: tr('Cost'),
  simulate: tr('Simulate'),
  whatIf: tr('What if'),
  bill: tr('Bill'),
  above: tr('See above'),
  unjudged: tr('Not assessed until the files are corrected'),
  carriesUpTo: tr('Takes up to {most}'),
  carriesUpToWithToday: tr('Takes up to {most}. Today: {today}'),
  noLoad: tr('No data size and no QPS are given yet'),
  size: tr('Size this cluster…'),
  price: tr('{cost} {currency} a month'),
  once: tr('{cost} {currency} once'),
  priceWithOption: tr('{price}. In {period}, with the recommended option: {cost}'),
  priceWithOrder: tr('{price}. In {period}, with {nodes}: {cost}'),
  priceLater: tr('{price}. In {period}: {cost}'),
  billAtEnd: tr('This is the bill at the load in {period}, before any order.'),
  more: tr('{more} more {name}'),
  noPrices: tr('No prices are given yet'),
  prices: tr('Add prices…'),
  item: trAs('line of a bill', 'Item'),
  perMonth: tr('{currency} a month'),
};

/**
 * The objectives of the plan that belong to the row *Recovery*: the longest downtime, the largest data loss and the
 * restore time.
 */
const recoveryKeys = ['rto', 'rpo', 'restore'];

/** Returns the rows. A fragment, or a file that still has placeholders, has only the row *Files*. */
export function answerRows(cluster: ClusterReport, outcomes: TabHeadlines, view: View): Markup {
  const { language } = view;
  const { survive, size, objectives = [] } = cluster;
  // An outage is said once, in the headline.
  const repeatsOutage = (answer: Headline) =>
    survive?.down && answer.status !== 'ok' && hasSameCause(answer, cluster.overall);
  const row = (label: Template, tab: keyof TabHeadlines, answer: Headline | Template, action?: Template) => {
    const name = translate(label, language);
    const isRepeated = 'status' in answer && repeatsOutage(answer);
    const shown = isRepeated ? { ...answer, headline: translate(messages.above, language) } : answer;
    // Only an editor can simulate or try other values, so the link in a saved page does not name the action.
    const isInEditor = view.hrefOf === undefined;
    const linkText =
      action && isInEditor ? translate(action, language) : html`<span class="unseen">${name}</span>`;
    return html`<div class="answer-row">${cells(name, shown, language)}${tabLink(tab, html`${linkText} ›`, view, 'onward')}</div>`;
  };
  const filesRow = row(messages.files, 'findings', outcomes.findings);
  if (survive === undefined) return html`<div class="answer-rows">${filesRow}</div>`;
  const capacityObjectives = objectives.filter(
    ({ key, topic }) => topic === 'capacity' && !recoveryKeys.includes(key),
  );
  const survivalObjectives = objectives.filter(({ key, topic }) => topic === 'failures' && key === 'survive');
  const [firstRecoveryObjective, ...otherRecoveryObjectives] = recoveryKeys.flatMap((key) =>
    objectives.filter((objective) => objective.key === key),
  );
  const recoveryObjective =
    firstRecoveryObjective && worstOf(firstRecoveryObjective, otherRecoveryObjectives);
  const hasFaultyFiles = survive.outcome.conditions.some(({ what }) => what === 'files');
  const noRecoveryAnswer = messages.unjudged;
  const recovery =
    recoveryObjective?.status === 'ok'
      ? { ...recoveryObjective, headline: recoveryObjective.sentence }
      : (recoveryObjective ?? noRecoveryAnswer);
  const capacity = worstOf(
    size ? headroomHeadline(cluster, size, language) : outcomes.capacity,
    capacityObjectives,
  );
  // With errors in the files, the headline of the `size` command may only repeat the failure of the row *Survival*.
  // Do not show it twice.
  const repeatsSurvivalFailure =
    hasFaultyFiles && survive.outcome.status === 'failed' && size && !isHeadlineAboutNodeCount(size.outcome);
  const lacksWorkload =
    size &&
    !size.unread &&
    isEnough(size.needs) === undefined &&
    (capacity.status === 'unknown' || repeatsSurvivalFailure);
  // Returns a row without an answer, with a button that asks the user for the missing values.
  const questionRow = (label: Template, text: Template, button: Template, keys?: readonly string[]) =>
    html`<div class="answer-row">${cells(translate(label, language), text, language)}${actionButton({ kind: 'ask', ...(keys && { keys }) }, translate(button, language), view)}</div>`;
  const survival = worstOf(outcomes.failures, survivalObjectives);
  const { overall } = cluster;
  const isSurvivalSaid =
    repeatsOutage(survival) ||
    (overall
      ? overall.topic === 'failures' && hasSameCause(survival, overall)
      : survival === outcomes.failures);
  const rows = [
    isSurvivalSaid ? undefined : row(messages.survival, 'failures', survival, messages.simulate),
    row(messages.recovery, recoveryObjective?.key === 'restore' ? 'capacity' : 'failures', recovery),
    lacksWorkload
      ? questionRow(messages.capacity, holdsAnswer(size), messages.size)
      : row(
          messages.capacity,
          'capacity',
          repeatsSurvivalFailure ? messages.unjudged : capacity,
          messages.whatIf,
        ),
    filesRow,
    size &&
      (size.costPerMonth === null && size.oneTimeCost === undefined
        ? questionRow(messages.cost, messages.noPrices, messages.prices, ['prices'])
        : costRow(size, view)),
  ];
  return html`<div class="answer-rows">${rows}</div>`;
}

/**
 * Returns the two cells of a row. If `answer` is a `Template`, the row has no verdict, and gets no mark.
 */
function cells(name: string, answer: Headline | Template, language: Language): Markup {
  const text =
    'status' in answer
      ? html`<span><b class="value ${answer.status}">${statusMarks[answer.status]}</b> ${prose(answer.headline)}</span>`
      : html`<small>${translate(answer, language)}</small>`;
  return html`<span>${name}</span> ${text} `;
}

/** Returns what the nodes hold. Without a workload, that is the reason of the condition `nodes`. It has no mark. */
function holdsAnswer({ outcome }: SizeResult): Template {
  const reason = outcome.conditions.find(({ what }) => what === 'nodes')?.reason;
  return reason === undefined ? messages.noLoad : verbatim(reason);
}

function worstOf<Answer extends Headline>(first: Answer, others: readonly Answer[]): Answer {
  return others.reduce(
    (worstSoFar, answer) => (isWorse(answer.status, worstSoFar.status) ? answer : worstSoFar),
    first,
  );
}

/**
 * Returns the answer of the capacity row: the largest data size and QPS that the nodes can carry. If the sizing has a
 * problem that the page's main headline does not mention, returns the sizing's headline instead.
 */
function headroomHeadline(
  cluster: ClusterReport,
  { outcome, additions, dataUnit, headroom: { data, qps } }: SizeResult,
  language: Language,
): Headline {
  const format = formatIn(language);
  const amountsText = (bytes?: number | null, queries?: number | null, digits?: number) =>
    joinList(
      [
        ...(bytes ? [render(dataAmount(bytes, dataUnit, digits), language)] : []),
        ...(queries ? [`${printNumber(queries)} QPS`] : []),
      ],
      language,
    );
  const rounded = (value = 0) => Number(value.toPrecision(2));
  const [maxText, todayText] = [
    amountsText(data?.most.mid, rounded(qps?.most.mid), 2),
    amountsText(data?.today, qps?.today),
  ];
  // Each maximum is set by one limiting component. The maxima cannot explain why any other component needs more nodes.
  const ordersOnlyLimitingComponents = additions.every(
    ({ component }) => component === data?.component || component === qps?.component,
  );
  if (
    maxText === '' ||
    !(
      (outcome.status === 'ok' && !outcome.isUnlikely) ||
      (!cluster.survive?.now && cluster.restart && isAboutAbsentNodes(outcome)) ||
      (isVerdictToAddNodes(cluster) && ordersOnlyLimitingComponents)
    )
  )
    return outcome;
  return {
    status: outcome.status,
    headline: format(todayText === '' ? messages.carriesUpTo : messages.carriesUpToWithToday, {
      most: maxText,
      today: todayText,
    }),
  };
}

/** Returns the row with the total cost, which expands to the bill. */
function costRow(size: SizeResult, view: View): Markup {
  const { id, language } = view;
  const format = formatIn(language);
  const { currency = 'USD', costPerMonth, billToday, oneTimeCost, priceSource } = size;
  const today = billToday?.total ?? costPerMonth;
  const price = joinList(
    [
      ...(oneTimeCost === undefined
        ? []
        : [format(messages.once, { cost: printNumber(oneTimeCost), currency })]),
      ...(today === null ? [] : [format(messages.price, { cost: printNumber(today), currency })]),
    ],
    language,
  );
  const costAfterOrder = priceAfterOrder(size);
  const addedNodes = size.needs.flatMap(({ component, present, count, short: shortage }) =>
    shortage === null
      ? []
      : format(messages.more, { more: count.mid - present, name: componentNames[component] }),
  );
  const period = periodName(size, language);
  const followsLoad = printNumber(today ?? 0) !== printNumber(costPerMonth ?? 0);
  const addsNodes = (chosenRemedy(size)?.kind ?? 'nodes') === 'nodes';
  const later =
    costAfterOrder === undefined
      ? messages.priceLater
      : addsNodes
        ? messages.priceWithOrder
        : messages.priceWithOption;
  const cost = printNumber(costAfterOrder ?? costPerMonth ?? 0);
  const text =
    costAfterOrder !== undefined || followsLoad
      ? format(later, { price, period, nodes: joinList(addedNodes, language), cost })
      : price;
  const machineRows = size.needs.flatMap(({ component, present }) =>
    size.bill
      .filter(({ what, costPerMonth }) => what === component && costPerMonth.mid > 0)
      .map(({ costPerMonth }) => [
        `${componentName(component, language)} × ${present}`,
        printNumber(costPerMonth.mid),
      ]),
  );
  const serviceRows = serviceCosts(size, format).map(({ name, range, cost }) => [
    range === '' ? name : name + punctuation(language).remark(range),
    cost,
  ]);
  const bill = {
    columns: [leftColumn(format(messages.item)), rightColumn(format(messages.perMonth, { currency }))],
    rows: [...machineRows, ...serviceRows],
  };
  return html`<details id="${id}-bill"><summary class="answer-row"><span>${format(messages.cost)}</span> <span>${prose(text)}</span> <span class="onward">${format(messages.bill)} ›</span></summary><div>${costPerMonth === null ? undefined : tableBlock(bill, view)}<p><small>${followsLoad ? format(messages.billAtEnd, { period }) + punctuation(language).sentence : undefined}${priceSource}</small></p></div></details>`;
}
