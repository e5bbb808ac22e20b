/** The conditions of `survive`'s verdict. */

import { type Language, type Message, message, type Template } from '../../base/messages/message';
import { isMachineLevel } from '../../input/cluster/level-names';
import { type SurviveLevel, surviveLevel } from '../../input/cluster/survive-objective';
import { mayBeOverloaded, overfullDisks } from '../../model/capacity/serving-load';
import type { Description } from '../../model/description/describe';
import type { FailureLevel } from '../../model/description/failures/levels';
import { levelName, levelWord } from '../../model/results/names';
import type { AnswerOutcome } from '../../model/results/outcome';
import { overloadOf } from '../../model/results/overload';
import { percent } from '../../model/results/percent';
import type { FailureResult, SurviveResult } from '../../model/results/results';
import type { Safety } from '../../model/results/safety';
import { failureState, failureStates } from '../../model/results/state';
import { type Check, type Trouble, trouble, verdictOf } from '../../model/results/verdict';
import { scopeName } from '../../model/sizing/components';
import {
  loadAssumption,
  locationAssumption,
  pdAssumptions,
  quorumAssumptions,
  roomAssumptions,
  tidbAssumptions,
} from '../conditions/assumptions';
import { labelsMayPreventOutage, placementDoubt } from '../conditions/placement';
import { type TiflashFailure, tiflashChecks } from '../conditions/tiflash';
import type { SurvivalModel } from './model';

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
  aDomain: { en: 'Survives a {level}', 'zh-cn': '可承受 1 个 {level} 故障' },
  likely: {
    en: 'Survives a {level}, if {condition}',
    'zh-cn': '可承受 1 个 {level} 故障，前提是 {condition}',
    short: { en: '{level} loss: likely survives', 'zh-cn': '{level} 故障：大概率可承受' },
  },
  both: { en: '{pd} and {tidb}', 'zh-cn': '{pd}，且 {tidb}' },
  threePd: { en: 'the 3 PD are in 3 {level}s', 'zh-cn': '3 个 PD 分布在 3 个 {level}' },
  manyPd: { en: 'no {level} has more than {most} of the PD', 'zh-cn': '每个 {level} 的 PD 不超过 {most} 个' },
  fewPd: { en: 'PD is in none of the stores’ {level}s', 'zh-cn': 'PD 不在任何 store 所在的 {level}' },
  noPd: {
    en: 'The stores survive a {level}; the files list no PD',
    'zh-cn': 'store 可承受 1 个 {level} 故障；文件中没有 PD',
    short: { en: 'Stores survive a {level}', 'zh-cn': 'store 可承受 {level} 故障' },
  },
  tidb: { en: 'TiDB is in 2 {level}s', 'zh-cn': 'TiDB 至少分布在 2 个 {level}' },
  noRoom: {
    en: 'Survives a {level}, but the disks have no room for the repair',
    'zh-cn': '可承受 1 个 {level} 故障，但磁盘没有空间补齐副本',
    short: { en: 'Survives, no room to repair', 'zh-cn': '可承受，但无空间补副本' },
  },
} satisfies Record<string, Template>;

/** A level that the verdict covers, with the single failures of all classes of data. */
interface Level {
  readonly name: string;
  readonly failures: readonly FailureResult[];
  readonly own: FailureLevel | undefined;
}

/** What the conditions look at. */
interface Judged {
  readonly cluster: Description;
  /** Coarse to fine: that of the objective, and all finer ones. */
  readonly levels: readonly Level[];
  readonly safety: Safety | undefined;
  readonly objective: SurviveLevel | undefined;
  readonly language: Language;
}

/** The verdict on a cluster whose failures cannot be worked out. */
export function unknownOutcome(language: Language): AnswerOutcome {
  return verdictOf(
    [{ what: 'quorums', trouble: trouble('unknown', message(messages.noAnswer)) }],
    [],
    language,
  );
}

/** Judges the level of `--require` or of `objectives.survive`, or else the coarsest one, and all finer levels. */
export function surviveOutcome(
  model: SurvivalModel,
  { levels: all, classes = [], safety }: Pick<SurviveResult, 'levels' | 'classes' | 'safety'>,
  language: Language,
): AnswerOutcome {
  const { cluster } = model;
  const objective = safety ? surviveLevel(safety.level) : cluster.demand.subject.plan?.objectives.survive;
  const wanted = levelWord(objective?.value ?? '');
  const from = all.findIndex(
    ({ level }) =>
      levelWord(level).toLowerCase() === wanted.toLowerCase() ||
      (objective?.unit === 'machine' && isMachineLevel(level)),
  );
  const levels = all.slice(objective?.unit === 'process' ? -1 : Math.max(0, from)).map((own): Level => {
    const others = classes.flatMap(
      (data) => data.levels.find(({ level }) => level === own.level)?.failures ?? [],
    );
    return {
      name: own.ofPods ? 'Pod' : levelName(own.level),
      failures: [...own.failures, ...others].filter(({ domains }) => domains.length === 1),
      own: model.levels.find(({ level }) => level === own.level),
    };
  });
  const level = safety === undefined ? levels[0]?.name : wanted;
  if (level === undefined) return unknownOutcome(language);
  const judged = { cluster, levels, safety, objective, language };
  const checks = [
    quorumCheck(judged),
    ...serviceChecks(judged, model),
    ...tiflashChecks(cluster, tiflashFailures(judged, model)),
    loadCheck(judged, model, level),
    repairCheck(judged),
    ...objectiveChecks(judged, wanted, from >= 0),
  ];
  return verdictOf(checks, [message(messages.survives, { level })], language);
}

/** The worst failure that `harms`, on the finest level that has one: the smallest failure is the likeliest. */
function harmOf(
  { levels, safety, objective }: Judged,
  harms: (failure: FailureResult, level: Level) => boolean,
  headline: (failure: FailureResult, level: string) => Message,
): Trouble | undefined {
  const depth = levels.findLastIndex((level) => level.failures.some((failure) => harms(failure, level)));
  const level = levels[depth];
  if (level === undefined || safety?.answer === 'safe') return undefined;
  const rank = (failure: FailureResult) => failureStates.indexOf(failureState(failure));
  const worst = level.failures
    .filter((failure) => harms(failure, level))
    .reduce((a, b) => ((rank(b) - rank(a) || b.lost - a.lost || b.unavailable - a.unavailable) > 0 ? b : a));
  if (safety?.answer === 'unknown') return cannotTell(levelWord(safety.level));
  // A plan with `survive: none` accepts the harm.
  const status = objective?.unit === 'nothing' ? 'warning' : 'failed';
  return { status, headlines: [headline(worst, level.name)], weight: depth + 1 };
}

function cannotTell(level: string): Trouble {
  return trouble('unknown', message(messages.unknown, { level: levelName(level) }));
}

function likely(level: string, ...conditions: Message[]): Trouble {
  return trouble('unknown', ...conditions.map((condition) => message(messages.likely, { level, condition })));
}

/** The headline of a failure that stops the service or a part of it. */
function outageHeadline(failure: FailureResult, level: string, language: Language): Message {
  const state = failureState(failure);
  const template = state === 'loss' || state === 'partial' ? messages[state] : messages.outage;
  return message(template, { level, share: percent(failure.lost || failure.unavailable, language) });
}

function quorumCheck(judged: Judged): Check {
  const { cluster, levels, language } = judged;
  const doubtOf = ({ name, own }: Level) =>
    placementDoubt(cluster, Math.max(0, ...(own?.domains ?? []).map(({ stores }) => stores.length)), name);
  const isOpen = (level: Level) =>
    labelsMayPreventOutage(cluster) && !judged.safety?.down.length && doubtOf(level) !== undefined;
  const harm = harmOf(
    judged,
    (failure, level) => failure.unavailable > 0 && !isOpen(level),
    (failure, level) => outageHeadline(failure, level, language),
  );
  const [doubt] = levels.flatMap((level) => {
    const condition = doubtOf(level);
    if (condition !== undefined) return likely(level.name, condition);
    return level.failures.some(({ range }) => range.high > 0) ? cannotTell(level.name) : [];
  });
  const [unknownLabel] = judged.objective === undefined ? cluster.unknownLabels : [];
  const hasDomains = levels.some(({ own }) => own?.isMachine === false && own.level !== 'store');
  return {
    what: 'quorums',
    trouble:
      harm ??
      (unknownLabel === undefined ? undefined : cannotTell(unknownLabel)) ??
      (judged.safety?.answer === 'safe' ? undefined : doubt),
    rests: [...quorumAssumptions(cluster), ...(hasDomains ? [] : [locationAssumption(cluster)])],
  };
}

/** PD keeps its majority, and a TiDB server is left. */
function serviceChecks(judged: Judged, { where }: SurvivalModel): Check[] {
  const { cluster, levels, language, safety } = judged;
  const harm = (harms: (failure: FailureResult) => boolean) =>
    harmOf(judged, harms, (failure, level) => outageHeadline(failure, level, language));
  const open = (isOpen: (failure: FailureResult) => boolean) =>
    safety?.answer === 'safe' ? undefined : levels.find(({ failures }) => failures.some(isOpen))?.name;
  const pdLevel = open(({ service }) => service.pd === 'unknown');
  const tidbLevel = open(({ service }) => service.tidb === 0);
  const tidb = message(messages.tidb, { level: tidbLevel ?? '' });
  const pd = pdCondition(where.pd.length, pdLevel ?? '');
  const pdConditions = tidbLevel === undefined ? [pd] : [message(messages.both, { pd, tidb }), pd];
  const pdDoubt =
    pdLevel === undefined
      ? undefined
      : where.pd.length === 0
        ? trouble('unknown', message(messages.noPd, { level: pdLevel }))
        : likely(pdLevel, ...pdConditions);
  const location = (level: string | undefined) => (level === undefined ? [] : [locationAssumption(cluster)]);
  return [
    {
      what: 'pd',
      trouble: harm(({ service }) => service.pd === 'lost') ?? pdDoubt,
      rests: [...location(pdLevel), ...pdAssumptions(cluster)],
    },
    {
      what: 'tidb',
      trouble:
        harm(({ service }) => service.tidb + (service.tidbUnknown ?? 0) === 0) ??
        (tidbLevel === undefined
          ? undefined
          : where.tidb.length > 1
            ? likely(tidbLevel, tidb)
            : cannotTell(tidbLevel)),
      rests: [...location(tidbLevel), ...tidbAssumptions(cluster)],
    },
  ];
}

/** Where so many PD members must stand to keep a majority without any one domain. */
function pdCondition(members: number, level: string): Message {
  const template = members < 3 ? 'fewPd' : members === 3 ? 'threePd' : 'manyPd';
  return message(messages[template], { level, most: Math.floor((members - 1) / 2) });
}

function tiflashFailures({ levels }: Judged, { where: { tiflash }, gone }: SurvivalModel): TiflashFailure[] {
  const nodesAt = (indexes: readonly number[]) => indexes.flatMap((index) => tiflash[index] ?? []);
  const [coarsest] = levels;
  const level = coarsest?.name ?? '';
  const headlines = [message(messages.survives, { level }), message(messages.aDomain, { level })];
  return levels
    .flatMap(({ own }) => own?.domains ?? [])
    .filter((domain) => domain.tiflash.length + domain.perhaps.tiflash.length + gone.tiflash.length > 0)
    .map((domain) => ({
      nodes: tiflash,
      failed: nodesAt([...gone.tiflash, ...domain.tiflash]),
      perhaps: nodesAt(domain.perhaps.tiflash),
      headlines,
    }));
}

/** The nodes that are left carry the load, and the disks hold the data. */
function loadCheck(judged: Judged, { where, gone }: SurvivalModel, level: string): Check {
  const { cluster, levels, safety } = judged;
  const overload = harmOf(
    judged,
    (failure) => failureState(failure) === 'overload',
    (failure, name) =>
      message(messages.overload, { level: name, scope: scopeName(overloadOf(failure)?.scope ?? '') }),
  );
  // Nothing else explains the doubt, so nodes of unknown location may overload the rest.
  const isOpen = ({ service, range }: FailureResult) =>
    !service.ok && service.pd === 'quorum' && service.tidb > 0 && range.high === 0;
  const open = safety === undefined ? levels.find(({ failures }) => failures.some(isOpen))?.name : undefined;
  const doubt = open !== undefined || mayBeOverloaded(cluster) ? cannotTell(open ?? level) : undefined;
  const assumed = loadAssumption(cluster, (role) =>
    levels
      .flatMap(({ own }) => own?.domains ?? [])
      .map((domain) => where[role].length - new Set([...gone[role], ...domain[role]]).size),
  );
  return {
    what: 'load',
    trouble:
      overfullDisks(cluster).length > 0
        ? { ...trouble('failed', message(messages.overfull)), weight: Number.POSITIVE_INFINITY }
        : overload
          ? { ...overload, weight: 0 }
          : doubt,
    rests: [...assumed, ...(doubt ? [{ sources: ['hardware'] }] : [])],
  };
}

/**
 * The disks have room for the copies of a lost machine. Copies that wait for their zone, or for a fourth machine, break no
 * condition: such a layout is ordinary, and the table of failures shows it.
 */
function repairCheck({ cluster, levels }: Judged): Check {
  const isFull = ({ healing }: FailureResult) => (healing.lacking ?? 0) > 0;
  const full = levels.find(({ own, failures }) => own?.isMachine && failures.some(isFull));
  return {
    what: 'repair',
    trouble: full && trouble('warning', message(messages.noRoom, { level: full.name })),
    rests: roomAssumptions(cluster),
  };
}

/** The level that `--require` or the plan asks for. The other conditions give the reason where it is missed. */
function objectiveChecks({ cluster, safety, objective }: Judged, level: string, hasLevel: boolean): Check[] {
  if (objective === undefined || objective.unit === 'nothing') return [];
  const isOpen =
    safety === undefined ? !hasLevel && objective.unit !== 'process' : safety.answer === 'unknown';
  const open = isOpen ? { ...cannotTell(level), weight: hasLevel ? -1 : 1 } : undefined;
  const missed = safety?.answer === 'unsafe' && trouble('failed', message(messages.unsafe, { level }));
  const what = safety === undefined ? 'level' : 'require';
  return [{ what, trouble: missed || open, rests: isOpen ? [locationAssumption(cluster)] : [] }];
}
