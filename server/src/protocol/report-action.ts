/** The request behind the buttons of a report that change files. */

import type { TextEdit } from 'vscode-languageserver';
import type { TopologyQuestion } from './requests';
import type { Rollout, WhatIfAction } from './what-if';

/**
 * Works out what a button of the report does, from the texts as they are now. The server answers with a question as long
 * as one is open, as for `regionwise/planQuestions`. Nothing is written or remembered.
 */
export const reportActionRequest = 'regionwise/reportAction';

export interface ReportActionParams {
  /** The document of the report. */
  readonly uri: string;
  /** The id of one of its clusters. Default: the first. */
  readonly cluster?: string;
  /** The JSON in the button's `data-act`. */
  readonly action: ReportAction;
  readonly answers?: Readonly<Record<string, string>>;
}

export type ReportAction = FixAction | OrderAction | ZonesAction | AskAction | WhatIfAction;

/** Applies a quick fix of a finding. */
export interface FixAction {
  readonly kind: 'fix';
  readonly path: string;
  readonly code: string;
  /** Of the finding and the fix's edits. If no fix has it any more, the page was outdated. */
  readonly digest: string;
}

/** Adds the nodes that the sizing orders. */
export interface OrderAction {
  readonly kind: 'order';
  /** Of the edits, as for a fix. */
  readonly digest: string;
}

/** Writes the zones that the subnets suggest into the plan. */
interface ZonesAction {
  readonly kind: 'zones';
}

/** Asks for keys of the plan. A client that can show pages opens `regionwise/planForm` for them instead of sending this. */
export interface AskAction {
  readonly kind: 'ask';
  /** Without them, it asks for all that the sizing lacks. */
  readonly keys?: readonly string[];
}

/** A question, an edit, or the reason why there is none. */
export type ReportActionAnswer =
  | { readonly question: TopologyQuestion }
  | ActionEdit
  | { readonly message: string };

export interface ActionEdit {
  /** A `WorkspaceEdit`, to be applied as one step. */
  readonly edit: { readonly documentChanges: readonly (NewDocument | DocumentEdit)[] };
  /** The text that the edits of each closed file were made from, by URI. The client must not apply them to another. */
  readonly closedTexts: Readonly<Record<string, string>>;
  /** What the client shows afterwards, in the document's language. */
  readonly words: Readonly<Record<'done' | 'refused' | 'undo' | 'open' | 'notUndone', string>> & {
    /** What the edit means for the cluster. It follows `done`. */
    readonly note?: string;
  };
  /** The edit changes the cluster. Once it is applied, the client shows what `regionwise/change` answers to this. */
  readonly rollout?: Rollout;
}

interface NewDocument {
  readonly kind: 'create';
  readonly uri: string;
}

export interface DocumentEdit {
  /** The version is null for a file that is not open. */
  readonly textDocument: { readonly uri: string; readonly version: number | null };
  readonly edits: readonly TextEdit[];
}
