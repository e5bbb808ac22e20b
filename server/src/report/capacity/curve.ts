/** The use of the resource that decides, against its limit. */

import { monthName } from '#core/answers';
import { formatIn, type Language, render, type Template } from '#core/base';
import { componentNames, type LimitCurve, percent, type SizeResult } from '#core/model';
import { type Chart, lineChart, type Series } from '../chart';
import { html, type Markup } from '../markup';

const messages = {
  nodes: { en: '{count} {name}', 'zh-cn': '{count} 个 {name}' },
  range: { en: 'likely range', 'zh-cn': '可能的范围' },
  limit: { en: 'limit {share}', 'zh-cn': '上限 {share}' },
  now: { en: 'now', 'zh-cn': '现在' },
  reached: { en: 'over the limit', 'zh-cn': '超过上限' },
} satisfies Record<string, Template>;

const looks = { present: 'information', range: 'information band', ordered: 'ok dashed' };

/** The chart with its title and its key; nothing where nothing grows. */
export function limitPicture({ curve, needs }: SizeResult, language: Language): Markup | undefined {
  const chart = curve && limitChart(curve, language);
  if (!curve || !chart) return undefined;
  const format = formatIn(language);
  const need = needs.find(({ component }) => component === curve.component);
  const nodes = (count = 0) => format(messages.nodes, { count, name: componentNames[curve.component] });
  const key = [
    [looks.present, nodes(need?.present)],
    [looks.range, format(messages.range)],
    [looks.ordered, nodes(need?.count.mid)],
  ].flatMap(([look, text]) =>
    chart.series.some((one) => one.look === look) ? html`<li><i class="${look}"></i>${text}</li>` : [],
  );
  return html`<h4>${curve.title}</h4><ul class="legend">${key}</ul>${lineChart(chart)}`;
}

export function limitChart(curve: LimitCurve, language: Language): Chart | undefined {
  const format = formatIn(language);
  const { points, limit, month: reached } = curve;
  const last = points.at(-1);
  if (last === undefined || last.month === 0) return undefined;
  const line = (y: (point: LimitCurve['points'][number]) => number) =>
    points.map((point) => ({ x: point.month / last.month, y: y(point) }));
  const band = [...line(({ use }) => use.low), ...line(({ use }) => use.high).reverse()];
  const series: Series[] = [
    ...(points.some(({ use }) => use.low < use.high) ? [{ look: looks.range, points: band }] : []),
    ...(last.ordered === undefined
      ? []
      : [{ look: looks.ordered, points: line(({ ordered = 0 }) => ordered) }]),
    { look: looks.present, points: line(({ use }) => use.mid) },
  ];
  const tick = (month: number, event?: string) => ({
    x: month / last.month,
    label:
      month === 0
        ? format(messages.now)
        : render(monthName(points.find((point) => point.month === month) ?? { month, date: null }), language),
    event,
  });
  return {
    label: curve.sentence,
    series,
    ticks: [
      ...(reached === null ? [] : [tick(reached, format(messages.reached))]),
      ...[0, 1, 0.5, 0.25, 0.75].map((share) => tick(last.month * share)),
    ],
    // The upper end of a wide range would flatten the line.
    yMost: Math.max(limit * 1.1, last.use.mid, Math.min(1, last.use.high)),
    yLabel: (share) => percent(share, language),
    limits: [
      {
        y: limit,
        label: format(messages.limit, { share: percent(limit, language) }),
        look: 'failed',
        isLeft: true,
      },
    ],
  };
}
