/** How fast the stores must write to meet `objectives.restore`. */

import type { Interval } from '../../../base/units/quantity';
import type { Values } from '../../../engines/formula/sheet';
import { lazily } from '../intervals';
import type { Subject } from '../subject';

/** Bytes a second, of one copy on all stores together. */
export interface RestoreRate {
  readonly today: Interval;
  /** More stores do not restore faster than this. */
  readonly most: number;
}

/** Undefined without the objective, and where no cluster meets it today: no number of stores is then worth ordering. */
export function restoreRateOf({ plan }: Subject, sheet: Values): RestoreRate | undefined {
  const goalMs = plan?.objectives.restore?.value.mid;
  if (goalMs === undefined) return undefined;
  const snapshot = sheet.value('snapshot_today');
  const seconds = goalMs / 1000 - (sheet.value('restore_start')?.mid ?? 0);
  const most = sheet.value('restore_speed_most')?.mid ?? 0;
  if (snapshot === undefined || snapshot.mid >= most * seconds) return undefined;
  return { today: lazily((end) => snapshot[end] / seconds), most };
}
