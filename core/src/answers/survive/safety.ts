/** Whether any one more domain of a level may fail now, for every class of data. */

import {
  type Language,
  localized,
  type Message,
  message,
  render,
  type Template,
  tr,
} from '../../base/messages/message';
import { joinList, joinSentences } from '../../base/messages/punctuation';
import { printShare } from '../../base/units/print';
import { processDomain } from '../../input/cluster/location';
import { uncheckedLoad } from '../../model/capacity/load-assumptions';
import { absentNodes } from '../../model/description/absent-nodes';
import type { FailureDomain } from '../../model/description/failures/levels';
import { levelWord, partName } from '../../model/results/names';
import { overloadMessage, overloadOf } from '../../model/results/overload';
import type { Safety } from '../../model/results/safety';
import { stopsService } from '../../model/results/state';
import { labelsMayPreventOutage, placementDoubt } from '../conditions/placement';
import { Classes } from './classes';
import { type Damage, damageOf, failureKeyOf } from './judge';
import type { SurvivalModel } from './model';
import type { SafetyQuestion } from './question';
import { unknownLocation } from './unknown-location';

const messages = {
  safe: tr('Safe: the cluster survives the loss of any one {level}.'),
  unsafe: tr('Not safe: if {domain} fails, {why}.'),
  already: tr('Not safe: even if nothing else fails, {why}.'),
  unknown: tr('It is not known whether the cluster survives the loss of one {level}: {why}.'),
  down: tr('Already down: {names}.'),
  lost: tr('{share} of the Regions have no copy left'),
  unavailable: tr('{share} of the Regions are unavailable'),
  pd: tr('PD has no majority'),
  tidb: tr('no TiDB is left'),
  upTo: tr('up to {share} of the Regions can be unavailable, depending on where their copies are'),
  ofClass: tr('{why} (data under {names})'),
  onlyIf: tr('it does if {condition}'),
  unknownLevel: tr('the {level} of the stores is unknown'),
  missing: tr('the files lack {missing}'),
};

/** Why a failure is not survived for certain. */
interface Trouble {
  readonly isCertain: boolean;
  readonly why: Message;
  readonly kind: 'quorum' | 'service' | 'overload';
  /** The worst is told. */
  readonly weight: number;
  /** Paths of the domains that cause it; none where it is there already. */
  readonly paths: readonly string[];
}

/** The answer to a question of safety, before it is put into a language. */
export interface SafetyJudgement extends Pick<Safety, 'answer' | 'unsafe' | 'unknown'> {
  /** Why it is not safe, or not known. */
  readonly why?: Message;
  /** The worst first. */
  readonly troubles: readonly Trouble[];
  /** The files do not say enough to try every failure. */
  readonly isPartial: boolean;
  /** One domain of each kind. */
  readonly examples: readonly string[];
  readonly notes: readonly Message[];
}

/** `models`: the main one first. In steps of some milliseconds. */
export function* judgingSafety(
  models: readonly [SurvivalModel, ...SurvivalModel[]],
  question: SafetyQuestion,
): Generator<void, SafetyJudgement> {
  const troubles: Trouble[] = [];
  const examples = new Set<string>();
  for (const model of models) troubles.push(...(yield* findingTroubles(model, question, examples)));
  const rank = ({ isCertain, paths }: Trouble) => (isCertain ? 1 + Number(paths.length === 0) : 0);
  troubles.sort((a, b) => rank(b) - rank(a) || b.weight - a.weight);
  const unsafe = new Set(troubles.flatMap(({ isCertain, paths }) => (isCertain ? paths : [])));
  const unknown = new Set(troubles.flatMap(({ paths }) => paths).filter((path) => !unsafe.has(path)));
  const [[main], [worst]] = [models, troubles];
  const gap = gapIn(main, question);
  const notes = downMessage(main, question);
  const found = {
    troubles,
    notes,
    isPartial: gap !== undefined,
    examples: [...examples],
    unsafe: [...unsafe],
    unknown: [...unknown],
  };
  if (worst?.isCertain) return { ...found, answer: 'unsafe', why: worst.why };
  const why = gap ?? worst?.why;
  if (why !== undefined) return { ...found, answer: 'unknown', why };
  return { ...found, answer: 'safe', notes: [...notes, ...uncheckedLoad(main.cluster)] };
}

/** For a cluster whose failures are not worked out. */
export function unknownSafety(why: Message): SafetyJudgement {
  return {
    answer: 'unknown',
    why,
    troubles: [],
    isPartial: true,
    examples: [],
    notes: [],
    unsafe: [],
    unknown: [],
  };
}

/** The judgement as the JSON of `survive`. */
export function safetyOf(
  { answer, why, troubles, notes, unsafe, unknown }: SafetyJudgement,
  { level, down }: SafetyQuestion,
  language: Language,
): Safety {
  const domain = partName(troubles[0]?.paths[0] ?? '');
  const template = answer === 'unsafe' && domain === '' ? messages.already : messages[answer];
  const parts = [message(template, { level: levelWord(level), domain, why: why ?? '' }), ...notes];
  const sentence = joinSentences(parts, language);
  return { answer, sentence, level, down: down.map(({ path }) => path), unsafe, unknown };
}

function gapIn(
  { cluster, where }: SurvivalModel,
  { isUnknown, level, domains }: SafetyQuestion,
): Message | undefined {
  const missing = where.stores.length === 0 ? ['TiKV'] : cluster.missing;
  if (missing.length > 0)
    return message(messages.missing, { missing: localized((language) => joinList(missing, language)) });
  if (isUnknown) return message(messages.unknownLevel, { level: levelWord(level) });
  const largest = Math.max(0, ...domains.map(({ stores }) => stores.length));
  const condition = placementDoubt(cluster, largest, levelWord(level));
  return condition && message(messages.onlyIf, { condition });
}

/** What was given, and the nodes that the files show as down. */
function downMessage({ cluster }: SurvivalModel, question: SafetyQuestion): Message[] {
  const given = new Set(question.down.flatMap(({ nodes }) => nodes));
  const dumped = [...absentNodes(cluster).silent].filter((node) => !given.has(node));
  const names = [
    ...question.down.map(({ path }) => partName(path)),
    ...dumped.map(({ role, id, name }) => partName(processDomain(role, id, name))),
  ];
  return names.length === 0
    ? []
    : [message(messages.down, { names: localized((language) => joinList(names, language)) })];
}

function* findingTroubles(
  model: SurvivalModel,
  { domains }: SafetyQuestion,
  examples: Set<string>,
): Generator<void, Trouble[]> {
  const count = failureKeyOf(model);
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
    for (const { path } of example) examples.add(path);
    if (damage.service.ok) continue;
    const harm = (language: Language) => harmOf(model, example, damage, language);
    const { lost, unavailable } = damage.shares;
    found.push({
      isCertain: harm('en') !== undefined,
      why: localized((language) =>
        render(harm(language) ?? doubtOf(model, example, damage, language), language),
      ),
      kind:
        damage.range.high > 0
          ? 'quorum'
          : !stopsService(damage.service) && overloadOf(damage)
            ? 'overload'
            : 'service',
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
  const mayBePrevented = labelsMayPreventOutage(model.cluster) && model.down.size === 0;
  const isUnknown =
    model.labelsUnknown ||
    mayBePrevented ||
    [model.gone, ...failed].some(({ perhaps }) => perhaps.stores.length > 0);
  const unavailable = mayBePrevented ? 0 : isUnknown ? range.low : shares.unavailable;
  if (shares.lost > 0 && !isUnknown) return ofRegions(model, messages.lost, shares.lost, language);
  if (stopsService(service)) return message(service.pd === 'lost' ? messages.pd : messages.tidb);
  if (unavailable > 0) return ofRegions(model, messages.unavailable, unavailable, language);
  const overload = overloadOf(damage);
  return overload && overloadMessage(overload);
}

function doubtOf(
  model: SurvivalModel,
  failed: readonly FailureDomain[],
  { range }: Damage,
  language: Language,
): Message {
  const { cluster, where, gone } = model;
  if (range.high > 0) return ofRegions(model, messages.upTo, range.high, language);
  const nodes = (['pd', 'tidb', 'stores'] as const).flatMap((kind) =>
    [gone, ...failed].flatMap(({ perhaps }) => perhaps[kind].flatMap((at) => where[kind][at] ?? [])),
  );
  return unknownLocation(cluster, nodes, language);
}

function ofRegions({ data }: SurvivalModel, template: Template, share: number, language: Language): Message {
  const why = message(template, { share: printShare(share) });
  return data.names.length === 0
    ? why
    : message(messages.ofClass, { why, names: joinList(data.names, language) });
}
