/** Decides whether a cluster meets the objectives of its plan. Every command, lens and finding uses this module. */

import { message, type Template, tr } from '../../base/messages/message';
import { type JudgedObjective, judgedObjectives } from '../../input/formats/plan/plan';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { atLowEnd, guessedLoadIn } from '../../model/capacity/guesses';
import { judgeCapacity } from '../../model/capacity/judge';
import type { Description } from '../../model/description/describe';
import { levelWord } from '../../model/results/names';
import { trouble } from '../../model/results/verdict';
import { guessedTrouble, guessOf } from '../conditions/guesses';
import { type JudgingDepth, survivalWanted } from '../judge/losses';
import { safetyQuestion } from '../survive/question';
import { answeringSafetyWithReasons } from '../survive/survive';
import { isOverload, judgeReserve, judgeShortfalls } from './capacity';
import { judgeRecoveryBound, judgeSurvival, judgeWrites, judgingRecovery } from './failures';
import type { ObjectiveJudgement } from './judgement';
import { judgeLatency } from './latency';
import { judgeRestore } from './restore';

export interface JudgeOptions {
  /**
   * The objectives to judge; by default those in the plan. `survive` and `headroom` can be judged even if the plan
   * does not state them; `survive` then means the loss of one machine.
   */
  readonly only?: readonly JudgedObjective[];
  /**
   * How thoroughly to judge. An objective that needs more depth is left out of the answer. From quick to slow:
   * - `capacity` examines no individual failure.
   * - `formulas` computes the effect of each loss.
   * - `sample` also tries each loss on sampled Regions.
   * - `simulation`, the default, also simulates the recovery.
   */
  readonly depth?: 'capacity' | JudgingDepth | 'simulation';
}

export interface NamedObjectiveJudgement extends ObjectiveJudgement {
  readonly objective: JudgedObjective;
}

const messages = {
  noLevel: tr('The {level} of each store is unknown'),
  nothing: tr('No failure has to be survived'),
};

/** Judges the objectives under the load of `month` (0 is today). Recovery time and latency always use today's load. */
export function* judgingObjectives(
  described: Description,
  month: number,
  options: JudgeOptions = {},
): Generator<unknown, NamedObjectiveJudgement[]> {
  const judgements = yield* judgingAtMiddle(described, month, options);
  const loadBehind = ({ status, cause, shortfall }: ObjectiveJudgement) =>
    status === 'missed' && cause === 'capacity'
      ? guessedLoadIn(described, shortfall?.resource ?? 'cpu', shortfall?.component ?? 'tidb')
      : undefined;
  const only = judgements.filter(loadBehind).map(({ objective }) => objective);
  if (only.length === 0) return judgements;
  const atLow = yield* judgingAtMiddle(atLowEnd(described), month, { ...options, only });
  return judgements.map((judgement) => {
    const load = loadBehind(judgement);
    const proved = atLow.find(({ objective }) => objective === judgement.objective);
    if (load === undefined || proved?.status === 'missed') return judgement;
    const miss = trouble('failed', judgement.message);
    return { ...judgement, unproved: guessedTrouble(described, guessOf(described, load), miss) };
  });
}

function* judgingAtMiddle(
  described: Description,
  month: number,
  { only, depth = 'simulation' }: JudgeOptions,
): Generator<unknown, NamedObjectiveJudgement[]> {
  const planObjectives = described.demand.subject.plan?.objectives;
  const objectiveNames = only ?? judgedObjectives.filter((name) => planObjectives?.[name] !== undefined);
  if (objectiveNames.length === 0) return [];
  const fleet = placedFleetOf(described);
  const capacity = judgeCapacity(fleet, described.demand, { month, end: 'mid' });
  const judgements = yield* judgingFailures(described, objectiveNames, depth);
  const overload = judgeShortfalls(described, capacity.shortfalls.filter(isOverload), month);
  const { status, cause = 'capacity' } = judgements.survive ?? {};
  // A definite overload replaces the judgement of `survive`, unless that judgement has a cause other than capacity. A
  // merely possible overload replaces it only if the objective is otherwise met.
  const doesOverloadDecide =
    overload?.status === 'missed'
      ? cause === 'capacity'
      : overload !== undefined && (status ?? 'met') === 'met';
  if (doesOverloadDecide) judgements.survive = overload;
  judgements.headroom = judgeReserve(described, capacity, month);
  if (objectiveNames.includes('p99')) judgements.p99 = judgeLatency(described);
  if (objectiveNames.includes('restore')) judgements.restore = judgeRestore(described, month);
  return objectiveNames.flatMap((objective) => {
    const judgement = judgements[objective];
    return judgement === undefined ? [] : [{ objective, ...judgement }];
  });
}

type Judgements = Partial<Record<JudgedObjective, ObjectiveJudgement | undefined>>;

/** Judges the objectives about failures: `survive`, `rpo` and `rto`. */
function* judgingFailures(
  described: Description,
  objectiveNames: readonly JudgedObjective[],
  depth: JudgeOptions['depth'],
): Generator<unknown, Judgements> {
  const { rto } = described.demand.subject.plan?.objectives ?? {};
  const rtoMs = depth === 'simulation' && objectiveNames.includes('rto') ? rto?.value.mid : undefined;
  if (!objectiveNames.includes('survive') && !objectiveNames.includes('rpo') && rtoMs === undefined)
    return {};
  const sameForAll = (judgement: ObjectiveJudgement) => ({
    survive: judgement,
    rpo: judgement,
    rto: judgement,
  });
  const { value: level, unit } = survivalWanted(described);
  if (unit === 'nothing') return sameForAll({ status: 'met', message: message(messages.nothing) });
  const question = safetyQuestion(described, { require: level });
  // If Raft's timeouts alone exceed `rto`, the objective is missed, and no simulation is needed to show that.
  const rtoMissByTimeouts = rto && judgeRecoveryBound(described, rto.value.mid);
  if (depth === 'capacity') return { rto: rtoMissByTimeouts };
  if (!question.ok)
    return sameForAll({
      status: 'unknown',
      missing: 'places',
      message: message(messages.noLevel, { level }),
    });
  const safety = yield* answeringSafetyWithReasons(
    described,
    question.result,
    depth === 'formulas' ? depth : 'sample',
  );
  const levelName = levelWord(level);
  return {
    survive: judgeSurvival(safety, levelName),
    rpo: judgeWrites(safety, levelName),
    rto:
      rtoMs === undefined ? rtoMissByTimeouts : yield* judgingRecovery(described, safety, levelName, rtoMs),
  };
}

/** The plain name of each objective, as in “Misses the latency goal”. */
export const goalNames: Readonly<Record<NamedObjectiveJudgement['objective'], Template>> = {
  survive: tr('the survival goal'),
  rpo: tr('the data loss goal'),
  rto: tr('the downtime goal'),
  p99: tr('the latency goal'),
  restore: tr('the restore goal'),
  headroom: tr('the headroom goal'),
};
