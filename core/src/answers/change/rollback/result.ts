/** What the answer says of the rollback. */

import { type Language, message, render, tr, translate } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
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

/** The step with what the plan of its rollback has shown. */
export function withRollback(step: ChangeStep, { steps, rollback, language }: Runbook): ChangeStep {
  const { refusal, keeps = [], ends = [] }: Partial<StepRollback> = rollback[step.n - 1] ?? {};
  const hasEarlier = rollback.slice(0, step.n - 1).some(({ actions }) => actions.length > 0);
  const sentences = [
    refusal === undefined ? step.undo : render(message(messages.refused, { reason: refusal }), language),
    ...(keeps.length === 0
      ? []
      : [render(message(messages.keeps, { names: listed(keeps, language) }), language)]),
    ...(ends.length > 0 && hasEarlier ? [translate(messages.earlier, language)] : []),
  ];
  const isFinal = step.isFinal || refusal !== undefined || steps[step.n - 1]?.lost.length !== 0;
  return { ...step, undo: joined(sentences, language), isFinal };
}

/** Both lists have the last step first. */
export function rollbackResult({
  steps,
  rollback,
  language,
}: Runbook): Pick<ChangeResult, 'rollback' | 'noRollback'> {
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
                ...step.noted.map((one) => `# ${render(one, language)}`),
                ...printedCommands(actions, step.access),
              ],
      }))
      .filter(({ commands }) => commands.length > 0),
    noRollback: numbered
      .filter(({ ends }) => ends.length > 0)
      .map(({ n, ends }) => {
        const sentences = [message(messages.ends, { n }), ...ends].map((one) => render(one, language));
        return { n, reason: joined([...new Set(sentences)], language) };
      }),
  };
}

function joined(sentences: readonly string[], language: Language): string {
  return sentences.join(punctuation(language).sentence);
}
