/** Defines what an import keeps of one output of `SHOW GLOBAL STATUS`. */

/** The counters that only grow while a server runs. */
export const risingCounters = [
  'Questions',
  'Queries',
  'Connections',
  'Bytes_received',
  'Bytes_sent',
  'Com_select',
  'Com_insert',
  'Com_insert_select',
  'Com_replace',
  'Com_replace_select',
  'Com_update',
  'Com_update_multi',
  'Com_delete',
  'Com_delete_multi',
  'Com_load',
  'Com_begin',
  'Com_commit',
  'Com_rollback',
  'Com_stmt_execute',
  'Com_stmt_prepare',
  'Innodb_rows_read',
  'Rows_read',
] as const;

export const counterNames = [
  ...risingCounters,
  'Uptime',
  'Threads_connected',
  'Max_used_connections',
] as const;

export type StatusCounter = (typeof counterNames)[number];
/** A counter that the server or the query lacks is absent. */
export type Counters = Readonly<Partial<Record<StatusCounter, number>>>;

export interface ServerStatus {
  readonly counters: Counters & { readonly Questions: number; readonly Uptime: number };
  /** The time at which InnoDB loaded its buffer pool. That happens at the start, so it identifies one run of a server. */
  readonly startMark?: string | undefined;
}
