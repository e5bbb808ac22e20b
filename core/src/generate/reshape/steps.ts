/** Chains the steps of an edit. Each step changes the files of a proposal, which are then read again. */

import { type Message, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import type { Proposal } from '../../workspace/proposal/proposal';
import type { ControlEdits } from '../what-if/control-definition';
import { withControlEdits } from '../what-if/rewrite';

export type EditStep = (proposal: Proposal) => Result<Proposal>;

const notEditable = tr(
  'The files give this through a YAML anchor that other nodes share, or in an unusual style. Give each node its own lines first.',
);

/** The refusal for files that cannot take an edit of their text. */
export const unusualStyle: Result<never> = refused(notEditable);

/** Returns a step that makes all the steps in turn, and stops at the first refusal. */
export function inTurn(...steps: readonly EditStep[]): EditStep {
  return (start) =>
    steps.reduce<Result<Proposal>>((last, step) => (last.ok ? step(last.result) : last), {
      ok: true,
      result: start,
    });
}

/** Returns the proposal after some changes. It is not read again if there are none. */
export function changed(proposal: Proposal, changes: ControlEdits): Result<Proposal> {
  const { edits = [], entries = [], notes = [] } = changes;
  return edits.length + entries.length === 0
    ? { ok: true, result: withNotes(proposal, ...notes) }
    : withControlEdits(proposal, changes);
}

export function withNotes(proposal: Proposal, ...notes: readonly Message[]): Proposal {
  return { ...proposal, notes: [...proposal.notes, ...notes] };
}
