/** Lists what each setting of TiFlash and TiCDC bears on. Sources: Configure TiFlash, TiCDC Server Configurations. */

import { tr } from '../../../base/messages/message';
import {
  always,
  counted,
  type EffectRows,
  higher,
  inert,
  lower,
  never,
  on,
  tighter,
  uncounted,
} from './effect';
import * as family from './families';

const inProfile = (keys: string) => keys.replace(/\S+/g, 'profiles.default.$&');

function queryRows(): EffectRows {
  const threads = tr('A query of TiFlash that may use fewer threads than cores is slower.');
  const spills = tr(
    'Above this much memory, a query of TiFlash fails or spills to the disk, which slows it.',
  );
  return [
    [inProfile('max_threads'), uncounted(['cpu', 'latency'], tighter, threads)],
    [inProfile('task_scheduler_*'), family.queues(lower)],
    [
      inProfile('max_memory_usage* max_bytes_before_external_* auto_memory_revoke_*'),
      uncounted(['memory'], never, spills),
    ],
    ['storage.io_rate_limit.max_* storage.bg_task_io_rate_limit', family.rateLimit(tighter)],
    [`storage.io_rate_limit.* ${inProfile('max_network_*')}`, family.rateLimit(never)],
    [inProfile('network_*compression*'), family.networkCompression()],
    [inProfile('*resource_control'), family.resourceControl()],
    [
      `flash.*timeout* storage.s3.*timeout* ${inProfile('*timeout* ddl_restart_wait_seconds')}`,
      family.noticesFailure(never),
    ],
    [`*cache_size *cache_entities column_cache_* ${inProfile('*cache*')}`, family.cacheSize(never)],
    [`flash.proxy.memory-limit-* ${inProfile('bytes_that_rss_larger_than_limit')}`, family.memoryUse(never)],
    [
      `flash.replica_read_max_thread flash.read_index_* max_connections storage.s3.max_connections
      ${inProfile('*pool* *thread* *concurren* *poller* async_cqs')}`,
      family.threads(never),
    ],
  ];
}

function storageRows(): EffectRows {
  const files = tr('It changes how TiFlash merges its files, which trades disk space against CPU.');
  return [
    [inProfile('dt_compression_*'), family.diskCompression()],
    [inProfile('dt_read_*_only memory_tracker_fault_probability'), family.forDevelopers(on)],
    ['flash.random_fail_points', family.forDevelopers(always)],
    [
      'capacity storage.latest.capacity storage.temp.capacity storage.remote.cache.*_rate storage.remote.cache.dtfile_level',
      uncounted(['disk'], never, tr('It limits the disk space that TiFlash uses in these directories.')),
    ],
    [inProfile('fap_*'), family.snapshots(never)],
    [
      `storage.format_version flash.compact_log_* flash.eager_gc_log_gap flash.overlap_threshold
      ${inProfile('dt_* remote_gc_* remote_checkpoint_* manual_compact_* *_compress_block_size')}`,
      uncounted(['disk', 'cpu'], never, files),
    ],
  ];
}

export const tiflashRows = (): EffectRows => [
  [
    `mark_cache_size minmax_index_cache_size ${inProfile('max_memory_usage_for_all_queries')}`,
    counted('memory'),
  ],
  [
    'storage.main.capacity storage.remote.cache.capacity flash.disaggregated_mode storage.s3.bucket',
    counted('disk'),
  ],
  ['logger.level flash.proxy.log-level', family.logLevel()],
  ['logger.size logger.count', family.logRetention()],
  ['flash.graceful_wait_shutdown_timeout shutdown_wait_unfinished', family.shutdown(never)],
  ['delta_index_cache_size', family.cacheSize(higher)],
  ...queryRows(),
  ...storageRows(),
  ['profiles.default.*', family.queryPlans()],
  [
    `listen_* *port* keep_alive_timeout *path* max_open_files enable_safe_point_v2 cpu *profile blacklist_file users_config
    remote_url_allow_hosts macros application.* storage.api_version storage.lazily_init_store storage.**.dir storage.s3.*
    flash.*addr flash.use_autoscaler flash.flash_cluster.* flash.proxy.* logger.* raft.* status.* security.* cluster.*`,
    inert,
  ],
];

/** Any other key of TiFlash's proxy has the effects of TiKV's key, but no model counts them. */
export const learnerRows = (): EffectRows => [
  ['server.labels', counted('safety', 'placement')],
  ['memory-usage-limit', family.memoryUse(never)],
  [
    'raftstore.snap-handle-pool-size raftstore.apply-low-priority-pool-size server.snap-*-per-sec',
    family.snapshots(lower),
  ],
  ['engine-store.enable-fast-add-peer', family.snapshots(never)],
  ['raftstore.store-batch-retry-recv-timeout', family.batches()],
  ['**.block-cache-size storage.block-cache.capacity', family.cacheSize(never)],
  // The proxy serves no reads, and its pools mostly idle.
  ['raftstore.*-pool-size readpool.** import.num-threads', family.threads(never)],
  ['server.engine-* engine-store.*', inert],
];

export function ticdcRows(): EffectRows {
  const takeover = tr('The tables of a failed TiCDC wait this long until another node takes them over.');
  const pace = tr('It changes how much CPU and memory TiCDC takes, and how far its changefeeds lag.');
  return [
    ['log-level', family.logLevel()],
    ['log.file.max-*', family.logRetention()],
    ['gc-ttl', family.changefeedGarbage(higher)],
    ['capture-session-ttl', uncounted(['availability'], higher, takeover)],
    ['gc-tuner-memory-threshold', family.goCollector()],
    ['**memory-* sorter.cache-size-in-mb', family.memoryUse(never)],
    ['debug.schema-store.ignore-ddl-commit-ts', family.forDevelopers(always)],
    [
      '*addr log-file log.* data-dir tz cluster-id enable-legacy-safepoint sorter.*-dir security.* encryption.**',
      inert,
    ],
    ['newarch *-flush-interval sorter.* kv-client.* debug.**', uncounted(['cpu', 'memory'], never, pace)],
  ];
}
