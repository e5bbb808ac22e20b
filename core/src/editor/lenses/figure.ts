/** Defines a figure, which is one lens above a section, and the context that figures are computed from. */

import type { SafeCount } from '../../answers/size/lasting';
import type { Format, Language } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';
import type { OutcomeStatus } from '../../model/results/outcome';

/**
 * A safe count is the number of nodes that is enough in most futures. It is given only if it exceeds the number that
 * the middle estimates of the plan require.
 */
export interface LensSafeCount extends SafeCount {
  /** True if the `size` command warns that the present nodes will probably run out of capacity before the horizon. */
  readonly isDoubtful: boolean;
}

export interface LensContext {
  readonly described: Description;
  readonly language: Language;
  readonly format: Format;
  /** Today's date, such as `2027-06-30`. Without it, lenses count months from now instead of naming them. */
  readonly today: string | undefined;
  /**
   * The safe counts of the components. They are too slow to compute for the first display, so only a later refresh
   * has them.
   */
  readonly safeCounts?: readonly LensSafeCount[];
}

export interface LensFigure {
  /** Absent if the figure only informs and has no mark. */
  readonly status?: OutcomeStatus | undefined;
  /** Alternative titles, from the longest to the shortest. */
  readonly titles: readonly string[];
  /** A short reason for the status `warning` or `failed`, shown after the section's key. */
  readonly note?: string | undefined;
  /** Returns the sentences for the hover. They are computed on demand because they can be slow. */
  readonly explain?: () => string[];
}

/** Returns true if a figure has the status `failed` or `warning`. An unknown status does not count. */
export function isFailedOrWarning({ status }: LensFigure): boolean {
  return status === 'failed' || status === 'warning';
}
