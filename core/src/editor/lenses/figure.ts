/** One lens above a section, and what it is made from. */

import type { SafeCount } from '../../answers/size/lasting';
import type { Format, Language } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';
import type { OutcomeStatus } from '../../model/results/outcome';

export interface LensContext {
  readonly described: Description;
  readonly language: Language;
  readonly format: Format;
  /** `2027-06-30`. Without it, months are counted. */
  readonly today: string | undefined;
  /** They take longer than a lens may, so they come later. */
  readonly safeCounts?: readonly SafeCount[];
}

export interface LensFigure {
  /** Absent where nothing was judged. */
  readonly status?: OutcomeStatus | undefined;
  /** The same in ever fewer words. */
  readonly titles: readonly string[];
  /** Sentences for the hover. They may take longer than a lens may. */
  readonly explain?: () => string[];
}
