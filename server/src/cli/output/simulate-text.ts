import type { Language, Template } from '#core/base/messages/message';
import { punctuation } from '#core/base/messages/punctuation';
import { sanitizeLine } from '#core/base/messages/sanitize';
import { printBytes, printDuration } from '#core/model/results/amounts';
import { diskFill } from '#core/model/results/disk-fill';
import { percent } from '#core/model/results/percent';
import { resourceNames } from '#core/model/results/resource';
import type { SimulatedStore, SimulateResult } from '#core/model/results/results';
import { scopeName } from '#core/model/sizing/components';
import { nextStepLines } from '../text/next-steps';
import { outcomeLine } from '../text/outcome';
import { type Column, table } from '../text/table';
import type { Print } from './check-text';

const words = {
  fails: { en: '{failure} fails', 'zh-cn': '{failure} 故障' },
  expect: { en: 'Expectations', 'zh-cn': '期望' },
  load: { en: 'Load', 'zh-cn': '负载' },
  before: { en: 'before', 'zh-cn': '此前' },
  peak: { en: 'peak', 'zh-cn': '峰值' },
  events: { en: 'What happens when', 'zh-cn': '事件时间线' },
  stores: { en: 'Stores before and after', 'zh-cn': '故障前后的 store' },
  store: { en: 'store', 'zh-cn': 'store' },
  state: { en: 'state', 'zh-cn': '状态' },
  leaders: { en: 'leaders', 'zh-cn': 'leader' },
  peers: { en: 'peers', 'zh-cn': 'peer' },
  used: { en: 'used', 'zh-cn': '已用' },
  share: { en: 'of disk', 'zh-cn': '占磁盘' },
  full: { en: 'low space after', 'zh-cn': '空间不足于' },
  objectives: { en: 'Objectives', 'zh-cn': '目标' },
  wanted: { en: 'wanted', 'zh-cn': '期望' },
  got: { en: 'got', 'zh-cn': '结果' },
  range: { en: 'With less and with more data', 'zh-cn': '数据更少或更多时' },
  rebuilt: { en: '{bytes} rebuilt, done after {time}', 'zh-cn': '重建 {bytes}，{time}后完成' },
  rebuilding: {
    en: '{bytes} rebuilt, not done within the time shown',
    'zh-cn': '重建 {bytes}，在所示时间内未完成',
  },
  assumptions: { en: 'Assumptions', 'zh-cn': '前提假设' },
  again: {
    en: 'Seed {seed}: the same seed plays the same failure.',
    'zh-cn': '种子 {seed}：相同种子得到相同结果。',
  },
} satisfies Record<string, Template>;

/** The verdict, the timeline, the stores, and the assumptions. */
export function simulateText(result: SimulateResult, print: Print): string {
  const { style, language } = print;
  const say = (template: Template, args: Readonly<Record<string, string | number>> = {}) =>
    template[language].replace(/\{(\w+)\}/g, (hole, name: string) => String(args[name] ?? hole));
  const head = [
    result.cluster,
    result.path,
    result.scenario ?? say(words.fails, { failure: result.failure }),
  ];

  const lines = [
    outcomeLine(result.outcome, style),
    style.faint(head.map(sanitizeLine).join(' · ')),
    sanitizeLine(result.verdict.sentence),
    ...nextStepLines(result.verdict.next, print),
    ...expectationLines(result, print),
    '',
    style.strong(say(words.events)),
    ...eventLines(result, language),
    '',
    style.strong(say(words.stores)),
    ...storeLines(result.stores, print),
    ...loadLines(result, print),
    ...objectiveLines(result, print),
    ...rangeLines(result, print, say),
  ];
  if (result.assumptions.length > 0) {
    lines.push('', style.strong(say(words.assumptions)));
    lines.push(...result.assumptions.map((assumption) => `  - ${sanitizeLine(assumption)}`));
  }
  lines.push('', style.faint(say(words.again, { seed: result.seed })));
  return `${lines.join('\n')}\n`;
}

/** `5:00:18`: late in a scenario, seconds still matter. */
function clockTime(ms: number): string {
  const seconds = Math.round(ms / 1000);
  const twoDigits = (value: number) => String(Math.floor(value) % 60).padStart(2, '0');
  return `${Math.floor(seconds / 3600)}:${twoDigits(seconds / 60)}:${twoDigits(seconds)}`;
}

function eventLines({ events, scenario }: SimulateResult, language: Language): string[] {
  const times = events.map(({ tMs }) =>
    scenario === undefined ? printDuration(tMs, language) : clockTime(tMs),
  );
  const width = Math.max(0, ...times.map((time) => time.length));
  return events.map(({ what, subject }, index) => {
    return `  ${(times[index] ?? '').padStart(width)}  ${sanitizeLine(subject + punctuation[language].colon + what)}`;
  });
}

function storeLines(stores: readonly SimulatedStore[], { style, language }: Print): string[] {
  const columns: Column[] = [
    { head: words.store[language], align: 'left' },
    { head: words.state[language], align: 'left' },
    { head: words.leaders[language], align: 'right' },
    { head: words.peers[language], align: 'right' },
    { head: words.used[language], align: 'right' },
    { head: words.share[language], align: 'right' },
    { head: words.full[language], align: 'right' },
  ];
  const change = (before: string, after: string) => (before === after ? before : `${before} → ${after}`);
  const count = (value: number) => String(Math.round(value));
  const rows = stores.map((store) => {
    const { address, before, after, fullAtMs } = store;
    return [
      sanitizeLine(address),
      after.state === 'Up' ? after.state : style.bad(after.state),
      change(count(before.leaders), count(after.leaders)),
      change(count(before.peers), count(after.peers)),
      change(printBytes(before.usedBytes), printBytes(after.usedBytes)),
      store.isCapacityAssumed
        ? '?'
        : change(percent(diskFill(store, 'before'), language), percent(diskFill(store, 'after'), language)),
      fullAtMs === null ? '' : style.doubtful(printDuration(fullAtMs, language)),
    ];
  });
  return table(columns, rows, style.faint).map((line) => `  ${line}`);
}

function expectationLines({ expect }: SimulateResult, { style, language }: Print): string[] {
  const lines = expect.map(
    ({ text, got, ok }) =>
      `  ${ok ? style.good('✓') : style.bad('✕')} ${sanitizeLine(text)}${punctuation[language].colon}${got}`,
  );
  return lines.length === 0 ? [] : ['', style.strong(words.expect[language]), ...lines];
}

function loadLines({ load }: SimulateResult, { style, language }: Print): string[] {
  const columns: Column[] = [
    { head: words.load[language], align: 'left' },
    { head: words.before[language], align: 'right' },
    { head: words.peak[language], align: 'right' },
  ];
  const rows = load.map(({ scope, resource, before, peak }) => [
    `${scopeName(scope)} ${resourceNames[resource][language]}`,
    percent(before, language),
    peak > 1 ? style.bad(percent(peak, language)) : percent(peak, language),
  ]);
  return rows.length === 0 ? [] : ['', ...table(columns, rows, style.faint).map((line) => `  ${line}`)];
}

function objectiveLines({ verdict }: SimulateResult, { style, language }: Print): string[] {
  if (verdict.objectives.length === 0) return [];
  const columns: Column[] = [
    { head: words.objectives[language], align: 'left' },
    { head: words.wanted[language], align: 'right' },
    { head: words.got[language], align: 'right' },
  ];
  const rows = verdict.objectives.map(({ name, wanted, got, ok }) => [
    name,
    wanted,
    ok ? style.good(got) : style.bad(got),
  ]);
  return ['', ...table(columns, rows, style.faint).map((line) => `  ${line}`)];
}

function rangeLines(
  { repair }: SimulateResult,
  { style, language }: Print,
  say: (template: Template, args?: Readonly<Record<string, string>>) => string,
): string[] {
  if (repair?.range === undefined || repair.startsMs === null) return [];
  const { bytes, endsMs } = repair.range;
  const line = (amount: number, end: number | null) => {
    const args = { bytes: printBytes(amount), time: end === null ? '' : printDuration(end, language) };
    return `  ${say(end === null ? words.rebuilding : words.rebuilt, args)}`;
  };
  return ['', style.strong(say(words.range)), line(bytes.low, endsMs.low), line(bytes.high, endsMs.high)];
}
