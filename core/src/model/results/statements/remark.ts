/**
 * Defines what every statement of an answer has. A remark is a statement that the answer words itself, because a key of
 * its JSON holds the text. The command's summary lists the remarks among its other statements.
 */

import type { Wording } from '../../../base/messages/message';
import { type Unrendered, unpublished, type Words } from '../../../base/messages/rendered';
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

/** A result with remarks. Its JSON has their texts under the released keys, and not the list. */
export interface Remarked {
  readonly [unpublished]?: readonly Remark[];
}

export function remarksOf(result: Remarked): readonly Remark[] {
  return result[unpublished] ?? [];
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

/** One kind of remark, with the texts that apply. `keys` are the keys of the JSON that list them. */
export type RemarkRow<Key extends string> = Omit<Remark, 'text' | 'fact'> & {
  readonly fact?: Wording | undefined;
  readonly keys: readonly Key[];
  readonly texts: readonly (Wording | false | undefined)[];
};

/** Returns the remarks of the rows as the field of a result, and a function that gives the texts for a key of its JSON. */
export function remarksFrom<Key extends string>(
  rows: readonly RemarkRow<Key>[],
): { readonly field: Required<Unrendered<Remarked>>; readonly textsOf: (key: Key) => Wording[] } {
  const textsIn = ({ texts }: RemarkRow<Key>) => texts.flatMap((text) => text || []);
  const remarks = rows.flatMap((row) => {
    const { keys: _, texts: __, ...head } = row;
    return textsIn(row).map((text) => ({ text, ...head }));
  });
  return {
    field: { [unpublished]: remarks },
    textsOf: (key: Key): Wording[] => rows.filter(({ keys }) => keys.includes(key)).flatMap(textsIn),
  };
}
