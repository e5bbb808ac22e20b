/** The figures of a simulation in which data is written. */

import { formatIn, type Language, type Template } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printNumber } from '../../base/units/print';
import { printBytes, printDuration, printLongDuration } from '../../model/results/amounts';
import { hasKnownDisks } from '../../model/results/disk-fill';
import { percent } from '../../model/results/percent';
import type { SimulateResult } from '../../model/results/results';
import type { SeriesPoint, WriteLimit, WritesResult } from '../../model/results/writes-result';
import type { SummaryFigure, Value } from '../summary';

const messages = {
  accepted: { en: 'Writes accepted', 'zh-cn': '写入成功' },
  all: { en: '{offered}, at up to {rate}/s', 'zh-cn': '共 {offered}，最高 {rate}/s' },
  rate: { en: 'at up to {rate}/s', 'zh-cn': '最高 {rate}/s' },
  part: { en: '{accepted} of {offered}', 'zh-cn': '{offered} 中写入 {accepted}' },
  hottest: { en: 'Hottest store', 'zh-cn': '最热的 store' },
  leads: { en: '{share} of the writes', 'zh-cn': '承担 {share} 的写入' },
  hotTable: { en: 'table {table}, last on {store}', 'zh-cn': '表 {table}，最后位于 {store}' },
  even: { en: 'an even share is {share}', 'zh-cn': '均匀分布时为 {share}' },
  disk: { en: 'Fullest disk', 'zh-cn': '最满的磁盘' },
  full: { en: 'full in {time}', 'zh-cn': '{time}后写满' },
  low: { en: 'low on space in {time}', 'zh-cn': '{time}后空间不足' },
  lowNow: { en: 'low on space from the start', 'zh-cn': '一开始就空间不足' },
  used: { en: '{change} on all TiKV', 'zh-cn': '全部 TiKV 合计 {change}' },
  unknown: { en: 'unknown', 'zh-cn': '未知' },
  noDisks: {
    en: 'set workload.data and the disks in the plan',
    'zh-cn': '请在规划文件中填写 workload.data 和磁盘容量',
  },
  regions: { en: 'Regions', 'zh-cn': 'Region 数' },
  changes: { en: 'splits: {splits}, merges: {merges}', 'zh-cn': '分裂 {splits} 次，合并 {merges} 次' },
  catchUp: { en: 'Catch-up', 'zh-cn': '追平数据' },
  doneAfter: { en: 'done after {time}', 'zh-cn': '{time}后完成' },
  caughtUp: {
    en: 'Regions by Raft log: {byLog}, by snapshot: {bySnapshot}',
    'zh-cn': '{byLog} 个 Region 通过 Raft 日志，{bySnapshot} 个通过快照',
  },
} satisfies Record<string, Template>;

const limits: Readonly<Record<WriteLimit, Template>> = {
  'hot-region': { en: 'limited by a hot Region', 'zh-cn': '受限于热点 Region' },
  'disk-bandwidth': { en: 'limited by disk bandwidth', 'zh-cn': '受限于磁盘带宽' },
  cpu: { en: 'limited by CPU', 'zh-cn': '受限于 CPU' },
  network: { en: 'limited by the network', 'zh-cn': '受限于网络带宽' },
  timestamps: { en: 'limited by PD’s timestamps', 'zh-cn': '受限于 PD 的时间戳分配' },
  'disk-space': { en: 'limited by disk space', 'zh-cn': '受限于磁盘空间' },
  unavailable: { en: 'the rest came during downtime', 'zh-cn': '其余写入发生在服务中断期间' },
};

type Name = 'accepted' | 'hottest' | 'disk' | 'regions' | 'catchUp';

/** A figure that has nothing to say is undefined. */
export function writeFigures(
  result: SimulateResult,
  writes: WritesResult,
  language: Language,
): Record<Name, SummaryFigure | undefined> {
  const figure = (name: Name, value: Value | undefined) =>
    value && { label: messages[name][language], ...value };
  const isWritten = writes.offeredBytes > 0;
  return {
    accepted: figure('accepted', isWritten ? acceptedValue(result, writes, language) : undefined),
    hottest: figure('hottest', isWritten ? hottestValue(result, writes, language) : undefined),
    disk: figure('disk', diskValue(result, writes, language)),
    regions: figure('regions', regionsValue(result, language)),
    catchUp: figure('catchUp', catchUpValue(result, language)),
  };
}

function acceptedValue({ series = [] }: SimulateResult, writes: WritesResult, language: Language): Value {
  const format = formatIn(language);
  const { offeredBytes, acceptedBytes, limit } = writes;
  const bytes = { offered: printBytes(offeredBytes), accepted: printBytes(acceptedBytes) };
  if (limit === null) {
    const rate = printBytes(Math.max(0, ...series.map(({ written }) => written)));
    // Most writes of a year replace rows, so their sum would pass for a growth that is far too large.
    const note = format(writes.growth ? messages.rate : messages.all, { ...bytes, rate });
    return { text: percent(1, language), note };
  }
  return {
    text: percent(acceptedBytes / offeredBytes, language),
    // The downtime has its own figure and its own goal.
    status: limit === 'unavailable' ? undefined : limit === 'disk-space' ? 'failed' : 'warning',
    note: format(messages.part, bytes) + punctuation[language].semicolon + format(limits[limit]),
  };
}

/** The mean over the bytes written: a first minute in one Region does not stand for a whole day. */
function hottestValue(
  { series = [], stores }: SimulateResult,
  { hot }: WritesResult,
  language: Language,
): Value | undefined {
  const format = formatIn(language);
  let [led, all] = [0, 0];
  for (const [at, { tMs, written, hottest }] of series.entries()) {
    const amount = written * ((series[at + 1]?.tMs ?? tMs) - tMs);
    led += amount * hottest;
    all += amount;
  }
  if (all === 0) return undefined;
  const text = format(messages.leads, { share: percent(led / all, language) });
  if (hot !== null) return { text, status: 'warning', note: format(messages.hotTable, hot) };
  const count = stores.filter(({ role, after }) => role === 'tikv' && after.state === 'Up').length;
  return {
    text,
    note: count === 0 ? undefined : format(messages.even, { share: percent(1 / count, language) }),
  };
}

function diskValue(
  result: SimulateResult,
  { lowSpaceMs, fullMs, growth }: WritesResult,
  language: Language,
): Value {
  const format = formatIn(language);
  if (!hasKnownDisks(result)) return { text: format(messages.unknown), note: format(messages.noDisks) };
  const time = (ms: number) => ({ time: printLongDuration(ms, language) });
  const fill = change(result, ({ fullest }) => percent(fullest, language));
  const low =
    lowSpaceMs === null
      ? undefined
      : format(lowSpaceMs === 0 ? messages.lowNow : messages.low, time(lowSpaceMs));
  if (fullMs !== null) return { text: format(messages.full, time(fullMs)), status: 'failed', note: low };
  if (low !== undefined && growth) return { text: fill, status: 'warning', note: low };
  if (low !== undefined) return { text: low, status: 'warning', note: fill };
  const used = change(result, ({ usedBytes }) => printBytes(usedBytes));
  return { text: fill, note: format(messages.used, { change: used }) };
}

function regionsValue(result: SimulateResult, language: Language): Value | undefined {
  const [splits, merges] = [Math.round(result.splits ?? 0), Math.round(result.merges ?? 0)];
  if (splits + merges === 0) return undefined;
  return {
    text: change(result, ({ regions }) => printNumber(Math.round(regions))),
    note: formatIn(language)(messages.changes, { splits: printNumber(splits), merges: printNumber(merges) }),
  };
}

function catchUpValue({ stores }: SimulateResult, language: Language): Value | undefined {
  const format = formatIn(language);
  const all = stores.flatMap(({ catchUp }) => catchUp ?? []);
  const sum = (key: 'byLog' | 'bySnapshot') => Math.round(all.reduce((total, one) => total + one[key], 0));
  const counts = { byLog: sum('byLog'), bySnapshot: sum('bySnapshot') };
  if (counts.byLog + counts.bySnapshot === 0) return undefined;
  const time = printDuration(Math.max(...all.map(({ endsMs }) => endsMs)), language);
  return { text: format(messages.doneAfter, { time }), note: format(messages.caughtUp, counts) };
}

/** From the first point to the last; one value where they read the same. */
function change({ series = [] }: SimulateResult, print: (point: SeriesPoint) => string): string {
  return [...new Set([...series.slice(0, 1), ...series.slice(-1)].map(print))].join(' → ');
}
