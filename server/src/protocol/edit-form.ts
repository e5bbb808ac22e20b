/** Defines the request behind the forms of the tab *Design*, such as the fields of a selected machine. */

import type { WhatIfParams } from './what-if';

/** Opens a form, or tries its values on the proposal. It writes no file. The answer is null if it is cancelled. */
export const editFormRequest = 'regionwise/editForm';

export interface EditFormParams extends Pick<WhatIfParams, 'uri' | 'cluster' | 'wanted'> {
  /** The attributes `data-form` and `data-subject` of the button that opens the form. */
  readonly kind: string;
  readonly subject: string;
  /** The attribute `data-submit` of the button that sends the form. */
  readonly submit?: string | undefined;
  /** The texts of the changed fields, by their attribute `data-field`. */
  readonly values?: Readonly<Record<string, string>> | undefined;
  /** The `values` that the user has confirmed after an answer with `doubts`. A value that has changed since is doubted again. */
  readonly confirmed?: Readonly<Record<string, string>> | undefined;
  /** A list that was pasted into a field of the form `addresses`. The answer has `filled`, or a problem. */
  readonly pasted?: { readonly field: string; readonly text: string } | undefined;
}

/** A value that is valid, but probably a mistake. */
export interface FieldDoubt {
  readonly field: string;
  readonly text: string;
}

export type EditFormAnswer =
  | { readonly html: string }
  /** All edits of the proposal, with those of the form at the end. */
  | { readonly edits: readonly string[] }
  /** The texts that a pasted list gives to the fields. */
  | { readonly filled: Readonly<Record<string, string>>; readonly note: string }
  | {
      readonly problem: string;
      readonly field?: string | undefined;
      readonly doubts?: readonly FieldDoubt[] | undefined;
    };
