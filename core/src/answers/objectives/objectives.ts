/** Decides whether a cluster meets the objectives of its plan. Every command, lens and finding uses this module. */

import { message, tr } from '../../base/messages/message';
import { type JudgedObjective, judgedObjectives } from '../../input/formats/plan/plan';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { judgeCapacity } from '../../model/capacity/judge';
import type { Description } from '../../model/description/describe';
import { levelWord } from '../../model/results/names';
import { type Depth, survivalWanted } from '../judge/losses';
import { safetyQuestion } from '../survive/question';
import { examiningSafety } from '../survive/survive';
import { isOverload, judgeReserve, judgeShortfalls } from './capacity';
import { judgeRecoveryBound, judgeSurvival, judgeWrites, judgingRecovery } from './failures';
import type { Judgement } from './judgement';
import { judgeLatency } from './latency';
import { judgeRestore } from './restore';

export interface JudgeOptions {
  /** The objectives to judge; by default those in the plan. `survive` (one machine) and `headroom` work for any plan. */
  readonly only?: readonly JudgedObjective[];
  /**
   * How much work to do. The default is `simulation`. `capacity` judges no individual failure. `formulas` and
   * `sample` are the depths at which losses are judged. An objective that needs more work is left out of the answer.
   */
  readonly depth?: 'capacity' | Depth | 'simulation';
}

export interface ObjectiveJudgement extends Judgement {
  readonly objective: JudgedObjective;
}

const messages = {
  noLevel: tr('The {level} of each store is unknown'),
  nothing: tr('No failure has to be survived'),
};

/** Judges the objectives under the load of `month` (0 is today). Recovery time and latency always use today's load. */
export function* judgingObjectives(
  cluster: Description,
  month: number,
  { only, depth = 'simulation' }: JudgeOptions = {},
): Generator<unknown, ObjectiveJudgement[]> {
  const stated = cluster.demand.subject.plan?.objectives;
  const asked = only ?? judgedObjectives.filter((name) => stated?.[name] !== undefined);
  if (asked.length === 0) return [];
  const fleet = placedFleetOf(cluster);
  const capacity = judgeCapacity(fleet, cluster.demand, { month, end: 'mid' });
  const found = yield* judgingFailures(cluster, asked, depth);
  const overload = judgeShortfalls(cluster, capacity.shortfalls.filter(isOverload), month);
  const { status, cause = 'capacity' } = found.survive ?? {};
  if (
    overload?.status === 'missed'
      ? cause === 'capacity'
      : overload !== undefined && (status ?? 'met') === 'met'
  )
    found.survive = overload;
  found.headroom = judgeReserve(cluster, capacity, month);
  if (asked.includes('p99')) found.p99 = judgeLatency(cluster);
  if (asked.includes('restore')) found.restore = judgeRestore(cluster, month);
  return asked.flatMap((objective) => {
    const judgement = found[objective];
    return judgement === undefined ? [] : [{ objective, ...judgement }];
  });
}

type Judgements = Partial<Record<JudgedObjective, Judgement | undefined>>;

function* judgingFailures(
  cluster: Description,
  asked: readonly JudgedObjective[],
  depth: JudgeOptions['depth'],
): Generator<unknown, Judgements> {
  const { rto } = cluster.demand.subject.plan?.objectives ?? {};
  const rtoMs = depth === 'simulation' && asked.includes('rto') ? rto?.value.mid : undefined;
  if (!asked.includes('survive') && !asked.includes('rpo') && rtoMs === undefined) return {};
  const all = (judgement: Judgement) => ({ survive: judgement, rpo: judgement, rto: judgement });
  const { value: level, unit } = survivalWanted(cluster);
  if (unit === 'nothing') return all({ status: 'met', message: message(messages.nothing) });
  const question = safetyQuestion(cluster, { require: level });
  const bound = rto && judgeRecoveryBound(cluster, rto.value.mid);
  if (depth === 'capacity') return { rto: bound };
  if (!question.ok)
    return all({ status: 'unknown', missing: 'places', message: message(messages.noLevel, { level }) });
  const safety = yield* examiningSafety(cluster, question.result, depth === 'formulas' ? depth : 'sample');
  const word = levelWord(level);
  return {
    survive: judgeSurvival(safety, word),
    rpo: judgeWrites(safety, word),
    rto: rtoMs === undefined ? bound : yield* judgingRecovery(cluster, safety, word, rtoMs),
  };
}
