import type { Words } from '../../base/messages/rendered';
import type { ScenarioOperation } from '../../input/formats/scenario/scenario';

/** The result of one operation (a scenario's `do` event), as it appears in the JSON of `simulate`. */
export interface OperationResult {
  readonly what: ScenarioOperation;
  /** What the operation acts on, such as a store. */
  readonly subject: string;
  /** Null if the operation is refused. */
  readonly startsMs: number | null;
  /** Null if the operation does not end within the simulated time. */
  readonly endsMs: number | null;
  /** The number of copies of Regions that the operation moved. `bytes` is their size. */
  readonly regions: number;
  readonly bytes: number;
  /** The number of leaders that the operation moved. */
  readonly leaders: number;
  /** What limits the operation's speed. */
  readonly bottleneck: Words | null;
  /** Why the operation does not start or end. */
  readonly blockedBy: Words | null;
}
