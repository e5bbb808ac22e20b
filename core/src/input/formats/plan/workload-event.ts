/** Defines an event of a plan: a change of the data or the QPS on known days. */

import type { MapNode } from '../../../base/text/tree/node';
import type { Day } from '../../../base/units/day';
import type { SizeKind } from './other-sizes';

export interface WorkloadEvent {
  readonly place: MapNode;
  /** The user's text. It may hold any character, so a page must escape it. */
  readonly name?: string;
  readonly from: Day;
  /** The last day. Without it, the change stays. */
  readonly until?: Day;
  /** The data that is added, in bytes of the measure `kind`. It is negative for a delete. */
  readonly amount?: { readonly kind: SizeKind; readonly bytes: number };
  readonly addedQps?: number;
  readonly qpsFactor?: number;
}
