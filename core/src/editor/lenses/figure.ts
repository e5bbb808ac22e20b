/** Defines a figure, which is one lens above a section, and the context that figures are computed from. */

import type { Format, Language } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';
import type { OutcomeStatus } from '../../model/results/outcome';
import type { Saving } from '../../model/results/proposal/saving';
import type { Remedy } from '../../model/results/remedy';
import type { CapacityStatement } from '../../model/results/size-result';
import type { Section } from '../../present/summary';

export interface LensContext {
  readonly described: Description;
  readonly language: Language;
  readonly format: Format;
  /** Today's date, such as `2027-06-30`. Without it, lenses count months from now instead of naming them. */
  readonly today: string | undefined;
  /** True to leave out the figures that can take seconds. */
  readonly isQuick: boolean;
  readonly holdings: readonly CapacityStatement[];
  readonly saving?: Saving | undefined;
  /** The recommended option, once it is known. */
  readonly option?: Remedy | undefined;
}

export interface LensFigure {
  /** Absent if the figure only informs and has no mark. */
  readonly status?: OutcomeStatus | undefined;
  /** Alternative titles, from the longest to the shortest. */
  readonly titles: readonly string[];
  /** True if the last title loses a fact, so that it is only for a line that the others would overflow. */
  readonly hasLastResort?: boolean;
  /** What a hover says in place of the first title, because it has room for more. */
  readonly heading?: string | undefined;
  /** The topic of the report that a click opens first. */
  readonly topic?: 'disks' | 'memory' | 'cpu' | undefined;
  /** True if the titles say which kind of node they count. */
  readonly namesNodes?: boolean;
  /** What a figure shows, if it needs no workload. */
  readonly about?: CapacityStatement['of'] | 'fill' | 'memory';
  /** The id of the question for the value that the figure assumes or lacks. A click on the lens asks it. */
  readonly asks?: string | undefined;
  /** A short reason for the status `warning` or `failed`, shown after the section's key. Default: the title. Empty for none. */
  readonly note?: string | undefined;
  /** The plain text that an editor shows while the pointer is on the lens. */
  readonly tooltip?: string | undefined;
  /** Returns the sentences for the hover. They are computed on demand because they can be slow. */
  readonly explain?: () => string[];
  /** Returns the arithmetic of a count, or another table, for the hover. */
  readonly reasons?: () => Section[];
  /** The links of the hover that replace an estimate. Each asks for a `key` of the plan, or else for a sample of rows. */
  readonly measures?: readonly { readonly key?: string; readonly title: string }[];
}

/** Returns true if a figure has the status `failed` or `warning`. An unknown status does not count. */
export function isFailedOrWarning({ status }: LensFigure): boolean {
  return status === 'failed' || status === 'warning';
}

/** Puts a mark before each title of a figure, and before its heading. */
export function withMark(figure: LensFigure, mark: string): LensFigure {
  const marked = (title: string) => title && `${mark} ${title}`;
  return { ...figure, titles: figure.titles.map(marked), heading: figure.heading && marked(figure.heading) };
}

/** Adds an empty title to a figure, so that the editor can hide it if its line has no room. */
export function optional(figure: LensFigure): LensFigure {
  return figure.titles.includes('') ? figure : { ...figure, titles: [...figure.titles, ''] };
}
