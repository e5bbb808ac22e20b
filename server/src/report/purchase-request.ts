/**
 * This module formats the answer of `size` as a purchase request in Markdown, for the overview and
 * `size --format markdown`.
 */

import { isEnough, monthName, priceAfterOrder } from '#core/answers';
import { formatIn, type Language, printNumber, punctuation, tr } from '#core/base';
import { rankChips } from '#core/generate';
import { type Chip, formatOutcome, type SizeResult } from '#core/model';
import { componentName, inlineMarkdown, left, nodeWords, right, tableMarkdown } from '#core/present';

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

const assumptionsMost = 3;

/** Returns what to buy, by when and for how much, and the assumptions that matter most. `chips` are the cluster's chips. */
export function purchaseRequest(size: SizeResult, chips: readonly Chip[], language: Language): string {
  const format = formatIn(language);
  const { cluster, outcome, answer, notes = [], costPerMonth, currency = 'USD' } = size;
  const after = priceAfterOrder(size);
  const price =
    costPerMonth === null || (after === undefined && size.additions.length > 0)
      ? format(messages.noPrices)
      : format(after === undefined ? messages.price : messages.rises, {
          cost: printNumber(costPerMonth),
          currency,
          after: printNumber(after ?? 0),
        });
  const assumptions = isEnough(size.needs) === undefined ? [] : assumptionLines(size, chips, language);
  const paragraphs = [
    `# ${inlineMarkdown(format(messages.title, { cluster }))}`,
    `**${inlineMarkdown(formatOutcome(outcome))}**`,
    ...(size.additions.length === 0 ? [] : [orderTable(size, language)]),
    ...[...(answer === outcome.headline ? [] : [answer]), ...notes, price].map(inlineMarkdown),
    ...(assumptions.length === 0 ? [] : [`## ${format(messages.assumptions)}`, assumptions.join('\n')]),
  ];
  return `${paragraphs.join('\n\n')}\n`;
}

function orderTable(size: SizeResult, language: Language): string {
  const format = formatIn(language);
  const isPriced = priceAfterOrder(size) !== undefined;
  const rows = size.additions.map((addition) => {
    const { component, month, more, costPerMonth } = addition;
    const each = size.needs.find((need) => need.component === component)?.each;
    const { template, args } = monthName(addition);
    return [
      `${more} ${componentName(component, language)}`,
      each ? nodeWords(each, language) : '',
      month === 0 ? format(messages.now) : format(template, args),
      ...(isPriced ? [printNumber(costPerMonth ?? 0)] : []),
    ];
  });
  const columns = [messages.nodes, messages.each, messages.when].map((head) => left(format(head)));
  return tableMarkdown(
    {
      columns: [
        ...columns,
        ...(isPriced ? [right(format(messages.cost, { currency: size.currency ?? 'USD' }))] : []),
      ],
      rows,
    },
    language,
  );
}

/**
 * Lists the facts that the verdict lacks, then those that would narrow the counts most. A key without a chip is shown
 * by name.
 */
function assumptionLines(
  { outcome, measureNext }: SizeResult,
  chips: readonly Chip[],
  language: Language,
): string[] {
  const keys = [...new Set(measureNext.map(({ key }) => key))];
  const bare = keys
    .filter((key) => !chips.some(({ settles }) => settles.includes(key)))
    .map((key) => ({ key, label: `\`${key}\``, question: '', settles: [key], topics: [] }));
  const { needed, others } = rankChips(
    [...chips, ...bare],
    outcome.conditions.filter(({ status }) => status === 'unknown'),
    ['capacity'],
    keys,
  );
  return [...needed, ...others].slice(0, assumptionsMost).map(({ label, settles }, at) => {
    const found = measureNext.find(({ key }) => settles.includes(key));
    const effect =
      found &&
      formatIn(language)(messages.range, {
        name: componentName(found.component, language),
        low: found.before.low,
        high: found.before.high,
      });
    return `${at + 1}. ${inlineMarkdown(effect === undefined ? label : label + punctuation(language).colon + effect)}`;
  });
}
