/** Formats a design as a purchase request in Markdown, for its card and for `design --format markdown`. */

import { formatIn, joinList, type Language, printNumber, punctuation, sum, tr, trAs } from '#core/base';
import { type Design, type DesignResult, printLikelihood, resourceNames } from '#core/model';
import {
  componentName,
  diskNotes,
  inlineMarkdown,
  leftColumn,
  machineSize,
  poolList,
  priceSourceText,
  purchaseNotes,
  repairNotes,
  rightColumn,
  serviceCosts,
  tableMarkdown,
} from '#core/present';
import { designWords } from './names';

const messages = {
  title: tr('Purchase request: a new TiDB cluster'),
  grownTitle: tr('Purchase request: more machines for a TiDB cluster'),
  priced: tr('Machines to buy: {count}, for {cost} USD a month in all.'),
  unpriced: tr('Machines to buy: {count}.'),
  item: trAs('line of a bill', 'Item'),
  role: tr('Role'),
  count: trAs('of items', 'Count'),
  cost: tr('USD a month'),
  zone: tr('{zone} gets {nodes}.'),
  total: tr('Total'),
  why: trAs('heading', 'Why'),
  lasts: tr('The cluster is {share} likely to last {horizon} months.'),
  anyCost: tr('That assumes the middle cost of a query. Over the whole range of that cost, it is {share}.'),
  alternatives: tr('Alternatives'),
  alternative: tr('{name}: {cost} for the whole cluster, {share} likely to last.'),
  changes: tr('What could change this'),
  estimated: tr('The counts rest on estimates. A heavier workload needs more machines.'),
  risk: tr('The main risk is {name} {resource}.'),
  notForProduction: tr('Some machines are not what TiDB’s documentation asks for in production.'),
  ownPrices: tr('The prices are those that the requester entered.'),
  noPrices: tr('No prices were given, so the machines need a quotation.'),
};

/** Returns the request: every machine to buy with its price, the workload, the other designs, and the risks. */
export function designRequest(design: Design, result: DesignResult, language: Language): string {
  const format = formatIn(language);
  const { horizon, workload = '', priceSources } = result;
  const { isNew, count, cost } = purchaseOf(design);
  const isPriced = design.costUnit === 'USD';
  const paragraph = (...sentences: string[]) =>
    inlineMarkdown(sentences.join(punctuation(language).sentence));
  const list = (items: readonly string[]) => items.map((item) => `- ${inlineMarkdown(item)}`).join('\n');
  const alternatives = result.designs
    .filter((other) => other !== design)
    .map((other) =>
      format(messages.alternative, {
        ...designWords(other, result, language),
        share: printLikelihood(other.holdsAtAssumedCost),
      }),
    );
  const pools = design.pools && poolList(design.pools, language);
  const blocks = [
    `# ${format(isNew ? messages.title : messages.grownTitle)}`,
    `**${format(isPriced ? messages.priced : messages.unpriced, { count, cost: printNumber(cost) })}**`,
    ...(count === 0 ? [] : [itemTable(design, language)]),
    ...(isNew ? zoneSentences(design, language).map(inlineMarkdown) : []),
    ...[...diskNotes(design, language), ...purchaseNotes(design, language)].map(inlineMarkdown),
    ...(pools ? [`## ${pools.title}`, list(pools.items)] : []),
    `## ${format(messages.why)}`,
    paragraph(
      workload,
      format(messages.lasts, { share: printLikelihood(design.holdsAtAssumedCost), horizon }),
      ...(design.holds < design.holdsAtAssumedCost
        ? [format(messages.anyCost, { share: printLikelihood(design.holds) })]
        : []),
      ...repairNotes(design, language),
    ),
    ...(alternatives.length === 0 ? [] : [`## ${format(messages.alternatives)}`, list(alternatives)]),
    `## ${format(messages.changes)}`,
    paragraph(
      format(messages.estimated),
      ...design.shortages.slice(0, 1).map(({ component, resource }) =>
        format(messages.risk, {
          name: componentName(component, language),
          resource: format(resourceNames[resource]),
        }),
      ),
      ...(design.isForProduction ? [] : [format(messages.notForProduction)]),
    ),
    priceSources.length > 0
      ? list(priceSources.map((source) => format(priceSourceText, { ...source })))
      : format(isPriced ? messages.ownPrices : messages.noPrices),
  ];
  return `${blocks.join('\n\n')}\n`;
}

/** Returns a sentence for each zone, with the nodes that go there. Empty for a cluster in one zone. */
function zoneSentences({ nodes }: Design, language: Language): string[] {
  const zones = [...new Set(nodes.flatMap(({ byZone }) => Object.keys(byZone)))];
  const sentences = zones.map((zone) => {
    const counts = nodes.flatMap(({ component, byZone }) =>
      byZone[zone] ? `${byZone[zone]} ${componentName(component, language)}` : [],
    );
    return formatIn(language)(messages.zone, { zone, nodes: joinList(counts, language) });
  });
  return zones.length < 2 ? [] : [sentences.join(punctuation(language).sentence)];
}

/** Returns the machines to buy and their monthly cost. The cost of a new cluster includes its traffic and storage. */
function purchaseOf({ nodes, costPerMonth }: Design) {
  const isNew = nodes.every(({ added, count }) => added === count);
  const items = nodes
    .filter(({ added }) => added > 0)
    .map((group) => ({
      group,
      count: Math.ceil(((group.machines ?? group.count) * group.added) / group.count),
      cost: (group.costPerMonth * group.added) / group.count,
    }));
  return {
    isNew,
    items,
    count: sum(items.map(({ count }) => count)),
    cost: isNew ? costPerMonth : sum(items.map(({ cost }) => cost)),
  };
}

function itemTable(design: Design, language: Language): string {
  const format = formatIn(language);
  const purchase = purchaseOf(design);
  const columns = [
    ...[messages.item, messages.role].map((title) => leftColumn(format(title))),
    rightColumn(format(messages.count)),
    ...(design.costUnit === 'USD' ? [rightColumn(format(messages.cost))] : []),
  ];
  const rows = [
    ...purchase.items.map(({ group, count, cost }) => [
      (count === 0 ? '' : group.machine + punctuation(language).colon) + machineSize(group, format),
      componentName(group.component, language),
      printNumber(count),
      printNumber(cost),
    ]),
    ...(purchase.isNew ? serviceCosts(design, format) : []).map(({ name, cost }) => [name, '', '', cost]),
    [format(messages.total), '', printNumber(purchase.count), printNumber(purchase.cost)],
  ];
  return tableMarkdown({ columns, rows: rows.map((row) => row.slice(0, columns.length)) }, language);
}
