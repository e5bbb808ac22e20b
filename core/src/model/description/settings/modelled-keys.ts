/**
 * Lists the servers' settings that some model reads, so that an answer can name those that change none of its figures.
 * Its test compares this list with the keys in the models' code.
 */

import type { ConfigComponent } from '../../../input/schemas/config/catalogue';
import { scheduleKeys } from './pd-config';
import { raftstoreKeys } from './raftstore-settings';

/** Returns each of the `names` below each of the `parents`. Both are separated by white space. */
function below(parents: string, names: string): string[] {
  return parents.split(/\s+/).flatMap((parent) => names.split(/\s+/).map((name) => `${parent}.${name}`));
}

const keys = (names: string) => names.split(/\s+/);

/** A key also stands for all keys below it. */
export const modelledKeys: Readonly<Record<ConfigComponent, readonly string[]>> = {
  pd: [
    ...keys('election-interval tick-interval label-property pd-server.key-type'),
    ...below(
      'replication',
      'max-replicas location-labels isolation-level strictly-match-label enable-placement-rules',
    ),
    ...scheduleKeys,
    ...below('schedule', 'store-limit schedulers-v2 schedulers-payload'),
    ...below('replication-mode', 'replication-mode dr-auto-sync'),
  ],
  tikv: [
    ...keys('memory-usage-limit import.memory-use-ratio raftdb.defaultcf.block-cache-size'),
    ...below('cdc', 'old-value-cache-memory-quota sink-memory-quota'),
    ...below('coprocessor', 'region-split-size region-split-keys region-max-size region-max-keys'),
    ...below('in-memory-engine', 'enable capacity'),
    ...below('raft-engine', 'enable purge-threshold target-file-size batch-compression-threshold'),
    ...raftstoreKeys,
    ...below('raftstore', 'capacity inspect-interval'),
    ...below('rocksdb', 'rate-bytes-per-sec write-buffer-limit titan.enabled'),
    ...below('rocksdb.defaultcf rocksdb.writecf rocksdb.lockcf', 'write-buffer-size block-cache-size'),
    ...below(
      'rocksdb.defaultcf rocksdb.writecf',
      `compression-per-level bottommost-level-compression dynamic-level-bytes num-levels target-file-size-base
      level0-file-num-compaction-trigger max-bytes-for-level-base max-bytes-for-level-multiplier`,
    ),
    ...below(
      'rocksdb.defaultcf.titan',
      'blob-file-compression blob-run-mode discardable-ratio min-blob-size blob-cache-size shared-blob-cache',
    ),
    ...below('pd', 'enable-forwarding'),
    ...below('server', 'labels snap-io-max-bytes-per-sec snap-max-write-bytes-per-sec'),
    ...below(
      'storage',
      'engine reserve-space block-cache.capacity txn-status-cache-capacity io-rate-limit.max-bytes-per-sec',
    ),
    ...below(
      'storage.flow-control',
      'soft-pending-compaction-bytes-limit hard-pending-compaction-bytes-limit',
    ),
  ],
  tidb: [
    ...keys('labels enable-forwarding split-table max-server-connections instance.max_connections'),
    ...keys('performance.max-procs performance.server-memory-quota tikv-client.copr-cache.capacity-mb'),
  ],
  tiflash: [
    ...keys('mark_cache_size minmax_index_cache_size profiles.default.max_memory_usage_for_all_queries'),
    ...keys('flash.disaggregated_mode storage.s3.bucket storage.remote.cache.capacity'),
  ],
  'tiflash-learner': keys('server.labels memory-usage-limit storage.reserve-space'),
  tiproxy: keys('labels proxy.conn-buffer-size'),
  ticdc: [],
};

/** Returns true if some model reads this setting. */
export function isModelled(component: ConfigComponent, key: string): boolean {
  return modelledKeys[component].some((known) => key === known || key.startsWith(`${known}.`));
}
