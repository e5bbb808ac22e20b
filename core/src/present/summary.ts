/**
 * Defines the summary: the answer of a command, prepared for reading. The terminal, the HTML report and Markdown all
 * show the same summary.
 */

import type { NextStep } from '../model/results/next-step';
import type { Headline, OutcomeStatus } from '../model/results/outcome';

export interface Summary {
  /** The verdict: a mark and a headline. */
  readonly outcome: Headline;
  /** The reason for the headline, shown directly below it. */
  readonly explanation?: string | undefined;
  /** A few short texts that say what the answer is about: the cluster, unless its path names it, and that path last. */
  readonly subject: readonly string[];
  /** What to know before acting on the headline. It stands before the choices and the table. */
  readonly lead?: string;
  /** The differences of a change, as lines that begin with `+`, `-` or `~`. */
  readonly diff?: readonly Value[];
  /** Things to do, of which the user picks one. `facts` are a few words each, such as a price. */
  readonly choices?:
    | {
        readonly title: string;
        /** True if the headline and the next step say as much. */
        readonly isDetail?: boolean;
        readonly options: readonly {
          readonly title: string;
          readonly facts: readonly string[];
          readonly note: string;
        }[];
      }
    | undefined;
  /** The dated orders of the first choice. They stand below the choices. */
  readonly orders?: Table | undefined;
  /** Up to four key figures. They are shown below the table, if there is one. */
  readonly figures: readonly SummaryFigure[];
  readonly table?: Table;
  /** A table that compares the answer with its alternatives. */
  readonly comparison?: Table;
  /** The arithmetic behind the headline. Unlike `sections`, it is not folded away. */
  readonly reasons?: readonly Section[];
  /** Sentences that are always shown because they explain the headline or could reverse it, the most important first. */
  readonly notes: readonly Value[];
  readonly next: readonly NextStep[];
  /** The remaining details. The report folds them, and the terminal shows them only with `--all`. */
  readonly sections: readonly Section[];
}

/** A text with an optional status. The status only sets the colour, so the text must be clear without it. */
export interface Value {
  readonly text: string;
  readonly status?: OutcomeStatus | undefined;
  /** A remark that is shown in a fainter colour. */
  readonly note?: string | undefined;
  /** A share from 0 to 1, which the report draws as a bar beside the text. */
  readonly bar?: number;
  /** True for the cells of the row that counts. They are printed in bold. */
  readonly isStrong?: boolean;
  /** True for a note that the first screen always shows. */
  readonly isEssential?: boolean;
  /** True for an essential note that is left to `--all` if the main table would not fit otherwise. */
  readonly yieldsToTable?: boolean;
  /** True for a text that only `--all` shows, because it changes neither the headline nor the next step. */
  readonly isDetail?: boolean;
  /** True for a cell that differs from the others in its row only by chance. */
  readonly isNoise?: boolean;
  /** True if the text only qualifies the answer. The report may fold such a text away. */
  readonly isCaveat?: boolean;
  /** The file and the line, starting at 0, that the report links the text to. */
  readonly source?: { readonly path: string; readonly line: number } | undefined;
}

export interface SummaryFigure extends Value {
  readonly label: string;
  /** A few words that join the subject line if the first screen has no room for the figure. */
  readonly brief?: string | undefined;
}

export type Cell = string | Value;

export interface Column {
  readonly title: string;
  readonly align: 'left' | 'right';
}

export interface Table {
  readonly columns: readonly Column[];
  readonly rows: readonly (readonly Cell[])[];
}

export interface Section {
  /** An id that is the same in every language, such as `events` or `assumptions`. Several sections may share an id. */
  readonly id: string;
  readonly title: string;
  /** A phrase such as `8 events`. It names this section in the list of details that are folded away. */
  readonly contents?: string | undefined;
  readonly text?: string;
  readonly items?: readonly ListItem[];
  readonly table?: Table | undefined;
}

export type ListItem = Cell | (Value & { readonly items: readonly ListItem[] });

/** Converts a cell or a list item, which may be a plain string, to a `Value`. */
export function toValue(cell: ListItem): Value & { readonly items?: readonly ListItem[] } {
  return typeof cell === 'string' ? { text: cell } : cell;
}
