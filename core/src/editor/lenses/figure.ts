/** One lens above a section, and what it is made from. */

import type { SafeCount } from '../../answers/size/lasting';
import type { Format, Language } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';
import type { OutcomeStatus } from '../../model/results/outcome';

/** The count of a component that is enough in most futures, where it is above the middle one. */
export interface LensSafeCount extends SafeCount {
  /** `size` warns that the nodes are unlikely to last. */
  readonly isDoubtful: boolean;
}

export interface LensContext {
  readonly described: Description;
  readonly language: Language;
  readonly format: Format;
  /** `2027-06-30`. Without it, months are counted. */
  readonly today: string | undefined;
  /** They take longer than a lens may, so they come later. */
  readonly safeCounts?: readonly LensSafeCount[];
}

export interface LensFigure {
  /** Absent where nothing was judged. */
  readonly status?: OutcomeStatus | undefined;
  /** The same in ever fewer words. */
  readonly titles: readonly string[];
  /** Why the status is `warning` or `failed`, in a few words that stand behind the section's key. */
  readonly note?: string | undefined;
  /** Sentences for the hover. They may take longer than a lens may. */
  readonly explain?: () => string[];
}

/** Returns whether a figure is bad news. What is only unknown is not. */
export function isBad({ status }: LensFigure): boolean {
  return status === 'failed' || status === 'warning';
}
