/** The JSON of `import`: plain data, keys may be added and never renamed within a version. What no file says is absent. */

import type { Role } from '../../base/facts/roles';
import type { ImportedTable } from '../../input/import/inventory';
import type { Warned } from './results';

export interface ImportResult extends Warned {
  readonly schema: 'regionwise/import/1';
  /** Those that are written. */
  readonly files: readonly string[];
  readonly name?: string;
  readonly version?: string;
  readonly nodes: readonly {
    readonly component: Role;
    /** `HOST:PORT`, or the name of a Pod. */
    readonly address: string;
    readonly labels?: Readonly<Record<string, string>>;
    /** In the word of its source. A Tombstone is not in the topology. */
    readonly state?: string;
  }[];
  readonly tables: readonly Omit<ImportedTable, 'countedBy'>[];
  /** Values for the plan, by their keys there. */
  readonly measured: readonly { readonly key: string; readonly value: string; readonly source: string }[];
  /** `command` gives what is missing: a line for a shell or a SQL client. */
  readonly missing: readonly { readonly what: string; readonly how: string; readonly command: string }[];
  readonly warnings: readonly string[];
}
