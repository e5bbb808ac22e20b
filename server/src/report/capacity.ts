import { type Arguments, type Language, message, render, type Template } from '#core/base/messages/message';
import { printBytes, printNumber } from '#core/base/units/print';
import { percent } from '#core/model/results/percent';
import { resourceNames } from '#core/model/results/resource';
import type { ForecastPoint, GrowthLimit, SizeResult } from '#core/model/results/size-result';
import { componentNames, scopeName } from '#core/model/sizing/components';
import { type Band, lineChart } from './chart';
import { html, type Markup } from './markup';
import { outcomeBox } from './outcome';

const words = {
  title: { en: 'Capacity', 'zh-cn': '容量' },
  noLoad: {
    en: 'No plan gives the data and the queries of this cluster, so what it needs is not known. “Create plan…” in the editor makes a plan.',
    'zh-cn':
      '没有规划文件给出此集群的数据量与查询量，因此所需资源未知。可在编辑器中使用“创建规划…”生成规划文件。',
  },
  resource: {
    en: 'Use of each resource, the first to run out first',
    'zh-cn': '各资源使用率（最先用尽的在前）',
  },
  use: { en: '{scope}: {resource}', 'zh-cn': '{scope}：{resource}' },
  first: { en: 'full first', 'zh-cn': '最先用尽' },
  lacking: { en: 'over the limit', 'zh-cn': '超限' },
  nodes: { en: 'What it needs and has', 'zh-cn': '需要与现有' },
  needs: { en: 'needs', 'zh-cn': '需要' },
  has: { en: 'has', 'zh-cn': '现有' },
  data: { en: 'Data, one copy', 'zh-cn': '数据（单副本）' },
  growth: { en: 'Data over the coming months', 'zh-cn': '未来数月的数据量' },
  growthTo: {
    en: 'Data over the coming months: {now} now, {later} in {months} months. {limit}. Shaded: the range of 80 %.',
    'zh-cn': '未来数月的数据量：当前 {now}，{months} 个月后 {later}。{limit}。阴影为 80 % 区间。',
  },
  limit: { en: 'limit: {bytes}', 'zh-cn': '上限：{bytes}' },
  now: { en: 'now', 'zh-cn': '现在' },
  month: { en: 'month {month}', 'zh-cn': '第 {month} 月' },
  asTable: { en: 'The curve as a table', 'zh-cn': '以表格显示曲线' },
  range: { en: 'from – to', 'zh-cn': '范围' },
  assumptions: { en: 'What these figures assume', 'zh-cn': '以上数值的前提假设' },
} satisfies Readonly<Record<string, Template>>;

const barWidth = 150;

/** What a cluster holds and needs, what is full first, and how long the data can grow: all that `size` has said. */
export function capacitySection(size: SizeResult, id: string, language: Language): Markup {
  const isPlanned = size.figures.some(({ name }) => name === 'storage.logical' || name === 'pd.timestamps');

  const growth = growthFigure(size, id, language);
  const table = needsTable(size, language);
  const steps = [...size.additions, ...size.measureNext.slice(0, 1)].map(
    ({ sentence }) => html`<li>${sentence}</li>`,
  );
  const advice = steps.length === 0 ? undefined : html`<ul>${steps}</ul>`;
  const body = isPlanned
    ? html`${outcomeBox(size.outcome, size.answer)}
<div class="split">${growth}<div>${useTable(size, language)}${growth === undefined ? undefined : table}</div>${growth === undefined ? table : undefined}</div>${advice}`
    : html`<p class="note">${words.noLoad[language]}</p>`;
  const assumed = html`<details><summary>${words.assumptions[language]}</summary><ul class="assumptions">${size.assumptions.map((text) => html`<li>${text}</li>`)}</ul></details>`;
  return html`<section class="capacity" aria-labelledby="${id}-title ${id}-capacity"><h3 id="${id}-capacity">${words.title[language]}</h3>
${body}${isPlanned ? assumed : undefined}</section>`;
}

function say(template: Template, args: Arguments, language: Language): string {
  return render(message(template, args), language);
}

function useTable({ uses }: SizeResult, language: Language): Markup {
  const rows = uses.map(({ scope, resource, use, limit, month }, at) => {
    const mark = month === 0 ? words.lacking : at === 0 ? words.first : undefined;
    const title = say(
      words.use,
      { scope: scopeName(scope), resource: message(resourceNames[resource]) },
      language,
    );
    return html`<tr><th scope="row">${title}${mark === undefined ? undefined : html` <b class="${month === 0 ? 'bad' : 'tag'}">${mark[language]}</b>`}</th><td>${bar(use / limit)}</td><td class="n">${percent(use, language)}</td></tr>`;
  });
  return html`<table class="uses"><caption>${words.resource[language]}</caption><tbody>${rows}</tbody></table>`;
}

/** Beside its figure, which says the same. */
function bar(share: number): Markup {
  const width = Math.round(barWidth * Math.min(1, share) * 10) / 10;
  const state = share > 1 ? 'full' : share > 0.8 ? 'high' : 'low';
  return html`<svg class="bar" width="${barWidth}" height="10" aria-hidden="true"><rect class="track" width="${barWidth}" height="10" rx="3"/><rect class="${state}" width="${Math.max(2, width)}" height="10" rx="3"/></svg>`;
}

function needsTable({ needs, figures }: SizeResult, language: Language): Markup {
  const nodes = needs.map(({ component, present, count }) => {
    const { low, mid, high } = count;
    const range = low === high ? '' : ` (${printNumber(low)}–${printNumber(high)})`;
    const needed = `${printNumber(mid)}${range}`;
    return row(componentNames[component], needed, printNumber(present), mid > present);
  });
  const find = (name: string) => figures.find((figure) => figure.name === name);
  const [data, usable] = [find('storage.logical'), find('storage.usable')];
  const isTooMuch = data !== undefined && usable !== undefined && data.value > usable.value;
  const all =
    data === undefined
      ? nodes
      : [row(words.data[language], data.text, usable?.text ?? '–', isTooMuch), ...nodes];
  const heads = [words.needs, words.has].map(
    (word) => html`<th scope="col" class="n">${word[language]}</th>`,
  );
  return html`<table class="needs"><caption>${words.nodes[language]}</caption><thead><tr><td></td>${heads}</tr></thead><tbody>${all}</tbody></table>`;
}

function row(name: string, needed: string, present: string, isMissing: boolean): Markup {
  return html`<tr><th scope="row">${name}</th><td class="n">${needed}</td><td class="n${isMissing ? ' bad' : ''}">${isMissing ? '✕ ' : ''}${present}</td></tr>`;
}

function growthFigure(size: SizeResult, id: string, language: Language): Markup | undefined {
  const { forecast, growth } = size;
  const [now, last] = [forecast[0], forecast.at(-1)];
  if (now === undefined || last === undefined) return undefined;
  const [limit] = growth;
  const caption =
    limit === undefined
      ? words.growth[language]
      : say(
          words.growthTo,
          {
            now: printBytes(now.bytes),
            later: printBytes(last.bytes),
            months: last.month,
            limit: limit.sentence,
          },
          language,
        );
  const monthLabel = (month: number) =>
    month === 0 ? words.now[language] : say(words.month, { month: Math.round(month) }, language);
  const chart = lineChart({
    id: `${id}-growth`,
    caption,
    series: [{ name: words.growth[language], className: 'blue', points: forecast.map(toPoint) }],
    bands: bandsOf(forecast, limit),
    xMax: last.month,
    yMax: roundUp(Math.max(last.high, shownLimit(limit, last) ?? 0) * 1.05),
    xLabel: monthLabel,
    yLabel: (bytes) => printBytes(bytes),
    ...markOf(limit, last, language),
    ...(limit === undefined || limit.month === 0 || limit.month > last.month
      ? {}
      : { moment: { x: limit.month, label: monthLabel(limit.month) } }),
  });
  return html`<figure class="curve">${chart}${growthTable(forecast, language)}</figure>`;
}

/** The range of the data, and that of the limit, which depends on how well the data compresses. */
function bandsOf(forecast: readonly ForecastPoint[], limit: GrowthLimit | undefined): Band[] {
  const data = {
    className: 'data',
    points: forecast.map(({ month, low, high }) => ({ x: month, low, high })),
  };
  if (limit === undefined) return [data];
  const points = [0, forecast.length - 1].map((x) => ({ x, low: limit.lowBytes, high: limit.highBytes }));
  return [data, { className: 'limit', points }];
}

/** To a number whose quarters are short: 1, 2, 4 or 8 with zeros. */
function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 2, 4, 8].find((step) => step * power >= value) ?? 10);
}

function toPoint({ month, bytes }: ForecastPoint) {
  return { x: month, y: bytes };
}

/** A limit so far off that the curve would be flat below it is told in words alone. */
function shownLimit(limit: GrowthLimit | undefined, last: ForecastPoint): number | undefined {
  return limit === undefined || limit.bytes > last.bytes * 3 ? undefined : limit.bytes;
}

function markOf(limit: GrowthLimit | undefined, last: ForecastPoint, language: Language) {
  const y = shownLimit(limit, last);
  return y === undefined
    ? {}
    : { mark: { y, label: say(words.limit, { bytes: printBytes(y) }, language), isLeft: true } };
}

/** Every third month; a year later, every sixth. */
function growthTable(forecast: readonly ForecastPoint[], language: Language): Markup {
  const step = forecast.length > 37 ? 6 : 3;
  const isRange = forecast.some(({ low, high }) => low !== high);
  const rows = forecast
    .filter(({ month }) => month % step === 0)
    .map(({ month, bytes, low, high }) => {
      const range = isRange ? html`<td class="n">${printBytes(low)} – ${printBytes(high)}</td>` : undefined;
      const name = month === 0 ? words.now[language] : say(words.month, { month }, language);
      return html`<tr><th scope="row">${name}</th><td class="n">${printBytes(bytes)}</td>${range}</tr>`;
    });
  return html`<details><summary>${words.asTable[language]}</summary><table><tbody>${rows}</tbody></table></details>`;
}
