/** Lists everything that `size` says in words. Each part of the list has a file of its own beside this one. */

import { ignoredId } from '../../../answers/conditions/ignored';
import { message, tr } from '../../../base/messages/message';
import type { SizeResult } from '../../../model/results/size-result';
import { remarksOf, type Topic } from '../../../model/results/statements/remark';
import type { Statement } from '../../summary';
import type { SummaryOptions } from '../parts';
import { actionStatements, unknownDisksOf } from './actions';
import { assumedStatements } from './assumed';
import { evidenceStatements } from './evidence';
import { action, reason } from './heads';
import { limitStatements } from './limits';
import { memoryStatements } from './memory';
import { problemStatements } from './problems';
import { reasonStatements } from './reason';

const messages = {
  depends: tr('The number of nodes depends on {key}, so nothing was sized.'),
  correct: tr('Correct {key} on line {line} of the plan file, and run the command again.'),
};

/** Returns the statements of an answer that lacks a value of the plan file. */
export function unreadStatements(
  { key, line }: NonNullable<SizeResult['unread']>,
  { errors, outcome }: SizeResult,
): Statement[] {
  return [
    // What is wrong with the value comes first.
    ...remarksOf(outcome)
      .filter(({ id }) => id === ignoredId)
      .map((one) =>
        one.topic === `files:plan-${line}-${key}`
          ? { ...one, part: 'reason' as const, status: undefined }
          : one,
      ),
    // With the id `errors`, this replaces the note on a single error, which would be about the same value.
    ...reason(errors === 1 ? 'errors' : 'unread-value', 'cause', true, message(messages.depends, { key })),
    ...action('correct-value', 'workload', message(messages.correct, { key, line })),
  ];
}

export function sizeStatements(result: SizeResult, options: SummaryOptions): Statement[] {
  const { language } = options;
  const { guess, decidedBy, status } = result.outcome;
  const remarks = remarksOf(result).filter(({ id }) => {
    // With a guess, an action says how to measure. Otherwise `queryCost.doubt` has both the guess and that advice.
    if (id === 'query-guess') return guess !== undefined;
    return id !== 'disk-speed' || decidedBy !== 'disk-speed';
  });
  // The first premise then compares the planned QPS with the measured one.
  const higherQps =
    decidedBy === 'query-load' && status === 'warning' && remarks.find(({ id }) => id === 'premise');
  return [
    ...memoryStatements(result, language),
    ...reasonStatements(result),
    ...evidenceStatements(result, language),
    ...limitStatements(result),
    ...actionStatements(result, options),
    ...remarks.map((one) => (one === higherQps ? { ...one, part: 'reason' as const } : one)),
    ...problemStatements(result, language),
    ...assumedStatements(result),
  ];
}

/** Returns the topics that the headline or an action settles, so that no assumption asks for them again. */
export function settledTopics(result: SizeResult): Topic[] {
  return unknownDisksOf(result) ? ['disks'] : [];
}
