import { type Language, message, render, type Template } from '#core/base/messages/message';
import { printBytes, printDuration } from '#core/model/results/amounts';
import { diskFill } from '#core/model/results/disk-fill';
import { percent } from '#core/model/results/percent';
import type { ClusterReport } from '#core/model/results/report';
import type { CurvePoint, SimulatedStore, SimulateResult } from '#core/model/results/results';
import { lineChart } from './chart';
import { draw } from './drawing';
import { moreRows } from './failures';
import type { Links } from './findings';
import { layOut } from './layout';
import { html, type Markup } from './markup';
import { type Moment, momentsOf } from './moments';
import { outcomeBox } from './outcome';
import { expectationTable, lineLink, loadTable, operationTable } from './play-tables';

const words = {
  title: { en: 'Failure of {failure}', 'zh-cn': '{failure} 的故障' },
  scenario: { en: 'Scenario {name}', 'zh-cn': '场景 {name}' },
  errors: { en: 'Requests that fail', 'zh-cn': '失败的请求' },
  requests: { en: 'share of requests', 'zh-cn': '请求占比' },
  sinceFirst: { en: 'Time since the first event', 'zh-cn': '首个事件后的时间' },
  scenarios: { en: 'Scenarios…', 'zh-cn': '场景…' },
  compare: { en: 'Compare with…', 'zh-cn': '对比…' },
  service: { en: 'Regions without service after the failure', 'zh-cn': '故障后无法服务的 Region' },
  fill: { en: 'Fill of the stores', 'zh-cn': '各 store 的磁盘使用率' },
  fillOfSome: {
    en: 'Fill of the stores: the fullest, the one in the middle, the emptiest',
    'zh-cn': '磁盘使用率最高、居中与最低的 store',
  },
  missing: { en: 'Regions with a copy missing', 'zh-cn': '缺少副本的 Region' },
  lowSpace: { en: 'low space', 'zh-cn': '空间不足' },
  events: { en: 'What happens when', 'zh-cn': '事件时间线' },
  stores: { en: 'Stores before and after', 'zh-cn': '模拟前后的 store' },
  next: { en: 'What to do', 'zh-cn': '处理步骤' },
  time: { en: 'time', 'zh-cn': '时间' },
  store: { en: 'store', 'zh-cn': 'store' },
  state: { en: 'state', 'zh-cn': '状态' },
  leaders: { en: 'leaders', 'zh-cn': 'leader' },
  peers: { en: 'peers', 'zh-cn': 'peer' },
  used: { en: 'used', 'zh-cn': '已用' },
  full: { en: 'low space after', 'zh-cn': '空间不足时间' },
  share: { en: 'share of Regions', 'zh-cn': 'Region 占比' },
  slider: { en: 'Time since the failure', 'zh-cn': '故障后的时间' },
  another: { en: 'Another failure…', 'zh-cn': '模拟其他故障…' },
  clear: { en: 'Clear', 'zh-cn': '清除' },
  play: { en: 'Play', 'zh-cn': '播放' },
  pause: { en: 'Pause', 'zh-cn': '暂停' },
  drawing: {
    en: 'The cluster at that time. Crossed out: failed. Dotted: impaired or leaving. Hollow: not in the cluster. Yellow: disk nearly full. Red: low space.',
    'zh-cn':
      '该时刻的集群。划去：已故障；点线：异常或下线中；空心：不在集群中；黄色：磁盘即将写满；红色：空间不足。',
  },
  asTable: { en: 'The curve as a table', 'zh-cn': '以表格显示曲线' },
  assumptions: { en: 'Assumptions', 'zh-cn': '前提假设' },
  seed: { en: 'Seed {seed}', 'zh-cn': '随机种子 {seed}' },
} satisfies Record<string, Template>;

/** Rows that a table beside a curve shows; the curve itself has all its points. */
const tableRows = 24;

/** Stores that a chart has a line each for; of more, the fullest, the one in the middle and the emptiest. */
const linesMost = 24;

/** Stores in the table; of more, those that changed most come first. */
const storeRowsMost = 60;

/** A played failure or scenario: the sentence, what to do, the drawing with a time slider, the curves each with a table, events and stores. */
export function simulationSection(
  result: SimulateResult,
  { id: clusterId, topology, scaledOut }: ClusterReport,
  id: string,
  language: Language,
  links: Links,
): Markup {
  const say = (template: Template, args: Readonly<Record<string, string | number>> = {}) =>
    render(message(template, args), language);
  const drawing = draw(layOut(scaledOut?.[result.scenario ?? ''] ?? topology), language, `${id}-drawing`);
  const moments = momentsOf(result, drawing, language);
  const last = moments.length - 1;
  const { verdict, scenario, failure, events } = result;
  const isFailure = scenario === undefined && failure !== '';
  const name = scenario?.split('/').at(-1);
  const title =
    name !== undefined
      ? say(words.scenario, { name })
      : isFailure
        ? say(words.title, { failure })
        : events[0]?.subject;
  return html`<section class="simulation" id="${id}" aria-labelledby="${id}-title" data-failure="${result.failure}" data-cluster="${clusterId}" data-moments="${JSON.stringify(moments)}">
<header><h3 id="${id}-title">${title}</h3>${askButton('another', language)}${askButton('compare', language)}${askButton('clear', language)}</header>
${outcomeBox(result.outcome, verdict.sentence)}
${result.warnings?.map((warning) => html`<p class="bad">${warning}</p>`)}${expectationTable(result, language, links)}
<div class="split"><figure class="drawing">
<div class="player"><button type="button" class="play" data-pause="${say(words.pause)}" hidden>${say(words.play)}</button><input type="range" min="0" max="${last}" value="${last}" step="1" aria-label="${say(isFailure ? words.slider : words.sinceFirst)}">${marks(result, moments, language, links)}</div>
<p class="moment"><b>${moments[last]?.time}</b> <span>${moments[last]?.text}</span><small>${moments[last]?.figures}</small></p>
${drawing.svg}
<figcaption id="${id}-drawing">${say(words.drawing)}</figcaption></figure>
<div>${operationTable(result, language)}${eventList(result, moments, language, links)}${nextSteps(result, language)}${loadTable(result, language)}</div></div>
<div class="curves">${shareChart(result.unavailable, 'service', id, language)}${shareChart(result.client.errors, 'errors', id, language)}${fillChart(result, id, language)}${missingChart(result, id, language)}</div>
${storeTable(result, language)}
<details><summary>${say(words.assumptions)}</summary><ul class="assumptions">${result.assumptions.map((text) => html`<li>${text}</li>`)}<li>${say(words.seed, { seed: result.seed })}</li></ul></details>
</section>`;
}

/** A button that an editor shows and answers. */
export function askButton(ask: 'another' | 'scenarios' | 'compare' | 'clear', language: Language): Markup {
  return html`<button type="button" class="again" data-ask="${ask}" hidden>${words[ask][language]}</button>`;
}

/** Below the slider, a cell for each of its steps; those at which an event of the file begins lead to its line. */
function marks(
  result: SimulateResult,
  moments: readonly Moment[],
  language: Language,
  links: Links,
): Markup | undefined {
  if (result.scenario === undefined) return undefined;
  const lines = moments.map(({ event = -1 }) => result.events[event]?.line);
  const cells = moments.map(({ time, text }, at) =>
    lines[at] !== undefined && lines.indexOf(lines[at]) === at
      ? html`<span title="${time} ${text}">${lineLink(result, lines[at], language, links)}</span>`
      : at < moments.length - 1
        ? html`<span></span>`
        : undefined,
  );
  return html`<div class="marks">${cells}</div>`;
}

/** The timeline; each event leads the slider to it. */
function eventList(
  result: SimulateResult,
  moments: readonly Moment[],
  language: Language,
  links: Links,
): Markup {
  const items = result.events.map(({ tMs, what, subject, line }, index) => {
    const moment = moments.findIndex(({ event }) => event === index);
    return html`<li><button type="button" data-moment="${moment}"><span class="n">${printDuration(tMs, language)}</span> <span><b>${subject}</b> ${what}</span></button>${lineLink(result, line, language, links)}</li>`;
  });
  return html`<h4>${words.events[language]}</h4><ol class="events">${items}</ol>`;
}

function nextSteps({ verdict: { next } }: SimulateResult, language: Language): Markup | undefined {
  if (next.length === 0) return undefined;
  const steps = next.map(
    ({ title, setup = [], commands, unless }) =>
      html`<li>${title}${[...setup, ...commands].map((command) => html`<code class="command">${command}</code>`)}${unless === undefined ? undefined : html`<span class="reason">${unless}</span>`}</li>`,
  );
  return html`<h4>${words.next[language]}</h4><ol class="steps">${steps}</ol>`;
}

function shareChart(
  shares: SimulateResult['unavailable'],
  name: 'service' | 'errors',
  id: string,
  language: Language,
): Markup | undefined {
  if (shares.every(({ share }) => share === 0)) return undefined;
  const points = shares.map(({ tMs, share }) => ({ x: tMs, y: share }));
  const last = points.at(-1)?.x ?? 0;
  const chart = lineChart({
    id: `${id}-${name}`,
    caption: words[name][language],
    series: [{ name: words[name][language], className: 'red', points, steps: true }],
    xMax: Math.max(30_000, last * 1.1),
    yMax: Math.max(0.01, ...points.map(({ y }) => y)),
    xLabel: (x) => printDuration(x, language),
    yLabel: (y) => percent(y, language),
  });
  const rows = thin(shares).map(({ tMs, share }) => [printDuration(tMs, language), percent(share, language)]);
  return html`<figure class="curve">${chart}${table([words.time[language], words[name === 'errors' ? 'requests' : 'share'][language]], rows, language)}</figure>`;
}

function fillChart(
  { curve, stores, lowSpaceRatio }: SimulateResult,
  id: string,
  language: Language,
): Markup | undefined {
  if (curve.length < 2) return undefined;
  const first = curve[0]?.tMs ?? 0;
  // How full disks are is assumed: a curve would pretend to know it.
  if (lowSpaceRatio === undefined) return undefined;
  const grown = [...stores.keys()].filter((index) =>
    ['Up', 'Offline', 'Tombstone'].includes(stores[index]?.after.state ?? ''),
  );
  if (grown.every((index) => isFlat(curve.map(({ usedShare }) => usedShare[index] ?? 0)))) return undefined;
  const series = apart(grown, (index) => curve.at(-1)?.usedShare[index] ?? 0).map((index) => ({
    name: stores[index]?.address ?? '',
    className: stores[index]?.fullAtMs === null ? 'blue' : 'red',
    points: curve.map(({ tMs, usedShare }) => ({ x: tMs, y: usedShare[index] ?? 0 })),
    // There is no sample while nothing changes: a slope between two would be untrue.
    steps: true,
  }));
  const chart = lineChart({
    id: `${id}-fill`,
    caption: words[grown.length > linesMost ? 'fillOfSome' : 'fill'][language],
    series,
    xMax: curve.at(-1)?.tMs ?? first,
    yMax: 1,
    xLabel: (x) => printDuration(x, language),
    yLabel: (y) => percent(y, language),
    mark: { y: lowSpaceRatio, label: words.lowSpace[language] },
  });
  const fullest = (point: CurvePoint) => Math.max(0, ...grown.map((index) => point.usedShare[index] ?? 0));
  const rows = thin(curve).map((point) => [
    printDuration(point.tMs, language),
    percent(fullest(point), language),
  ]);
  return html`<figure class="curve">${chart}${table([words.time[language], words.used[language]], rows, language)}</figure>`;
}

/** Of many stores the emptiest, the one in the middle and the fullest. */
function apart(stores: readonly number[], fill: (store: number) => number): readonly number[] {
  if (stores.length <= linesMost) return stores;
  const sorted = [...stores].sort((a, b) => fill(a) - fill(b));
  return [0, Math.floor(sorted.length / 2), sorted.length - 1].flatMap((at) => sorted[at] ?? []);
}

/** Nothing to see: the figures of the moment say it. */
function isFlat(values: readonly number[]): boolean {
  return values.length < 2 || Math.max(...values) - Math.min(...values) < 0.002;
}

function missingChart({ curve }: SimulateResult, id: string, language: Language): Markup | undefined {
  const points = curve.map(({ tMs, underReplicated }) => ({ x: tMs, y: underReplicated }));
  if (isFlat(points.map(({ y }) => y))) return undefined;
  const chart = lineChart({
    id: `${id}-missing`,
    caption: words.missing[language],
    series: [{ name: words.missing[language], className: 'yellow', points, steps: true }],
    xMax: curve.at(-1)?.tMs ?? 0,
    yMax: Math.max(0.01, ...points.map(({ y }) => y)),
    xLabel: (x) => printDuration(x, language),
    yLabel: (y) => percent(y, language),
  });
  const rows = thin(curve).map((point) => [
    printDuration(point.tMs, language),
    percent(point.underReplicated, language),
  ]);
  return html`<figure class="curve">${chart}${table([words.time[language], words.share[language]], rows, language)}</figure>`;
}

function table(heads: readonly string[], rows: readonly (readonly string[])[], language: Language): Markup {
  const body = rows.map((cells) => html`<tr>${cells.map((cell) => html`<td class="n">${cell}</td>`)}</tr>`);
  return html`<details><summary>${words.asTable[language]}</summary><table><thead><tr>${heads.map((head) => html`<th scope="col">${head}</th>`)}</tr></thead><tbody>${body}</tbody></table></details>`;
}

function thin<T>(points: readonly T[]): T[] {
  const step = Math.max(1, Math.ceil(points.length / tableRows));
  return points.filter((_, index) => index % step === 0 || index === points.length - 1);
}

function storeTable({ stores, lowSpaceRatio }: SimulateResult, language: Language): Markup {
  const all = ['store', 'state', 'leaders', 'peers', 'used', 'full'] as const;
  const names = lowSpaceRatio === undefined ? all.slice(0, 4) : all;
  const heads = names.map((name) => html`<th scope="col">${words[name][language]}</th>`);
  const shown =
    stores.length <= storeRowsMost ? stores : [...stores].sort(mostChanged).slice(0, storeRowsMost);
  const hidden = stores.length - shown.length;
  return html`<div class="wide"><table class="stores"><caption>${words.stores[language]}</caption><thead><tr>${heads}</tr></thead><tbody>${shown.map((store) => storeRow(store, lowSpaceRatio !== undefined, language))}</tbody></table></div>${moreRows(hidden, language)}`;
}

/** What failed, then what grew most. */
function mostChanged(one: SimulatedStore, other: SimulatedStore): number {
  const rank = ({ before, after }: SimulatedStore) =>
    after.state === 'Up' ? (after.usedBytes - before.usedBytes) / 2 ** 60 : 1;
  return rank(other) - rank(one);
}

function storeRow(store: SimulatedStore, hasFill: boolean, language: Language): Markup {
  const { address, before, after, fullAtMs } = store;
  const change = (from: string, to: string) => (from === to ? from : `${from} → ${to}`);
  const count = (value: number) => String(Math.round(value));
  const used = change(
    percent(diskFill(store, 'before'), language),
    percent(diskFill(store, 'after'), language),
  );
  const fill = html`<td class="n">${used}<span class="reason">${printBytes(after.usedBytes)}</span></td><td class="n">${fullAtMs === null ? '' : printDuration(fullAtMs, language)}</td>`;
  return html`<tr><th scope="row"><code>${address}</code></th><td class="${after.state === 'Up' ? '' : 'bad'}">${after.state}</td>
<td class="n">${change(count(before.leaders), count(after.leaders))}</td>
<td class="n">${change(count(before.peers), count(after.peers))}</td>${hasFill ? fill : undefined}</tr>`;
}
