/** Whether the wanted cluster survives what the plan asks for, and what today's does. The answers are those of `survive --require`. */

import { message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import type { Description } from '../../model/description/describe';
import type { Safety } from '../../model/results/safety';
import { safetyQuestion } from '../survive/question';
import { answeringSafety } from '../survive/survive';
import { changesPlacement } from './difference/placement';
import type { RefusalKind, Runbook } from './runbook';
import type { Side, Sides } from './sides';

const missed: RefusalKind = {
  reason: tr('The objective survive: {level} would not hold. {why}'),
  instead: tr(
    'Keep or add nodes, so that no {level} has half of PD’s members or of the copies, or load that the rest cannot take. Or change the objective.',
  ),
};

const afterwards = tr('After the change: {why}');

/** Refuses a change that ends without the plan's objective, and names any other loss as a risk. */
export function* judgingSurvival(book: Runbook): Generator<unknown, void> {
  const { today, wanted } = book.sides;
  const { added, removed, relabelled, settings, placement } = book.difference;
  const movesNodes = added.length + removed.length + relabelled.length > 0;
  if (
    !movesNodes &&
    !changesPlacement(placement) &&
    !settings.some(({ key }) => key.startsWith('replication.'))
  )
    return;
  const objective = objectiveOf(wanted);
  for (const level of judgedLevels(book.sides)) {
    const after = yield* safetyOf(afterChange(book.sides), level);
    if (after === undefined || after.answer === 'safe') continue;
    const before = (yield* safetyOf(today.description, level))?.answer;
    const isObjective = level === objective?.value;
    // A change may be one of several on the way to an objective that is not met yet.
    const wasMissed =
      before === 'unsafe' && today.plan?.objectives.survive?.value === level && removed.length === 0;
    if (isObjective && after.answer === 'unsafe' && !wasMissed)
      book.refuse(missed, 'objectives.survive', { level, why: after.sentence }, objective.at);
    else if (isObjective || (before !== 'unsafe' && before !== after.answer))
      book.risks.push(message(afterwards, { why: after.sentence }));
  }
}

function objectiveOf({ plan }: Side) {
  const stated = plan?.objectives.survive;
  return stated?.unit === 'nothing' ? undefined : stated;
}

/** The level of the objective, the coarsest one, and the machines. */
export function judgedLevels({ wanted }: Sides): Set<string> {
  const levels = [objectiveOf(wanted)?.value, wanted.description.levels[0], 'host'];
  return new Set(levels.filter((level) => level !== undefined));
}

/** The wanted cluster under today's load: what the plan observed was measured on today's nodes. */
export function afterChange({ today, wanted }: Sides): Description {
  return { ...wanted.description, demand: today.description.demand, data: today.description.data };
}

/** Undefined where the cluster has no such level. */
export function* safetyOf(
  cluster: Description,
  level: string,
): Generator<unknown, Unrendered<Safety> | undefined> {
  const asked = safetyQuestion(cluster, { require: level });
  return asked.ok ? yield* answeringSafety(cluster, asked.result) : undefined;
}
