/**
 * Defines the JSON of the `import` command, which writes a topology and a plan from the output of other tools. Unknown
 * values are absent.
 */

import type { Role } from '../../base/facts/roles';
import type { Interval } from '../../base/units/quantity';
import type { HistoryGap, HistoryStep } from '../../input/import/history/history';
import type { ImportedTable } from '../../input/import/inventory';
import type { ServerLoad } from '../../input/import/mysql/load';
import type { Warned } from './results';

export interface ImportResult extends Warned {
  readonly schema: 'regionwise/import/1';
  /** The paths of the written files. */
  readonly files: readonly string[];
  readonly name?: string;
  readonly version?: string;
  readonly nodes: readonly {
    readonly component: Role;
    /** `HOST:PORT`, or the name of a Pod. */
    readonly address: string;
    readonly labels?: Readonly<Record<string, string>>;
    /**
     * The state as the imported output spells it. A node in the state Tombstone is listed here, but is not written to
     * the topology.
     */
    readonly state?: string;
  }[];
  readonly tables: readonly Omit<ImportedTable, 'countedBy' | 'typicalRow'>[];
  /** The measured values, with their keys in the plan. */
  readonly measured: readonly { readonly key: string; readonly value: string; readonly source: string }[];
  /** The load of a MySQL or MariaDB, from `SHOW GLOBAL STATUS`. */
  readonly load?: ServerLoad;
  readonly history?: ImportedHistory;
  /** The values of the plan that an update has measured anew. `after` is empty if the key was removed. */
  readonly changes?: readonly { readonly key: string; readonly before?: string; readonly after: string }[];
  /** What `load` and `history` leave out. */
  readonly notes?: readonly string[];
  /** What the limit of an update does not count. */
  readonly assumptions?: readonly string[];
  /**
   * The facts that the input lacks. `what` names a fact, and `how` says how to supply it. `command` is a line for a
   * shell or a SQL client that shows the fact.
   */
  readonly missing: readonly { readonly what: string; readonly how: string; readonly command: string }[];
  readonly warnings: readonly string[];
}

/** The used space of all TiKV on disk, including the days that earlier imports have kept. */
export interface ImportedHistory {
  readonly from: string;
  readonly to: string;
  readonly lastBytes: number;
  /** Bytes a day. Null if the history has less than a week. */
  readonly growth: Interval | null;
  readonly steps: readonly HistoryStep[];
  /** The spans without values that count for the growth. Absent if there are none. */
  readonly gaps?: readonly HistoryGap[];
  /** True if the history does not fit the cluster or its earlier amounts. The warnings say why. */
  readonly isInDoubt?: true;
  /** When the TiKV become too few, in words. Only an update beside a topology has it. */
  readonly limit?: string;
  /** What the plan expected for the last day before it was updated. Null unless it had `asOf` and a growth. */
  readonly expected: {
    readonly bytes: Interval;
    readonly found: number;
    readonly growth: Interval;
    /** Absent if the plan's figures were of that same day. */
    readonly course?: 'held' | 'faster' | 'slower';
    readonly limit?: string;
  } | null;
}
