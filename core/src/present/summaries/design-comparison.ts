/** The designs of `design` side by side. */

import type { Format, Template } from '../../base/messages/message';
import { printBytes, printNumber, printShare } from '../../base/units/print';
import {
  type Design,
  type DesignNodes,
  type DesignResult,
  printLikelihood,
  shownDesigns,
} from '../../model/results/design-result';
import { resourceNames } from '../../model/results/resource';
import { componentNames } from '../../model/sizing/components';
import type { SummaryFigure, Table } from '../summary';
import { left } from './parts';

/** As a title. */
export const designNames: Readonly<Record<Design['name'], Template>> = {
  cheapest: { en: 'Cheapest', 'zh-cn': '成本最低' },
  'least-regret': { en: 'Recommended', 'zh-cn': '推荐' },
  safer: { en: 'Safer', 'zh-cn': '更安全' },
};

const messages = {
  design: { en: 'Design', 'zh-cn': '方案' },
  both: { en: 'Recommended, cheapest', 'zh-cn': '推荐，成本最低' },
  replicas: { en: '{replicas} replicas', 'zh-cn': '{replicas} 副本' },
  zone: { en: 'Across zones', 'zh-cn': '跨可用区' },
  region: { en: 'Across regions', 'zh-cn': '跨地域' },
  USD: { en: 'USD a month', 'zh-cn': '美元/月' },
  relative: { en: 'Relative cost', 'zh-cn': '相对成本' },
  survives: { en: 'Survives', 'zh-cn': '可承受故障' },
  level: { en: 'a {level}', 'zh-cn': '1 个 {level}' },
  five: { en: 'a {level}, 5 replicas', 'zh-cn': '1 个 {level}，5 副本' },
  none: { en: 'no failure', 'zh-cn': '无' },
  limit: { en: 'First limit', 'zh-cn': '最先达到上限' },
  later: { en: '{name} {resource}, month {month}', 'zh-cn': '{name} {resource}，第 {month} 个月' },
  now: { en: '{name} {resource}, now', 'zh-cn': '{name} {resource}，现已达到' },
  never: { en: '{name} {resource}, not reached', 'zh-cn': '{name} {resource}，未达到' },
  holds: { en: 'Lasts {horizon} months', 'zh-cn': '够用 {horizon} 个月' },
  likely: { en: '{share} likely', 'zh-cn': '概率 {share}' },
  risk: { en: 'Main risk', 'zh-cn': '主要风险' },
  shortage: { en: '{name} {resource}', 'zh-cn': '{name} {resource}' },
  unfit: { en: 'not for production', 'zh-cn': '不适合生产环境' },
  differs: { en: 'Differs in', 'zh-cn': '差异' },
  nodes: { en: '{count} {name}', 'zh-cn': '{count} 个 {name}' },
  nodesOf: { en: '{count} {name} of {size}', 'zh-cn': '{count} 个 {name}（{size}）' },
  nodesOn: { en: '{count} {name} on {machine}', 'zh-cn': '{count} 个 {name}（{machine}）' },
  cores: { en: '{cores} cores', 'zh-cn': '{cores} 核' },
  comma: { en: ', ', 'zh-cn': '，' },
} satisfies Record<string, Template>;

/** “Recommended”, “Cheapest”, or what makes the third design safer: “5 replicas”, “Across zones”. */
export function designTitle(design: Design, { designs, recommended }: DesignResult, format: Format): string {
  const { name, survives, replicas } = design;
  if (name !== 'safer')
    return format(name === 'cheapest' && name === recommended ? messages.both : designNames[name]);
  if (survives === designs[0]?.survives) return format(messages.replicas, { replicas });
  return format(survives === 'region' ? messages.region : messages.zone);
}

/** One row for each design, the recommended one first. The others say how they differ from it. */
export function comparisonOf(result: DesignResult, format: Format): Table {
  const designs = shownDesigns(result);
  const [first] = designs;
  const costOf = (design: Design) => {
    const more = Math.round(100 * (design.costPerMonth / (first?.costPerMonth ?? 0) - 1) || 0) / 100;
    const cost = printNumber(design.costPerMonth);
    return more === 0 ? cost : `${cost} (${more < 0 ? '−' : '+'}${printShare(Math.abs(more))})`;
  };
  const titles = [messages.design, messages[first?.costUnit ?? 'relative'], messages.holds, messages.risk];
  const { horizon } = result;
  const columns = [...titles, ...(designs.length > 1 ? [messages.differs] : [])];
  return {
    columns: columns.map((title) => left(format(title, { horizon }))),
    rows: designs.map((design) =>
      [
        designTitle(design, result, format),
        costOf(design),
        format(messages.likely, { share: printLikelihood(design.holds) }),
        riskText(design, format),
        design.nodes
          .flatMap((one) => differenceOf(one, first ?? design, format))
          .join(format(messages.comma)),
      ].slice(0, columns.length),
    ),
  };
}

function riskText({ isForProduction, shortages: [first] }: Design, format: Format): string {
  if (!isForProduction) return format(messages.unfit);
  if (first === undefined) return '';
  const { component, resource } = first;
  return format(messages.shortage, {
    name: componentNames[component],
    resource: format(resourceNames[resource]),
  });
}

/** `9 TiKV of 3 TB`. Empty where the other design has the same nodes. */
function differenceOf(
  { component, count, machine, each }: DesignNodes,
  other: Design,
  format: Format,
): string[] {
  const theirs = other.nodes.find((one) => one.component === component);
  const args = { count, name: componentNames[component], machine };
  if (theirs === undefined || theirs.machine === machine)
    return theirs?.count === count ? [] : [format(messages.nodes, args)];
  const size = [
    ...(each.cores === theirs.each.cores ? [] : [format(messages.cores, { cores: each.cores })]),
    ...(each.diskBytes === theirs.each.diskBytes ? [] : [printBytes(each.diskBytes, 'decimal')]),
  ].join('/');
  return [format(size === '' ? messages.nodesOn : messages.nodesOf, { ...args, size })];
}

/** What designs are compared by, besides their cost. `horizon` is in months. */
export function factsOf(
  design: Design,
  format: Format,
  horizon: number,
): Record<'survives' | 'limit' | 'holds', SummaryFigure> {
  const { survives: level, replicas, holds } = design;
  const survives = level === 'none' ? messages.none : replicas === 5 ? messages.five : messages.level;
  return {
    survives: { label: format(messages.survives), text: format(survives, { level }) },
    limit: { label: format(messages.limit), text: limitText(design, format) },
    holds: {
      label: format(messages.holds, { horizon }),
      text: format(messages.likely, { share: printLikelihood(holds) }),
    },
  };
}

function limitText({ runsOut, limit }: Design, format: Format): string {
  // `limit` also knows of a hot Region, which no number of nodes relieves.
  const isSooner = runsOut !== null && runsOut.month <= (limit?.month ?? runsOut.month);
  const first = isSooner ? runsOut : limit;
  if (first === null) return '';
  const { component, resource, month } = first;
  return format(month === null ? messages.never : month === 0 ? messages.now : messages.later, {
    name: componentNames[component],
    resource: format(resourceNames[resource]),
    month: month ?? 0,
  });
}
