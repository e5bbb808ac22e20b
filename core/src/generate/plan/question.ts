/** A question whose answer goes into the plan of a cluster. */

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

/** By the ids of the questions. */
export type Answers = Readonly<Record<string, string>>;

/** Its `id` is the key of the plan that it asks for. The wizard and the form of `design` ask such questions too. */
export interface KeyQuestion extends QuestionRow {
  /** What an answer writes. The plan's reader checks the entries afterwards. */
  readonly entries: (answer: string) => Result<readonly PlanEntry[]>;
}

/** A question about a cluster that has files already. */
export interface PlanQuestion extends KeyQuestion {
  /** No file has the answer. */
  readonly isOpen: boolean;
  /** It is asked only by its key, not among all that are open. */
  readonly isOptional?: boolean;
  /** Of a typed answer. */
  readonly example?: string | undefined;
}

/** The answer that writes nothing. */
export const unknown = 'unknown';

/** The choice of that answer, with what follows from it. */
export function unknownChoice(consequence?: Template): Choice {
  return choice(unknown, tr('I do not know'), consequence);
}

/** An answer that is taken. */
export function writes(...entries: readonly PlanEntry[]): Result<readonly PlanEntry[]> {
  return { ok: true, result: entries };
}

/** An answer that sets one key, such as `workload.qps`. */
export function writesKey(key: string, yaml: string): Result<readonly PlanEntry[]> {
  return writes({ path: key.split('.'), yaml });
}

/**
 * Returns a typed size or rate as YAML, with the unit that a plan needs: `3T` becomes `3 TB`, and `500Gi` becomes `500 GiB`.
 * Memory is sold in GiB, so its `bare` letter ends in `iB`.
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
 * Returns a question that only its key asks. With an `example`, its answer is typed; a client that can only offer choices
 * offers the example. No choice is suggested: Enter alone would turn a guess into a stated fact.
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
