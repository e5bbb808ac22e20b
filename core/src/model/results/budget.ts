/** What fills the memory of a machine, a disk or a bucket: the key `budgets` of `size`. */

import type { Role } from '../../base/facts/roles';
import type { Words } from '../../base/messages/rendered';
import type { Interval } from '../../base/units/quantity';
import type { OutcomeStatus } from './outcome';
import type { Component } from './resource';

export type MemoryPartName =
  | 'block-cache'
  | 'memtables'
  | 'raft'
  | 'queries'
  | 'connections'
  | 'regions'
  | 'caches'
  | 'system';

export type DiskPartName =
  | 'data'
  | 'old-versions'
  | 'raft-log'
  | 'other'
  | 'repair'
  | 'reserve'
  | 'cache'
  | 'temporary'
  | 'metrics';

export interface BudgetPart {
  readonly name: MemoryPartName | DiskPartName;
  /** The address of the instance that needs it. Absent for the machine's own part. */
  readonly of?: string;
  readonly bytes: Interval;
}

export interface Budget {
  readonly resource: 'memory' | 'disk' | 's3';
  /** A machine's host, a Pod's name, the address of the first instance on a disk, or a bucket. */
  readonly scope: string;
  /** How many have these figures. `scope` is the first of them in the file. */
  readonly count: number;
  /** What runs on it, each once. Prometheus, Grafana and Alertmanager are `monitoring`. */
  readonly components: readonly Component[];
  /** What it has. Null where no file says it. */
  readonly totalBytes: number | null;
  /** The sum of what its processes allow themselves. Null where they have no limit. */
  readonly limitBytes: number | null;
  /** `mid` is the sum of the parts' `mid`. */
  readonly neededBytes: Interval;
  /** Of a disk: the smallest one that would do, with its own reserve. 0 where the need is not known. */
  readonly leastBytes?: number;
  readonly status: OutcomeStatus;
  readonly parts: readonly BudgetPart[];
}

/** The resident memory that the plan has observed of a role, beside what is expected today of its largest process. */
export interface MemoryUse {
  readonly role: Role;
  readonly observedBytes: number;
  readonly expectedBytes: Interval;
  /** What the process allows itself. Null where it has no limit. */
  readonly limitBytes: number | null;
  /** Where `observedBytes` lies in `expectedBytes`. `unknown` where that needs the machine's memory. */
  readonly standing: 'below' | 'within' | 'above' | 'unknown';
  /** The setting that lowers the largest part. */
  readonly setting: string | null;
  readonly sentence: Words;
  /** Sentences on the largest part, and on the peaks that a restore, an import or a changefeed adds. */
  readonly details: readonly Words[];
}

/** The components whose disks hold tables, or a cache of them. */
export const storeComponents: readonly Component[] = ['tikv', 'tiflash', 'tiflash-write', 'tiflash-compute'];

/** The mark of a budget. Logs, sort space and metrics are estimates, and their lack stops no query, so it is a warning. */
export function budgetMark(budget: Pick<Budget, 'resource' | 'status' | 'components'>): OutcomeStatus {
  const { resource, status, components } = budget;
  const isSpared = resource === 'disk' && !components.some((one) => storeComponents.includes(one));
  return status === 'failed' && isSpared ? 'warning' : status;
}
