/** Questions to Prometheus and its answers, as values. Whoever has a network carries them. */

/** Times are seconds since 1970. Without a time, Prometheus answers for now. */
export interface Query {
  readonly query: string;
  readonly time?: number;
  readonly range?: { readonly start: number; readonly end: number; readonly step: number };
}

export type Sample = readonly [seconds: number, value: number];

export interface Series {
  readonly labels: Readonly<Record<string, string | undefined>>;
  /** Finite values only, in the order of time. */
  readonly samples: readonly Sample[];
}

/** Work that asks one query at a time. */
export type Asking<Result> = Generator<Query, Result, readonly Series[]>;

/** The path and query string of Prometheus's HTTP API. */
export function queryPath({ query, time, range }: Query): string {
  const parameters = Object.entries({ query, ...(time === undefined ? {} : { time }), ...range });
  const text = parameters.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join('&');
  return `/api/v1/${range === undefined ? 'query' : 'query_range'}?${text}`;
}

/** A metric with exact matches. A JSON string is also a string of PromQL, so a value stays text. */
export function selector(metric: string, labels: Readonly<Record<string, string>>): string {
  const matches = Object.entries(labels).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return `${metric}{${matches.join(',')}}`;
}

interface Reply {
  readonly status?: unknown;
  readonly data?: { readonly result?: readonly RawSeries[] };
}

interface RawSeries {
  readonly metric: Series['labels'];
  readonly value?: readonly [number, string];
  readonly values?: readonly (readonly [number, string])[];
}

/** The series of a vector or a matrix. Undefined if the text is no such reply. */
export function readSeries(text: string): Series[] | undefined {
  try {
    const { status, data } = JSON.parse(text) as Reply;
    if (status !== 'success') return undefined;
    return data?.result
      ?.map(({ metric, value, values = value === undefined ? [] : [value] }) => ({
        labels: { ...metric },
        samples: values
          .map(([seconds, number]): Sample => [Number(seconds), Number(number)])
          .filter((sample) => sample.every(Number.isFinite)),
      }))
      .filter(({ samples }) => samples.length > 0);
  } catch {
    return undefined;
  }
}

/** The newest value of a series. */
export function lastValue(series: Series | undefined): number | undefined {
  return series?.samples.at(-1)?.[1];
}

/** The newest value of each series, by one of its labels. */
export function valuesBy(label: string, all: readonly Series[]): Map<string, number> {
  return new Map(all.map((series) => [series.labels[label] ?? '', lastValue(series) ?? 0]));
}
