/** Defines a question whose answer is written into the plan of a cluster. */

import { filled, type Template, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import type { PlanEntry } from '../../input/formats/plan/entries';
import { typedEntry } from '../../input/formats/plan/typed';
import type { PlannedCluster } from '../../workspace/plans';
import { choice, type QuestionChoice, type QuestionDefinition } from '../new/question';

export type { PlannedCluster };

/** The answers, keyed by question id. */
export type PlanAnswers = Readonly<Record<string, string>>;

/** A question that asks for the value of one plan key. Its `id` is that key. Also used when a new cluster is designed. */
export interface KeyQuestion extends QuestionDefinition {
  /** Returns the entries to write for an answer: plan keys with their values. They are validated afterwards. */
  readonly entries: (answer: string) => Result<readonly PlanEntry[]>;
}

/** A question about an existing cluster, as opposed to one that is being designed. */
export interface PlanQuestion extends KeyQuestion {
  /** True if the files do not answer the question yet. */
  readonly isOpen: boolean;
  /** True if the question is asked only when its plan key is requested, and not together with all open questions. */
  readonly isOptional?: boolean;
  /** An example of a typed answer. */
  readonly example?: string | undefined;
}

/** The answer "I do not know", which writes nothing. */
export const unknownAnswer = 'unknown';

/** Returns the choice "I do not know". `consequence` tells the user what follows from choosing it. */
export function unknownChoice(consequence?: Template): QuestionChoice {
  return choice(unknownAnswer, tr('I do not know'), consequence);
}

/** Returns the result of an accepted answer that writes these entries. */
export function acceptWithEntries(...entries: readonly PlanEntry[]): Result<readonly PlanEntry[]> {
  return { ok: true, result: entries };
}

/** Returns the result of an accepted answer that sets one key, such as `workload.qps`. */
export function acceptWithKey(key: string, yaml: string): Result<readonly PlanEntry[]> {
  return acceptWithEntries({ path: key.split('.'), yaml });
}

/** Returns the result of an answer that sets one key to a typed value. `typedEntry` explains `impliedUnit`. */
export function acceptTyped(key: string, answer: string, impliedUnit?: string): Result<readonly PlanEntry[]> {
  return acceptWithEntries(typedEntry(key.split('.'), answer, impliedUnit));
}

/**
 * Returns an optional question. If there is an `example`, the user may type any answer. The example is also offered as
 * a choice, because some clients can only show choices. "I do not know" is preselected, because pressing Enter on a
 * value would turn a guess into a stated fact.
 */
export function optionalQuestion(
  question: Pick<PlanQuestion, 'id' | 'title' | 'isOpen' | 'entries'> & {
    readonly choices?: readonly QuestionChoice[];
  },
  example?: string,
): PlanQuestion {
  const exampleChoices = example === undefined ? [] : [choice(example)];
  return {
    ...question,
    choices: [...(question.choices ?? []), ...exampleChoices, unknownChoice()],
    suggested: unknownAnswer,
    ...(example && { example, hint: filled(tr('Type a value, such as {example}'), { example }) }),
    isOptional: true,
  };
}
