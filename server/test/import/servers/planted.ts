/** Made-up histories of a cluster to which something has happened, such as a bulk load. An age counts days before now. */
import type { History } from './prometheus';

const day = 86_400;

export interface Planted {
  /** The days for which there are sizes. */
  readonly days?: number;
  /** The days for which there are queries and CPU. These take far more samples. */
  readonly loadDays?: number;
  /** What all stores use without the saw-teeth. */
  readonly gigabytes?: (age: number) => number;
  /** The age at which three of the six stores came. PD takes two days to fill them. */
  readonly scaleOutAge?: number;
  /** Multiplies the QPS and the CPU. */
  readonly loadFactor?: (age: number) => number;
  /** The age at which a retry storm began: 80,000 cheap queries a second for ten minutes. */
  readonly stormAge?: number;
  /** True if a job holds TiKV at 85 % from 02:00 to 04:00. */
  readonly hasNightlyJob?: boolean;
}

export const steady = (age: number) => 7000 - 10 * age;

/** Returns the steady growth with a jump 15 days ago. It still ends at 7 TB. */
export const withStep = (gigabytes: number) => (age: number) => steady(age) - (age > 15 ? gigabytes : 0);

const zones = [1, 2, 3];
const stores = [1, 2].flatMap((host) => zones.map((zone) => ({ zone, host: `10.0.${zone}.${host}` })));

/** The topology of the planted cluster, for TiUP. */
export const plantedTopology = [
  'server_configs: { pd: { replication.location-labels: [zone, host] } }',
  'pd_servers:',
  ...zones.map((zone) => `  - host: 10.0.${zone}.9`),
  'tidb_servers:',
  ...zones.map((zone) => `  - host: 10.0.${zone}.5`),
  'tikv_servers:',
  ...stores.map(
    ({ zone, host }, at) =>
      `  - { host: ${host}, config: { server.labels: { zone: z${zone}, host: h${at} } } }`,
  ),
  '',
].join('\n');

/**
 * Six stores of 2 TB hold 7 TB, and grow by 10 GB a day, with saw-teeth of 3 %. From 10:00 to 18:00, three TiDB answer
 * 20,000 QPS at 40 % CPU, with TiKV at 35 %. At other times the load is a fifth of that.
 */
export function plantedHistory(cluster: string, planted: Planted): History[] {
  const { days = 30, loadDays = 0, gigabytes = steady, loadFactor = () => 1 } = planted;
  const { scaleOutAge = Infinity, stormAge = Infinity, hasNightlyJob } = planted;
  const now = 300 * Math.floor(Date.now() / 300_000);
  const ageOf = (time: number) => (now - time) / day;
  const all: History[] = [];
  const gauge = (
    metric: string,
    labels: History['labels'],
    value: (time: number) => number,
    age = 0,
    step = 300,
  ) => {
    const past = Array.from({ length: (age * day) / step }, (_, at) => now - age * day + at * step);
    // The history goes on for as long as the tests may run.
    const times = [...past, ...Array.from({ length: 6 }, (_, at) => now + 150 * at)];
    all.push({ metric, labels: { cluster, ...labels }, samples: times.map((time) => [time, value(time)]) });
  };
  const counter = (metric: string, labels: History['labels'], rate: (time: number) => number) => {
    let total = 0;
    const totalAt = (time: number) => {
      total += 150 * rate(time - 150);
      return total;
    };
    if (loadDays > 0) gauge(metric, labels, totalAt, loadDays, 150);
  };
  const isBetween = (time: number, from: number, to: number) =>
    time % day >= from * 3600 && time % day < to * 3600;
  const load = (time: number) => (isBetween(time, 10, 18) ? 1 : 0.2) * loadFactor(ageOf(time));
  const stormStart = now - stormAge * day;
  const qps = (time: number) =>
    time >= stormStart && time < stormStart + 600 ? 80_000 : 20_000 * load(time);
  for (const zone of zones) {
    const instance = `10.0.${zone}.5:10080`;
    gauge('tidb_server_maxprocs', { instance }, () => 16, loadDays);
    counter('tidb_executor_statement_total', { instance, type: 'Select' }, (time) => qps(time) / 3);
    counter('process_cpu_seconds_total', { instance }, (time) => 16 * 0.4 * load(time));
  }
  for (const [at, { host }] of stores.entries()) {
    const [instance, isNew] = [`${host}:20180`, at >= 3];
    const moved = (age: number) => Math.min(1, Math.max(0, (scaleOutAge - age) / 2));
    const used = (time: number) => {
      const age = ageOf(time);
      // An old store frees the space half a day after the data has moved.
      const share = (isNew ? moved(age) : 2 - moved(age + 0.5)) / 6;
      // Each store compacts at its own pace, every 5 to 15 hours.
      const tooth = ((((days - age) * 24) / (5 + 2 * at) + at / 6) % 1) - 0.5;
      return Math.round(1e9 * gigabytes(age) * share * (1 + 0.03 * tooth));
    };
    gauge(
      'tikv_store_size_bytes',
      { instance, type: 'used' },
      used,
      isNew ? Math.min(days, scaleOutAge) : days,
      3600,
    );
    gauge('tikv_store_size_bytes', { instance, type: 'capacity' }, () => 2e12);
    gauge('tikv_store_size_bytes', { instance, type: 'available' }, (time) => 2e12 - used(time));
    gauge('tikv_server_cpu_cores_quota', { instance }, () => 16, loadDays);
    const cpu = (time: number) => (hasNightlyJob && isBetween(time, 2, 4) ? 0.85 : 0.35 * load(time));
    counter('process_cpu_seconds_total', { instance }, (time) => 16 * cpu(time));
  }
  return all;
}
