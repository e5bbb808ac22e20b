/**
 * Measures how much data a cluster holds, and how much it held before. Each `yield` sends a query to Prometheus and
 * receives its series. The `survey` builds the selectors and collects the results.
 */

import { sum } from '../../../base/collections/sum';
import { printBytes } from '../../../base/units/print';
import { shownPerStatedByte } from '../../formats/plan/other-sizes';
import { dailyHistory } from '../history/daily';
import type { MeasuredHistory } from '../history/history';
import { byHost, type Machines } from './machines';
import { messages } from './messages';
import { lastValue, type QuerySteps, type TimeSample, valuesBy } from './query';
import { dateOf, type Survey } from './survey';

const hourSeconds = 3600;
const storeSizeMetric = 'tikv_store_size_bytes';

/**
 * Measures `workload.sizeOnDisk`, `observed.regions`, `observed.storeUsed` and `observed.otherFiles`. Returns the history
 * of the used space, if any store reports it now.
 */
export function* measureData(survey: Survey, machines?: Machines): QuerySteps<MeasuredHistory | undefined> {
  const usedBytesQuery = survey.deduplicated(survey.select(storeSizeMetric, { type: 'used' }));
  // Since v8.5.5, PD reports the leaders of each store. Before, it reported their total without the label `store`
  // (tikv/pd, pkg/statistics/store_collection.go). Each PD is summed alone, because during an upgrade a former leader
  // may still show the other form.
  const leaders = survey.select('pd_cluster_status', { type: 'leader_count' });
  const regionCountQuery = `max(sum by (instance) (max by (instance, store) (${leaders})))`;
  function* current(query: string): QuerySteps<number> {
    return lastValue((yield { query, time: survey.now })[0]) ?? 0;
  }
  // The rounding hides the replicas that are just moving.
  const replicas = yield* current(
    `round(${countQuery(survey, 'region')} / (${countQuery(survey, 'leader')} > 0), 0.1)`,
  );
  const lastBytes = yield* current(`sum(${usedBytesQuery})`);
  const meanBytes = yield* current(meanUsedQuery(survey, usedBytesQuery, machines));
  const measurements = [
    [
      'workload.sizeOnDisk',
      lastBytes / shownPerStatedByte('sizeOnDisk', replicas),
      storeSizeMetric,
      printBytes,
    ],
    ['observed.regions', yield* current(regionCountQuery), 'pd_cluster_status', String],
    ['observed.storeUsed', meanBytes, storeSizeMetric, printBytes],
  ] as const;
  for (const [key, value, metric, print] of measurements) {
    if (value > 0) survey.add(key, print(value), messages.metric, { metric });
    else survey.warn(messages.noMetric, { metric, key });
  }
  yield* measureOtherFiles(survey);
  if (lastBytes <= 0) return undefined;
  const stores = yield* hourlyUsedBytes(survey);
  const days = dailyHistory(stores.map(({ samples }) => samples));
  const parts = stores.map(({ name, samples }) => ({ name, lastDate: dateOf(samples.at(-1)?.[0] ?? 0) }));
  // A Prometheus that has just started has no hourly mean yet.
  if (days.length === 0) days.push({ date: dateOf(survey.now), bytes: lastBytes, isPartial: true });
  return { days, lastBytes, parts, replicas: replicas || undefined };
}

/** Returns the hourly means of each store's used bytes, each dated at the middle of its hour. */
function* hourlyUsedBytes(survey: Survey): QuerySteps<{ name: string; samples: TimeSample[] }[]> {
  const means = `avg_over_time(${survey.select(storeSizeMetric, { type: 'used' })}[${hourSeconds}s])`;
  const stores = yield* survey.histories(`max by (instance) (${means})`, hourSeconds);
  return [...stores].map(([name = '', samples]) => ({
    name,
    samples: samples.map(([end, bytes]) => [end - hourSeconds / 2, bytes]),
  }));
}

/** The mean of the other files hides a disk on which they take more by this share of its size. */
const notableExcess = 0.1;

/**
 * Records the space that is neither used nor available. TiKV's `used` has only its engines and snapshots, while `available`
 * is at most what the file system has free. Source: tikv/tikv#19417, and `collect_engine_size` of its PD worker.
 */
function* measureOtherFiles(survey: Survey): QuerySteps<void> {
  const key = 'observed.otherFiles';
  const sizeOf = (type: string) => `max by (instance) (${survey.select(storeSizeMetric, { type })})`;
  const query = `clamp_min(${sizeOf('capacity')} - ${sizeOf('available')} - ${sizeOf('used')}, 0)`;
  const others = valuesBy('instance', yield { query, time: survey.now });
  if (others.size === 0) return survey.warn(messages.noMetric, { metric: storeSizeMetric, key });
  // If two stores share a disk, the data of each would count as other files of the other.
  if (byHost(others).size < others.size) return survey.warn(messages.sharedMachines, { key });
  const mean = sum([...others.values()]) / others.size;
  survey.add(key, printBytes(mean), messages.otherFiles, { metric: storeSizeMetric });
  const [[instance, most] = ['', 0]] = [...others].sort(([, a], [, b]) => b - a);
  const capacities = valuesBy('instance', yield { query: sizeOf('capacity'), time: survey.now });
  if (most - mean > notableExcess * (capacities.get(instance) ?? most))
    survey.doubt([key], messages.unevenFiles, { instance, most: printBytes(most), mean: printBytes(mean) });
}

/**
 * Returns the query for the mean used space of all stores, including those that are down. The others already hold what
 * PD has rebuilt, so only the replicas that are still down are added to their space.
 */
function meanUsedQuery(survey: Survey, usedBytesQuery: string, machines: Machines | undefined): string {
  const [ofRunning, stores] = [`avg(${usedBytesQuery})`, machines?.counts.get('tikv')];
  if (!machines?.down.size || !stores) return ofRunning;
  const downPeers = `max(${survey.select('pd_regions_status', { type: 'down-peer-region-count' })})`;
  // Until PD counts a store as down, it has rebuilt nothing, and it may not know all down replicas yet.
  const isRepairing = `max(${survey.select('pd_cluster_status', { type: 'store_down_count' })}) > 0`;
  const total = `sum(${usedBytesQuery}) * (1 + ${downPeers} / (${countQuery(survey, 'region')} > 0))`;
  return `(${total} / ${stores} and ${isRepairing}) or ${ofRunning}`;
}

/** Returns the query for the replicas or the leaders on all running stores. */
function countQuery(survey: Survey, type: 'region' | 'leader'): string {
  return `sum(${survey.deduplicated(survey.select('tikv_raftstore_region_count', { type }))})`;
}
