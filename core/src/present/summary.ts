/**
 * Defines the summary: all that the answer of a command has to say, as data. `screen.ts` composes it for the terminal,
 * Markdown, hovers and the report.
 */

import type { Template, Wording } from '../base/messages/message';
import type { NextStep } from '../model/results/next-step';
import type { Headline, OutcomeStatus } from '../model/results/outcome';
import type { Remark, Topic } from '../model/results/statements/remark';
import type { KeyFigure } from './key-figure';

export interface Summary {
  /** The verdict: a mark and a headline. */
  readonly outcome: Headline;
  /** The topics that the headline settles. On a first screen, only the reason and the actions speak of them again. */
  readonly settled?: readonly Topic[] | undefined;
  /** A few short texts that say what the answer is about: the cluster, unless its path names it, and that path last. */
  readonly subject: readonly string[];
  /** The names of the clusters and their files, if `subject` lacks them. Markdown prints them as text. */
  readonly names?: readonly string[];
  /** The file of the cluster, if the answer is about only one. */
  readonly path?: string | undefined;
  /** The differences of a change, as lines that begin with `+`, `-` or `~`. */
  readonly diff?: readonly Value[];
  /** Builds up to four large figures for a page. The default is the statements of the part `figures`. */
  readonly keyFigures?: (() => readonly KeyFigure[]) | undefined;
  readonly table?: Table | undefined;
  /** Builds the table for `--all`, if that has more rows or cells. */
  readonly wholeTable?: (() => Table) | undefined;
  /** Everything that the answer says in words. Within a part, they stand in this order. */
  readonly statements: readonly Statement[];
  /** True if the digests sum up all other actions. `more` then names their commands once. */
  readonly hasOverview?: boolean | undefined;
  /** The title of the actions, if it is not *To do*. */
  readonly todoTitle?: Template | undefined;
  /** Builds the lists and tables that the report folds, and that the terminal shows only with `--all`. */
  readonly sections: () => readonly Section[];
  /** Names the most useful of the sections for the last line of a first screen, such as `every figure`. */
  readonly more?: readonly Wording[] | undefined;
  /** The number of assumptions that only `--all` has, besides those that a first screen has no room for. */
  readonly assumptionCount?: number;
}

/** One to three short sentences on one point, or one figure. Its messages are worded only if it is shown. */
export interface Statement extends Omit<Remark, 'text'> {
  readonly text: Wording;
  /** The name of a figure. */
  readonly label?: Wording | undefined;
  /** A few words that qualify a figure. */
  readonly note?: Wording | undefined;
  /** The figure that stands for this statement on a first screen, such as `Load  not checked`. */
  readonly row?: { readonly label: Wording; readonly text: Wording } | undefined;
  /** The commands of an action, and what goes with them. */
  readonly step?: Omit<NextStep, 'title'> | undefined;
  /** True for an action that can replace the one before it. It gets no number. */
  readonly isAlternative?: boolean | undefined;
  /** True for an action that only shows more. A page has its button, and a first screen leaves it out. */
  readonly isExtra?: boolean | undefined;
  /** True for an action that sums up further ones. It is left out wherever those are shown. */
  readonly isDigest?: boolean | undefined;
  /**
   * Builds the costly alternatives that replace this statement, which has no text. It returns undefined if only a
   * whole screen would show them.
   */
  readonly standsFor?: ((isWhole: boolean) => readonly Statement[] | undefined) | undefined;
  /** Builds a table that belongs to the text, such as the dates of an order. */
  readonly table?: (() => Table) | undefined;
  readonly source?: Value['source'];
}

/** The short form of a cell or of a column's title, for a terminal in which the table is too wide. */
export interface NarrowForm {
  readonly text: string;
  /** Stands below the table, and says what the short form leaves out. */
  readonly sentence: string;
}

/** A text with an optional status. The status only sets the colour, so the text must be clear without it. */
export interface Value {
  readonly text: string;
  readonly status?: OutcomeStatus | undefined;
  /** A remark that is shown in a fainter colour. */
  readonly note?: string | undefined;
  readonly narrow?: NarrowForm;
  /** A share from 0 to 1, which the report draws as a bar beside the text. */
  readonly bar?: number;
  /** True for the cells of the row that counts. They are printed in bold. */
  readonly isStrong?: boolean;
  /** True for a cell that differs from the others in its row only by chance. */
  readonly isNoise?: boolean;
  /** The file and the line, starting at 0, that the report links the text to. */
  readonly source?: { readonly path: string; readonly line: number } | undefined;
}

export interface SummaryFigure extends Value {
  readonly label: string;
}

export type Cell = string | Value;

export interface Column {
  readonly title: string;
  readonly narrow?: NarrowForm;
  readonly align: 'left' | 'right';
  /** Set if the cells are only values for a flag of the command line. A page leaves such a column out. */
  readonly isForFlag?: boolean;
  /** Set for a last column of command lines. A terminal does not wrap them, so that they can be pasted. */
  readonly isCommand?: boolean;
}

export interface Table {
  readonly columns: readonly Column[];
  readonly rows: readonly (readonly Cell[])[];
}

export interface Section {
  /** An id that is the same in every language, such as `events` or `assumptions`. Several sections may share an id. */
  readonly id: string;
  readonly title: string;
  /** The title under which a terminal groups this section with its neighbours, such as `Disks`. */
  readonly group?: string;
  readonly text?: string;
  readonly items?: readonly ListItem[];
  readonly table?: Table | undefined;
}

export type ListItem = Cell | (Value & { readonly items: readonly ListItem[] });

/** Converts a cell or a list item, which may be a plain string, to a `Value`. */
export function toValue(cell: ListItem): Value & { readonly items?: readonly ListItem[] } {
  return typeof cell === 'string' ? { text: cell } : cell;
}
