/** Defines the JSON of `import`. Within a schema version, keys may be added but never renamed. Unknown values are absent. */

import type { Role } from '../../base/facts/roles';
import type { ImportedTable } from '../../input/import/inventory';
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
    /** The state as its source spells it. A Tombstone is not in the topology. */
    readonly state?: string;
  }[];
  readonly tables: readonly Omit<ImportedTable, 'countedBy'>[];
  /** The measured values, with their keys in the plan. */
  readonly measured: readonly { readonly key: string; readonly value: string; readonly source: string }[];
  /** The missing facts. `command` is a line for a shell or a SQL client that shows the fact. */
  readonly missing: readonly { readonly what: string; readonly how: string; readonly command: string }[];
  readonly warnings: readonly string[];
}
