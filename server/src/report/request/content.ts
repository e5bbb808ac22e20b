/**
 * Words the answer of `size` as a purchase request, for a reader who does not know TiDB. Markdown, the preview and the
 * saved page all show these texts.
 */

import { firstReasonOf, lacksCapacity, optionHeadline, orderReasons } from '#core/answers';
import {
  asClause,
  formatIn,
  joinList,
  type Language,
  printNumber,
  printShare,
  punctuation,
  render,
  sum,
  type Template,
  tr,
  trAs,
  withFields,
} from '#core/base';
import {
  assumedText,
  formatOutcome,
  type PurchaseLine,
  type PurchasePlan,
  type Remedy,
  remarksOf,
  resourceNames,
  type SizeResult,
  shownRemedies,
} from '#core/model';
import {
  arePriced,
  componentName,
  doubtsOf,
  guessSentences,
  leftColumn,
  ordersTable,
  printNodeHardware,
  remedyCost,
  remedyNote,
  rightColumn,
  type Section,
  shortageSections,
  type Table,
} from '#core/present';
import { type BillCourse, billCourseOf, periodName } from './bill';

const messages = {
  title: tr('Purchase request: {cluster}'),
  newCluster: tr('Buy a new cluster of {nodes}'),
  nodes: tr('{count} {name}'),
  times: tr('{count} × {item}'),
  disk: tr('The fullest {name} disk is {use} full today.'),
  use: tr('The busiest {name} uses {use} of its {resource} today.'),
  estimatedDisk: tr('Today’s data is estimated to take about {use} of the fullest {name} disk.'),
  estimatedUse: tr('The busiest {name} is estimated to need about {use} of its {resource} today.'),
  mayNeedMore: tr('{estimated}, so {name} may need more than this.'),
  mayNeed: tr('{estimated}, so you may need up to {count} {name}.'),
  atOnce: tr('These dates assume delivery at once, so order earlier by the time that delivery takes.'),
  priced: tr('{order}: {reason}'),
  item: trAs('line of a bill', 'Item'),
  count: trAs('of items', 'Count'),
  cost: tr('{currency} a month'),
  machines: tr('The machines of the cluster'),
  price: tr('The cluster costs {cost} {currency} a month.'),
  rises: tr('The monthly bill goes from {cost} {currency} today to {after} in {period}.'),
  services: tr('Today’s bill includes an estimated {cost} {currency} for {services}.'),
  byLoad: tr('The later load adds {cost} {currency} to that.'),
  metGoal: tr('The cluster already meets its goal for failures ({goal}). This request is about capacity.'),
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

/** What a buyer must know of these remarks of `size`, whose own texts advise the DBA. */
const buyerDoubts = new Map([
  ['own-disks', tr('No TiKV has to be bought if each has a disk of its own.')],
  ['unknown-disks', tr('The size of some disks is unknown.')],
]);

/** These remarks state facts, so a buyer reads them as they are. */
const quotedRemarks = ['small-first-disk', 'little-memory'];

/** A smaller use, such as that of an empty database, is no argument for a purchase. */
const minQuotedUse = 0.01;

/** A paragraph, a list, a table, or the arithmetic of an order. */
export type RequestBlock = string | readonly string[] | Table | Section;

export interface PurchaseRequest {
  readonly title: string;
  /** What to buy, by when and for how much. */
  readonly lead: string;
  /** The table of the purchases, and the bill. */
  readonly order: readonly RequestBlock[];
  readonly sections: readonly { readonly heading: string; readonly blocks: readonly RequestBlock[] }[];
}

type Ordered = Pick<PurchasePlan, 'deployed' | 'remedy'>;

/** Leaves out the rows of disks that are too small. The day on which writes stop tells a buyer more than “149 %”. */
function withoutOverfullRows(remedy: Remedy): Remedy {
  const reasons = remedy.reasons?.map((reason) =>
    reason.resource === 'disk-space'
      ? { ...reason, rows: reason.rows.filter(({ isEnough }) => isEnough), notes: [] }
      : reason,
  );
  return reasons ? withFields(remedy, { reasons }) : remedy;
}

/**
 * Returns the request for a remedy: what to buy, by when, for how much and why. A new cluster requests all its machines.
 * Otherwise, without a remedy or a shortage, the text only lists the machines.
 */
export function requestOf(
  plan: Ordered & Pick<PurchasePlan, 'metGoal'>,
  language: Language,
): PurchaseRequest {
  const format = formatIn(language);
  const { deployed: size, remedy } = plan;
  const { cluster, outcome, remedies, currency = 'USD' } = size;
  const lead =
    size.isNew && size.unread === undefined
      ? newClusterLead(size, language)
      : remedy && leadOf(remedy, size, language);
  const head = { title: format(messages.title, { cluster }), lead: lead ?? formatOutcome(outcome) };
  if (size.unread !== undefined) return { ...head, order: [], sections: [] };
  const prose = (...sentences: readonly (string | false | undefined)[]) =>
    sentences.filter(Boolean).join(punctuation(language).sentence);
  const filled = (...blocks: readonly (RequestBlock | undefined)[]) =>
    blocks.flatMap((block) => (block === undefined || block === '' ? [] : [block]));
  const section = (heading: Template, ...blocks: readonly (RequestBlock | undefined)[]) =>
    filled(...blocks).length > 0 ? [{ heading: format(heading), blocks: filled(...blocks) }] : [];
  const alternatives = shownRemedies(size)
    .filter((other) => other !== remedy)
    .map((other) => {
      const facts = [...(arePriced(remedies) ? [remedyCost(other, currency, language)] : []), other.until];
      const args = { title: other.title, facts: facts.filter(Boolean).join(punctuation(language).comma) };
      return prose(format(messages.alternative, args), remedyNote(other, language));
    });
  const reasons = remedy
    ? [
        ...shortageSentences(size, language),
        size.writeStop ?? undefined,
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
  const { seen, withoutOtherFiles } = size.diskContents ?? {};
  const otherFiles = withoutOtherFiles ? [seen + punctuation(language).stop, withoutOtherFiles.sentence] : [];
  const unknown = remedy && outcome.conditions.find(({ status }) => status === 'unknown');
  const unknownText = unknown?.rests.some((key) => /^(hosts|sites)/.test(key))
    ? format(messages.locations)
    : unknown?.reason && unknown.reason + punctuation(language).stop;
  const purchases = purchasesIn(plan, language);
  const machines = machinesTable(size, language);
  const isIdle = !remedy && !size.isNew && !lacksCapacity(outcome) && size.additions.length === 0;
  // A guess on which the order rests stands before that order.
  const guesses = guessSentences(size, language);
  const assumed = assumedText(outcome);
  const goal = remedy && !size.isNew ? plan.metGoal : undefined;
  return {
    ...head,
    order: filled(
      outcome.guess && guesses,
      size.isNew ? machines : undefined,
      purchaseTable(purchases, size, language),
      assumesDeliveryAtOnce(plan, language) ? format(messages.atOnce) : undefined,
      prose(...priceSentences(size, billOf(plan, language), language), size.priceSource),
    ),
    sections: [
      ...section(
        messages.why,
        prose(size.workload, size.expected?.sentence),
        prose(
          ...reasons,
          goal &&
            format(messages.metGoal, {
              goal: asClause(goal),
            }),
        ),
        ...shortageSections(
          size.needs,
          language,
          remedy && size.writeStop ? withoutOverfullRows(remedy) : remedy,
        ),
      ),
      ...section(messages.alternatives, alternatives.length > 0 ? alternatives : undefined),
      ...section(messages.machines, isIdle ? machines : undefined),
      ...section(
        messages.doubts,
        prose(
          unknownText,
          ...otherFiles,
          !outcome.guess && guesses,
          size.ifFaster,
          ...doubtSentences(plan, language),
          assumed && render(assumed, language),
        ),
      ),
    ],
  };
}

/** Says which estimate may raise a count, and what `size` could not check. */
function doubtSentences({ deployed: size, remedy }: Ordered, language: Language): string[] {
  const format = formatIn(language);
  const estimates = doubtsOf(size)
    .slice(0, 1)
    .flatMap(({ estimated, component, before }) => {
      // The count holds only for today's hardware and settings.
      const text = remedy && remedy.kind !== 'nodes' ? messages.mayNeedMore : messages.mayNeed;
      const args = { count: before.high, name: componentName(component, language) };
      return estimated ? format(text, { estimated, ...args }) : [];
    });
  const remarks = remarksOf(size).flatMap(({ id, text, fact }) => {
    const doubt = buyerDoubts.get(id);
    return doubt ? format(doubt) : quotedRemarks.includes(id) ? text : (fact ?? []);
  });
  return [...estimates, ...new Set(remarks)];
}

/** Returns true if an order is due on the day on which its machines are needed, and that day lies ahead. */
export function assumesDeliveryAtOnce(plan: Ordered, language: Language): boolean {
  return purchasesIn(plan, language).some(
    ({ daysLeft, daysToOrder }) => daysLeft > 0 && daysToOrder === daysLeft,
  );
}

/** Returns the first line of a request, such as `Add 3 TiKV before May 2027: +2,590 USD a month`. */
function leadOf(remedy: Remedy, size: SizeResult, language: Language): string {
  const { needs, today, currency = 'USD' } = size;
  const order = render(optionHeadline(remedy, needs, today), language);
  return arePriced([remedy])
    ? formatIn(language)(messages.priced, { order, reason: remedyCost(remedy, currency, language) })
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
  { needs, additions: [first], outcome, uses, budgetsToday, today, expected }: SizeResult,
  language: Language,
): string[] {
  if (first === undefined)
    return lacksCapacity(outcome) ? [outcome.headline + punctuation(language).stop] : [];
  const format = formatIn(language);
  return needs.flatMap((need) => {
    if (need.short === null) return [];
    const deciding = uses.find(
      ({ component, resource, use }) =>
        component === need.component && resource === firstReasonOf(need) && use >= minQuotedUse,
    );
    const isEstimated = need.isEstimated || expected !== undefined;
    const [disk, other] = isEstimated
      ? [messages.estimatedDisk, messages.estimatedUse]
      : [messages.disk, messages.use];
    const isDisk = deciding?.resource === 'disk-space';
    const { statedFill } =
      (isDisk && need.component === 'tikv' && budgetsToday.find((one) => one.statedFill)) || {};
    const figure =
      deciding &&
      format(isDisk ? disk : other, {
        name: componentName(need.component, language),
        use: printShare(statedFill ?? deciding.use, isEstimated ? 'rough' : 'usual'),
        resource: format(resourceNames[deciding.resource]),
      });
    return [figure ?? [], orderReasons(need, today).map((reason) => render(reason, language))].flat();
  });
}

/** Returns the monthly bill today and after all purchases. */
export function billOf(plan: Ordered, language: Language): BillCourse | undefined {
  const purchases = purchasesIn(plan, language);
  const isPriced = purchases.every(({ costPerMonth }) => costPerMonth !== null);
  const added = isPriced ? sum(purchases.map(({ costPerMonth }) => costPerMonth ?? 0)) : null;
  return billCourseOf(plan.deployed, plan.remedy ? plan.remedy.costPerMonth : added, purchases);
}

/** Says what the cluster costs today, and at the end of the period. */
function priceSentences(size: SizeResult, bill: BillCourse | undefined, language: Language): string[] {
  const format = formatIn(language);
  const { billToday, currency = 'USD' } = size;
  if (billToday === undefined) return size.priceSource === undefined ? [format(messages.noPrices)] : [];
  const { total, estimated } = billToday;
  const { atEnd = total, byLoad = 0 } = bill ?? {};
  const [cost, after] = [printNumber(total), printNumber(atEnd)];
  const names = size.bill.flatMap(({ what }) => serviceNames.get(what) ?? []);
  const services = joinList(
    names.map((name) => format(name)),
    language,
  );
  const period = periodName(size, language);
  return [
    format(cost === after ? messages.price : messages.rises, { cost, after, currency, period }),
    ...(estimated >= 1
      ? [format(messages.services, { cost: printNumber(estimated), currency, services })]
      : []),
    ...(byLoad >= 1 ? [format(messages.byLoad, { cost: printNumber(Math.round(byLoad)), currency })] : []),
  ];
}

function nodeItem({ component, each, machineType }: SizeResult['needs'][number], language: Language): string {
  const { colon, remark } = punctuation(language);
  return (
    componentName(component, language) +
    colon +
    printNodeHardware(each, language) +
    (machineType ? remark(machineType) : '')
  );
}

/** Returns the purchases of the remedy. Without one, they are the nodes that `size` orders. */
export function purchasesIn({ deployed, remedy }: Ordered, language: Language): readonly PurchaseLine[] {
  if (remedy !== undefined) return remedy.purchases;
  return deployed.additions.flatMap((addition) => {
    const { component, more: count } = addition;
    const need = deployed.needs.find((one) => one.component === component);
    const what = formatIn(language)(messages.nodes, { count, name: componentName(component, language) });
    const dates = { neededBy: null, earliest: null, orderBy: null, until: null, event: null };
    return need ? { ...addition, ...dates, what, count, item: nodeItem(need, language) } : [];
  });
}

/** Returns the table of the orders, with the hardware and the locations that a buyer needs. */
function purchaseTable(
  purchases: readonly PurchaseLine[],
  size: SizeResult,
  language: Language,
): Table | undefined {
  const described = purchases.map((purchase) => {
    const { count, item, places } = purchase;
    const line = formatIn(language)(messages.times, { count, item });
    return { ...purchase, what: places ? line + punctuation(language).colon + places : line };
  });
  return ordersTable(described, size, language);
}

/** Returns the table of the machines that the files list. */
function machinesTable({ needs, bill, currency = 'USD' }: SizeResult, language: Language): Table | undefined {
  const format = formatIn(language);
  const rows = needs
    .filter(({ present }) => present > 0)
    .map((need) => {
      const cost = bill.find(({ what }) => what === need.component)?.costPerMonth.mid;
      const costs = bill.length > 0 ? [cost === undefined ? '' : printNumber(cost)] : [];
      return [nodeItem(need, language), printNumber(need.present), ...costs];
    });
  const columns = [
    leftColumn(format(messages.item)),
    rightColumn(format(messages.count)),
    ...(bill.length > 0 ? [rightColumn(format(messages.cost, { currency }))] : []),
  ];
  return rows.length === 0 ? undefined : { columns, rows };
}
