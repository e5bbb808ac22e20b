/** Defines a question whose answer is written into the plan of a cluster. */

import { filled, type Template, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import type { Cluster } from '../../input/cluster/cluster';
import { quantityText } from '../../input/formats/plan/edit';
import type { PlanEntry } from '../../input/formats/plan/entries';
import type { Plan } from '../../input/formats/plan/plan';
import { type Choice, choice, type QuestionRow } from '../new/question';

/** A cluster with its plan applied, and that plan. */
export interface PlannedCluster {
  readonly cluster: Cluster;
  readonly plan: Plan | undefined;
}

/** The answers, keyed by question id. */
export type Answers = Readonly<Record<string, string>>;

/** A question whose `id` is the plan key that it asks for. The wizard and the form of `design` use such questions too. */
export interface KeyQuestion extends QuestionRow {
  /** Returns the plan entries for an answer. The plan's reader checks them afterwards. */
  readonly entries: (answer: string) => Result<readonly PlanEntry[]>;
}

/** A question about a cluster that has files already. */
export interface PlanQuestion extends KeyQuestion {
  /** True if no file has the answer. */
  readonly isOpen: boolean;
  /** True if the question is asked only by its key, and not with all open questions. */
  readonly isOptional?: boolean;
  /** An example of a typed answer. */
  readonly example?: string | undefined;
}

/** The answer that writes nothing. */
export const unknown = 'unknown';

/** Returns the choice for the answer `unknown`, optionally with its consequence. */
export function unknownChoice(consequence?: Template): Choice {
  return choice(unknown, tr('I do not know'), consequence);
}

/** Returns the result of an accepted answer that writes these entries. */
export function writes(...entries: readonly PlanEntry[]): Result<readonly PlanEntry[]> {
  return { ok: true, result: entries };
}

/** Returns the result of an accepted answer that sets one key, such as `workload.qps`. */
export function writesKey(key: string, yaml: string): Result<readonly PlanEntry[]> {
  return writes({ path: key.split('.'), yaml });
}

/**
 * Returns a typed size or rate as YAML with a full unit: `3T` becomes `3 TB`, and `500Gi` becomes `500 GiB`. `bare`
 * is the suffix for a single letter. Memory is sold in GiB, so it uses `iB`.
 */
export function typedSize(answer: string, bare: 'B' | 'iB' = 'B'): string {
  const spelled = (_: string, amount: string, letter: string, binary?: string, bytes?: string) =>
    `${amount} ${letter.toUpperCase()}${binary ? 'iB' : bytes ? 'B' : bare}`;
  return typedNumber(answer.replace(/([\d.]+)\s*([mgtp])(i)?(b)?(?=\s*(?:\/|$))/i, spelled));
}

/** Returns a typed number as YAML, without the commas between its thousands. */
export function typedNumber(answer: string): string {
  return quantityText(answer.replace(/(?<=\d),(?=\d{3}(?!\d))/g, ''));
}

/**
 * Returns a question that is asked only by its key. With an `example`, the answer is typed; a client that can only
 * show choices offers the example. No value is suggested, because pressing Enter would turn a guess into a stated
 * fact.
 */
export function optionalQuestion(
  row: Pick<PlanQuestion, 'id' | 'title' | 'isOpen' | 'entries'> & { readonly choices?: readonly Choice[] },
  example?: string,
): PlanQuestion {
  const typed = example === undefined ? [] : [choice(example)];
  return {
    ...row,
    choices: [...(row.choices ?? []), ...typed, unknownChoice()],
    suggested: unknown,
    ...(example && { example, hint: filled(tr('Type a value, such as {example}'), { example }) }),
    isOptional: true,
  };
}
