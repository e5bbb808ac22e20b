/** Whether the wanted cluster survives what the plan asks for, and what today's does. The answers are those of `survive --require`. */

import { message, type Template } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';
import type { Safety } from '../../model/results/safety';
import { safetyQuestion } from '../survive/question';
import { answeringSafety } from '../survive/survive';
import { changesPlacement } from './difference/placement';
import type { RefusalKind, Runbook } from './runbook';

const missed: RefusalKind = {
  reason: {
    en: 'The objective survive: {level} would not hold. {why}',
    'zh-cn': '将无法满足目标 survive: {level}。{why}',
  },
  instead: {
    en: 'Keep or add nodes, so that no {level} has half of PD’s members or of the copies, or load that the rest cannot take. Or change the objective.',
    'zh-cn':
      '保留或新增节点，使任一 {level} 都不占 PD 成员或副本的半数，且其负载可由其余节点承担；或修改该目标。',
  },
};

const afterwards: Template = { en: 'After the change: {why}', 'zh-cn': '变更之后：{why}' };

/**
 * Refuses a change that loses the plan's objective, and names any other loss as a risk. Nodes join before others leave,
 * so the cluster has the fewest at its end.
 */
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
  const stated = wanted.plan?.objectives.survive;
  const objective = stated?.unit === 'nothing' ? undefined : stated;
  // What the plan observed was measured on today's nodes.
  const afterChange = {
    ...wanted.description,
    demand: today.description.demand,
    data: today.description.data,
  };
  const levels = new Set(
    [objective?.value, wanted.description.levels[0], 'host'].filter((level) => level !== undefined),
  );
  for (const level of levels) {
    const after = yield* safetyOf(book, afterChange, level);
    if (after === undefined || after.answer === 'safe') continue;
    const before = (yield* safetyOf(book, today.description, level))?.answer;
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

function* safetyOf(
  { language }: Runbook,
  cluster: Description,
  level: string,
): Generator<unknown, Safety | undefined> {
  const asked = safetyQuestion(cluster, { require: level });
  return asked.ok ? yield* answeringSafety(cluster, asked.result, language) : undefined;
}
