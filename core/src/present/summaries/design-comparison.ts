/** The designs of `design` side by side. */

import type { Format, Template } from '../../base/messages/message';
import { printNumber, printShare } from '../../base/units/print';
import type { Design, DesignResult } from '../../model/results/design-result';
import { resourceNames } from '../../model/results/resource';
import { componentNames } from '../../model/sizing/components';
import type { SummaryFigure, Table } from '../summary';
import { left } from './parts';

/** As a title. */
export const designNames: Readonly<Record<Design['name'], Template>> = {
  cheapest: { en: 'Cheapest', 'zh-cn': '成本最低' },
  recommended: { en: 'Recommended', 'zh-cn': '推荐' },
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
  holds: { en: 'Holds in', 'zh-cn': '够用的概率' },
  futures: { en: '{share} of futures', 'zh-cn': '{share}' },
} satisfies Record<string, Template>;

/** “Recommended”, “Cheapest”, or what makes the third design safer: “5 replicas”, “Across zones”. */
export function designTitle(design: Design, { designs, recommended }: DesignResult, format: Format): string {
  const { name, survives, replicas } = design;
  if (name !== 'safer')
    return format(name === 'cheapest' && name === recommended ? messages.both : designNames[name]);
  if (survives === designs[0]?.survives) return format(messages.replicas, { replicas });
  return format(survives === 'region' ? messages.region : messages.zone);
}

/** A component has a row only where the designs differ in it. */
export function comparisonOf(designs: readonly Design[], format: Format): Table {
  const [first] = designs;
  const isLeast = !designs.some(({ name }) => name === 'recommended');
  const row = (title: string, cell: (design: Design) => string) => [title, ...designs.map(cell)];
  const components = [...new Set(designs.flatMap(({ nodes }) => nodes.map(({ component }) => component)))];
  const nodeRows = components.map((component) =>
    row(componentNames[component], ({ nodes }) =>
      nodes
        .flatMap((one) =>
          one.component === component ? `${one.machines ?? one.count} × ${one.machine}` : [],
        )
        .join(', '),
    ),
  );
  return {
    columns: [
      left(format(messages.design)),
      ...designs.map(({ name }) =>
        left(format(name === 'cheapest' && isLeast ? messages.both : designNames[name])),
      ),
    ],
    rows: [
      ...nodeRows.filter(([, ...cells]) => new Set(cells).size > 1),
      row(format(messages[first?.costUnit ?? 'relative']), (design) => {
        const more = Math.round(100 * (design.costPerMonth / (first?.costPerMonth ?? 0) - 1) || 0) / 100;
        const cost = printNumber(design.costPerMonth);
        return design === first ? cost : `${cost} (${more < 0 ? '−' : '+'}${printShare(Math.abs(more))})`;
      }),
      ...(['survives', 'limit', 'holds'] as const).map((fact) =>
        row(format(messages[fact]), (design) => factsOf(design, format)[fact].text),
      ),
    ],
  };
}

/** What designs are compared by, besides their cost. */
export function factsOf(
  design: Design,
  format: Format,
): Record<'survives' | 'limit' | 'holds', SummaryFigure> {
  const { survives: level, replicas, holds } = design;
  const survives = level === 'none' ? messages.none : replicas === 5 ? messages.five : messages.level;
  const share = printShare(Math.floor(100 * holds) / 100);
  return {
    survives: { label: format(messages.survives), text: format(survives, { level }) },
    limit: { label: format(messages.limit), text: limitText(design, format) },
    holds: { label: format(messages.holds), text: format(messages.futures, { share }) },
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
