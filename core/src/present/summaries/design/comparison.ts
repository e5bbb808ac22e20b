/** Builds the table that compares the results of the `design` command. */

import {
  type Format,
  formatIn,
  type Language,
  type Template,
  tr,
  verbatim,
} from '../../../base/messages/message';
import { joinList, punctuation } from '../../../base/messages/punctuation';
import { printBytes, printNumber, printShare, printWait } from '../../../base/units/print';
import { differsNoticeably } from '../../../model/network/waits';
import {
  type Design,
  type DesignNodes,
  type DesignResult,
  printLikelihood,
  shownDesigns,
} from '../../../model/results/design-result';
import { resourceNames } from '../../../model/results/resource';
import { componentNames } from '../../../model/sizing/components';
import type { Section, SummaryFigure, Table } from '../../summary';
import { leftColumn } from '../parts';

/** The title of each kind of design. */
export const designNames: Readonly<Record<Design['name'], Template>> = {
  recommended: tr('Recommended'),
  cheapest: tr('Cheapest'),
  safer: tr('Safer'),
  'cpu-margin': tr('CPU margin'),
  'fewer-stores': tr('Fewer TiKV'),
  shared: tr('Shared machines'),
};

const messages = {
  title: tr('The designs side by side'),
  meaning: tr(
    'The likelihood is how often a design is enough, over the likely ranges of your figures and of our estimates.',
  ),
  heavier: tr('The lower likelihood allows for heavier queries than assumed.'),
  noMargin: tr('No margin'),
  design: tr('Design'),
  recommendedAndCheapest: tr('Recommended, cheapest'),
  replicas: tr('{replicas} replicas'),
  zone: tr('Across zones'),
  region: tr('Across regions'),
  USD: tr('USD a month'),
  relative: tr('Relative cost'),
  survives: tr('Survives'),
  level: tr('a {level}'),
  levelWithFiveReplicas: tr('a {level}, 5 replicas'),
  none: tr('no failure'),
  limit: tr('First limit'),
  later: tr('{name} {resource}, month {month}'),
  now: tr('{name} {resource}, now'),
  holds: tr('Lasts {horizon} months'),
  holdsWithoutGrowth: tr('Enough without growth'),
  likely: tr('{share} likely'),
  range: tr('{low}–{share} likely'),
  disks: tr('Disk use'),
  risk: tr('Main risk'),
  shortage: tr('{name} {resource}'),
  notForProduction: tr('not for production'),
  differs: tr('Differs in'),
  nodes: tr('{count} {name}'),
  nodesOf: tr('{count} {name} ({size})'),
  disk: tr('{size} disks'),
  nodesOn: tr('{count} {name} on {machine}'),
  cores: tr('{cores} cores'),
  writeWaits: tr('a write waits {time}'),
  writeWait: tr('Network wait of a write'),
  lossWait: tr('While {site} is down'),
  comma: tr(', '),
};

/**
 * Returns “Recommended”, “Cheapest”, or what makes the safer design safer, such as “5 replicas” or “Across zones”. The
 * design `cheapest` keeps room for a repair, so one without that room may cost less. It is then not called the cheapest.
 */
export function designTitle(design: Design, { designs, recommended }: DesignResult, format: Format): string {
  const { name, survives, replicas } = design;
  if (name === 'cheapest') {
    const [asRecommended, asOther] = designs.some(({ costPerMonth }) => costPerMonth < design.costPerMonth)
      ? [designNames.recommended, messages.noMargin]
      : [messages.recommendedAndCheapest, designNames.cheapest];
    return format(name === recommended ? asRecommended : asOther);
  }
  if (name !== 'safer') return format(designNames[name]);
  // `survives` is the level whose failure a design tolerates. If it is the same, the extra safety comes from replicas.
  if (survives === designs[0]?.survives) return format(messages.replicas, { replicas });
  return format(survives === 'region' ? messages.region : messages.zone);
}

/** Returns the title of a design's likelihood. Without growth, a number of months would suggest that one was counted. */
function holdsTitle({ isSteady }: Pick<DesignResult, 'isSteady'>): Template {
  return isSteady ? messages.holdsWithoutGrowth : messages.holds;
}

/** A range of likelihoods needs an explanation from this width on. */
const wideRange = 0.05;

/** Returns the table of all designs, with what its likelihoods mean. */
export function comparisonSection(result: DesignResult, language: Language): Section {
  const format = formatIn(language);
  const hasRanges = result.designs.some(
    ({ holds, holdsAtAssumedCost }) => holdsAtAssumedCost - holds >= wideRange,
  );
  const sentences = [messages.meaning, ...(hasRanges ? [messages.heavier] : [])];
  return {
    id: 'comparison',
    title: format(messages.title),
    text: sentences.map((one) => format(one)).join(punctuation(language).sentence),
    table: comparisonOf(result, format),
  };
}

/** Lists the roles in which a design differs from `base`, such as `9 TiKV (3 TB disks) and 5 PD`. */
export function differencesOf(design: Design, base: Design, language: Language): string {
  const [format, { nodes }] = [formatIn(language), design];
  const listed = (some: readonly DesignNodes[]) => some.flatMap((group) => differenceOf(group, base, format));
  const main = listed(nodes.filter(({ component }) => component !== 'monitoring'));
  return joinList(main.length > 0 ? main : listed(nodes), language);
}

/** Returns one row for each design, in display order. The other rows show how they differ from the first. */
function comparisonOf(result: DesignResult, format: Format): Table {
  const designs = shownDesigns(result);
  const [first] = designs;
  const costOf = (design: Design) => {
    // The extra cost over the first design, rounded to whole percent. It is 0 if both costs are 0.
    const extraCostShare =
      Math.round(100 * (design.costPerMonth / (first?.costPerMonth ?? 0) - 1) || 0) / 100;
    const cost = printNumber(design.costPerMonth);
    const args = { cost, sign: extraCostShare < 0 ? '−' : '+', share: printShare(Math.abs(extraCostShare)) };
    return extraCostShare === 0 ? cost : format(verbatim('{cost} ({sign}{share})'), args);
  };
  const titles = [
    messages.design,
    verbatim('--choose'),
    messages[first?.costUnit ?? 'relative'],
    holdsTitle(result),
    messages.disks,
    messages.risk,
  ];
  const { horizon } = result;
  const columns = [...titles, ...(designs.length > 1 ? [messages.differs] : [])];
  return {
    columns: columns.map((title) => leftColumn(format(title, { horizon }))),
    rows: designs.map((design) =>
      [
        designTitle(design, result, format),
        design.name === result.recommended ? 'recommended' : design.name,
        costOf(design),
        likelihoodText(design, format),
        design.disks ? format(verbatim('{share}'), { share: printShare(design.disks.fill, 'rough') }) : '',
        riskText(design, format),
        // The machine for monitoring only follows the others, and would crowd them out.
        [
          ...longerWait(design, first ?? design, format),
          ...design.nodes
            .filter(({ component }) => component !== 'monitoring')
            .flatMap((nodes) => differenceOf(nodes, first ?? design, format)),
        ].join(format(messages.comma)),
      ].slice(0, columns.length),
    ),
  };
}

function riskText({ isForProduction, shortages: [mainShortage] }: Design, format: Format): string {
  if (!isForProduction) return format(messages.notForProduction);
  if (mainShortage === undefined) return '';
  const { component, resource } = mainShortage;
  return format(messages.shortage, {
    name: componentNames[component],
    resource: format(resourceNames[resource]),
  });
}

/** Names the wait of a design whose sites are far apart, if it differs from that of `otherDesign`. */
function longerWait({ waits, distantSites }: Design, otherDesign: Design, format: Format): string[] {
  return waits && distantSites && differsNoticeably(waits.writeMs, otherDesign.waits?.writeMs ?? 0)
    ? [format(messages.writeWaits, { time: printWait(waits.writeMs) })]
    : [];
}

/** Returns the waits of a design whose sites are far apart, as figures for its card. */
export function waitFigures({ waits, distantSites }: Design, format: Format): SummaryFigure[] {
  if (!waits || !distantSites) return [];
  const { afterLoss } = distantSites;
  return [
    { label: format(messages.writeWait), text: printWait(waits.writeMs).text },
    ...(afterLoss
      ? [
          {
            label: format(messages.lossWait, { site: afterLoss.site }),
            text: printWait(afterLoss.writeMs).text,
          },
        ]
      : []),
  ];
}

/** Describes how a component differs from `otherDesign`, such as `9 TiKV (3 TB disks)`. Empty if it is the same. */
function differenceOf(
  { component, count, machine, each: nodeSize }: DesignNodes,
  otherDesign: Design,
  format: Format,
): string[] {
  const otherNodes = otherDesign.nodes.find((nodes) => nodes.component === component);
  const args = { count, name: componentNames[component], machine };
  // The column is narrow, so another number of PD is named without the size of its machines.
  if (
    otherNodes === undefined ||
    otherNodes.machine === machine ||
    (component === 'pd' && otherNodes.count !== count)
  )
    return otherNodes?.count === count ? [] : [format(messages.nodes, args)];
  const sizeDifferences = [
    ...(nodeSize.cores === otherNodes.each.cores ? [] : [format(messages.cores, { cores: nodeSize.cores })]),
    ...(nodeSize.diskBytes === otherNodes.each.diskBytes
      ? []
      : [format(messages.disk, { size: printBytes(nodeSize.diskBytes, 'decimal') })]),
  ].join(format(messages.comma));
  // The name of a machine is long, so it is given only if nothing else differs.
  const withoutSize = otherNodes.count === count ? messages.nodesOn : messages.nodes;
  return [
    format(sizeDifferences === '' ? withoutSize : messages.nodesOf, { ...args, size: sizeDifferences }),
  ];
}

/** Returns the figures by which designs are compared, apart from their cost. */
export function designComparisonFigures(
  design: Design,
  format: Format,
  period: Pick<DesignResult, 'horizon' | 'isSteady'>,
): Record<'survives' | 'limit' | 'holds', SummaryFigure> {
  const { survives: level, replicas } = design;
  const survives =
    level === 'none' ? messages.none : replicas === 5 ? messages.levelWithFiveReplicas : messages.level;
  return {
    survives: { label: format(messages.survives), text: format(survives, { level }) },
    limit: { label: format(messages.limit), text: limitText(design, format) },
    holds: {
      label: format(holdsTitle(period), { horizon: period.horizon }),
      text: likelihoodText(design, format),
    },
  };
}

/** Words the likelihood. It is a range if the assumed cost of a query gives a higher one than all its costs do. */
function likelihoodText({ holds, holdsAtAssumedCost }: Design, format: Format): string {
  const args = { share: printLikelihood(holdsAtAssumedCost), low: Math.floor(100 * holds) };
  return format(holds < holdsAtAssumedCost ? messages.range : messages.likely, args);
}

/** Names the resource that runs out first, and the month in which it does. It is empty if none runs out. */
function limitText({ runsOut, limit }: Design, format: Format): string {
  // `runsOut` is when the nodes become too few. `limit` also covers a hot Region, which more nodes do not relieve.
  // The earlier one is shown.
  const isRunOutFirst = runsOut !== null && runsOut.month <= (limit?.month ?? runsOut.month);
  const firstLimit = isRunOutFirst ? runsOut : limit;
  if (firstLimit === null || firstLimit.month === null) return '';
  const { component, resource, month } = firstLimit;
  return format(month === 0 ? messages.now : messages.later, {
    name: componentNames[component],
    resource: format(resourceNames[resource]),
    month,
  });
}
