/** Defines the notes that the edits of a proposal leave for the user. */

import { type Arguments, type Message, message, type Template } from '../../base/messages/message';

/**
 * - `danger`: the change can lose data or disturb the service.
 * - `problem`: the edit does less than it seems to, or has an unwanted side effect.
 * - `step`: something to do by hand.
 * - `file-step`: something to do in the edited files, once they are written.
 * - `assumption`: the figures rest on it.
 * - `record`: it only says what the files got.
 */
export type NoteKind = 'danger' | 'problem' | 'step' | 'file-step' | 'assumption' | 'record';

export interface Note extends Message {
  /** The default is `record` for a note, and `assumption` for a caveat. */
  readonly kind?: NoteKind;
}

export function editNote(kind: NoteKind, template: Template, args?: Arguments): Note {
  return { ...message(template, args), kind };
}
