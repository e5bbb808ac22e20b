/** The `expect` of a scenario against what was played. */

import { type Language, type Message, message, type Template } from '../../base/messages/message';
import { printNumber } from '../../base/units/print';
import type { Comparison } from '../../input/formats/scenario/scenario';
import { printBytes, printDuration, printLongDuration } from '../../model/results/amounts';
import { percent } from '../../model/results/percent';
import type { ExpectationResult } from '../../model/results/results';
import type { WrittenResult } from '../../model/results/writes-result';
import { clientOf } from '../../simulator/simulation/client';
import type { ScriptExpectation } from '../../simulator/simulation/script/script';
import { type SharePoint, shareAt } from '../../simulator/simulation/shares';
import type { Ending } from './ending';
import { gapMs } from './leaderless';

const messages = {
  never: { en: 'never', 'zh-cn': '不会发生' },
  notPlayed: { en: 'not simulated', 'zh-cn': '未模拟' },
  leaderless: { en: 'time without a leader', 'zh-cn': '无 leader 时长' },
  early: { en: 'The simulation ends too early', 'zh-cn': '模拟结束得过早' },
  missed: {
    en: '{happened} (expected {text})',
    'zh-cn': '{happened}（期望 {text}）',
    short: { en: '{happened}', 'zh-cn': '{happened}' },
  },
  unmet: { en: 'Expected {text}, but got {got}.', 'zh-cn': '期望 {text}，实际为 {got}。' },
} satisfies Record<string, Template>;

/** What happened, by the metric of the expectation. */
const happenings: Readonly<Record<string, Template>> = {
  downtime: { en: 'Downtime is up to {got}', 'zh-cn': '中断最长 {got}' },
  rto: { en: 'Regions are without a leader for {got}', 'zh-cn': 'Region 无 leader 的时间为 {got}' },
  unavailable: { en: '{got} of the Regions are unavailable', 'zh-cn': '{got} 的 Region 不可用' },
  degraded: { en: '{got} of the Regions lack a copy', 'zh-cn': '{got} 的 Region 缺少副本' },
  lost: { en: '{got} of the Regions are lost', 'zh-cn': '{got} 的 Region 丢失' },
  usedShare: { en: 'A disk is {got} full', 'zh-cn': '磁盘使用率达 {got}' },
  'repair.bytes': { en: 'The repair copies {got}', 'zh-cn': '补副本共复制 {got}' },
  'repair.startsMs': { en: 'The repair starts after {got}', 'zh-cn': '{got}后开始补副本' },
  'repair.endsMs': { en: 'The repair is done after {got}', 'zh-cn': '{got}后副本补齐' },
  accepted: { en: '{got} of the writes are accepted', 'zh-cn': '{got} 的写入被接受' },
  written: { en: 'The cluster accepts {got}', 'zh-cn': '集群写入速度为 {got}' },
  hottest: { en: 'One store takes {got} of the writes', 'zh-cn': '单个 store 承担 {got} 的写入' },
  regions: { en: 'The cluster has {got} Regions', 'zh-cn': '集群有 {got} 个 Region' },
  'writes.lowSpaceMs': { en: 'A disk is low on space after {got}', 'zh-cn': '{got}后磁盘空间不足' },
  'writes.fullMs': { en: 'A disk is full after {got}', 'zh-cn': '{got}后磁盘写满' },
};

/** The same where the time never comes. */
const omissions: Readonly<Record<string, Template>> = {
  downtime: { en: 'The downtime does not end', 'zh-cn': '中断不会结束' },
  rto: { en: 'Regions stay without a leader', 'zh-cn': 'Region 始终没有 leader' },
  'repair.startsMs': { en: 'The repair never starts', 'zh-cn': '补副本始终未开始' },
  'repair.endsMs': { en: 'The repair is never done', 'zh-cn': '副本始终未补齐' },
  'writes.lowSpaceMs': { en: 'No disk gets low on space', 'zh-cn': '没有磁盘空间不足' },
  'writes.fullMs': { en: 'No disk gets full', 'zh-cn': '没有磁盘写满' },
};

/** By the sign of `got - wanted`. */
const holdsFor: Readonly<Record<Comparison, readonly number[]>> = {
  '<': [-1],
  '<=': [-1, 0],
  '>': [1],
  '>=': [0, 1],
  '=': [0],
  '!=': [-1, 1],
};

const printers: Readonly<Record<string, (value: number, language: Language) => string>> = {
  'repair.bytes': printBytes,
  written: (bytes) => `${printBytes(bytes)}/s`,
  regions: printNumber,
  'writes.lowSpaceMs': printLongDuration,
  'writes.fullMs': printLongDuration,
};

const never = Number.POSITIVE_INFINITY;

export function expectationResults(
  ending: Ending,
  unavailable: readonly SharePoint[],
  written?: WrittenResult,
): ExpectationResult[] {
  const { script, language } = ending;
  return script.expectations.map((expectation) => {
    const { text, line, metric, comparison, value, at, fromMs = 0 } = expectation;
    // `rto` in a plan is the application's downtime. Here it is not, so it is shown under another name.
    const title = metric === 'rto' ? text.replace(metric, messages.leaderless[language]) : text;
    if ((typeof at === 'number' ? at : fromMs) > (script.untilMs ?? never))
      return { text, title, got: messages.notPlayed[language], ok: false, line };
    const holds = (got: number) =>
      holdsFor[comparison].includes(Math.abs(got - value) < 1e-9 ? 0 : Math.sign(got - value));
    const values = valuesOf(ending, expectation, unavailable, written).sort((a, b) =>
      comparison.startsWith('>') ? a - b : b - a,
    );
    const worst = values.find((got) => !holds(got)) ?? values[0] ?? 0;
    const print =
      printers[metric] ??
      (metric === 'rto' || metric === 'downtime' || metric.endsWith('Ms') ? printDuration : percent);
    return {
      text,
      title,
      got: worst === never ? messages.never[language] : print(worst, language),
      ok: holds(worst),
      line,
    };
  });
}

/** What happened in place of the first expectation that is not met. `results`: one for each of the script. */
export function missedHeadline(
  { script, language }: Ending,
  results: readonly ExpectationResult[],
): Message | undefined {
  const at = results.findIndex(({ ok }) => !ok);
  const [result, expectation] = [results[at], script.expectations[at]];
  if (result === undefined || expectation === undefined) return undefined;
  const { got, title } = result;
  const { metric, text } = expectation;
  const template =
    got === messages.notPlayed[language]
      ? messages.early
      : (got === messages.never[language] ? omissions : happenings)[metric];
  if (template === undefined) return message(messages.unmet, { text: title, got });
  const wanted = template === messages.early ? title : text.replace(`${metric} `, '');
  return message(messages.missed, { happened: message(template, { got }), text: wanted });
}

export function unmetMessages(results: readonly ExpectationResult[]): Message[] {
  return results.flatMap(({ title, got, ok }) => (ok ? [] : [message(messages.unmet, { text: title, got })]));
}

/** All values that the expectation must hold for. A share without a time is judged at its peak. */
function valuesOf(
  { stage, probes, horizonMs }: Ending,
  expectation: ScriptExpectation,
  unavailable: readonly SharePoint[],
  written: WrittenResult | undefined,
): number[] {
  const { metric, percentile = 100, at, fromMs } = expectation;
  const repair = stage.ledger.outcome();
  if (metric === 'rto')
    return [
      gapMs(
        stage.gaps.all.filter((gap) => gap.fromMs >= (fromMs ?? 0)),
        percentile / 100,
      ),
    ];
  if (metric === 'downtime') return [clientOf(stage, fromMs).longestMs ?? never];
  if (metric === 'repair.bytes') return [repair.bytes];
  if (metric === 'repair.startsMs') return [repair.startsMs ?? never];
  if (metric === 'repair.endsMs') return [stage.ledger.missingShare > 0 ? never : (repair.endsMs ?? 0)];
  const { writes, series = [] } = written ?? {};
  if (metric === 'accepted') return [writes?.offeredBytes ? writes.acceptedBytes / writes.offeredBytes : 1];
  if (metric === 'writes.lowSpaceMs') return [writes?.lowSpaceMs ?? never];
  if (metric === 'writes.fullMs') return [writes?.fullMs ?? never];
  const points =
    metric === 'written' || metric === 'hottest' || metric === 'regions'
      ? series.map((point) => ({ tMs: point.tMs, share: point[metric] }))
      : metric === 'unavailable'
        ? unavailable
        : probes.of(expectation);
  if (at !== undefined) return [shareAt(points, at === 'end' ? horizonMs : at)];
  if (fromMs === undefined) return [points.reduce((peak, { share }) => Math.max(peak, share), 0)];
  return [
    shareAt(points, fromMs),
    ...points.filter(({ tMs }) => tMs > fromMs && tMs <= horizonMs).map(({ share }) => share),
  ];
}
