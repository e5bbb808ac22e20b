/** Made-up metrics of a cluster, whose peak and growth are known. */
import type { History } from './prometheus';

const [hour, day, gib] = [3600, 86_400, 1024 ** 3];
const interval = 120;
/** Most metrics begin just before the peak, because each sample takes time to load. */
const sincePeak = 11 * hour;
const leaderCount = { instance: '10.0.1.9:2379', type: 'leader_count' };

export interface Past {
  readonly days: number;
  readonly labels?: Readonly<Record<string, string>>;
  /** From and to, in hours before now. */
  readonly gap?: readonly [number, number];
  readonly hasPd?: boolean;
  /** True for a PD before v8.5.5, which reports `pd_cluster_status` for the whole cluster and not for each store. */
  readonly hasOldPd?: boolean;
  /** The bytes of other files on the disk of the store in a zone. */
  readonly otherFiles?: (zone: number) => number;
}

/**
 * Two TiDB servers with 8 cores and three stores with 16. They answer 4,000 queries a second, and 12,000 during one hour
 * of the last day, 70 % of them reads. The data is 2 TB and grows by 10 GB a day. One TiDB server restarted.
 */
export function historyOf({
  days,
  labels: shared = {},
  gap,
  hasPd = true,
  hasOldPd = false,
  otherFiles = () => 100e9,
}: Past): History[] {
  const now = Math.floor(Date.now() / 1000);
  const all: History[] = [];
  const add = (
    metric: string,
    labels: History['labels'],
    value: (age: number) => number,
    span = days * day,
    pastInterval = interval,
  ) => {
    // The history goes on for ten minutes, for as long as the tests may run.
    const ages = Array.from({ length: span / interval + 6 }, (_, index) => span - index * interval);
    const kept = ages
      .filter((age) => age < hour || age % pastInterval === 0)
      .filter((age) => gap === undefined || age > gap[0] * hour || age < gap[1] * hour);
    all.push({
      metric,
      labels: { ...shared, ...labels },
      samples: kept.map((age) => [now - age, value(age)]),
    });
  };
  const current = (metric: string, labels: History['labels'], value: number) =>
    add(metric, labels, () => value, hour);
  /** Queries from the start to an age. */
  const queries = (age: number) =>
    4000 * (days * day - age) + 8000 * Math.min(hour, Math.max(0, 10 * hour - age));
  const machine = (host: string, cores: number) => {
    current('node_memory_MemTotal_bytes', { instance: `${host}:9100` }, cores * 4 * gib);
  };
  for (const zone of [1, 2]) {
    const instance = `10.0.${zone}.5:10080`;
    const counted = (age: number) => queries(age) - (zone === 1 && age < 5 * hour ? queries(5 * hour) : 0);
    for (const [type, share] of Object.entries({ Select: 0.7, Update: 0.2, Commit: 0.1 }))
      add('tidb_executor_statement_total', { instance, type }, (age) => (counted(age) * share) / 2);
    add('process_cpu_seconds_total', { instance }, (age) => counted(age) / 3000, sincePeak);
    add('process_resident_memory_bytes', { instance }, (age) => (age > hour ? zone : 0.5) * gib, day, hour);
    add('tidb_server_maxprocs', { instance }, () => 8, sincePeak, 2 * interval);
    add('tidb_server_connections', { instance }, () => 450, sincePeak, 2 * interval);
    machine(`10.0.${zone}.5`, 8);
  }
  for (const zone of [1, 2, 3]) {
    const instance = `10.0.${zone}.1:20180`;
    const bytes = (age: number) => 2e12 - (1e10 * age) / day;
    add('process_cpu_seconds_total', { instance }, (age) => queries(age) / 3000, sincePeak);
    add('process_resident_memory_bytes', { instance }, () => (35 + zone) * gib, day, hour);
    for (const [type, blocks] of Object.entries({
      block_cache_data_hit: 97,
      block_cache_data_miss: 3,
      block_cache_index_hit: 50,
    }))
      add(
        'tikv_engine_cache_efficiency',
        { instance, db: 'kv', type },
        (age) => blocks * queries(age),
        sincePeak,
      );
    add('tikv_server_cpu_cores_quota', { instance }, () => 16, sincePeak, 2 * interval);
    add('tikv_store_size_bytes', { instance, type: 'used' }, (age) => bytes(age) / 4, days * day, hour);
    current('tikv_store_size_bytes', { instance, type: 'capacity' }, 2048 * gib);
    current(
      'tikv_store_size_bytes',
      { instance, type: 'available' },
      2048 * gib - bytes(0) / 4 - otherFiles(zone),
    );
    current('tikv_raftstore_region_count', { instance, type: 'leader' }, 7000);
    current('tikv_raftstore_region_count', { instance, type: 'region' }, hasPd ? 21_020 : 14_000);
    machine(`10.0.${zone}.1`, 16);
    const store = { instance: '10.0.1.9:2379', address: `10.0.${zone}.1:20160`, store: String(zone) };
    if (hasPd)
      current('pd_scheduler_store_status', { ...store, type: 'leader_size' }, bytes(0) / 3 / 2 ** 20);
    if (hasPd && !hasOldPd)
      current(
        'pd_cluster_status',
        { ...leaderCount, engine: 'tikv', store: store.store },
        5000 + 1000 * zone,
      );
  }
  if (hasOldPd) current('pd_cluster_status', { ...leaderCount, instance: '10.0.2.9:2379' }, 21_000);
  return all;
}
