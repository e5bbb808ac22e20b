/**
 * This module formats the answer of the `size` command as a purchase request in Markdown, for the overview and
 * `size --format markdown`.
 */

import { isEnough, monthName, priceAfterOrder } from '#core/answers';
import { formatIn, type Language, printNumber, punctuation, tr } from '#core/base';
import { rankChips } from '#core/generate';
import { type Chip, formatOutcome, type SizeResult } from '#core/model';
import {
  componentName,
  inlineMarkdown,
  leftColumn,
  printNodeHardware,
  rightColumn,
  tableMarkdown,
} from '#core/present';
import { sentencesOf } from './sentences';

const messages = {
  title: tr('Purchase request: {cluster}'),
  when: tr('By when'),
  now: tr('Now'),
  nodes: tr('What to buy'),
  each: tr('Each node'),
  cost: tr('{currency} a month'),
  price: tr('The cluster costs {cost} {currency} a month.'),
  rises: tr('The bill rises from {cost} to {after} {currency} a month.'),
  noPrices: tr('The cost is unknown, because the plan lacks prices.'),
  assumptions: tr('The assumptions that matter most'),
  range: tr('{name} needs {low} to {high} nodes, and a measurement would narrow that'),
};

const maxAssumptions = 3;

/**
 * Returns the purchase request: what to buy, by when and for how much. It ends with the most important assumptions from
 * `chips`.
 */
export function purchaseRequest(size: SizeResult, chips: readonly Chip[], language: Language): string {
  const format = formatIn(language);
  const { cluster, outcome, answer, notes = [], costPerMonth, currency = 'USD' } = size;
  const head = [
    `# ${inlineMarkdown(format(messages.title, { cluster }))}`,
    `**${inlineMarkdown(formatOutcome(outcome))}**`,
  ];
  if (size.unread !== undefined) return `${head.join('\n\n')}\n`;
  const costAfterOrder = priceAfterOrder(size);
  // The cost is also unknown if nodes must be added and their price is missing.
  const priceText =
    costPerMonth === null || (costAfterOrder === undefined && size.additions.length > 0)
      ? format(messages.noPrices)
      : format(costAfterOrder === undefined ? messages.price : messages.rises, {
          cost: printNumber(costPerMonth),
          currency,
          after: printNumber(costAfterOrder ?? 0),
        });
  // The first sentence of a note states a fact. The others advise the DBA, and are of no use to a buyer.
  const facts = notes.map((note) => (sentencesOf(note)[0] ?? note).trimEnd());
  // `isEnough` returns undefined if the load is unknown. Nothing was sized then, so there are no assumptions.
  const assumptions = isEnough(size.needs) === undefined ? [] : assumptionLines(size, chips, language);
  const paragraphs = [
    ...head,
    ...(size.additions.length === 0 ? [] : [orderTable(size, language)]),
    ...[...(answer === outcome.headline ? [] : [answer]), ...facts, priceText].map(inlineMarkdown),
    ...(assumptions.length === 0 ? [] : [`## ${format(messages.assumptions)}`, assumptions.join('\n')]),
  ];
  return `${paragraphs.join('\n\n')}\n`;
}

/** Returns a row for each addition of nodes: what to buy, the hardware of each node, the date and the cost. */
function orderTable(size: SizeResult, language: Language): string {
  const format = formatIn(language);
  const isPriced = priceAfterOrder(size) !== undefined;
  const rows = size.additions.map((addition) => {
    const { component, month, more: addedCount, costPerMonth } = addition;
    const nodeHardware = size.needs.find((need) => need.component === component)?.each;
    const { template, args } = monthName(addition);
    return [
      `${addedCount} ${componentName(component, language)}`,
      nodeHardware ? printNodeHardware(nodeHardware, language) : '',
      month === 0 ? format(messages.now) : format(template, args),
      ...(isPriced ? [printNumber(costPerMonth ?? 0)] : []),
    ];
  });
  const columns = [messages.nodes, messages.each, messages.when].map((head) => leftColumn(format(head)));
  return tableMarkdown(
    {
      columns: [
        ...columns,
        ...(isPriced ? [rightColumn(format(messages.cost, { currency: size.currency ?? 'USD' }))] : []),
      ],
      rows,
    },
    language,
  );
}

/**
 * Returns the assumptions as a numbered list. First come the missing facts that leave the verdict unknown. Then come
 * those in `measureNext`: measuring them would narrow the range of node counts most.
 */
function assumptionLines(
  { outcome, measureNext }: SizeResult,
  chips: readonly Chip[],
  language: Language,
): string[] {
  const keys = [...new Set(measureNext.map(({ key }) => key))];
  // A key of the plan that has no chip is shown by its name.
  const substituteChips = keys
    .filter((key) => !chips.some(({ settles }) => settles.includes(key)))
    .map((key) => ({ key, label: `\`${key}\``, question: '', settles: [key], topics: [] }));
  const { needed, others } = rankChips(
    [...chips, ...substituteChips],
    outcome.conditions.filter(({ status }) => status === 'unknown'),
    ['capacity'],
    keys,
  );
  return [...needed, ...others].slice(0, maxAssumptions).map(({ label, settles }, index) => {
    const measurement = measureNext.find(({ key }) => settles.includes(key));
    // `measurement.before` is the range of the node count as long as the fact is not measured.
    const effect =
      measurement &&
      formatIn(language)(messages.range, {
        name: componentName(measurement.component, language),
        low: measurement.before.low,
        high: measurement.before.high,
      });
    return `${index + 1}. ${inlineMarkdown(effect === undefined ? label : label + punctuation(language).colon + effect)}`;
  });
}
