import { formatIn, type Language, printBytes, type Template } from '#core/base';
import { componentNames, percent, resourceNames, type SizeResult, scopeName } from '#core/model';
import { type SummaryFigure, sizeSummary } from '#core/present';
import { type Chart, lineChart } from './chart';
import type { View } from './links';
import { html, type Markup } from './markup';
import { summaryBlock, tiles } from './summary';

const messages = {
  use: { en: 'Use today', 'zh-cn': '当前使用率' },
  limit: { en: 'limit {share}', 'zh-cn': '上限 {share}' },
  data: { en: 'Data, one copy', 'zh-cn': '数据量（单副本）' },
  range: { en: 'likely range', 'zh-cn': '可能的范围' },
  now: { en: 'now', 'zh-cn': '现在' },
  month: { en: 'month {month}', 'zh-cn': '第 {month} 个月' },
  allUp: { en: 'limit of {count} TiKV', 'zh-cn': '{count} 个 TiKV 的上限' },
  afterFailure: { en: 'limit of {count} TiKV after a failure', 'zh-cn': '{count} 个 TiKV 故障后的上限' },
  lowSpace: { en: 'low space with all stores up', 'zh-cn': '无故障时空间不足' },
  headroom: { en: 'headroom used up', 'zh-cn': '预留空间用尽' },
  regions: { en: 'too many Regions', 'zh-cn': 'Region 过多' },
} satisfies Record<string, Template>;

const usesMost = 4;

/** What a cluster needs, how its data grows, and what is used most. */
export function capacitySection(size: SizeResult, input: readonly string[], view: View): Markup {
  const { language } = view;
  const format = formatIn(language);
  const uses = size.uses.slice(0, usesMost).map(
    ({ scope, resource, use, limit, month }): SummaryFigure => ({
      label: `${scopeName(scope)} · ${resource === 'regions' ? 'Region' : format(resourceNames[resource])}`,
      text: percent(use, language),
      status: month === null ? undefined : month === 0 ? 'failed' : 'warning',
      note: format(messages.limit, { share: percent(limit, language) }),
    }),
  );
  const chart = growthChart(size, language);
  const hasRange = size.forecast.some(({ low, high }) => low < high);
  const range = hasRange
    ? html`<li><i class="information band"></i>${format(messages.range)}</li>`
    : undefined;
  const picture = html`${chart && html`<ul class="legend"><li><i class="information"></i>${chart.label}</li>${range}</ul>${lineChart(chart)}`}
${uses.length === 0 ? undefined : html`<h4>${format(messages.use)}</h4>${tiles(uses)}`}`;
  return html`<div class="capacity">${summaryBlock(sizeSummary(size, { language, input }), view, picture)}</div>`;
}

/** The data of the coming months, with the limit that decides and the nodes to add; nothing without growth. */
export function growthChart(
  { forecast: all, growth, needs, additions }: SizeResult,
  language: Language,
): Chart | undefined {
  const format = formatIn(language);
  // Years after the last addition would only squeeze the months that matter. Quarters stay whole months.
  const months = Math.ceil((((additions.at(-1)?.month ?? all.length) + 1) * 1.5) / 12) * 12;
  const forecast = all.slice(0, months + 1);
  const last = forecast.at(-1);
  if (last === undefined) return undefined;
  const line = (end: 'low' | 'bytes' | 'high') =>
    forecast.map((point) => ({ x: point.month / last.month, y: point[end] }));
  const tick = (month: number, event?: string) => ({
    x: month / last.month,
    label: format(month === 0 ? messages.now : messages.month, { month }),
    event,
  });
  const orders = additions
    .filter(({ month }) => month <= last.month)
    .map(({ month }) =>
      tick(
        month,
        additions
          .filter((one) => one.month === month)
          .map(({ more, component }) => `+${more} ${componentNames[component]}`)
          .join(' '),
      ),
    );
  const tikv = needs.find(({ component, because }) => component === 'tikv' && because === 'disk-space');
  // With the data of this month the stores are too few. Of month 0 we only know that the limit lies lower.
  const reached = tikv?.short?.month ? forecast[tikv.short.month] : undefined;
  const name = tikv?.short?.allUp ? messages.allUp : messages.afterFailure;
  const deciding = reached
    ? [{ y: reached.bytes, label: format(name, { count: tikv?.present ?? 0 }), look: 'failed' }]
    : [];
  const further = growth
    .slice(0, reached && tikv?.short?.allUp ? 0 : 1)
    // Below a limit that is far off, the curve would be flat.
    .filter(({ bytes }) => bytes <= last.bytes * (reached ? 1.2 : 3))
    .map(({ bytes, limit }) => ({
      y: bytes,
      label: format(messages[limit]),
      look: reached ? 'hint' : 'failed',
    }));
  const limits = [...deciding, ...further];
  return {
    label: format(messages.data),
    series: [
      { look: 'information band', points: [...line('low'), ...line('high').reverse()] },
      { look: 'information', points: line('bytes') },
    ],
    ticks: [...orders, ...[0, 1, 0.5, 0.25, 0.75].map((share) => tick(last.month * share))],
    yMost: Math.max(last.high, ...limits.map(({ y }) => y)),
    yLabel: (bytes) => printBytes(bytes),
    limits,
  };
}
