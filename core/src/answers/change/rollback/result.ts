/** Builds the parts of the `change` command's answer that describe the rollback. */

import { message, tr, verbatim, withoutRepeats } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import type { ChangeResult, ChangeStep } from '../../../model/results/proposal/change-result';
import type { Runbook, StepRollback } from '../runbook';
import { printedCommands } from '../step-result';

const messages = {
  refused: tr('There is no safe rollback. {reason}'),
  notRestored: tr('The rollback does not restore {names}.'),
  earlier: tr(
    'Once this step has ended, the rollbacks of earlier steps no longer apply. Plan a new change instead.',
  ),
  noWayBack: tr('Once step {n} has ended, no rollback leads to the old cluster.'),
};

/** Returns the step with its complete rollback text, and with `isFinal` set if the step cannot be undone. */
export function withRollback(
  step: Unrendered<ChangeStep>,
  { steps, rollback }: Runbook,
): Unrendered<ChangeStep> {
  const {
    refusal,
    unrestored = [],
    noWayBackReasons = [],
  }: Partial<StepRollback> = rollback[step.n - 1] ?? {};
  const hasEarlierRollbacks = rollback.slice(0, step.n - 1).some(({ actions }) => actions.length > 0);
  const sentences = [
    refusal === undefined ? step.undo : message(messages.refused, { reason: refusal }),
    ...(unrestored.length === 0
      ? []
      : [message(messages.notRestored, { names: abbreviatedList(unrestored) })]),
    ...(noWayBackReasons.length > 0 && hasEarlierRollbacks ? [message(messages.earlier)] : []),
  ];
  // `lost` lists what the step destroys permanently.
  const losesForGood = steps[step.n - 1]?.lost.length !== 0;
  const isFinal = step.isFinal || refusal !== undefined || losesForGood;
  return { ...step, undo: paragraph(sentences), isFinal };
}

/** Returns the rollback commands and the reasons why a rollback is impossible. Both lists have the last step first. */
export function rollbackResult({
  steps,
  rollback,
}: Runbook): Pick<Unrendered<ChangeResult>, 'rollback' | 'noRollback'> {
  const numbered = rollback
    .map((stepRollback, index) => ({ ...stepRollback, n: index + 1, step: steps[index] }))
    .reverse();
  return {
    rollback: numbered
      .map(({ n, actions, step, refusal }) => ({
        n,
        commands:
          step === undefined || refusal !== undefined
            ? []
            : // Shell comments name the values to restore by hand. Without them the commands would seem complete.
              [
                ...step.noted.map((value) => message(verbatim('# {one}'), { one: value })),
                ...printedCommands(actions, step.access),
              ],
      }))
      .filter(({ commands }) => commands.length > 0),
    noRollback: numbered
      .filter(({ noWayBackReasons }) => noWayBackReasons.length > 0)
      .map(({ n, noWayBackReasons }) => {
        const sentences = [message(messages.noWayBack, { n }), ...noWayBackReasons];
        return { n, reason: paragraph(withoutRepeats(sentences)) };
      }),
  };
}
