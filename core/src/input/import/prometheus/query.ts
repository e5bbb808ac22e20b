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

interface RawReply {
  readonly status?: unknown;
  readonly data?: { readonly result?: readonly RawSeries[] };
  readonly warnings?: readonly unknown[] | null;
  readonly isPartial?: unknown;
}

interface RawSeries {
  readonly metric: Series['labels'];
  readonly value?: readonly [number, string];
  readonly values?: readonly (readonly [number, string])[];
}

export interface Reply {
  readonly series: readonly Series[];
  /** The server's reason, where a source of its data did not answer. */
  readonly partial?: string;
}

/** No query gives more series than a cluster has instances, with their copies. */
const seriesMost = 50_000;
/** A cache before Prometheus may round both ends of a range to its steps. */
const spareSteps = 2;

/** The series of a vector or a matrix. Undefined if the text is no such reply. */
export function readReply(text: string): Reply | undefined {
  try {
    const { status, data, warnings, isPartial } = JSON.parse(text) as RawReply;
    if (status !== 'success' || data?.result === undefined) return undefined;
    const series = data.result
      .map(({ metric, value, values = value === undefined ? [] : [value] }) => ({
        labels: Object.fromEntries(
          Object.entries(metric ?? {}).map(([name, label]) => [name, String(label)]),
        ),
        samples: values
          .map(([seconds, number]): Sample => [Number(seconds), Number(number)])
          .filter((sample) => sample.every(Number.isFinite)),
      }))
      .filter(({ samples }) => samples.length > 0);
    // Thanos and remote reads warn, and VictoriaMetrics has a flag. Remarks on the query itself begin with `PromQL`.
    const warning = warnings?.map(String).find((one) => !/^PromQL (?:info|warning)/.test(one));
    const partial = warning ?? (isPartial === true ? 'isPartial' : undefined);
    return { series, ...(partial !== undefined && { partial }) };
  } catch {
    return undefined;
  }
}

/** Whether a reply has no more than its query can give: one sample for each step, within the range. */
export function fitsQuery({ series }: Reply, { range }: Query): boolean {
  if (series.length > seriesMost) return false;
  if (range === undefined) return series.every(({ samples }) => samples.length === 1);
  const { start, end, step } = range;
  const isInRange = ([time]: Sample) => time >= start - spareSteps * step && time <= end + spareSteps * step;
  const most = (end - start) / step + 1 + spareSteps;
  return series.every(({ samples }) => samples.length <= most && samples.every(isInRange));
}

/** The newest value of a series. */
export function lastValue(series: Series | undefined): number | undefined {
  return series?.samples.at(-1)?.[1];
}

/** The newest value of each series, by one of its labels. */
export function valuesBy(label: string, all: readonly Series[]): Map<string, number> {
  return new Map(all.map((series) => [series.labels[label] ?? '', lastValue(series) ?? 0]));
}
