import type { Words } from '../../base/messages/rendered';
import type { Action } from '../../input/formats/scenario/scenario';

/** One `do` event of a scenario in the JSON of `simulate`. */
export interface OperationResult {
  readonly what: Action;
  readonly subject: string;
  /** `startsMs` is null if the operation is refused, and `endsMs` if it does not end within the horizon. */
  readonly startsMs: number | null;
  readonly endsMs: number | null;
  /** The number of copies that the operation moved, their size, and the number of leaders that it moved. */
  readonly regions: number;
  readonly bytes: number;
  readonly leaders: number;
  /** What limits the operation's speed, and why it does not start or end. */
  readonly bottleneck: Words | null;
  readonly blockedBy: Words | null;
}
