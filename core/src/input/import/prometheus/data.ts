/**
 * Measures how much data a cluster holds, and how fast the data grows. Each `yield` sends a query to Prometheus and
 * receives its series. The `survey` builds the selectors and collects the results.
 */

import { sum } from '../../../base/collections/sum';
import { daySeconds } from '../../../base/units/factors';
import { printBytes, printDuration } from '../../../base/units/print';
import { dataPerByteOf, shownPerStatedByte } from '../../formats/plan/other-sizes';
import { byHost, type Machines } from './machines';
import { messages } from './messages';
import { lastValue, type QuerySteps, type TimeSample, valuesBy } from './query';
import { dateOf, type Survey } from './survey';

/** The number of steps into which a query of the history is divided. */
const maxSteps = 240;
const storeSizeMetric = 'tikv_store_size_bytes';

/** Measures `workload.sizeOnDisk`, `workload.growth`, `observed.regions`, `observed.storeUsed` and `observed.otherFiles`. */
export function* measureData(survey: Survey, machines?: Machines): QuerySteps<void> {
  const usedBytesQuery = survey.deduplicated(survey.select(storeSizeMetric, { type: 'used' }));
  // Since v8.5.5, PD reports the leaders of each store. Before, it reported their total without the label `store`
  // (tikv/pd, pkg/statistics/store_collection.go). Each PD is summed alone, because during an upgrade a former leader
  // may still show the other form.
  const leaders = survey.select('pd_cluster_status', { type: 'leader_count' });
  const regionCountQuery = `max(sum by (instance) (max by (instance, store) (${leaders})))`;
  const usedPerStatedByte = shownPerStatedByte('sizeOnDisk', yield* replicasOf(survey));
  const sizeQuery = `sum(${usedBytesQuery}) / ${usedPerStatedByte} > 0`;
  const measurements = [
    ['workload.sizeOnDisk', sizeQuery, storeSizeMetric, printBytes],
    ['observed.regions', regionCountQuery, 'pd_cluster_status', String],
    ['observed.storeUsed', meanUsedQuery(survey, usedBytesQuery, machines), storeSizeMetric, printBytes],
  ] as const;
  for (const [key, query, metric, print] of measurements) {
    const value = lastValue((yield { query, time: survey.now })[0]) ?? 0;
    if (value > 0) survey.add(key, print(value), messages.metric, { metric });
    else survey.warn(messages.noMetric, { metric, key });
  }
  yield* measureOtherFiles(survey);
  const history = yield* historyOf(sizeQuery, survey);
  if (history === undefined)
    survey.warn(messages.noMetric, { metric: storeSizeMetric, key: 'workload.growth' });
  else addGrowth(survey, history);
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
    survey.warn(messages.unevenFiles, { instance, most: printBytes(most), mean: printBytes(mean) });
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

/** Returns the mean number of replicas that a Region has on TiKV, or 0 if that is unknown. */
function* replicasOf(survey: Survey): QuerySteps<number> {
  // The rounding hides the replicas that are just moving.
  const query = `round(${countQuery(survey, 'region')} / (${countQuery(survey, 'leader')} > 0), 0.1)`;
  return lastValue((yield { query, time: survey.now })[0]) ?? 0;
}

interface History {
  /** Pairs of a time in seconds and a value. */
  readonly samples: readonly TimeSample[];
  /** Seconds between two samples. */
  readonly step: number;
}

/**
 * Queries the history of a value. If data exists for less than half of the period, queries the part with data again
 * with a finer step.
 */
function* historyOf(query: string, { start, now }: Survey): QuerySteps<History | undefined> {
  function* querySince(from: number): QuerySteps<History | undefined> {
    const step = Math.max(1, Math.ceil((now - from) / maxSteps));
    const [series] = yield { query, range: { start: now - step * maxSteps, end: now, step } };
    return series && { samples: series.samples, step };
  }
  for (let from = start; ; ) {
    const history = yield* querySince(from);
    const firstTime = history?.samples[0]?.[0] ?? from;
    if (history === undefined || history.step === 1 || firstTime - history.step <= (from + now) / 2)
      return history;
    from = firstTime - history.step;
  }
}

/** Records `workload.growth` from a history of the size on disk. A plan states a growth in bytes before compression. */
function addGrowth(survey: Survey, { samples, step }: History): void {
  // Count the time from the first to the last sample, plus one step. That extra step is capped at an hour, so that a
  // single sample with a long step does not pass as a long history.
  const coveredSeconds = (samples.length - 1) * step + Math.min(step, 3600);
  if (coveredSeconds < 7 * daySeconds) {
    survey.warn(messages.shortGrowth, { duration: printDuration(coveredSeconds * 1000, 'exact') });
    return;
  }
  const { slope, last } = fitLine(samples);
  const since = dateOf(samples[0]?.[0] ?? survey.start);
  if (slope < 0) {
    survey.warn(messages.shrinks, { since });
    return;
  }
  const growthText =
    slope > 0 ? `${printBytes(slope * daySeconds * dataPerByteOf('sizeOnDisk'))}/day` : '0 %/year';
  survey.add('workload.growth', growthText, messages.fitted, {
    metric: storeSizeMetric,
    since,
  });
  // Warn if the growth is uneven, as after a bulk load. The fitted slope is compared with three other slopes: those of
  // the two halves of the history, and that from the first to the last sample. The growth is uneven if any of them
  // differs by more than 50 %. A change of 1 % of the size is tolerated as noise.
  const middle = samples.length >> 1;
  const halves = [samples.slice(0, middle), samples.slice(middle)];
  const noiseSlope = (0.01 * last) / coveredSeconds;
  const halfDeviations = halves.map((half) => Math.abs(fitLine(half).slope - slope));
  const [first = [0, 0], latest = first] = [samples[0], samples.at(-1)];
  const endToEndSlope = (latest[1] - first[1]) / (latest[0] - first[0]);
  if (Math.max(...halfDeviations, Math.abs(endToEndSlope - slope)) > slope / 2 + noiseSlope)
    survey.warn(messages.uneven, { since });
}

interface FittedLine {
  /** The change of the value per second. */
  readonly slope: number;
  /** The line's value at the last sample. */
  readonly last: number;
}

/**
 * Fits a Theil-Sen line, whose slope is the median of the slopes between all pairs of samples. It is robust to gaps
 * and outliers. It needs two samples at different times, and takes quadratic time.
 */
function fitLine(samples: readonly TimeSample[]): FittedLine {
  const slope = median(
    samples.flatMap(([time, value], index) =>
      samples.slice(index + 1).map(([laterTime, laterValue]) => (laterValue - value) / (laterTime - time)),
    ),
  );
  const end = samples.at(-1)?.[0] ?? 0;
  return { slope, last: median(samples.map(([time, value]) => value + slope * (end - time))) };
}

function median(values: readonly number[]): number {
  const sorted = Float64Array.from(values).sort();
  return ((sorted[(sorted.length - 1) >> 1] ?? 0) + (sorted[sorted.length >> 1] ?? 0)) / 2;
}
