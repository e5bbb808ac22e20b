/** A question whose answer goes into the plan of a cluster. */

import { filled, type Template, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import type { Cluster } from '../../input/cluster/cluster';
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
  /** Its answer is checked but not written, because it would mislead without the answers after it. */
  readonly isDraft?: boolean;
  /** What an answer writes. The plan's reader checks the entries afterwards. */
  readonly entries: (answer: string) => Result<readonly PlanEntry[]>;
}

/** A question about a cluster that has files already. */
export interface PlanQuestion extends KeyQuestion {
  /** No file has the answer. */
  readonly isOpen: boolean;
  /** It is asked only by its key, not among all that are open. */
  readonly isOptional?: boolean;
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

/** The hint of a question whose answer may be typed. */
export function orType(example: string): Template {
  return filled(tr('Type a value, such as {example}'), { example });
}
