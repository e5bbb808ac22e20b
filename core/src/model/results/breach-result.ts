import type { Words } from '../../base/messages/rendered';
import type { OutcomeStatus } from './outcome';

/** The effect of a loss that breaks a condition. */
export type Cause =
  | 'data-lost'
  | 'offline'
  | 'unwritable'
  | 'no-majority'
  | 'no-tidb'
  | 'no-tiproxy'
  | 'no-tiflash'
  | 'overload'
  | 'busy'
  | 'unknown-cores'
  | 'repair-off'
  | 'no-room'
  | 'fills-disk';

/** A condition that does not hold after one failure, with the mark that every command gives it. */
export interface BreachResult {
  readonly what: string;
  readonly status: Exclude<OutcomeStatus, 'ok'>;
  readonly cause: Cause;
  /** A clause without a full stop. */
  readonly reason: Words;
}
