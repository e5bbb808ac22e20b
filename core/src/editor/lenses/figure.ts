/** Defines a figure, which is one lens above a section, and the context that figures are computed from. */

import type { Order } from '../../answers/size/order';
import type { Format, Language } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';
import type { OutcomeStatus } from '../../model/results/outcome';

/** An order whose count is higher than that of the middle estimates (`middleCount`), which is unlikely to last. */
export interface RaisedOrder {
  readonly middleCount: number;
  readonly order: Order;
}

export interface LensContext {
  readonly described: Description;
  readonly language: Language;
  readonly format: Format;
  /** Today's date, such as `2027-06-30`. Without it, lenses count months from now instead of naming them. */
  readonly today: string | undefined;
  /** The futures are too slow to judge for the first display, so only a later refresh has the raised orders. */
  readonly raisedOrders?: readonly RaisedOrder[];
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
