/** Defines what the application's requests wait on the network, in the result of `size`. */

import type { Words } from '../../../base/messages/rendered';

/** The mean waits in ms. The time that the servers work is not included. */
export interface NetworkWaits {
  /** Of a short range. */
  readonly readMs: number;
  /** Of an update by primary key, in autocommit. */
  readonly writeMs: number;
  readonly sentence: Words;
}
