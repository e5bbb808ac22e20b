/** This module defines the request behind the controls of the *Capacity* tab, and the types for *Apply*. */
import type { ChangeParams } from './requests';

/** Tries other values on copies of a cluster's files, and writes no files. The answer is null if it is cancelled. */
export const whatIfRequest = 'regionwise/whatIf';

/** Numbers or decimal strings, by control name. An omitted control keeps its value from the files. */
export type WantedValues = Readonly<Record<string, number | string>>;

export interface WhatIfParams {
  /** The URI of the report's document. */
  readonly uri: string;
  /** The id of one of the document's clusters. The default is the first. */
  readonly cluster?: string | undefined;
  readonly wanted?: WantedValues;
  /** The id of the report's `data-inputs` element. It is the prefix of the ids of that element's parts. */
  readonly form?: string | undefined;
  /** If set, only a part of the answer is computed, which is faster. */
  readonly stage?: WhatIfStage | undefined;
}

/** A partial answer. `bars` has only the budget bars. `verdict` has all parts, but without the safe node counts. */
export type WhatIfStage = 'bars' | 'verdict';

/** The `data-part` elements that replace those in the report, or the reason why there are none. */
export type WhatIfAnswer = { readonly html: string } | { readonly problem: string };

/** The action of the *Apply* button. */
export interface WhatIfAction {
  readonly kind: 'what-if';
  readonly wanted: WantedValues;
}

/** The text of a file before and after an edit. */
export interface EditedFile {
  /** The path, as in the report's `data-path`. */
  readonly path: string;
  /** The previous text, or null if the edit creates the file. */
  readonly before: string | null;
  readonly after: string;
}

/** One edit of a cluster's files. `cluster` is the cluster's name. */
export interface Rollout {
  readonly cluster: string;
  readonly edited: readonly EditedFile[];
  /** Warnings to read before running the commands of the change plan. */
  readonly warnings?: readonly string[];
}

export interface RolloutParams extends ChangeParams {
  /** If set, `regionwise/change` plans this edit. No deployed version is needed, and the one that the lenses use is kept. */
  readonly rollout?: Rollout;
  /** True to add a button to the page that asks the client to undo the edit. */
  readonly offersUndo?: boolean;
}

/** The JSON in the `data-control` attribute of a slider, or of a pair of − and + buttons. */
export interface Control {
  readonly name: string;
  /** The steps in ascending order. Empty if the value cannot be changed. */
  readonly steps: readonly ControlStep[];
  /** The index of the present value, or else of the step at which the control starts. */
  readonly start: number;
  /** The value in the files. Null if they give no value, or several. */
  readonly present: number | null;
  /** The present value as text for a screen reader (such as `unknown`) and for display (such as `?`). */
  readonly presentText: string;
  readonly shown: string;
}

export interface ControlStep {
  readonly value: number;
  readonly text: string;
}
