/** This module defines the request behind *Size this cluster…* and the chips of a report. */

import type { ActionEdit } from './report-action';

/**
 * Requests a form for editing the plan of a document's cluster. The answer also has an edit that writes the user's
 * inputs into the plan. The client applies that edit. The server writes no files and keeps no state.
 */
export const planFormRequest = 'regionwise/planForm';

export interface PlanFormParams {
  readonly uri: string;
  /** The id of one of the document's clusters. The default is the first. */
  readonly cluster?: string | undefined;
  /** The fields that the user has changed, by name. */
  readonly inputs?: Readonly<Record<string, string>>;
  /**
   * The plan's text when the form was opened, copied from `base` in the first answer. Each request applies all inputs
   * to this original text, so a cleared input leaves no trace.
   */
  readonly base?: string | undefined;
  /**
   * The plan keys whose fields are highlighted. The first receives the focus. `workload.events[2]` gives the form of
   * that event, and `workload.events[]` that of a new one. The client sends the keys with each request.
   */
  readonly keys?: readonly string[] | undefined;
}

export interface PlanForm {
  readonly title: string;
  readonly html: string;
  /** The current plan. Its text is empty if it does not exist yet. */
  readonly plan: { readonly uri: string; readonly text: string };
  /** The text that the inputs were written into. The client sends it back with each later request. */
  readonly base: string;
  /** The plan's text with all valid inputs. `edit` produces this text, and is absent if the plan already has it. */
  readonly written: string;
  readonly edit?: ActionEdit;
  /** The names of the invalid inputs. */
  readonly refused: readonly string[];
}

/** The form, or the reason why the cluster has none. */
export type PlanFormAnswer = PlanForm | { readonly message: string };
