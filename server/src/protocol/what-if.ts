/** The request behind the sliders of the tab *Capacity*, and what *Apply* leads to. */
import type { ChangeParams } from './requests';

/** Tries other values on copies of a cluster's files. Nothing is written. The answer is null where it is cancelled. */
export const whatIfRequest = 'regionwise/whatIf';

/** Numbers, or their decimal texts, by the names of the controls. A value that is left out stays as the files have it. */
export type WantedValues = Readonly<Record<string, number | string>>;

export interface WhatIfParams {
  /** The document of the report. */
  readonly uri: string;
  /** The id of one of its clusters. Default: the first. */
  readonly cluster?: string | undefined;
  readonly wanted?: WantedValues;
  /** The id of the report's `data-inputs` element. The ids of its parts begin with it. */
  readonly form?: string | undefined;
  /** Asks for less than the whole answer, which comes sooner. */
  readonly stage?: WhatIfStage | undefined;
}

/** `bars` has only the part with the bars. `verdict` has all parts, but not the counts that are safe. */
export type WhatIfStage = 'bars' | 'verdict';

/** The `data-part` elements that take the place of those in the report, or why there are none. */
export type WhatIfAnswer = { readonly html: string } | { readonly problem: string };

/** *Apply*, as an action of the report. */
export interface WhatIfAction {
  readonly kind: 'what-if';
  readonly wanted: WantedValues;
}

/** A file on both sides of an edit. */
export interface EditedFile {
  /** As the report's `data-path` has it. */
  readonly path: string;
  /** Null if the edit creates the file. */
  readonly before: string | null;
  readonly after: string;
}

/** One edit of a cluster, by its name. */
export interface Rollout {
  readonly cluster: string;
  readonly edited: readonly EditedFile[];
  /** What to know before a command of the plan is run. */
  readonly warnings?: readonly string[];
}

export interface RolloutParams extends ChangeParams {
  /** With it, `regionwise/change` plans this edit. That needs no deployed version, and the lenses keep theirs. */
  readonly rollout?: Rollout;
  /** The page gets a button that asks the client to take the edit back. */
  readonly offersUndo?: boolean;
}

/** The JSON in the `data-control` of a slider, or of a pair of − and +. */
export interface Control {
  readonly name: string;
  /** Rising. Empty where the value cannot be changed. */
  readonly steps: readonly ControlStep[];
  /** The index of the present value, or else of the step at which to begin. */
  readonly start: number;
  /** The value of the files. Null where they give none, or several. */
  readonly present: number | null;
  /** The same for a screen reader, and for the eye: `unknown` and `?`. */
  readonly presentText: string;
  readonly shown: string;
}

export interface ControlStep {
  readonly value: number;
  readonly text: string;
}
