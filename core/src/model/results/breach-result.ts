import type { Words } from '../../base/messages/rendered';
import type { OutcomeStatus } from './outcome';

/**
 * The way in which a loss breaks a condition. These values need explaining:
 * - `unwritable`: a full disk blocks writes.
 * - `no-majority`: PD has lost its quorum.
 * - `guessed-load`: a resource runs short, but not at the low end of a guess.
 * - `unknown-cores`: an overload is possible, but the hardware is unknown.
 * - `busy-link`: a link between two sites is busy or overloaded.
 * - `repair-off`: a setting stops the repair.
 * - `no-room`: the rebuilt copies do not fit.
 * - `fills-disk`: the rebuilt copies fill a disk to PD's limit.
 * - `unknown-room`: the sizes of the disks are unknown, and ordinary ones would have no room for the repair.
 */
export type BreachCause =
  | 'data-lost'
  | 'offline'
  | 'unwritable'
  | 'no-majority'
  | 'no-tidb'
  | 'no-tiproxy'
  | 'no-tiflash'
  | 'overload'
  | 'busy'
  | 'guessed-load'
  | 'unknown-cores'
  | 'busy-link'
  | 'repair-off'
  | 'no-room'
  | 'fills-disk'
  | 'unknown-room';

/** A condition that does not hold after one failure. `status` is its mark, which is the same in every command. */
export interface BreachResult {
  /** The id of the condition, such as `quorums` or `repair`. */
  readonly what: string;
  readonly status: Exclude<OutcomeStatus, 'ok'>;
  readonly cause: BreachCause;
  /** The explanation in the user's language, as a clause without a full stop. */
  readonly reason: Words;
}
