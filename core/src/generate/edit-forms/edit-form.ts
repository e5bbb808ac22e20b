/**
 * Defines the forms of the tab *Design*. A form asks for what only the user knows, and turns the answers into the edits
 * that `compare --edit` takes. It changes no file itself.
 */

import { type Message, message, verbatim } from '../../base/messages/message';
import type { Result } from '../../base/result';
import type { Proposal } from '../../workspace/proposal/proposal';
import { isValidLabelValue, refuseName } from '../plan/zones';
import type { EditChoice } from '../reshape/menu/choices';

export interface EditForm {
  readonly title: Message;
  readonly question?: Message | undefined;
  readonly fields: readonly EditField[];
  /** The buttons that send the fields. */
  readonly submits: readonly FormSubmit[];
  /** The edits that need no field. */
  readonly choices?: readonly EditChoice[];
  readonly hint?: Message | undefined;
  /** Spreads a list that is pasted into a field over the fields from there on. Such a form has one field in each row. */
  readonly spread?: (field: string, text: string) => Result<Filled>;
  /** Returns what the user must confirm, given the proposal with the typed values. */
  readonly doubtsOf?: (typed: Typed, after: Proposal) => readonly LikelySlip[];
}

export interface Filled {
  /** The new texts of some fields, by their ids. */
  readonly filled: Readonly<Record<string, string>>;
  readonly note: Message;
}

/** A value that is valid, but probably a mistake. */
export interface LikelySlip {
  readonly field: string;
  readonly text: Message;
}

export interface EditField {
  readonly id: string;
  /** Without a label, the field answers the form's question, and shows all its options at once. */
  readonly label?: Message;
  /** The present value. It is empty if no file states one. */
  readonly value: string;
  readonly placeholder?: Message | undefined;
  readonly options?: readonly { readonly value: string; readonly label: Message }[] | undefined;
  /** True if the user may type a name that is not among the options. */
  readonly takesNewName?: boolean;
  /** True if the field is shown only while the first answer to the form's question is chosen. */
  readonly followsFirstAnswer?: boolean;
  /** The characters that a text field has room for. By default, its value or its placeholder fits. */
  readonly width?: number;
  readonly isRequired?: boolean;
  /** Returns why a text cannot be read. No text that it accepts may add an operand to an edit. */
  readonly problemOf?: (text: string) => Message | undefined;
}

/** The values that the user has changed, by the id of their field. None is empty. */
export type Typed = Readonly<Partial<Record<string, string>>>;

export interface FormSubmit {
  readonly id: string;
  readonly label: Message;
  readonly stepsOf: (typed: Typed) => readonly FormStep[];
}

export interface FormStep {
  /** The field beside which a refusal of the edit is shown. */
  readonly field?: string | undefined;
  /** A function gets the stand-in of the machine that the earlier steps added last, if there is one. */
  readonly edit: string | ((newMachine: string | undefined) => string);
}

/** Returns a name from the user's files as a message. */
export function plain(text: string): Message {
  return message(verbatim('{text}'), { text });
}

/** Returns the label of a level's field. A short name such as `dc` is an abbreviation. */
export function levelLabel(level: string): Message {
  return plain(level.replace(/^(?:dc$|az$|idc$|.)/, (start) => start.toUpperCase()));
}

export function nameOptions(names: readonly string[]): NonNullable<EditField['options']> {
  return [...new Set(names)].sort().map((value) => ({ value, label: plain(value) }));
}

export function nameProblem(text: string): Message | undefined {
  return isValidLabelValue(text) ? undefined : refuseName(text).problem;
}

/** Returns the step for one field, or none if the user has left it as it was. */
export function stepFor(typed: Typed, field: string, editOf: (text: string) => string): FormStep[] {
  const text = typed[field];
  return text === undefined ? [] : [{ field, edit: editOf(text) }];
}

/** Returns the typed values of some fields as the operands `KEY=VALUE`. */
export function typedPairs(typed: Typed, ids: readonly string[]): string[] {
  return ids.flatMap((id) => (typed[id] === undefined ? [] : `${id}=${typed[id]}`));
}
