/** The answer of `survive` in a few sentences. */

import { groupBy } from '../../base/collections/maps';
import { type Language, type Message, message, type Template } from '../../base/messages/message';
import { joinList } from '../../base/messages/punctuation';
import type { FailureLevel } from '../../model/description/failures/levels';
import { levelName, partName } from '../../model/results/names';
import { overloadMessage, overloadOf } from '../../model/results/overload';
import { percent } from '../../model/results/percent';
import { recoveryOf, stopsService } from '../../model/results/state';
import type { JudgedClass } from './matrix';
import type { SurvivalModel } from './model';
import { unknownLocation } from './unknown-location';

/** A level with its failures, worst first, single domains before pairs. */
export interface JudgedLevel {
  readonly level: FailureLevel;
  readonly classes: readonly JudgedClass[];
}

const messages = {
  repairs: {
    en: 'Survives the loss of any one {levels} and repairs itself.',
    'zh-cn': '可承受任意 1 个 {levels} 故障，并能自动补齐副本。',
  },
  notTiflash: {
    en: 'Survives the loss of any one {levels} and repairs itself, except for TiFlash’s replicas.',
    'zh-cn': '可承受任意 1 个 {levels} 故障，并能自动补齐副本，但 TiFlash 副本除外。',
  },
  blocked: {
    en: 'Survives the loss of any one {levels}, but cannot repair itself.',
    'zh-cn': '可承受任意 1 个 {levels} 故障，但无法自动补齐副本。',
  },
  partly: {
    en: 'Survives the loss of any one {levels}, but cannot always repair itself.',
    'zh-cn': '可承受任意 1 个 {levels} 故障，但部分情况下无法自动补齐副本。',
  },
  together: {
    en: 'Survives the loss of any one {levels}, but the repair can put two copies on one machine.',
    'zh-cn': '可承受任意 1 个 {levels} 故障，但补齐后两个副本可能位于同一台机器。',
  },
  perhaps: {
    en: 'Survives the loss of any one {levels}. Whether it repairs itself is unknown.',
    'zh-cn': '可承受任意 1 个 {levels} 故障，能否自动补齐副本未知。',
  },
  unavailable: {
    en: 'Losing {failure} makes {share} of the Regions unavailable.',
    'zh-cn': '若 {failure} 故障，{share} 的 Region 不可用。',
  },
  upTo: {
    en: 'Losing {failure} makes up to {share} of the Regions unavailable.',
    'zh-cn': '若 {failure} 故障，至多 {share} 的 Region 不可用。',
  },
  pdLost: {
    en: 'Losing {failure} stops the service, because PD loses its majority.',
    'zh-cn': '若 {failure} 故障，PD 失去多数派，服务中断。',
  },
  tidbLost: {
    en: 'Losing {failure} stops the service, because no TiDB is left.',
    'zh-cn': '若 {failure} 故障，没有剩余的 TiDB，服务中断。',
  },
  overloaded: {
    en: 'Losing {failure} overloads the rest: {load}.',
    'zh-cn': '若 {failure} 故障，剩余节点过载：{load}。',
  },
  unknown: {
    en: 'Regions keep a quorum without {failure}. Whether PD and TiDB survive is not known: {why}.',
    'zh-cn': '若 {failure} 故障，Region 仍保有多数派。无法判断 PD 和 TiDB 能否继续服务：{why}。',
  },
  noStores: { en: 'The cluster has no TiKV store.', 'zh-cn': '集群中没有 TiKV store。' },
} satisfies Record<string, Template>;

/** Which single failures the cluster survives, and what the others do. If it survives all, what two failures do. */
export function verdictMessages(
  model: SurvivalModel,
  levels: readonly JudgedLevel[],
  language: Language,
): Message[] {
  if (model.where.stores.length === 0) return [message(messages.noStores)];
  const harmful = (level: JudgedLevel) => singles(level).find(({ judgement }) => !judgement.service.ok);
  // What survives a machine survives each of its stores.
  const coversStores = levels.some((one) => one.level.isMachine && harmful(one) === undefined);
  const shown = levels.filter(({ level }) => level.level !== 'store' || !coversStores);
  const survived = shown.filter((level) => harmful(level) === undefined);
  const good = [...groupBy(survived, repairTemplate)].map(([template, alike]) => {
    const words = alike.map(({ level }) => (level.ofPods === true ? 'Pod' : levelName(level.level)));
    return message(template, { levels: joinList(words, language, 'or') });
  });
  const harms = shown.flatMap((level) => harmful(level) ?? []).map((one) => harmOf(model, one, language));
  // Of each kind of harm, the smallest failure is the likeliest.
  const bad = [...new Map(harms.map((harm) => [harm.template, harm])).values()];
  const pair = bad.every(({ template }) => template === messages.unknown) ? worstPair(levels) : undefined;
  return [...good, ...bad, ...(pair === undefined ? [] : [harmOf(model, pair, language)])];
}

function singles({ classes }: JudgedLevel): JudgedClass[] {
  return classes.filter(({ example }) => example.length === 1);
}

/** By the worst that becomes of the missing copies. */
function repairTemplate(level: JudgedLevel): Template {
  const found = new Set(singles(level).map(({ judgement }) => recoveryOf(judgement)));
  found.delete('not-needed');
  if (found.has('missing')) return found.size === 1 ? messages.blocked : messages.partly;
  if (found.has('unknown')) return messages.perhaps;
  if (found.has('together')) return messages.together;
  const lacksTiflash = singles(level).some(
    ({ judgement }) => judgement.healing.tiflash?.outcome === 'blocked',
  );
  return lacksTiflash ? messages.notTiflash : messages.repairs;
}

function harmOf(
  { cluster, where, gone }: SurvivalModel,
  { judgement, example }: JudgedClass,
  language: Language,
): Message {
  const { unavailable, range, service } = judgement;
  const names = example.map(({ path }) => partName(path, { withLevel: true }));
  const failure = joinList(names, language);
  const isOpen = unavailable === 0 || example.some(({ perhaps }) => perhaps.stores.length > 0);
  if (range.high > 0 && isOpen)
    return message(messages.upTo, { failure, share: percent(range.high, language) });
  if (unavailable > 0)
    return message(messages.unavailable, { failure, share: percent(unavailable, language) });
  if (service.pd === 'lost') return message(messages.pdLost, { failure });
  if (stopsService(service)) return message(messages.tidbLost, { failure });
  const overload = overloadOf(judgement);
  if (overload !== undefined)
    return message(messages.overloaded, { failure, load: overloadMessage(overload, language) });
  const unplaced = (['pd', 'tidb'] as const).flatMap((kind) =>
    [gone, ...example].flatMap(({ perhaps }) => perhaps[kind].flatMap((at) => where[kind][at] ?? [])),
  );
  return message(messages.unknown, { failure, why: unknownLocation(cluster, unplaced, language) });
}

/** Of the finest level that has one, stores last: two small failures are likelier than two large ones. */
function worstPair(levels: readonly JudgedLevel[]): JudgedClass | undefined {
  const isStore = ({ level }: JudgedLevel) => Number(level.level === 'store');
  return levels
    .toReversed()
    .sort((a, b) => isStore(a) - isStore(b))
    .flatMap(({ classes }) => classes)
    .find(({ example, judgement }) => example.length === 2 && judgement.range.high > 0);
}
