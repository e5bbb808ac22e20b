/** An answer as people read it. The terminal, the report, hovers and Markdown draw this, and add no words of their own. */

import type { NextStep } from '../model/results/next-step';
import type { Headline, OutcomeStatus } from '../model/results/outcome';

export interface Summary {
  readonly outcome: Headline;
  /** Why the headline is so. It stands right below it. */
  readonly explanation?: string | undefined;
  /** What the answer is about, in a few short parts: the cluster first, the path of its file last. */
  readonly subject: readonly string[];
  /** Of a change: lines that begin with `+`, `-` or `~`. */
  readonly diff?: readonly Value[];
  /** Up to four. Where there is a table too, they stand below it. */
  readonly figures: readonly SummaryFigure[];
  readonly table?: Table;
  /** The answer beside its alternatives, one a column. */
  readonly comparison?: Table;
  /** Sentences that stay in view, because they explain the headline or could reverse it. The most important first. */
  readonly notes: readonly Value[];
  readonly next: readonly NextStep[];
  /** All the rest. It is folded in a page, and behind `--all` in a terminal. */
  readonly sections: readonly Section[];
}

/** The status only colours the text. The text says the same without colour. */
export interface Value {
  readonly text: string;
  readonly status?: OutcomeStatus | undefined;
  /** Fainter words that go with it. */
  readonly note?: string | undefined;
  /** It qualifies the answer and adds no news. A page may fold it away. */
  readonly isCaveat?: boolean;
  /** The line of a file that it is about, from 0. A page links to it. */
  readonly source?: { readonly path: string; readonly line: number } | undefined;
}

export interface SummaryFigure extends Value {
  readonly label: string;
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
  /** The same in every language: `events`, `assumptions`. Several sections may share one. */
  readonly id: string;
  readonly title: string;
  /** What it holds, for a sentence that lists what is folded: `8 events`. */
  readonly contents?: string;
  readonly text?: string;
  readonly items?: readonly ListItem[];
  readonly table?: Table;
}

export type ListItem = Cell | (Value & { readonly items: readonly ListItem[] });

/** A cell or an item with all its parts named. */
export function toValue(cell: ListItem): Value & { readonly items?: readonly ListItem[] } {
  return typeof cell === 'string' ? { text: cell } : cell;
}
