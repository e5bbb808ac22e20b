/** What a platform's own tools can do, as lines for a shell. */
export interface Tools {
  /** Runs `pd-ctl` against a member that is up. */
  readonly pdCtl: (command: string) => string;
  /** Starts processes, or shows why Kubernetes does not. */
  readonly start: (nodes: readonly string[]) => readonly string[];
  readonly startTidb: () => readonly string[];
  readonly showPd: () => readonly string[];
  readonly addStore: (engine?: 'tikv' | 'tiflash') => readonly string[];
  /** Asks TiDB. */
  readonly sql: (statement: string) => string;
  /** Absent where the platform has no short way. */
  readonly rebuildPd?: (survivor: string) => readonly string[];
  /** The same where no member has its data any more. */
  readonly refoundPd?: (member: string) => readonly string[];
  /** Takes stores, by their ids, out of the Regions of the nodes that are left: with PD's help it needs no stop. */
  readonly recoverStopped?: (left: readonly string[], storeIds: string) => readonly string[];
  readonly replacePd?: (members: readonly string[]) => readonly string[];
  readonly removeStores?: (stores: readonly string[]) => readonly string[];
}
