/** Lists what each setting of TiKV bears on, except those of its storage engines. Source: TiKV Configuration File. */

import { tr } from '../../../base/messages/message';
import {
  counted,
  type EffectRows,
  higher,
  type IsWorse,
  inert,
  looser,
  lower,
  never,
  off,
  on,
  tighter,
  uncounted,
} from './effect';
import * as family from './families';

const countedRows = (): EffectRows => [
  [
    `memory-usage-limit cdc.old-value-cache-memory-quota
    in-memory-engine.enable in-memory-engine.capacity storage.block-cache.capacity storage.txn-status-cache-capacity
    storage.engine`,
    counted('memory'),
  ],
  ['coprocessor.region-split-* coprocessor.region-max-size', counted('placement', 'memory')],
  ['raftstore.capacity storage.reserve-space', counted('disk')],
  ['storage.io-rate-limit.max-bytes-per-sec', counted('latency')],
  ['quota.foreground-cpu-time', counted('cpu')],
  ['server.labels', counted('safety', 'placement')],
  ['server.snap-io-max-bytes-per-sec server.snap-max-write-bytes-per-sec', counted('repair')],
  ['raftstore.max-peer-down-duration', counted('repair')],
  [
    `pd.enable-forwarding raftstore.raft-base-tick-interval raftstore.raft-*election-timeout-ticks
    server.grpc-keepalive-*`,
    counted('availability'),
  ],
];

function raftRows(): EffectRows {
  const heartbeats = tr(
    'The more often Regions tick and send heartbeats, the more CPU a store needs for them.',
  );
  const failures = (isWorse: IsWorse) =>
    uncounted(
      ['availability'],
      isWorse,
      tr('It changes how soon a slow or unreachable store is noticed, and so how long requests wait for it.'),
    );
  return [
    ['raftstore.hibernate-regions', uncounted(['cpu'], off, heartbeats, { counted: ['availability'] })],
    [
      'raftstore.raft-heartbeat-ticks raftstore.pd-heartbeat-tick-interval',
      uncounted(['cpu'], lower, heartbeats),
    ],
    [
      'raftstore.pd-store-heartbeat-tick-interval',
      uncounted(
        ['availability', 'repair'],
        higher,
        tr(
          'PD takes a store as disconnected after 20 silent seconds, and then moves no replica or leader to it.',
        ),
        { rules: ['config/slow-heartbeat'] },
      ),
    ],
    [
      'raftstore.prevote',
      uncounted(
        ['availability'],
        off,
        tr('Without pre-votes, a store that returns forces elections, which interrupt healthy leaders.'),
      ),
    ],
    [
      'raftstore.inspect-*interval raftstore.disk-hang-timeout raftstore.unreachable-backoff',
      failures(looser),
    ],
    [
      `raftstore.inspect-* raftstore.slow-trend-* server.inspect-* server.health-feedback-interval
      server.raft-client-*backoff* pd.retry-interval pd.retry-max-count pd.update-interval`,
      failures(never),
    ],
    [
      `raftstore.*lease* raftstore.leader-transfer-max-log-lag raftstore.raft-reject-transfer-leader-duration
      raftstore.allow-remove-leader raftstore.max-entry-cache-warmup-duration raftstore.max-apply-unpersisted-log-limit
      raftstore.*-leader-missing-duration raftstore.peer-stale-state-check-interval raftstore.min-pending-apply-region-count
      raftstore.raft-read-index-retry-interval-ticks raftstore.follower-read-max-log-gap`,
      uncounted(
        ['availability'],
        never,
        tr('It changes how leaders keep and hand over their role, and so how long requests wait for one.'),
      ),
    ],
    [
      'raftstore.raft-log-* raftstore.raft-engine-purge-interval raftstore.max-manual-flush-rate',
      uncounted(
        ['disk', 'repair'],
        never,
        tr('A longer Raft log takes disk space, and lets a store catch up without a slow snapshot.'),
      ),
    ],
    ['raftstore.raft-max-inflight-msgs raftstore.raft-max-size-per-msg', family.queues(lower)],
    ['raftstore.raft-entry-cache-life-time', family.cacheSize(never)],
  ];
}

function requestRows(): EffectRows {
  return [
    ['readpool.unified.max-thread-count', { ...family.threads(lower), rules: ['tikv/shared-read-pool'] }],
    [
      `raftstore.store-pool-size raftstore.apply-pool-size server.grpc-concurrency storage.scheduler-worker-pool-size
      readpool.*.*-concurrency`,
      family.threads(lower),
    ],
    [
      `readpool.unified.min-thread-count readpool.unified.auto-adjust-pool-size readpool.unified.cpu-threshold
      raftstore.store-io-pool-size raftstore.*-low-priority-pool-size server.grpc-raft-conn-num`,
      family.threads(never),
    ],
    [
      'readpool.*.use-unified-pool',
      uncounted(
        ['cpu'],
        never,
        tr('Without the unified pool, these reads get threads of their own, which share the cores.'),
      ),
    ],
    [
      `readpool.*.max-tasks-* server.grpc-concurrent-stream server.end-point-max-concurrency storage.scheduler-concurrency
      storage.scheduler-pending-write-threshold`,
      family.queues(lower),
    ],
    [
      `raftstore.*notify-capacity server.raft-client-queue-size server.forward-max-connections-per-address
      server.end-point-max-* server.end-point-concurrency server.grpc-stream-initial-window-size`,
      family.queues(never),
    ],
    ['quota.foreground-*-bandwidth', family.rateLimit(tighter)],
    ['quota.* storage.io-rate-limit.*', family.rateLimit(never)],
    ['resource-control.*', family.resourceControl()],
    [
      'storage.flow-control.*-pending-compaction-bytes-limit',
      uncounted(
        ['disk'],
        higher,
        tr('This much data may wait for compaction, and it takes disk space meanwhile.'),
        { counted: ['latency'] },
      ),
    ],
    ['storage.flow-control.enable', family.writeStall(off)],
    ['storage.flow-control.*', family.writeStall(lower)],
    [
      'pessimistic-txn.pipelined pessimistic-txn.in-memory',
      uncounted(
        ['latency'],
        off,
        tr('If it is off, pessimistic locks wait for Raft, which slows transactions.'),
      ),
    ],
    ['pessimistic-txn.*', family.locks(never)],
    ['server.grpc-*compress*', family.networkCompression()],
    [
      `raftstore.raft-entry-max-size server.max-grpc-send-msg-len server.end-point-recursion-limit storage.max-key-size
      server.end-point-request-max-handle-duration storage.max-ts.*`,
      family.requestLimit(),
    ],
    ['server.graceful-shutdown-timeout', counted('availability')],
  ];
}

function memoryRows(): EffectRows {
  return [
    [
      'storage.block-cache.strict-capacity-limit',
      uncounted(
        ['availability', 'memory'],
        on,
        tr('With a strict limit, reads fail while the block cache is full.'),
      ),
    ],
    [
      'storage.block-cache.* in-memory-engine.* range-cache-engine.* cdc.old-value-cache-size',
      family.cacheSize(never),
    ],
    [
      `storage.memory-quota server.end-point-memory-quota resolved-ts.memory-quota log-backup.*memory-quota
      cdc.sink-memory-quota import.memory-use-ratio`,
      family.memoryUse(higher),
    ],
    [
      `memory-usage-high-water region-cache-memory-limit server.grpc-memory-pool-quota **.*stack-size **.*-on-memory-ratio
      memory.enable-thread-exclusive-arena server.raft-client-grpc-send-msg-buffer`,
      family.memoryUse(never),
    ],
  ];
}

function backgroundRows(): EffectRows {
  const backups = tr('It limits how fast a backup, a restore or an import runs.');
  const changefeeds = tr(
    'It changes how much CPU the changefeeds and stale reads take, and how far they lag.',
  );
  return [
    ['server.concurrent-*-snap-limit raftstore.snap-generator-pool-size', family.snapshots(lower)],
    ['server.snap-max-total-size', family.snapshots(tighter)],
    [
      'server.snap-* raftstore.snap-* raftstore.*snapshot* raftstore.region-worker-tick-interval',
      family.snapshots(never),
    ],
    ['gc.max-write-bytes-per-sec', family.lateGarbage(tighter)],
    [
      `gc.** storage.gc-ratio-threshold storage.*ttl* raftstore.region-compact-* raftstore.periodic-full-compact-*
      raftstore.check-then-compact-* raftstore.compaction-filter-enabled raftstore.lock-cf-compact-*`,
      family.lateGarbage(never),
    ],
    [
      'storage.reserve-raft-space',
      uncounted(['disk'], never, tr('It keeps space free on a separate disk for the Raft log.')),
    ],
    ['backup.num-threads import.num-threads', uncounted(['backup'], lower, backups)],
    ['backup.hadoop.* *.gcp-v2-enable log-backup.temp-path', inert],
    [
      'log-backup.enable log-backup.max-flush-interval',
      uncounted(
        ['safety', 'backup'],
        looser,
        tr('A point-in-time recovery loses the writes that the log backup has not saved yet.'),
      ),
    ],
    ['backup.* import.* log-backup.*', uncounted(['backup'], never, backups)],
    ['cdc.* resolved-ts.* causal-ts.*', uncounted(['cpu'], never, changefeeds)],
    [
      `split.* coprocessor.*split* coprocessor.*bucket* coprocessor.region-size-threshold-for-approximate raftstore.*split*
      coprocessor.region-max-keys raftstore.region-max-size raftstore.merge-*`,
      uncounted(
        ['placement', 'cpu'],
        never,
        tr('It changes when Regions split and merge, and so how well PD can spread their load.'),
      ),
    ],
    [
      `raftstore.*batch* raftstore.raft-write-* raftstore.apply-yield-* raftstore.*reschedule* raftstore.messages-per-tick
      raftstore.raft-msg-flush-interval raftstore.adaptive-* server.*batch* server.heavy-load-*
      server.end-point-stream-channel-size storage.enable-async-apply-prewrite`,
      family.batches(),
    ],
    [
      'raftstore.consistency-check-interval raftstore.dev-assert panic-when-unexpected-key-or-data raftstore.use-delete-range',
      family.forDevelopers(on),
    ],
    [
      'raftstore.*-interval raftstore.*-tick raftstore.future-poll-size server.background-thread-count',
      family.backgroundWork(),
    ],
  ];
}

export const tikvRows = (): EffectRows => [
  ...countedRows(),
  ['log.level log-level', family.logLevel()],
  [
    'log.file.max-* log-rotation-* slow-log-threshold server.end-point-slow-log-threshold',
    family.logRetention(),
  ],
  ['security.encryption.data-encryption-method', family.encryption()],
  [
    `cfg-path log-* log.** slow-log-file abort-on-panic enable-io-snoop memory.*profiling* metric.* security.** pd.endpoints
    pd.retry-log-every server.*addr server.status-thread-pool-size server.stats-concurrency server.simplify-metrics
    **.*perf-level resource-metering.* coprocessor-v2.* coprocessor.consistency-check-method storage.data-dir
    storage.api-version storage.background-error-recovery-window raftstore.raftdb-path raftstore.waterfall-metrics
    raftstore.long-uncommitted-base-threshold raftstore.enable-v2-compatible-learner raftstore.clean-stale-peer-delay
    raftstore.skip-manual-compaction-in-clean-up-worker`,
    inert,
  ],
  ...raftRows(),
  ...requestRows(),
  ...memoryRows(),
  ...backgroundRows(),
];
