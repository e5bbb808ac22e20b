/** The request behind *Size this cluster…* and the chips of a report. */

import type { ActionEdit } from './report-action';

/**
 * Returns the form for the plan of a document's cluster, and the edit that writes what was typed into it. The client
 * applies the edit and asks again; the page without an edit has the verdict. Nothing is written or remembered.
 */
export const planFormRequest = 'regionwise/planForm';

export interface PlanFormParams {
  readonly uri: string;
  /** The id of one of its clusters. Default: the first. */
  readonly cluster?: string | undefined;
  /** The fields that the user has changed, by their names. */
  readonly inputs?: Readonly<Record<string, string>>;
  /** The `base` of the first answer. The inputs are written into this text, so one that is taken back leaves no trace. */
  readonly base?: string | undefined;
  /** The keys of the plan whose fields get the focus. */
  readonly keys?: readonly string[] | undefined;
  /** Leaves out the verdict, so that the page comes at once. */
  readonly onlyForm?: boolean;
}

export interface PlanForm {
  readonly title: string;
  readonly html: string;
  /** The plan as it is now. Its text is empty if it does not exist yet. */
  readonly plan: { readonly uri: string; readonly text: string };
  readonly base: string;
  /** The text of the plan with all inputs that can be read. `edit` leads to it, and is absent if the plan has it already. */
  readonly written: string;
  readonly edit?: ActionEdit;
  /** The names of the inputs that cannot be read. */
  readonly refused: readonly string[];
}

/** The form, or the reason why the cluster has none. */
export type PlanFormAnswer = PlanForm | { readonly message: string };
