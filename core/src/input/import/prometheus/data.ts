/** Measures how much data a cluster holds, and how fast the data grows. */

import { printBytes, printDuration } from '../../../base/units/print';
import { messages } from './messages';
import { lastValue, type QuerySteps, type Sample } from './query';
import { dateOf, daySeconds, type Survey } from './survey';

const mib = 1024 ** 2;
const pointsMost = 240;
const storeStatus = 'pd_scheduler_store_status';
const storeSize = 'tikv_store_size_bytes';

/** Measures `workload.data`, `workload.growth`, `observed.regions` and `observed.storeUsed`. */
export function* measureData(survey: Survey): QuerySteps<void> {
  // PD's leader sizes are one copy before compression, in MiB. `max` removes duplicates from a former PD leader.
  const logical = `sum(max by (store) (${survey.select(storeStatus, { type: 'leader_size' })})) * ${mib} > 0`;
  const used = survey.once(survey.select(storeSize, { type: 'used' }));
  const regions = `max(${survey.select('pd_cluster_status', { type: 'leader_count' })})`;
  const values = [
    ['workload.data', logical, storeStatus, printBytes],
    ['observed.regions', regions, 'pd_cluster_status', String],
    ['observed.storeUsed', `avg(${used})`, storeSize, printBytes],
  ] as const;
  for (const [key, query, metric, print] of values) {
    const value = lastValue((yield { query, time: survey.now })[0]) ?? 0;
    if (value > 0) survey.add(key, print(value), messages.metric, { metric });
    else survey.warn(messages.noMetric, { metric, key });
  }
  const ofLeaders = yield* historyOf(logical, survey);
  const history = ofLeaders ?? (yield* historyOf(`sum(${used}) > 0`, survey));
  if (history === undefined) survey.warn(messages.noMetric, { metric: storeSize, key: 'workload.growth' });
  else addGrowth(survey, history, ofLeaders !== undefined);
}

interface History {
  readonly samples: readonly Sample[];
  /** Seconds between two samples. */
  readonly step: number;
}

/** Queries the history of a value. If it covers less than half of the period, queries that part again with a finer step. */
function* historyOf(query: string, { start, now }: Survey): QuerySteps<History | undefined> {
  function* since(from: number): QuerySteps<History | undefined> {
    const step = Math.max(1, Math.ceil((now - from) / pointsMost));
    const [series] = yield { query, range: { start: now - step * pointsMost, end: now, step } };
    return series && { samples: series.samples, step };
  }
  for (let from = start; ; ) {
    const history = yield* since(from);
    const first = history?.samples[0]?.[0] ?? from;
    if (history === undefined || history.step === 1 || first - history.step <= (from + now) / 2)
      return history;
    from = first - history.step;
  }
}

/**
 * Records `workload.growth`. Bytes on disk differ from the plan's logical bytes, so their growth is given as a
 * percentage.
 */
function addGrowth(survey: Survey, { samples, step }: History, isLogical: boolean): void {
  // One sample covers no time, however long the step is.
  const covered = (samples.length - 1) * step + Math.min(step, 3600);
  if (covered < 7 * daySeconds) {
    survey.warn(messages.shortGrowth, { duration: printDuration(covered * 1000, 'exact') });
    return;
  }
  const { slope, last } = fitLine(samples);
  const since = dateOf(samples[0]?.[0] ?? survey.start);
  if (slope < 0) {
    survey.warn(messages.shrinks, { since });
    return;
  }
  const value =
    isLogical && slope > 0
      ? `${printBytes(slope * daySeconds)}/day`
      : `${Number(((slope * 365 * daySeconds * 100) / last).toPrecision(3))} %/year`;
  survey.add('workload.growth', value, messages.fitted, {
    metric: isLogical ? storeStatus : storeSize,
    since,
  });
  // A jump in the history gives the whole a slope that its two halves do not have.
  const middle = samples.length >> 1;
  const halves = [samples.slice(0, middle), samples.slice(middle)];
  const noise = (0.01 * last) / covered;
  const apart = halves.map((half) => Math.abs(fitLine(half).slope - slope));
  const [first = [0, 0], latest = first] = [samples[0], samples.at(-1)];
  const overall = (latest[1] - first[1]) / (latest[0] - first[0]);
  if (Math.max(...apart, Math.abs(overall - slope)) > slope / 2 + noise)
    survey.warn(messages.uneven, { since });
}

interface Line {
  /** The change of the value per second. */
  readonly slope: number;
  /** The line's value at the last sample. */
  readonly last: number;
}

/**
 * Fits a Theil-Sen line, whose slope is the median of the slopes between all pairs of samples. It is robust to gaps
 * and outliers. It needs two samples at different times, and takes quadratic time.
 */
function fitLine(samples: readonly Sample[]): Line {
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
