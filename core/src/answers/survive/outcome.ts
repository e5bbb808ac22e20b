/** The conditions of `survive`'s verdict. */

import { spareMembers } from '../../base/facts/majority';
import { type Language, type Message, message, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { isMachineLevel } from '../../input/cluster/level-names';
import { type SurviveLevel, surviveLevel } from '../../input/cluster/survive-objective';
import { mayBeOverloaded, overfullDisks } from '../../model/capacity/serving-load';
import type { Description } from '../../model/description/describe';
import type { FailureLevel } from '../../model/description/failures/levels';
import { levelName, levelWord } from '../../model/results/names';
import type { AnswerOutcome } from '../../model/results/outcome';
import { overloadOf } from '../../model/results/overload';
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
  survives: { ...tr('Survives the loss of any one {level}'), short: tr('Survives any one {level}') },
  outage: { ...tr('Losing one {level} can stop the cluster'), short: tr('{level} loss stops service') },
  partial: {
    ...tr('Losing one {level} can take {share} of the data offline'),
    short: tr('{level} loss: {share} offline'),
  },
  loss: {
    ...tr('Losing one {level} can destroy {share} of the data'),
    short: tr('{level} loss destroys data'),
  },
  overload: { ...tr('Losing one {level} can overload {scope}'), short: tr('{level} loss overloads {scope}') },
  overfull: { ...tr('The data does not fit on the disks'), short: tr('The data does not fit') },
  unsafe: { ...tr('Does not survive the loss of one {level}'), short: tr('Cannot lose one {level}') },
  unknown: {
    ...tr('Cannot tell whether it survives the loss of one {level}'),
    short: tr('{level} loss: cannot tell'),
  },
  noAnswer: tr('Cannot tell what it survives'),
  aDomain: tr('Survives a {level}'),
  likely: { ...tr('Survives a {level}, if {condition}'), short: tr('{level} loss: likely survives') },
  both: tr('{pd} and {tidb}'),
  threePd: tr('the 3 PD are in 3 {level}s'),
  manyPd: tr('no {level} has more than {most} of the PD'),
  fewPd: tr('PD is in none of the stores’ {level}s'),
  noPd: {
    ...tr('The stores survive a {level}; the files list no PD'),
    short: tr('Stores survive a {level}'),
  },
  tidb: tr('TiDB is in 2 {level}s'),
  noRoom: {
    ...tr('Survives a {level}, but the disks have no room for the repair'),
    short: tr('Survives, no room to repair'),
  },
};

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
function outageHeadline(failure: FailureResult, level: string): Message {
  const state = failureState(failure);
  const template = state === 'loss' || state === 'partial' ? messages[state] : messages.outage;
  return message(template, { level, share: printShare(failure.lost || failure.unavailable) });
}

function quorumCheck(judged: Judged): Check {
  const { cluster, levels } = judged;
  const doubtOf = ({ name, own }: Level) =>
    placementDoubt(cluster, Math.max(0, ...(own?.domains ?? []).map(({ stores }) => stores.length)), name);
  const isOpen = (level: Level) =>
    labelsMayPreventOutage(cluster) && !judged.safety?.down.length && doubtOf(level) !== undefined;
  const harm = harmOf(
    judged,
    (failure, level) => failure.unavailable > 0 && !isOpen(level),
    (failure, level) => outageHeadline(failure, level),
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
  const { cluster, levels, safety } = judged;
  const harm = (harms: (failure: FailureResult) => boolean) =>
    harmOf(judged, harms, (failure, level) => outageHeadline(failure, level));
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
  return message(messages[template], { level, most: spareMembers(members) });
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
