/** Defines Prometheus queries and replies as plain values. The caller does the network I/O. */

import type { TimeSample } from '../history/history';

/** A query. Times are seconds since 1970. Without a time, Prometheus evaluates the query for the present. */
export interface Query {
  readonly query: string;
  readonly time?: number;
  readonly range?: { readonly start: number; readonly end: number; readonly step: number };
}

export type { TimeSample };

export interface MetricSeries {
  readonly labels: Readonly<Record<string, string | undefined>>;
  /** The finite samples, in order of time. */
  readonly samples: readonly TimeSample[];
}

/** A generator that yields one query at a time and receives the series of its reply. */
export type QuerySteps<Result> = Generator<Query, Result, readonly MetricSeries[]>;

/** Returns the path and the query string for Prometheus's HTTP API. */
export function queryPath({ query, time, range }: Query): string {
  const parameters = Object.entries({ query, ...(time === undefined ? {} : { time }), ...range });
  const text = parameters.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join('&');
  return `/api/v1/${range === undefined ? 'query' : 'query_range'}?${text}`;
}

/** Returns a metric's selector with exact matches. Values are quoted as JSON strings, which PromQL also accepts. */
export function selector(metric: string, labels: Readonly<Record<string, string>>): string {
  const matches = Object.entries(labels).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return `${metric}{${matches.join(',')}}`;
}

interface RawReply {
  readonly status?: unknown;
  readonly data?: { readonly result?: readonly RawSeries[] };
  readonly warnings?: readonly unknown[] | null;
  readonly isPartial?: unknown;
}

interface RawSeries {
  readonly metric: MetricSeries['labels'];
  readonly value?: readonly [number, string];
  readonly values?: readonly (readonly [number, string])[];
}

export interface QueryReply {
  readonly series: readonly MetricSeries[];
  /** The server's warning, if one of its data sources did not answer. */
  readonly partialWarning?: string;
}

/** The maximum number of series in a valid reply. A query returns at most one per instance and Prometheus server. */
const maxSeries = 50_000;
/**
 * The number of steps by which a reply may exceed the queried range, because a cache in front of Prometheus may round
 * both ends.
 */
const spareSteps = 2;

/**
 * Parses a reply that has series with one value (a vector) or with several (a matrix). Returns undefined for any
 * other text.
 */
export function readReply(text: string): QueryReply | undefined {
  try {
    const { status, data, warnings, isPartial } = JSON.parse(text) as RawReply;
    if (status !== 'success' || data?.result === undefined) return undefined;
    const series = data.result
      .map(({ metric, value, values = value === undefined ? [] : [value] }) => ({
        labels: Object.fromEntries(
          Object.entries(metric ?? {}).map(([name, label]) => [name, String(label)]),
        ),
        samples: values
          .map(([seconds, number]): TimeSample => [Number(seconds), Number(number)])
          .filter((sample) => sample.every(Number.isFinite)),
      }))
      .filter(({ samples }) => samples.length > 0);
    // If data is missing, Thanos and remote reads send a warning, and VictoriaMetrics sets `isPartial`. A warning
    // that begins with `PromQL` is about the query instead, and is ignored.
    const warning = warnings?.map(String).find((line) => !/^PromQL (?:info|warning)/.test(line));
    const partial = warning ?? (isPartial === true ? 'isPartial' : undefined);
    return { series, ...(partial !== undefined && { partialWarning: partial }) };
  } catch {
    return undefined;
  }
}

/** Returns whether a reply is plausible for its query: at most one sample for each step, all within the range. */
export function fitsQuery({ series }: QueryReply, { range }: Query): boolean {
  if (series.length > maxSeries) return false;
  if (range === undefined) return series.every(({ samples }) => samples.length === 1);
  const { start, end, step } = range;
  const isInRange = ([time]: TimeSample) =>
    time >= start - spareSteps * step && time <= end + spareSteps * step;
  const maxSamples = (end - start) / step + 1 + spareSteps;
  return series.every(({ samples }) => samples.length <= maxSamples && samples.every(isInRange));
}

/** Returns the newest value of a series. */
export function lastValue(series: MetricSeries | undefined): number | undefined {
  return series?.samples.at(-1)?.[1];
}

/** Returns the newest value of each series, keyed by one of its labels. */
export function valuesBy(label: string, seriesList: readonly MetricSeries[]): Map<string, number> {
  return new Map(seriesList.map((series) => [series.labels[label] ?? '', lastValue(series) ?? 0]));
}
