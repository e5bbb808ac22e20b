/**
 * This module formats the answer of the `size` command as a purchase request in Markdown, for a reader who does not
 * know TiDB. The report and `size --format markdown` share it.
 */

import { lacksCapacity, orderReasons } from '#core/answers';
import {
  formatIn,
  joinList,
  type Language,
  printNumber,
  printShare,
  punctuation,
  render,
  type Template,
  tr,
  trAs,
} from '#core/base';
import {
  chosenRemedy,
  dateAfter,
  formatOutcome,
  monthName,
  type Purchase,
  type Remedy,
  type RemedyKind,
  resourceNames,
  type SizeResult,
} from '#core/model';
import {
  arePriced,
  componentName,
  doubtsOf,
  inlineMarkdown,
  leftColumn,
  printNodeHardware,
  reasonMarkdown,
  remedyCost,
  remedyNote,
  rightColumn,
  shortageSections,
  type Table,
  tableMarkdown,
} from '#core/present';
import { sentencesOf } from './sentences';

export const copyRequestLabel = tr('Copy the purchase request');

const messages = {
  title: tr('Purchase request: {cluster}'),
  newCluster: tr('Buy a new cluster of {nodes}'),
  dueNow: tr('{title} now'),
  dueLater: tr('{title} by {when}'),
  startingNow: tr('{title}, starting now'),
  startingLater: tr('{title}, starting by {when}'),
  where: tr('Where'),
  disk: tr('The fullest {name} disk is {use} full today.'),
  use: tr('The busiest {name} uses {use} of its {resource} today.'),
  estimatedDisk: tr('Today’s data is estimated to take about {use} of the fullest {name} disk.'),
  estimatedUse: tr('The busiest {name} is estimated to need about {use} of its {resource} today.'),
  mayNeedMore: tr('{estimated}, so {name} may need more than this.'),
  priced: tr('{order}: {reason}'),
  item: trAs('line of a bill', 'Item'),
  count: trAs('of items', 'Count'),
  when: tr('Needed by'),
  now: tr('Now'),
  cost: tr('{currency} a month'),
  machines: tr('The machines of the cluster'),
  price: tr('The cluster costs {cost} {currency} a month.'),
  rises: tr('The bill rises from {cost} to {after} {currency} a month.'),
  services: tr('That includes an estimated {cost} {currency} for {services} at today’s load.'),
  noPrices: tr('The cost is unknown, because no prices are given.'),
  why: trAs('heading', 'Why'),
  lasts: tr('After this change, the cluster has enough capacity {until}.'),
  untried: tr('These nodes alone were not shown to end every shortage.'),
  alternatives: tr('Alternatives'),
  alternative: tr('{title} ({facts}).'),
  locations: tr('The locations of some machines are not confirmed.'),
  doubts: tr('What could change this'),
};

/** The lines of the bill that follow the load. */
const serviceNames = new Map([
  ['traffic', tr('traffic between zones')],
  ['s3', tr('storage in S3')],
  ['backups', tr('backups')],
]);

/** A smaller use, such as that of an empty database, is no argument for a purchase. */
const minQuotedUse = 0.01;

/**
 * Returns the request for one remedy: what to buy, by when, for how much and why. `chosen` is the remedy or its kind. A
 * new cluster requests all its machines. Otherwise, without a remedy or a shortage, the text only lists the machines.
 */
export function purchaseRequest(size: SizeResult, language: Language, chosen?: RemedyKind | Remedy): string {
  const format = formatIn(language);
  const { cluster, outcome, remedies, currency = 'USD' } = size;
  const remedy = typeof chosen === 'object' ? chosen : chosenRemedy(size, chosen);
  const newNodes = size.isNew ? presentNodes(size, language).map((line) => ({ ...line, month: 0 })) : [];
  const lead =
    size.isNew && size.unread === undefined
      ? newClusterLead(size, language)
      : remedy && leadOf(remedy, size, language);
  const head = [
    `# ${inlineMarkdown(format(messages.title, { cluster }))}`,
    `**${inlineMarkdown(lead ?? formatOutcome(outcome))}**`,
  ];
  if (size.unread !== undefined) return `${head.join('\n\n')}\n`;
  const prose = (...sentences: readonly (string | false | undefined)[]) =>
    inlineMarkdown(sentences.filter(Boolean).join(punctuation(language).sentence));
  const section = (title: Template, ...blocks: readonly string[]) =>
    blocks.some(Boolean) ? [`## ${format(title)}`, ...blocks] : [];
  const alternatives = remedies
    .filter((other) => other !== remedy)
    .map((other) => {
      const facts = [...(arePriced(remedies) ? [remedyCost(other, currency, language)] : []), other.until];
      const args = { title: other.title, facts: facts.filter(Boolean).join(punctuation(language).comma) };
      return `- ${prose(format(messages.alternative, args), remedyNote(other, language))}`;
    });
  const reasons = remedy
    ? [
        ...shortageSentences(size, language),
        remedy.until && remedy.untilMonth !== 0 && format(messages.lasts, { until: remedy.until }),
        remedyNote(remedy, language),
      ]
    : [
        size.isNew ? outcome.headline + punctuation(language).stop : undefined,
        outcome.decidedBy?.startsWith('objectives.') || (size.isNew && size.additions.length === 0)
          ? undefined
          : size.answer,
        size.noRemedy ?? (size.additions.length > 0 ? format(messages.untried) : undefined),
      ];
  // The first sentence of a note states a fact. The others advise the DBA, and are of no use to a buyer.
  const doubts = [
    ...doubtsOf(size)
      .slice(0, 1)
      // The count in the sentence holds only for today's hardware and settings.
      .map(({ sentence, estimated, component }) =>
        remedy && remedy.kind !== 'nodes' && estimated
          ? format(messages.mayNeedMore, { estimated, name: componentName(component, language) })
          : sentence,
      ),
    ...(size.notes ?? []),
  ].map((text) => (sentencesOf(text)[0] ?? text).trimEnd());
  const { seen, withoutOtherFiles } = size.diskContents ?? {};
  const otherFiles = withoutOtherFiles ? [seen + punctuation(language).stop, withoutOtherFiles.sentence] : [];
  const unknown = remedy && outcome.conditions.find(({ status }) => status === 'unknown');
  const unknownText = unknown?.rests.some((key) => /^(hosts|sites)/.test(key))
    ? format(messages.locations)
    : unknown?.reason && unknown.reason + punctuation(language).stop;
  const paragraphs = [
    ...head,
    purchaseTable([...newNodes, ...(remedy?.purchases ?? orderedNodes(size, language))], currency, language),
    ...section(
      messages.why,
      prose(size.workload, ...reasons),
      ...shortageSections(size.needs, language, remedy).map((reason) => reasonMarkdown(reason, language)),
    ),
    ...section(messages.alternatives, alternatives.join('\n')),
    ...(remedy || size.isNew || lacksCapacity(outcome) || size.additions.length > 0
      ? []
      : section(messages.machines, purchaseTable(presentNodes(size, language), currency, language))),
    ...section(
      messages.doubts,
      prose(unknownText, ...otherFiles, size.queryCost?.doubt, size.ifFaster, ...doubts, outcome.assumes),
    ),
    prose(...priceSentences(size, remedy, language), size.priceSource),
  ];
  return `${paragraphs.filter(Boolean).join('\n\n')}\n`;
}

/** Returns the first line of a request, such as `Add 3 TiKV by May 2027: +2,590 USD a month`. */
function leadOf(
  remedy: Remedy,
  { additions: [first], currency = 'USD' }: SizeResult,
  language: Language,
): string {
  const format = formatIn(language);
  const { title } = remedy;
  const { purchases } = remedy;
  // A setting or an objective changes when the shortage begins, and may put off the new nodes.
  const start = remedy.kind === 'setting' || remedy.kind === 'objective' ? first : purchases[0];
  const isAtOnce = purchases.every(({ month }) => month === (start?.month ?? 0));
  const [now, later] = isAtOnce
    ? [messages.dueNow, messages.dueLater]
    : [messages.startingNow, messages.startingLater];
  // A decision about the objectives has no date.
  const isDecision = remedy.kind === 'objective' && purchases.length === 0;
  const order = isDecision
    ? title
    : format(first?.month ? later : now, { title, when: first ? monthName(first) : '' });
  return arePriced([remedy])
    ? format(messages.priced, { order, reason: remedyCost(remedy, currency, language) })
    : order;
}

/** Returns the first line of a new cluster's request, such as `Buy a new cluster of 9 TiKV, 8 TiDB and 3 PD`. */
function newClusterLead({ needs }: SizeResult, language: Language): string {
  const nodes = needs.flatMap(({ component, present }) =>
    present > 0 ? `${present} ${componentName(component, language)}` : [],
  );
  return formatIn(language)(messages.newCluster, { nodes: joinList(nodes, language) });
}

/** Says what runs short and from when, if nothing is done. */
function shortageSentences(
  { needs, additions: [first], outcome, uses }: SizeResult,
  language: Language,
): string[] {
  if (first === undefined)
    return lacksCapacity(outcome) ? [outcome.headline + punctuation(language).stop] : [];
  const today = dateAfter(first.date ?? undefined, -first.month) ?? undefined;
  const format = formatIn(language);
  return needs.flatMap((need) => {
    if (need.short === null) return [];
    const deciding = uses.find(
      ({ component, resource, use }) =>
        component === need.component && resource === need.because && use >= minQuotedUse,
    );
    const [disk, other] = need.isEstimated
      ? [messages.estimatedDisk, messages.estimatedUse]
      : [messages.disk, messages.use];
    const figure =
      deciding &&
      format(deciding.resource === 'disk-space' ? disk : other, {
        name: componentName(need.component, language),
        use: printShare(deciding.use, need.isEstimated ? 'rough' : 'usual'),
        resource: format(resourceNames[deciding.resource]),
      });
    return [figure ?? [], orderReasons(need, today).map((reason) => render(reason, language))].flat();
  });
}

/** Says what the cluster costs at today's load, without the remedy and with it. */
function priceSentences(size: SizeResult, remedy: Remedy | undefined, language: Language): string[] {
  const format = formatIn(language);
  const { billToday, currency = 'USD' } = size;
  if (billToday === undefined) return size.priceSource === undefined ? [format(messages.noPrices)] : [];
  const { total, estimated } = billToday;
  const added = remedy?.costPerMonth ?? 0;
  const args = { cost: printNumber(total), after: printNumber(total + added), currency };
  const names = size.bill.flatMap(({ what }) => serviceNames.get(what) ?? []);
  const services = joinList(
    names.map((name) => format(name)),
    language,
  );
  return [
    format(added > 0 ? messages.rises : messages.price, args),
    ...(estimated >= 1
      ? [format(messages.services, { cost: printNumber(estimated), currency, services })]
      : []),
  ];
}

/** A line of the table. The machines that the cluster has need no date. */
type Line = Pick<Purchase, 'item' | 'count' | 'costPerMonth'> & Partial<Purchase>;

function nodeItem({ component, each, machineType }: SizeResult['needs'][number], language: Language): string {
  const { colon, remark } = punctuation(language);
  return (
    componentName(component, language) +
    colon +
    printNodeHardware(each, language) +
    (machineType ? remark(machineType) : '')
  );
}

function orderedNodes({ additions, needs }: SizeResult, language: Language): Line[] {
  return additions.flatMap((addition) =>
    needs.flatMap((need) =>
      need.component === addition.component
        ? { ...addition, item: nodeItem(need, language), count: addition.more }
        : [],
    ),
  );
}

function presentNodes({ needs, bill }: SizeResult, language: Language): Line[] {
  return needs
    .filter(({ present }) => present > 0)
    .map((need) => ({
      item: nodeItem(need, language),
      count: need.present,
      costPerMonth: bill.find(({ what }) => what === need.component)?.costPerMonth.mid ?? null,
    }));
}

function purchaseTable(lines: readonly Line[], currency: string, language: Language): string {
  const table = purchaseTableOf(lines, currency, language);
  return table === undefined ? '' : tableMarkdown(table, language);
}

/** Returns the table of the lines, or undefined without any. A column that no line fills is left out. */
function purchaseTableOf(lines: readonly Line[], currency: string, language: Language): Table | undefined {
  const format = formatIn(language);
  const rows = lines.map(({ item, count, places = '', month, date = null, costPerMonth }) => [
    item,
    printNumber(count),
    places,
    month === undefined
      ? ''
      : month === 0
        ? format(messages.now)
        : render(monthName({ month, date }), language),
    costPerMonth === null ? '' : printNumber(costPerMonth),
  ]);
  const columns = [
    leftColumn(format(messages.item)),
    rightColumn(format(messages.count)),
    leftColumn(format(messages.where)),
    leftColumn(format(messages.when)),
    rightColumn(format(messages.cost, { currency })),
  ];
  const isFilled = (_: unknown, column: number) => rows.some((row) => row[column] !== '');
  return rows.length === 0
    ? undefined
    : { columns: columns.filter(isFilled), rows: rows.map((row) => row.filter(isFilled)) };
}
