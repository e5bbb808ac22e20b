/**
 * Defines the key `budgets` in the JSON of the `size` command: what fills the memory of a machine, a disk or an S3
 * bucket.
 */

import { sum } from '../../base/collections/sum';
import type { Role } from '../../base/facts/roles';
import type { Words } from '../../base/messages/rendered';
import type { Interval } from '../../base/units/quantity';
import type { OutcomeStatus } from './outcome';
import type { Component } from './resource';

/** `measured` is what a process was measured to use beyond its other parts. */
export type MemoryPartName =
  | 'block-cache'
  | 'memtables'
  | 'raft'
  | 'queries'
  | 'connections'
  | 'regions'
  | 'caches'
  | 'measured'
  | 'system';

/**
 * `repair` is the room for the copies of a failed store, and `reserve` the space that must stay free. `placeholder` is
 * TiKV's placeholder file within a measured size. Without a measurement, `reserve` covers that file.
 */
export type DiskPartName =
  | 'data'
  | 'old-versions'
  | 'raft-log'
  | 'placeholder'
  | 'other'
  | 'repair'
  | 'reserve'
  | 'cache'
  | 'temporary'
  | 'metrics';

export interface BudgetPart {
  readonly name: MemoryPartName | DiskPartName;
  /** The address of the instance that needs this part. Absent for a part of the whole machine or disk, such as `system`. */
  readonly of?: string;
  readonly bytes: Interval;
}

export interface Budget {
  readonly resource: 'memory' | 'disk' | 's3';
  /** A machine's host, a Pod's name, the address of the first instance on a disk, or a bucket. */
  readonly scope: string;
  /** The number of machines or disks with these same figures. `scope` names the first of them in the file. */
  readonly count: number;
  /** The components that use the resource, each once. Prometheus, Grafana and Alertmanager are `monitoring`. */
  readonly components: readonly Component[];
  /** The size of the resource. Null if no file gives it. */
  readonly totalBytes: number | null;
  /** The sum of the limits that the processes' own settings put on their use. Null if they have no limit. */
  readonly limitBytes: number | null;
  /** The total need, as a low, middle and high estimate. Its `mid` is the sum of the parts' `mid`. */
  readonly neededBytes: Interval;
  /** For a disk: the smallest sufficient size, including its reserve. 0 if the need is unknown. */
  readonly leastBytes?: number;
  /** For memory of unknown size: the size to buy. It is what TiDB documents for the processes, or more if they need more. */
  readonly advisedBytes?: number;
  /** True if `advisedBytes` is calculated from what the processes need, and not quoted from TiDB's documentation. */
  readonly isAdvisedByNeed?: true;
  /** For a Pod without a memory limit: the memory that it requests, and can count on. */
  readonly requestedBytes?: number;
  /** True if only the amount that is expected today exceeds the budget, and not the figures of `asOf`. */
  readonly isExpected?: true;
  /** For a store's disk: the bytes among `parts` that are a guess at the files of other components. */
  readonly guessedBytes?: number;
  /** Beside `guessedBytes`, for today: the used fraction without them, if the plan states the used space. */
  readonly statedFill?: number;
  readonly status: OutcomeStatus;
  readonly parts: readonly BudgetPart[];
}

/**
 * Compares a role's resident memory, as given in the plan's `observed` section, with the estimate for the role's
 * largest process today.
 */
export interface MemoryUse {
  readonly role: Role;
  readonly observedBytes: number;
  readonly expectedBytes: Interval;
  /** The limit that the process's settings put on its memory. Null if it has none. */
  readonly limitBytes: number | null;
  /**
   * Whether `observedBytes` is below, within or above `expectedBytes`. `unknown` if the expectation needs the size of
   * the machine's memory, and no file gives it.
   */
  readonly standing: 'below' | 'within' | 'above' | 'unknown';
  /** The setting that lowers the largest part of the memory. Null if there is none. It is never a limit that the process is near. */
  readonly setting: string | null;
  readonly sentence: Words;
  /** Sentences on the largest part, and on the peaks that a restore, an import or a changefeed adds. */
  readonly details: readonly Words[];
}

/** The components whose disks hold tables, or a cache of them. */
export const storeComponents: readonly Component[] = ['tikv', 'tiflash', 'tiflash-write', 'tiflash-compute'];

/**
 * Returns the mark to show for a budget. A full disk that holds no tables is only a warning. The sizes of its logs,
 * sort space and metrics are estimates, and filling such a disk stops no query. A disk that lacks only
 * the room for a repair is a warning too, as in the verdict. So is an excess that only an expected amount or guessed files show.
 */
export function budgetMark(
  budget: Pick<
    Budget,
    'resource' | 'status' | 'components' | 'parts' | 'totalBytes' | 'isExpected' | 'guessedBytes'
  >,
): OutcomeStatus {
  const { resource, status, components, parts, totalBytes, guessedBytes = 0 } = budget;
  if (budget.isExpected) return 'warning';
  if (status !== 'failed' || resource !== 'disk') return status;
  const bytesWithoutRepair = sum(parts.map(({ name, bytes }) => (name === 'repair' ? 0 : bytes.mid)));
  const isDiskWithoutTables = !components.some((component) => storeComponents.includes(component));
  return isDiskWithoutTables || bytesWithoutRepair - guessedBytes <= (totalBytes ?? 0) ? 'warning' : status;
}
