/** Defines the key `memoryByProcess` in the JSON of the `size` command: what each process of a machine may take. */

import type { Words } from '../../../base/messages/rendered';
import type { OutcomeStatus } from '../outcome';

/** One machine or Pod. If one process exceeds a limit of its own, the rows have only that process. */
export interface MachineMemory {
  /** The host or the Pod, or the address of that one process. */
  readonly scope: string;
  /** The number of machines or Pods with the same figures. */
  readonly count: number;
  readonly status: OutcomeStatus;
  /** Compares the sum of the rows with `totalBytes`. */
  readonly title: Words;
  readonly totalBytes: number;
  readonly rows: readonly MemoryRow[];
  /** The settings that make the processes fit, or the memory that they need if none do. Absent if they fit. */
  readonly advice?: Words;
}

/** Equal processes, or all that have no limit together with the system. */
export interface MemoryRow {
  readonly name: Words;
  /** Absent for the processes without a limit. */
  readonly role?: 'tikv' | 'tidb' | 'tiflash';
  readonly uses: Words;
  /** The limit, or the need if that is more. It is rounded as it is printed, so that the rows add up. */
  readonly mayTakeBytes: number;
  /** The setting that decides `mayTakeBytes`. */
  readonly setBy?: Words;
  readonly advised?: Words;
  /** `mayTakeBytes` with the advised settings. Absent if the machine has none. */
  readonly advisedBytes?: number;
}
