/** Two runs side by side. */

import type { Language, Template } from '#core/base/messages/message';
import { printBytes, printDuration } from '#core/model/results/amounts';
import { formatOutcome } from '#core/model/results/outcome';
import { percent } from '#core/model/results/percent';
import type { ClusterReport } from '#core/model/results/report';
import type { SimulateResult } from '#core/model/results/results';
import { lineChart, type Series } from './chart';
import { html, type Markup } from './markup';
import { loadName, timeTaken } from './play-tables';

const words = {
  title: { en: 'Two runs side by side', 'zh-cn': '两次模拟对比' },
  figure: { en: 'Differences are bold', 'zh-cn': '差异以粗体显示' },
  verdict: { en: 'Verdict', 'zh-cn': '结论' },
  longest: { en: 'Longest interruption, at most', 'zh-cn': '单次中断时间上限' },
  forGood: { en: 'does not end', 'zh-cn': '无法恢复' },
  errors: { en: 'Requests that fail, at the peak', 'zh-cn': '请求失败率峰值' },
  unavailable: { en: 'Regions without service, at the peak', 'zh-cn': '无法服务的 Region 峰值' },
  missing: { en: 'Regions with a copy missing, at the end', 'zh-cn': '结束时缺少副本的 Region' },
  repair: { en: 'Copies rebuilt', 'zh-cn': '补副本' },
  fullest: { en: 'Fullest disk, at the peak', 'zh-cn': '单盘使用率峰值' },
  errorCurves: { en: 'Requests that fail. Dashed: the second run', 'zh-cn': '失败的请求。虚线：第二次模拟' },
  missingCurves: {
    en: 'Regions with a copy missing. Dashed: the second run',
    'zh-cn': '缺少副本的 Region。虚线：第二次模拟',
  },
  expect: { en: 'Expectations met', 'zh-cn': '满足的期望' },
} satisfies Record<string, Template>;

/** The figures of the cluster's first run beside those of the one that it is compared with; nothing without both. */
export function comparisonSection(
  { simulations: [first] = [], compared }: ClusterReport,
  id: string,
  language: Language,
): Markup | undefined {
  if (first === undefined || compared === undefined) return undefined;
  const [left, right] = [figuresOf(first, language), figuresOf(compared, language)];
  const rows = [...new Set([...left.keys(), ...right.keys()])].map(
    (name) =>
      html`<tr class="${left.get(name) === right.get(name) ? '' : 'differs'}"><th scope="row">${name}</th><td>${left.get(name) ?? '–'}</td><td>${right.get(name) ?? '–'}</td></tr>`,
  );
  const heads = [words.figure[language], nameOf(first), nameOf(compared)];
  return html`<section class="comparison" aria-labelledby="${id}"><h3 id="${id}">${words.title[language]}</h3>
<table><thead><tr>${heads.map((head) => html`<th scope="col">${head}</th>`)}</tr></thead><tbody>${rows}</tbody></table>
<div class="curves">${curves.map((curve) => bothRuns(curve, [first, compared], `${id}-${curve.name}`, language))}</div></section>`;
}

interface Curve {
  readonly name: keyof typeof words;
  readonly pointsOf: (result: SimulateResult) => Series['points'];
}

const curves: readonly Curve[] = [
  {
    name: 'errorCurves',
    pointsOf: ({ client }) => client.errors.map(({ tMs, share }) => ({ x: tMs, y: share })),
  },
  {
    name: 'missingCurves',
    pointsOf: ({ curve }) => curve.map(({ tMs, underReplicated }) => ({ x: tMs, y: underReplicated })),
  },
];

function bothRuns(
  { name, pointsOf }: Curve,
  runs: readonly SimulateResult[],
  id: string,
  language: Language,
): Markup | undefined {
  const series = runs.map((run, at) => ({
    name: nameOf(run) ?? '',
    className: at === 0 ? 'blue' : 'red dashed',
    points: pointsOf(run),
    steps: true,
  }));
  const points = series.flatMap((one) => one.points);
  if (points.every(({ y }) => y === 0)) return undefined;
  const chart = lineChart({
    id,
    caption: words[name][language],
    series,
    xMax: Math.max(30_000, ...points.map(({ x }) => x * 1.1)),
    yMax: Math.max(0.01, ...points.map(({ y }) => y)),
    xLabel: (x) => printDuration(x, language),
    yLabel: (y) => percent(y, language),
  });
  return html`<figure class="curve">${chart}</figure>`;
}

/** Without a file, its first event tells one run from another. */
function nameOf({ scenario, failure, events: [first] }: SimulateResult): string | undefined {
  return scenario?.split('/').at(-1) ?? (failure === '' ? first?.subject : `${failure} ${first?.what ?? ''}`);
}

function figuresOf(result: SimulateResult, language: Language): Map<string, string> {
  const { client, unavailable, curve, repair, expect } = result;
  const peak = (shares: readonly number[]) =>
    percent(
      shares.reduce((most, share) => Math.max(most, share), 0),
      language,
    );
  const figures = new Map<string, string>();
  const add = (word: keyof typeof words, value: string) => figures.set(words[word][language], value);
  add('verdict', formatOutcome(result.outcome));
  add(
    'longest',
    client.longestMs === null ? words.forGood[language] : printDuration(client.longestMs, language),
  );
  add('errors', peak(client.errors.map(({ share }) => share)));
  add('unavailable', peak(unavailable.map(({ share }) => share)));
  add('missing', percent(curve.at(-1)?.underReplicated ?? 0, language));
  // Where the amount of data is assumed, figures would pretend to know it.
  if (result.lowSpaceRatio !== undefined) {
    add('fullest', peak(curve.flatMap(({ usedShare }) => usedShare)));
    if (repair !== null && repair.bytes > 0)
      add('repair', `${printBytes(repair.bytes)} · ${timeTaken(repair, language)}`);
  }
  for (const one of result.operations) figures.set(`${one.what} ${one.subject}`, timeTaken(one, language));
  for (const one of result.load)
    figures.set(loadName(one, language), `${percent(one.before, language)} → ${percent(one.peak, language)}`);
  if (expect.length > 0) add('expect', `${expect.filter(({ ok }) => ok).length} / ${expect.length}`);
  return figures;
}
