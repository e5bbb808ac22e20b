/** Whether any one more domain of a level may fail now, for every class of data. */

import { type Language, type Message, message, render, type Template } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { uncheckedLoad } from '../../model/capacity/load-assumptions';
import type { FailureDomain } from '../../model/description/levels';
import { levelWord } from '../../model/results/names';
import { overloadMessage, overloadOf } from '../../model/results/overload';
import { percent } from '../../model/results/percent';
import type { Safety } from '../../model/results/safety';
import { stopsService } from '../../model/results/state';
import { Classes } from './classes';
import { type Damage, damageOf, toldApart } from './judge';
import type { SurvivalModel } from './model';
import type { SafetyQuestion } from './question';
import { nameOf } from './say';
import { untoldPlace } from './untold-place';

const said = {
  safe: { en: 'Safe: any one {level} may fail.', 'zh-cn': '安全：可承受任意 1 个 {level} 故障。' },
  unsafe: { en: 'Not safe: if {domain} fails, {why}.', 'zh-cn': '不安全：若 {domain} 故障，{why}。' },
  already: {
    en: 'Not safe: even if nothing else fails, {why}.',
    'zh-cn': '不安全：即使不再发生故障，{why}。',
  },
  unknown: {
    en: 'Not known whether any one {level} may fail: {why}.',
    'zh-cn': '无法确定能否承受任意 1 个 {level} 故障：{why}。',
  },
  down: { en: 'Already down: {names}.', 'zh-cn': '已故障：{names}。' },
  lost: { en: '{share} of Regions have no copy left', 'zh-cn': '{share} 的 Region 失去全部副本' },
  unavailable: { en: '{share} of Regions are unavailable', 'zh-cn': '{share} 的 Region 不可用' },
  pd: { en: 'PD has no majority', 'zh-cn': 'PD 失去多数派' },
  tidb: { en: 'no TiDB is left', 'zh-cn': '没有剩余的 TiDB' },
  upTo: {
    en: 'up to {share} of Regions can be unavailable, depending on where their copies are',
    'zh-cn': '至多 {share} 的 Region 可能不可用，取决于副本的位置',
  },
  ofClass: { en: '{why} (data under {names})', 'zh-cn': '{why}（{names} 下的数据）' },
  untold: {
    en: 'no file says which stores share a {level}',
    'zh-cn': '没有文件说明哪些 store 位于同一 {level}',
  },
  missing: { en: 'the files lack {missing}', 'zh-cn': '文件中缺少 {missing}' },
} satisfies Record<string, Template>;

/** Why a failure is not survived for certain. */
interface Trouble {
  readonly isCertain: boolean;
  readonly why: Message;
  /** The worst is told. */
  readonly weight: number;
  /** Paths of the domains that cause it; none where it is there already. */
  readonly paths: readonly string[];
}

/** `models`: the main one first. In steps of some milliseconds. */
export function* judgingSafety(
  models: readonly [SurvivalModel, ...SurvivalModel[]],
  question: SafetyQuestion,
  language: Language,
): Generator<void, Safety> {
  const troubles: Trouble[] = [];
  for (const model of models) troubles.push(...(yield* findingTroubles(model, question, language)));
  troubles.sort((a, b) => b.weight - a.weight);
  const certain = troubles.filter(({ isCertain }) => isCertain);
  const unsafe = new Set(certain.flatMap(({ paths }) => paths));
  const unknown = new Set(troubles.flatMap(({ paths }) => paths).filter((path) => !unsafe.has(path)));
  const [main] = models;
  const level = levelWord(question.level);
  const told = (answer: Safety['answer'], first: Message, ...notes: Message[]) => ({
    ...safetyOf(answer, [first, ...downMessage(main, question), ...notes], question, language),
    unsafe: [...unsafe],
    unknown: [...unknown],
  });
  const worst = certain.find(({ paths }) => paths.length === 0) ?? certain[0];
  if (worst !== undefined) {
    const [domain = ''] = worst.paths;
    return told('unsafe', message(domain === '' ? said.already : said.unsafe, { domain, why: worst.why }));
  }
  const why = gapIn(main, question) ?? troubles[0]?.why;
  if (why !== undefined) return told('unknown', message(said.unknown, { level, why }));
  return told('safe', message(said.safe, { level }), ...uncheckedLoad(main.cluster));
}

/** For a cluster whose failures are not worked out. */
export function unknownSafety(question: SafetyQuestion, why: string, language: Language): Safety {
  return safetyOf(
    'unknown',
    [message(said.unknown, { level: levelWord(question.level), why })],
    question,
    language,
  );
}

function safetyOf(
  answer: Safety['answer'],
  parts: readonly Message[],
  { level, down }: SafetyQuestion,
  language: Language,
): Safety {
  const sentence = parts.map((part) => render(part, language)).join(punctuation[language].sentence);
  return { answer, sentence, level, down: down.map(({ path }) => path), unsafe: [], unknown: [] };
}

function gapIn({ cluster, where }: SurvivalModel, { isUntold, level }: SafetyQuestion): Message | undefined {
  const missing = where.stores.length === 0 ? ['TiKV'] : cluster.missing;
  if (missing.length > 0) return message(said.missing, { missing: missing.join(', ') });
  return isUntold ? message(said.untold, { level: levelWord(level) }) : undefined;
}

/** What was given, and the stores that a dump shows as failed. */
function downMessage({ where, down }: SurvivalModel, question: SafetyQuestion): Message[] {
  const given = new Set(question.down.flatMap(({ nodes }) => nodes));
  const dumped = where.stores.filter((node, at) => down.has(at) && !given.has(node));
  const names = [...question.down.map(({ path }) => path), ...dumped.map(({ id }) => `store=${id}`)];
  return names.length === 0 ? [] : [message(said.down, { names: names.join(', ') })];
}

function* findingTroubles(
  model: SurvivalModel,
  { domains }: SafetyQuestion,
  language: Language,
): Generator<void, Trouble[]> {
  const count = toldApart(model);
  const classes = new Classes(true);
  for (const domain of domains) {
    const footing = model.equivalence.footing(domain);
    classes.put(`${footing.key} ${count?.([domain])}`, footing, undefined, 1);
    yield;
  }
  const found: Trouble[] = [];
  for (const { example, alike, members } of [{ example: [], alike: [[]], members: [] }, ...classes.all()]) {
    const damage = damageOf(model, example, alike);
    yield;
    if (damage.service.ok) continue;
    const harm = harmOf(model, example, damage, language);
    const { lost, unavailable } = damage.shares;
    found.push({
      isCertain: harm !== undefined,
      why: harm ?? doubtOf(model, example, damage, language),
      weight: lost + unavailable + Number(stopsService(damage.service)),
      paths: members.flat().map(({ path }) => path),
    });
  }
  return found;
}

/** What goes wrong wherever the nodes of unknown place are. */
function harmOf(
  model: SurvivalModel,
  failed: readonly FailureDomain[],
  damage: Damage,
  language: Language,
): Message | undefined {
  const { shares, range, service } = damage;
  const isUntold =
    model.labelsUnknown || [model.gone, ...failed].some(({ perhaps }) => perhaps.stores.length > 0);
  const unavailable = isUntold ? range.low : shares.unavailable;
  if (shares.lost > 0 && !isUntold) return ofRegions(model, said.lost, shares.lost, language);
  if (stopsService(service)) return message(service.pd === 'lost' ? said.pd : said.tidb);
  if (unavailable > 0) return ofRegions(model, said.unavailable, unavailable, language);
  const overload = overloadOf(damage);
  return overload && overloadMessage(overload, language);
}

function doubtOf(
  model: SurvivalModel,
  failed: readonly FailureDomain[],
  { range }: Damage,
  language: Language,
): Message {
  const { cluster, where, gone } = model;
  if (range.high > 0) return ofRegions(model, said.upTo, range.high, language);
  const names = (['pd', 'tidb', 'stores'] as const).flatMap((kind) =>
    [gone, ...failed].flatMap(({ perhaps }) => perhaps[kind].flatMap((at) => nameOf(where[kind][at]))),
  );
  return untoldPlace(cluster, [...new Set(names)], language);
}

function ofRegions({ data }: SurvivalModel, template: Template, share: number, language: Language): Message {
  const why = message(template, { share: percent(share, language) });
  return data.names.length === 0 ? why : message(said.ofClass, { why, names: data.names.join(', ') });
}
