/** The headline of `survive`. */

import { type Arguments, type Language, message, type Template } from '../../base/messages/message';
import { isMachineLevel } from '../../input/cluster/level-names';
import { surviveLevel } from '../../input/cluster/survive-objective';
import { mayBeOverloaded, overfullDisks } from '../../model/capacity/serving-load';
import type { Description } from '../../model/description/describe';
import { levelSummary } from '../../model/results/level-summary';
import { levelName, levelWord } from '../../model/results/names';
import { type AnswerOutcome, type OutcomeStatus, outcomeOf } from '../../model/results/outcome';
import { overloadOf } from '../../model/results/overload';
import { percent } from '../../model/results/percent';
import type { SurviveResult } from '../../model/results/results';
import { scopeName } from '../../model/sizing/components';

const messages = {
  survives: {
    en: 'Survives the loss of any one {level}',
    'zh-cn': '可承受任意 1 个 {level} 故障',
    short: { en: 'Survives any one {level}', 'zh-cn': '可承受任一 {level} 故障' },
  },
  outage: {
    en: 'Losing one {level} can stop the cluster',
    'zh-cn': '1 个 {level} 故障即可导致集群不可用',
    short: { en: '{level} loss stops service', 'zh-cn': '{level} 故障会中断服务' },
  },
  partial: {
    en: 'Losing one {level} can take {share} of the data offline',
    'zh-cn': '1 个 {level} 故障即可导致 {share} 的数据不可用',
    short: { en: '{level} loss: {share} offline', 'zh-cn': '{level} 故障：{share} 不可用' },
  },
  loss: {
    en: 'Losing one {level} can destroy {share} of the data',
    'zh-cn': '1 个 {level} 故障即可导致 {share} 的数据丢失',
    short: { en: '{level} loss destroys data', 'zh-cn': '{level} 故障会丢失数据' },
  },
  overload: {
    en: 'Losing one {level} can overload {scope}',
    'zh-cn': '1 个 {level} 故障即可导致 {scope} 过载',
    short: { en: '{level} loss overloads {scope}', 'zh-cn': '{level} 故障致 {scope} 过载' },
  },
  overfull: {
    en: 'The data does not fit on the disks',
    'zh-cn': '磁盘容纳不下数据',
    short: { en: 'The data does not fit', 'zh-cn': '磁盘容纳不下数据' },
  },
  unsafe: {
    en: 'Does not survive the loss of one {level}',
    'zh-cn': '无法承受 1 个 {level} 故障',
    short: { en: 'Cannot lose one {level}', 'zh-cn': '无法承受 {level} 故障' },
  },
  unknown: {
    en: 'Cannot tell whether it survives the loss of one {level}',
    'zh-cn': '无法判断能否承受 1 个 {level} 故障',
    short: { en: '{level} loss: cannot tell', 'zh-cn': '{level} 故障：无法判断' },
  },
  noAnswer: { en: 'Cannot tell what it survives', 'zh-cn': '无法判断可承受哪些故障' },
} satisfies Record<string, Template>;

/** For the level that was asked about, else that of the plan, else for all. The smallest harmful failure is the likeliest. */
export function surviveOutcome(
  cluster: Description,
  { levels, classes = [], safety }: Pick<SurviveResult, 'levels' | 'classes' | 'safety'>,
  language: Language,
): AnswerOutcome {
  const answer = (status: OutcomeStatus, template: Template, args: Arguments = {}) =>
    outcomeOf(status, language, message(template, args));
  if (overfullDisks(cluster).length > 0) return answer('failed', messages.overfull);
  const objective = safety ? surviveLevel(safety.level) : cluster.demand.subject.plan?.objectives.survive;
  const wanted = levelWord(objective?.value ?? '');
  const from = levels.findIndex(
    ({ level }) =>
      levelWord(level).toLowerCase() === wanted.toLowerCase() ||
      (objective?.unit === 'machine' && isMachineLevel(level)),
  );
  const judged = levels.slice(objective?.unit === 'process' ? -1 : Math.max(0, from)).map((own) => {
    const others = classes.flatMap(
      (data) => data.levels.find(({ level }) => level === own.level)?.failures ?? [],
    );
    const failures = [...own.failures, ...others].filter(({ domains }) => domains.length === 1);
    return {
      level: own.ofPods ? 'Pod' : levelName(own.level),
      failures,
      worst: levelSummary({ ...own, failures }).one,
    };
  });
  const harmful =
    judged.findLast(({ worst }) => worst && worst.bad > worst.overloads) ??
    judged.findLast(({ worst }) => worst?.bad);
  if (harmful?.worst !== undefined && (safety?.answer ?? 'unsafe') === 'unsafe') {
    const { state, example } = harmful.worst;
    const template =
      state === 'loss' || state === 'outage' || state === 'partial' ? messages[state] : messages.overload;
    return answer('failed', template, {
      level: harmful.level,
      share: percent(example.lost || example.unavailable, language),
      scope: scopeName(overloadOf(example)?.scope ?? ''),
    });
  }
  if (safety?.answer === 'unsafe') return answer('failed', messages.unsafe, { level: wanted });
  const level = safety === undefined ? judged[0]?.level : wanted;
  if (level === undefined) return answer('unknown', messages.noAnswer);
  const missing =
    from < 0 && (objective?.unit === 'machine' || objective?.unit === 'domain') ? wanted : undefined;
  const unknown = wanted === '' ? cluster.unknownLabels[0] : undefined;
  const open =
    safety === undefined
      ? (missing ??
        unknown ??
        judged.find(({ failures }) => failures.some(({ service }) => !service.ok))?.level)
      : undefined;
  const isOpen = open !== undefined || safety?.answer === 'unknown' || mayBeOverloaded(cluster);
  return isOpen
    ? answer('unknown', messages.unknown, { level: levelName(open ?? level) })
    : answer('ok', messages.survives, { level });
}
