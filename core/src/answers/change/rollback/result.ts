/** Builds the parts of the answer that describe the rollback. */

import { message, tr, verbatim, withoutRepeats } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import type { ChangeResult, ChangeStep } from '../../../model/results/change-result';
import { listed } from '../../conditions/name-lists';
import type { Runbook, StepRollback } from '../runbook';
import { printedCommands } from '../step-result';

const messages = {
  refused: tr('There is no safe rollback. {reason}'),
  keeps: tr('The rollback does not restore {names}.'),
  earlier: tr(
    'Once this step has ended, the rollbacks of earlier steps no longer apply. Plan a new change instead.',
  ),
  ends: tr('Once step {n} has ended, no rollback leads to the old cluster.'),
};

/** Returns the step with the results of planning its rollback. */
export function withRollback(
  step: Unrendered<ChangeStep>,
  { steps, rollback }: Runbook,
): Unrendered<ChangeStep> {
  const { refusal, keeps = [], ends = [] }: Partial<StepRollback> = rollback[step.n - 1] ?? {};
  const hasEarlier = rollback.slice(0, step.n - 1).some(({ actions }) => actions.length > 0);
  const sentences = [
    refusal === undefined ? step.undo : message(messages.refused, { reason: refusal }),
    ...(keeps.length === 0 ? [] : [message(messages.keeps, { names: listed(keeps) })]),
    ...(ends.length > 0 && hasEarlier ? [message(messages.earlier)] : []),
  ];
  const isFinal = step.isFinal || refusal !== undefined || steps[step.n - 1]?.lost.length !== 0;
  return { ...step, undo: paragraph(sentences), isFinal };
}

/** Returns the rollback commands and the reasons why a rollback is impossible. Both lists have the last step first. */
export function rollbackResult({
  steps,
  rollback,
}: Runbook): Pick<Unrendered<ChangeResult>, 'rollback' | 'noRollback'> {
  const numbered = rollback.map((one, at) => ({ ...one, n: at + 1, step: steps[at] })).reverse();
  return {
    rollback: numbered
      .map(({ n, actions, step, refusal }) => ({
        n,
        commands:
          step === undefined || refusal !== undefined
            ? []
            : // Without the comments, the commands would seem to be the whole rollback.
              [
                ...step.noted.map((one) => message(verbatim('# {one}'), { one })),
                ...printedCommands(actions, step.access),
              ],
      }))
      .filter(({ commands }) => commands.length > 0),
    noRollback: numbered
      .filter(({ ends }) => ends.length > 0)
      .map(({ n, ends }) => {
        const sentences = [message(messages.ends, { n }), ...ends];
        return { n, reason: paragraph(withoutRepeats(sentences)) };
      }),
  };
}
