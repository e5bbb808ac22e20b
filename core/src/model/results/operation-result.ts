import type { Words } from '../../base/messages/rendered';
import type { Action } from '../../input/formats/scenario/scenario';

/** One `do` event of a scenario in the JSON of `simulate`. */
export interface OperationResult {
  readonly what: Action;
  readonly subject: string;
  /** Null where it is refused, and where it does not end within the horizon. */
  readonly startsMs: number | null;
  readonly endsMs: number | null;
  /** Copies that were moved for it, their size, and leaders that were. */
  readonly regions: number;
  readonly bytes: number;
  readonly leaders: number;
  /** What decides how long it takes, and why it does not start or end. */
  readonly bottleneck: Words | null;
  readonly blockedBy: Words | null;
}
