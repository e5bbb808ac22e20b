/** Lists what each system variable of TiDB bears on. Source: TiDB documentation, System Variables. */

import { tr } from '../../../base/messages/message';
import {
  counted,
  type EffectRows,
  higher,
  inert,
  looser,
  lower,
  never,
  off,
  on,
  oneOf,
  tighter,
  uncounted,
} from './effect';
import * as family from './families';

const ofTidb = (names: string) => names.replace(/\S+/g, 'tidb_$&');

function memoryRows(): EffectRows {
  const quota = tr('Each query may take this much of TiDB’s memory.');
  const plans = tr('Each connection may cache this many plans, which takes TiDB’s memory.');
  const schemas = tr(
    'It limits the memory of TiDB’s schema cache. With 0, TiDB holds the schemas of all tables.',
  );
  const overflow = tr(
    'It decides whether a query that runs out of memory is stopped, spills to the disk or goes on.',
  );
  return [
    [ofTidb('mem_quota_query'), uncounted(['memory'], looser, quota)],
    [
      ofTidb('session_plan_cache_size prepared_plan_cache_size non_prepared_plan_cache_size'),
      uncounted(['memory'], higher, plans),
    ],
    [ofTidb('schema_cache_size'), uncounted(['memory'], looser, schemas)],
    [ofTidb('mem_oom_action'), uncounted(['memory'], oneOf('log'), overflow)],
    [ofTidb('enable_tmp_storage_on_oom track_aggregate_memory_usage'), uncounted(['memory'], off, overflow)],
    [
      `tiflash_mem_quota_* tiflash_query_spill_ratio ${ofTidb(`*_spill max_bytes_before_* enable_rate_limit_action
      mem_arbitrator_* server_memory_limit_sess_min_size`)}`,
      uncounted(['memory'], never, overflow),
    ],
    [
      ofTidb('instance_plan_cache_max_size tmp_table_max_size max_chunk_size mem_quota_*_cache'),
      family.memoryUse(higher),
    ],
    [
      ofTidb(
        'mem_quota_* *_mem_quota opt_range_max_size init_chunk_size enable_reuse_chunk txn_entry_size_limit',
      ),
      family.memoryUse(never),
    ],
    [ofTidb('*gogc* *gc_trigger enable_gc_aware_memory_track'), family.goCollector()],
    [
      ofTidb(
        '*plan_cache* *cache_prepare* *prepared_cache* schema_version_cache_limit max_delta_schema_count',
      ),
      family.cacheSize(never),
    ],
  ];
}

function diskRows(): EffectRows {
  const garbage = tr('Without garbage collection, old versions are never removed, and fill TiKV’s disks.');
  const expiry = tr('It changes how fast expired rows are deleted, which frees disk space and takes CPU.');
  return [
    [ofTidb('gc_enable'), uncounted(['disk'], off, garbage)],
    [ofTidb('gc_run_interval gc_max_wait_time'), family.lateGarbage(higher)],
    [ofTidb('gc_* advancer_check_point_lag_limit'), family.lateGarbage(never)],
    [ofTidb('ttl_job_enable'), uncounted(['disk', 'cpu'], off, expiry)],
    [ofTidb('ttl_*'), uncounted(['disk', 'cpu'], never, expiry)],
    [ofTidb('general_log'), family.generalLog(on)],
    [ofTidb('*slow_log* log_file_max_days stmt_summary_file_*'), family.logRetention()],
    [
      ofTidb('ddl_reorg_* ddl_disk_quota ddl_*concurrency ddl_enable_fast_reorg *dist_task*'),
      uncounted(
        ['cpu', 'disk'],
        never,
        tr('It changes how much CPU and disk space a schema change takes from the workload.'),
      ),
    ],
  ];
}

function latencyRows(): EffectRows {
  const commit = tr('If it is off, a commit waits for a second round of Raft.');
  const reads = tr(
    'It changes which replica serves a read, and so its latency and the traffic between zones.',
  );
  const timestamps = tr('It changes how TiDB asks PD, and so PD’s CPU and the latency of transactions.');
  return [
    [ofTidb('enable_async_commit enable_1pc'), uncounted(['latency'], off, commit)],
    [
      `tiflash_replica_read ${ofTidb('adaptive_closest_read_threshold load_based_replica_read_threshold')}`,
      uncounted(['latency', 'traffic'], never, reads),
    ],
    [
      `pd_enable_follower_* ${ofTidb('*tso* enable_batch_query_region rc_*_check_ts guarantee_linearizability *external_ts*')}`,
      uncounted(['latency', 'cpu'], never, timestamps),
    ],
    [ofTidb('store_limit'), family.queues(tighter)],
    [ofTidb('max_tiflash_threads'), family.threads(tighter)],
    [ofTidb('committer_concurrency'), family.queues(lower)],
    ['mpp_exchange_compression_mode', family.networkCompression()],
    [ofTidb('*resource_control* pipelined_dml_resource_policy force_priority'), family.resourceControl()],
    [
      `innodb_lock_wait_timeout autocommit t*_isolation ${ofTidb(`txn_mode *lock* retry_limit disable_txn_auto_retry
      constraint_check_in_place idle_transaction_timeout table_cache_lease`)}`,
      family.locks(never),
    ],
  ];
}

function serviceRows(): EffectRows {
  return [
    // The answers name these despite `variables/read-only`, because no answer shows a finding of that severity.
    [
      ofTidb('*_read_only'),
      uncounted(['availability'], on, tr('While it is on, the cluster refuses the writes of applications.')),
    ],
    [ofTidb('enable_ddl'), family.schemaChanges(off)],
    [ofTidb('backoff_weight'), family.noticesFailure(lower)],
    [
      `tikv_client_read_timeout ${ofTidb('mpp_store_fail_ttl allow_fallback_to_tikv cb_*')}`,
      family.noticesFailure(never),
    ],
    [ofTidb('enable_batch_dml'), family.forDevelopers(on)],
    [
      ofTidb('placement_mode'),
      uncounted(
        ['safety', 'placement'],
        oneOf('ignore'),
        tr(
          'With IGNORE, TiDB ignores placement policies in new statements, so replicas are not placed as they say.',
        ),
      ),
    ],
    [
      ofTidb('scatter_region pre_split_regions shard_*'),
      uncounted(
        ['placement', 'cpu'],
        never,
        tr('It changes how the Regions of new tables and their load are spread.'),
      ),
    ],
    [
      'max_connections max_user_connections max_prepared_stmt_count',
      uncounted(
        ['availability', 'memory'],
        never,
        tr('TiDB refuses more than this many, which also limits the memory that they take.'),
      ),
    ],
    ['max_allowed_packet max_execution_time', family.requestLimit()],
  ];
}

export const variableRows = (): EffectRows => [
  [ofTidb('replica_read'), counted('latency', 'traffic')],
  [ofTidb('server_memory_limit'), counted('memory')],
  [ofTidb('enable_prepared_plan_cache'), counted('cpu')],
  [ofTidb('gc_life_time'), counted('disk')],
  // These name things, log them, control who may connect, or decide which SQL is accepted and what it means.
  [
    `allow_auto_random_* authentication_* auto_increment_* block_encryption_mode character_set_* collation_* cte_* ddl_slow_threshold
    default_* disconnect_on_expired_password div_precision_increment foreign_key_checks group_concat_max_len init_connect
    interactive_timeout wait_timeout password_* performance_schema_* plugin_* require_secure_transport skip_name_resolve sql_*
    time_zone validate_password.* windowing_*
    ${ofTidb(`accelerate_user_* check_mb4_* cloud_storage_uri ddl_error_count_limit enable_*_check enable_*_checker enable_*_constraint
    enable_*partition enable_auto_increment_* enable_fast_create_table enable_foreign_key enable_global_index enable_legacy_*
    enable_local_txn enable_metadata_lock enable_noop_* enable_row_level_checksum enable_telemetry enable_ts_validation
    enable_window_function expensive_* *plan_digest memory_usage_alarm_* multi_statement_mode nontransactional_* query_log_max_len
    redact_log row_format_version service_scope simplified_metrics skip_*_check source_id stmt_summary_filename sysdate_is_now
    txn_assertion_level`)}`,
    inert,
  ],
  ...memoryRows(),
  ...diskRows(),
  ...latencyRows(),
  ...serviceRows(),
  [ofTidb('*analyze* *stats* enable_column_tracking sysproc_scan_concurrency'), family.statistics()],
  [
    ofTidb(
      '*stmt_summary* *top_sql* pprof_sql_cpu *plan_replayer* *execution_info generate_binary_plan workload_repository_* enable_binding_usage',
    ),
    family.diagnostics(never),
  ],
  [ofTidb('*batch* *paging* index_lookup_size'), family.batches()],
  [
    `mpp_version tiflash_* ${ofTidb(`opt_* *concurrency allow_* *join* *baselines evolve_* enable_cascades_planner enable_index_merge
    enable_clustered_index enable_lazy_cursor_fetch enable_new_cost_interface enable_ordered_result_mode enable_parallel_apply
    enable_pipelined_window_function enable_tiflash_* enable_unsafe_substitute enable_vectorized_expression cost_model_version
    default_string_match_selectivity hash_exchange_* index_lookup_* load_binding_timeout partition_prune_mode regard_null_as_point
    remove_orderby_in_subquery runtime_filter_*`)}`,
    family.queryPlans(),
  ],
];
