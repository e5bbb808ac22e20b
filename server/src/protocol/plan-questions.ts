/** *Size this cluster…* one question at a time, for a client that cannot show the page of `regionwise/planForm`. */
import type { TopologyQuestion } from './requests';

/**
 * Asks for what the files of a document's cluster do not say. The server answers with a question as long as one is open;
 * its answer goes into `answers` under the question's `id`, which is a key of the plan. A refused answer brings the same
 * question with a `problem`, so a client can check a text while it is typed. Nothing is written or remembered.
 */
export const planQuestionsRequest = 'regionwise/planQuestions';

export interface PlanQuestionsParams {
  readonly uri: string;
  /** `unknown` answers any question, and writes nothing. */
  readonly answers?: Readonly<Record<string, string>>;
  /** Asks only for these keys, such as `workload.data`, also if the plan has them. */
  readonly keys?: readonly string[];
}

export type PlanQuestionsAnswer = { readonly question: TopologyQuestion } | PlanEdit | PlanUnchanged;

/** What the answers change in the plan: one stretch of its text. */
export interface PlanEdit {
  readonly uri: string;
  /** The file must be created first. */
  readonly isNew: boolean;
  readonly edit: { readonly range: Record<'start' | 'end', Position>; readonly newText: string };
}

/** There is nothing to write. The message says why. */
export interface PlanUnchanged {
  readonly message: string;
}

interface Position {
  readonly line: number;
  readonly character: number;
}
