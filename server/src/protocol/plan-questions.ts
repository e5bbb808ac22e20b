/**
 * Defines the request with which the command *Size this cluster…* asks its questions one at a time. It is the fallback
 * for clients that cannot show a whole form (`regionwise/planForm`).
 */
import type { TopologyQuestion } from './requests';

/**
 * Requests the next question about a fact that is missing from the cluster's files. The client stores the user's answer
 * in `answers` under the question's `id` (a plan key), and repeats the request. If an answer is invalid, the server
 * returns the same question with a `problem`, so a client can validate text as the user types. The server writes no
 * files and keeps no state.
 */
export const planQuestionsRequest = 'regionwise/planQuestions';

export interface PlanQuestionsParams {
  readonly uri: string;
  /** The answers so far, by question id. The answer `unknown` skips a question without writing a value. */
  readonly answers?: Readonly<Record<string, string>>;
  /** The only keys to ask for, such as `workload.data`. They are asked for even if the plan already has them. */
  readonly keys?: readonly string[];
}

export type PlanQuestionsAnswer = { readonly question: TopologyQuestion } | PlanEdit | PlanUnchanged;

/** The edit that writes the answers into the plan. It replaces a single range. */
export interface PlanEdit {
  readonly uri: string;
  /** True if the file must be created first. */
  readonly isNew: boolean;
  readonly edit: { readonly range: Record<'start' | 'end', Position>; readonly newText: string };
}

/** The server's response if there is nothing to write. The message gives the reason. */
export interface PlanUnchanged {
  readonly message: string;
}

interface Position {
  readonly line: number;
  readonly character: number;
}
