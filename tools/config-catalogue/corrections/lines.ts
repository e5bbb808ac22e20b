/** Lines of releases that have a key, or lack it, against what its first release makes one expect. */
import type { Correction } from './correction';

type Lines = Readonly<Record<string, string | null>>;

/** What patches of older lines brought came to later lines only with a release of theirs. */
function absent(...lines: readonly string[]): Lines {
  return Object.fromEntries(lines.map((line) => [line, null]));
}

const tikv: readonly (readonly [Lines, RegExp])[] = [
  [{ 'v5.0': 'from v5.0.2' }, /^(?:abort-on-panic|cdc\.incremental-scan-(?:threads|concurrency))$/],
  [{ 'v5.0': 'from v5.0.3' }, /^cdc\.(?:old-value-cache|sink)-memory-quota$/],
  [
    { 'v5.0': 'from v5.0.4', 'v5.1': 'from v5.1.1' },
    /^server\.raft-(?:client-grpc-send-msg-buffer|client-queue-size|msg-max-batch-size)$/,
  ],
  [{ 'v5.1': 'from v5.1.5', ...absent('v6.0', 'v6.2') }, /^raftstore\.unreachable-backoff$/],
  [{ 'v5.1': 'all', 'v5.2': 'all' }, /^resource-metering\.(?:enabled|max-resource-groups|precision)$/],
  [{ 'v5.2': 'from v5.2.2' }, /^resource-metering\.(?:receiver-address|report-receiver-interval)$/],
  [{ 'v5.2': 'removed after v5.2.1' }, /^resource-metering\.(?:agent-address|report-agent-interval)$/],
  [{ 'v5.2': 'from v5.2.4' }, /^raftstore\.raft-log-compact-sync-interval$/],
  [{ 'v5.3': 'from v5.3.2' }, /^backup\.s3-multi-part-size$/],
  [absent('v6.2', 'v6.3'), /^server\.raft-client-(?:initial-reconnect|max)-backoff$/],
  [absent('v6.6'), /^log-backup\.min-ts-interval$/],
  [
    absent('v6.6', 'v7.0'),
    /^raftstore\.(?:region-compact-(?:min-redundant-rows|redundant-rows-percent)|snap-apply-copy-symlink)$|^(?:raft|rocks)db\.\w+cf\.(?:periodic-compaction-seconds|ttl)$/,
  ],
  [absent('v6.6', 'v7.0', 'v7.2', 'v7.3'), /^resolved-ts\.(?:incremental-scan-concurrency|memory-quota)$/],
  [
    absent('v6.6', 'v7.0', 'v7.2', 'v7.3', 'v7.4'),
    /^(?:cdc\.incremental-fetch-speed-limit|gc\.num-threads|log-backup\.initial-scan-concurrency)$/,
  ],
  [absent('v6.6', 'v7.0', 'v7.2', 'v7.3', 'v7.4', 'v7.6'), /^rocksdb\.track-and-verify-wals-in-manifest$/],
  [absent('v7.2', 'v7.3', 'v7.4', 'v7.6'), /^raftstore\.min-pending-apply-region-count$/],
  [absent('v7.6', 'v8.0'), /^(?:memory\.enable-thread-exclusive-arena|server\.end-point-memory-quota)$/],
  [absent('v7.6', 'v8.0', 'v8.2', 'v8.3'), /^server\.snap-min-ingest-size$/],
  [
    absent('v7.6', 'v8.0', 'v8.2', 'v8.3', 'v8.4'),
    /^gc\.auto-compaction\.|^raftstore\.(?:check-then-compact-|compaction-filter-enabled$|inspect-kvdb-interval$)/,
  ],
];

const pd: readonly (readonly [Lines, RegExp])[] = [
  [absent('v6.6', 'v7.0'), /^schedule\.halt-scheduling$/],
  [absent('v6.6', 'v7.0', 'v7.2', 'v7.3', 'v7.4'), /^replication-mode\.dr-auto-sync\.wait-recover-timeout$/],
  [absent('v7.2', 'v7.3'), /^controller\.ltb-max-wait-duration$/],
  [absent('v7.2', 'v7.3', 'v7.4'), /^controller\.enable-controller-trace-log$/],
  [absent('v7.2', 'v7.3', 'v7.4', 'v7.6', 'v8.0'), /^controller\.ltb-token-rpc-max-delay$/],
  [absent('v26.3'), /^schedule\.split-scatter-schedule-limit$/],
];

const tiflash: readonly (readonly [Lines, RegExp])[] = [
  [{ 'v5.1': 'from v5.1.1' }, /\.dt_page_num_max_(?:expect_legacy_files|gc_valid_rate)$/],
  [{ 'v5.2': 'from v5.2.4' }, /\.dt_bg_gc_delta_delete_ratio_to_trigger_gc$/],
  [{ 'v6.1': 'removed after v6.1.0' }, /\.dt_storage_blob_(?:block_alignment_bytes|heavy_gc_valid_rate)$/],
  [
    {
      'v6.5': 'from v6.5.4',
      'v7.1': 'from v7.1.1',
      ...absent('v6.2', 'v6.3', 'v6.4', 'v6.6', 'v7.0'),
    },
    /\.ddl_restart_wait_seconds$/,
  ],
  [absent('v6.3', 'v6.4', 'v6.5', 'v6.6'), /\.memory_tracker_accuracy_diff_for_test$/],
  [absent('v6.6'), /\.dt_read_thread_count_scale$/],
  [
    {
      'v7.1': 'from v7.1.4',
      'v7.5': 'from v7.5.1',
      ...absent('v6.6', 'v7.0', 'v7.2', 'v7.3', 'v7.4'),
    },
    /\.dt_max_sharing_column_(?:bytes_for_all|count)$/,
  ],
  [absent('v7.2'), /\.dt_enable_ingest_check$/],
  [absent('v7.6'), /\.disagg_fetch_pages_timeout$/],
];

function rows(component: string, source: string, of: typeof tikv): Correction[] {
  return of.map(([lts, keys]) => ({ component, keys, set: { lts }, source }));
}

export const lines: readonly Correction[] = [
  ...rows('tikv', 'tikv: the structs below TikvConfig, every release from v5.0.0 to v8.5.7', tikv),
  ...rows('pd', 'pd: server/config/config.go, Config, every release from v5.0.0 to v26.3.4', pd),
  {
    component: 'pd',
    keys: /^log\.file\.(?:is-buffered|compression)$/,
    set: { since: 'master' },
    source: 'pingcap/log: config.go, FileLogConfig, in the revisions that PD v5.0.0 to v26.3.4 use',
  },
  ...rows('tiflash', 'tiflash: dbms/src/Interpreters/Settings.h, v5.0.0 to v26.3.7', tiflash),
];
