/** What a cluster survives, short enough to stand above a line: the best that is sure, and the likeliest trouble. */

import { type Language, message, render, type Template } from '../../base/messages/message';
import { type LevelSummary, levelSummary } from './level-summary';
import { levelWord, shortName } from './names';
import { overloadMessage, overloadOf } from './overload';
import { percent } from './percent';
import type { SurviveResult } from './results';
import { failureStates } from './state';

const said = {
  survives: { en: '✓ any one {level} may fail', 'zh-cn': '✓ 可承受任意 1 个 {level} 故障' },
  stops: { en: '✕ any one {level} stops everything', 'zh-cn': '✕ 任意 1 个 {level} 故障即全部中断' },
  stopsAny: {
    en: '✕ any of {count} {level}s stops everything',
    'zh-cn': '✕ {count} 个 {level} 中任意 1 个故障即全部中断',
  },
  stopsOne: { en: '✕ {domain} stops everything', 'zh-cn': '✕ {domain} 故障即全部中断' },
  takes: {
    en: '✕ any one {level} takes {share} of the data offline',
    'zh-cn': '✕ 任意 1 个 {level} 故障使 {share} 的数据不可用',
  },
  takesAny: {
    en: '✕ any of {count} {level}s takes {share} of the data offline',
    'zh-cn': '✕ {count} 个 {level} 中任意 1 个故障使 {share} 的数据不可用',
  },
  takesOne: {
    en: '✕ {domain} takes {share} of the data offline',
    'zh-cn': '✕ {domain} 故障使 {share} 的数据不可用',
  },
  loses: {
    en: '✕ any one {level} loses {share} of the data',
    'zh-cn': '✕ 任意 1 个 {level} 故障丢失 {share} 的数据',
  },
  losesAny: {
    en: '✕ any of {count} {level}s loses {share} of the data',
    'zh-cn': '✕ {count} 个 {level} 中任意 1 个故障丢失 {share} 的数据',
  },
  losesOne: { en: '✕ {domain} loses {share} of the data', 'zh-cn': '✕ {domain} 故障丢失 {share} 的数据' },
  overloads: {
    en: '✕ any one {level} overloads the rest: {load}',
    'zh-cn': '✕ 任意 1 个 {level} 故障即过载：{load}',
  },
  overloadsAny: {
    en: '✕ any of {count} {level}s overloads the rest: {load}',
    'zh-cn': '✕ {count} 个 {level} 中任意 1 个故障即过载：{load}',
  },
  overloadsOne: { en: '✕ {domain} overloads the rest: {load}', 'zh-cn': '✕ {domain} 故障即过载：{load}' },
  unknown: { en: '? whether a {level} may fail is not known', 'zh-cn': '? 能否承受 {level} 故障未知' },
} satisfies Record<string, Template>;

/** Empty where the cluster has no stores. */
export function headline({ levels }: SurviveResult, language: Language): string {
  const singles = levels.map(levelSummary).filter(({ one }) => one !== undefined);
  const rank = ({ one }: LevelSummary) => failureStates.indexOf(one?.state ?? 'serves');
  const safe = singles.find((level) => rank(level) < failureStates.indexOf('unknown'));
  // Of small and large domains that must not fail, the small ones fail more often.
  const bad =
    singles.findLast((level) => rank(level) > failureStates.indexOf('overload')) ??
    singles.findLast(({ one }) => one?.state === 'overload');
  const open = singles.find(({ one }) => one?.state === 'unknown');
  const say = (template: Template, args: Record<string, string | number>) =>
    render(message(template, args), language);
  const parts = [
    ...(safe === undefined ? [] : [say(said.survives, { level: wordOf(safe) })]),
    ...(bad === undefined ? [] : [say(...troubleOf(bad, language))]),
    ...(bad !== undefined || open === undefined ? [] : [say(said.unknown, { level: wordOf(open) })]),
  ];
  return parts.join(' · ');
}

/** One domain by its name, some of a level by their number. */
function troubleOf(summary: LevelSummary, language: Language): [Template, Record<string, string | number>] {
  const { one, count: ofLevel } = summary;
  if (one === undefined) throw new Error('a level without failures is in no trouble');
  const { example, state, overloads } = one;
  const bad = state === 'overload' ? overloads : one.bad - overloads;
  const choose = (all: Template, some: Template, single: Template) =>
    bad === 1 ? single : bad < ofLevel ? some : all;
  const args = { level: wordOf(summary), domain: shortName(example.domains[0] ?? ''), count: bad };
  if (state === 'loss') {
    return [
      choose(said.loses, said.losesAny, said.losesOne),
      { ...args, share: percent(example.lost, language) },
    ];
  }
  if (state === 'outage') return [choose(said.stops, said.stopsAny, said.stopsOne), args];
  const overload = overloadOf(example);
  if (state === 'overload' && overload !== undefined) {
    const load = render(overloadMessage(overload, language), language);
    return [choose(said.overloads, said.overloadsAny, said.overloadsOne), { ...args, load }];
  }
  const share = percent(example.unavailable, language);
  return [choose(said.takes, said.takesAny, said.takesOne), { ...args, share }];
}

function wordOf({ level, ofPods }: LevelSummary): string {
  return ofPods === true ? 'Pod' : levelWord(level);
}
