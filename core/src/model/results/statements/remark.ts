/**
 * Defines what every statement of an answer has. A remark is a statement that the answer words itself, and lists under
 * `statements` in its JSON. The command's summary adds those that follow from the figures.
 */

import type { Wording } from '../../../base/messages/message';
import type { Unrendered, Words } from '../../../base/messages/rendered';
import type { ConditionName, OutcomeStatus } from './conditions';

/**
 * The parts of an answer below its headline, in their order.
 * - `reason`: why the headline has its mark.
 * - `figures`: the few figures that matter.
 * - `why`: how the main figure comes about.
 * - `todo`: the actions, in their order.
 * - `also`: the user's other problems.
 * - `assumed`: what could reverse the answer, and how to settle it.
 */
export type Part = 'reason' | 'figures' | 'why' | 'todo' | 'also' | 'assumed';

/**
 * Decides whether a first screen shows a statement.
 * - `vital`: no limit drops it. It warns of lost data or downtime, decides the mark, or keeps the cluster safe.
 * - `main`: it supports the answer or could reverse it, so it is shown if its part has room.
 * - `detail`: it waits for `--all`.
 */
export type Rank = 'vital' | 'main' | 'detail';

type Subject =
  | ConditionName
  | 'cause'
  | 'cost'
  | 'count'
  | 'cpu'
  | 'data'
  | 'date'
  | 'downtime'
  | 'growth'
  | 'hardware'
  | 'headroom'
  | 'latency'
  | 'leaders'
  | 'lost-data'
  | 'measurements'
  | 'option'
  | 'regions'
  | 'step';

/** What a statement is about. The text after a colon narrows it, as in `cpu:tidb`. */
export type Topic = Subject | `${Subject}:${string}`;

export interface Remark {
  /** Says which kind of statement this is, in every language. */
  readonly id: string;
  readonly topic: Topic;
  readonly part: Part;
  /** The default is `detail`, so a statement has to earn its place on a first screen. */
  readonly rank?: Rank | undefined;
  readonly text: Words;
  /** The text without its advice, for a reader who cannot change the files. */
  readonly fact?: Words | undefined;
  /** Set for a problem. It decides the mark and the order in the part `also`. */
  readonly status?: OutcomeStatus | undefined;
  /** The edit of `compare --edit` that the text recommends. An editor offers it as a button. */
  readonly edit?: string | undefined;
}

/** A result or a verdict with remarks. */
export interface Remarked {
  readonly statements?: readonly Remark[];
}

export function remarksOf(result: Remarked): readonly Remark[] {
  return result.statements ?? [];
}

/** The id of the remark with the title of the first error in the files. Only the step that fixes the errors shows it. */
export const firstErrorId = 'first-error';

/** The id of the remarks on a file or an object that may be the cluster's, and is not used. */
export const strayId = 'unused-file';

/** Returns true for the remark which says that such a file gives the headline. */
export function isStrayReason({ id, part }: Pick<Remark, 'id' | 'part'>): boolean {
  return id === strayId && part === 'reason';
}

/** The id of the remarks which say that an answer counts nodes that do not run yet. They are among `warnings` too. */
export const plannedId = 'planned-nodes';

/** The id of the remarks on facts that the input lacks, and that hardly bear on the question. They end `warnings` too. */
export const lackedFactId = 'lacked-fact';

/** Returns the warnings of an answer that its summary does not state. */
export function warningsBesideRemarks({
  warnings = [],
  outcome,
}: {
  readonly warnings?: readonly string[];
  readonly outcome: Remarked;
}): readonly string[] {
  const said = remarksOf(outcome).filter(({ id }) => id === lackedFactId || id === plannedId);
  return warnings.filter((warning) => said.every(({ text }) => text !== warning));
}

/** One kind of remark, with the texts that apply. */
export type RemarkRow = Omit<Remark, 'text' | 'fact'> & {
  readonly fact?: Wording | undefined;
  readonly texts: readonly (Wording | false | undefined)[];
};

/** Returns one remark for each text of the rows. */
export function remarksFrom(rows: readonly RemarkRow[]): Unrendered<Remark>[] {
  return rows.flatMap(({ texts, ...head }) => texts.flatMap((text) => (text ? { ...head, text } : [])));
}
