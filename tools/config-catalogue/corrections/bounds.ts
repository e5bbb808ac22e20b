/** Bounds that TiKV has checked only since some release: the `validate` functions of its sections, v5.0.0 to v8.5.7. */
import type { Correction } from './correction';

const since: readonly (readonly [string, RegExp])[] = [
  ['v6.0.0', /^raftstore\.(?:raft-max-(?:size-per-msg|inflight-msgs)|(?:apply|store)-max-batch-size)$/],
  ['v6.0.0', /^storage\.scheduler-worker-pool-size$/],
  ['v6.1.0', /^(?:raftstore\.raft-entry-max-size|server\.max-grpc-send-msg-len)$/],
  ['v6.5.4', /^log-backup\.max-flush-interval$/],
  ['v7.0.0', /^import\.memory-use-ratio$/],
  ['v8.0.0', /^log-backup\.initial-scan-rate-limit$/],
  ['v8.5.0', /^in-memory-engine\.load-evict-interval$/],
];

export const bounds: readonly Correction[] = since.map(([boundedSince, keys]) => ({
  component: 'tikv',
  keys,
  set: { boundedSince },
  source: 'tikv: the validate functions of the structs below TikvConfig, every release from v5.0.0 to v8.5.7',
}));
