/** Names the conditions of all verdicts, and the statuses that they can have. */

export type OutcomeStatus = 'ok' | 'warning' | 'failed' | 'unknown';

export type ObjectiveName = 'survive' | 'headroom' | 'rpo' | 'rto' | 'p99' | 'restore';

/** The ids of all conditions. */
export type ConditionName =
  // A loss can break these.
  | 'quorums'
  | 'pd'
  | 'tidb'
  | 'tiproxy'
  | 'tiflash'
  | 'load'
  | 'repair'
  // These are about the files and the present state.
  | 'files'
  | 'patches'
  | 'pods'
  | 'suspended'
  | 'now'
  | 'states'
  | 'replicas'
  | 'down-peers'
  | 'zones'
  // These are about what the user demands.
  | 'level'
  | 'require'
  | 'expect'
  | `objectives.${ObjectiveName}`
  // These are about capacity.
  | 'nodes'
  | 'lasts'
  | 'memory'
  | 'disks'
  | 'disk-speed'
  | 'machines'
  | 'least-machines'
  | 'hot-region'
  | 'tidb-cpu'
  | 'network'
  | 'links'
  | 'pd-load'
  | 'query-load'
  | 'tiflash-load'
  // These belong to single commands.
  | 'requests'
  | 'writes'
  | 'operations'
  | 'design'
  | 'production'
  | 'pd-regions'
  | 'workload'
  | 'order'
  | 'rollback'
  | 'gain'
  | 'deadline'
  | 'settings'
  | 'service'
  | 'room'
  | 'risks'
  | 'scheduling'
  | 'symptoms'
  | 'limits'
  | 'sources'
  | 'waits'
  | 'changefeeds'
  | 'synchrony'
  | 'leader-moves'
  | 'evictions'
  | 'budget'
  | 'operator';
