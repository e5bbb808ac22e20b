/** Defines the notes that the edits of a proposal leave for the user. */

import { type Message, type MessageArguments, message, type Template } from '../../base/messages/message';

/**
 * - `danger`: the change can lose data or disturb the service.
 * - `problem`: the edit does less than it seems to, or has an unwanted side effect.
 * - `step`: something to do by hand.
 * - `file-step`: something to do in the edited files, once they are written.
 * - `assumption`: the figures rest on it.
 * - `record`: it only says what the files got.
 */
export type ProposalNoteKind = 'danger' | 'problem' | 'step' | 'file-step' | 'assumption' | 'record';

export interface Note extends Message {
  /** The default is `record` for a note, and `assumption` for a caveat. */
  readonly kind?: ProposalNoteKind;
}

export function editNote(kind: ProposalNoteKind, template: Template, args?: MessageArguments): Note {
  return { ...message(template, args), kind };
}
