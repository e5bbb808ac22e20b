/** Keeps the drafts of a proposal for undo and redo. A history is plain data, so that the editor can store it. */

import { emptyDraft, type ProposalDraft, valuesOf } from '../../../server/src/protocol/draft';
import { isSameProposal, type WantedValues } from '../../../server/src/protocol/what-if';

const maxDrafts = 50;

export interface History {
  /** The oldest draft comes first. */
  readonly drafts: readonly ProposalDraft[];
  /** The index of the present draft. Those after it have been undone. */
  readonly index: number;
}

/** The histories of a report, each with the id of its cluster. */
export type Histories = readonly (readonly [cluster: string, history: History])[];

export const emptyHistory: History = { drafts: [emptyDraft], index: 0 };

export function presentOf({ drafts, index }: History): ProposalDraft {
  return drafts[index] ?? emptyDraft;
}

const isPresent = (history: History, draft: ProposalDraft) =>
  isSameProposal(valuesOf(presentOf(history)), valuesOf(draft));

/** Returns the history with one more step. What was undone can no longer be redone. */
export function pushed(history: History, draft: ProposalDraft): History {
  if (isPresent(history, draft)) return history;
  const drafts = [...history.drafts.slice(0, history.index + 1), draft].slice(-maxDrafts);
  return { drafts, index: drafts.length - 1 };
}

/** Returns the history with another present draft, which is no step of its own. */
export function amended(history: History, draft: ProposalDraft): History {
  return isPresent(history, draft)
    ? history
    : { ...history, drafts: history.drafts.with(history.index, draft) };
}

/** Undoes a step for −1, and redoes one for 1. Returns the same history if there is no such step. */
export function stepped(history: History, direction: number): History {
  const index = history.index + direction;
  return history.drafts[index] === undefined ? history : { ...history, index };
}

/**
 * Ends the proposal if it equals `wanted`, which was applied or kept. If the user undoes that edit of the files, *Redo*
 * brings the proposal back.
 */
export function finished(history: History, wanted: WantedValues): History {
  const draft = presentOf(history);
  return isSameProposal(valuesOf(draft), wanted) ? { drafts: [emptyDraft, draft], index: 0 } : history;
}

/** Returns the valid histories in a page's message, or in the editor's storage. */
export function readHistories(value: unknown): Histories {
  return (Array.isArray(value) ? value : []).filter(
    (entry) => typeof entry?.[0] === 'string' && isHistory(entry[1]),
  );
}

function isHistory(value: unknown): boolean {
  const { drafts, index } = Object(value);
  return Array.isArray(drafts) && Number.isInteger(index) && index in drafts && drafts.every(isDraft);
}

function isDraft(value: unknown): boolean {
  const { chosen, remedy = '', edits } = Object(value);
  const isStep = (step: unknown) =>
    Number.isFinite(Object(step).value) && typeof Object(step).text === 'string';
  return (
    Array.isArray(edits) &&
    [remedy, ...edits].every((text) => typeof text === 'string') &&
    Object(chosen) === chosen &&
    Object.values(chosen).every(isStep)
  );
}
