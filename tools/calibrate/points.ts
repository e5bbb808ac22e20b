/** Published measurements, read into runs of a benchmark. */
import { readFileSync } from 'node:fs';
import { measurementsOf } from '../conformance/measurements';
import { benchmarks } from './benchmarks';

/** A row of `points.json`, as far as it is used. */
export interface Point {
  readonly role: string;
  readonly report: string;
  readonly inputs: {
    readonly version?: string;
    readonly environment?: string;
    readonly workload?: string;
    readonly threads?: number;
    readonly tidb?: { readonly n: number; readonly vcpu: number };
    readonly tikv?: { readonly n: number; readonly vcpu: number };
    readonly point?: string;
    readonly p95TargetMs?: number;
  };
  readonly predict?: readonly { readonly key: string; readonly value: number }[];
}

/** All that a prediction may know of a run. */
export interface Setup {
  readonly environment: string;
  readonly version: string;
  readonly benchmark: string;
  readonly threads: number;
  readonly tidbNodes: number;
  readonly tidbCores: number;
  readonly tikvNodes: number;
  readonly tikvCores: number;
}

/** Transactions a second; their 95th percentile in ms; TiDB's CPU time of a query in µs. */
export const measures = ['throughput', 'p95', 'cpu'] as const;
export type Measure = (typeof measures)[number];

export interface Run extends Setup, Readonly<Partial<Record<Measure, number | undefined>>> {
  readonly report: string;
  /** The most that the cluster carried. */
  readonly isPeak: boolean;
}

/** The points of a file that are to be predicted. */
export function readPoints(text: string): Point[] {
  const { points = [] }: { points?: Point[] } = JSON.parse(text);
  return points.filter(({ role }) => role === 'predict');
}

/** Returns the runs that the shipped coefficients are fitted to. */
export function fittedRuns(): Run[] {
  return runsOf(readPoints(readFileSync(`${measurementsOf('published')}/points.json`, 'utf8')));
}

/** Leaves out points that lack their cluster or whose benchmark is not known. */
export function runsOf(points: readonly Point[]): Run[] {
  const runs = points.flatMap((point) => runOf(point) ?? []);
  return runs.map((run) => ({ ...run, isPeak: run.isPeak || isSaturated(run, runs) }));
}

function runOf({ report, inputs, predict = [] }: Point): Run | undefined {
  const { tidb, tikv, threads, version, environment = 'unknown' } = inputs;
  const benchmark = inputs.workload?.replace('sysbench_', '') ?? '';
  const transaction = benchmarks.get(benchmark);
  if (!tidb || !tikv || !threads || !version || !transaction) return undefined;
  const measured = (wanted: string, per = 1) => {
    const value = predict.find(({ key }) => key === wanted)?.value;
    return value === undefined ? undefined : Number((value / per).toPrecision(5));
  };
  return {
    report,
    environment: environment === 'unknown' ? report : environment,
    version,
    benchmark,
    threads,
    tidbNodes: tidb.n,
    tidbCores: tidb.vcpu,
    tikvNodes: tikv.n,
    tikvCores: tikv.vcpu,
    isPeak: inputs.point === 'max' || inputs.p95TargetMs !== undefined,
    throughput: measured('qps', transaction.queries) ?? measured('tpmC', 60),
    p95: measured('p95'),
    cpu: measured('tidbCoreMicrosPerQuery'),
  };
}

/** The last run of a series, if 1 % more threads brought less than 0.33 % more throughput. */
function isSaturated(run: Run, runs: readonly Run[]): boolean {
  const same = ['report', 'version', 'benchmark', 'tidbNodes', 'tidbCores', 'tikvNodes'] as const;
  const series = runs.filter((other) => same.every((key) => other[key] === run[key]));
  series.sort((a, b) => b.threads - a.threads);
  const before = series.find(({ threads }) => threads < run.threads);
  if (series[0] !== run || run.throughput === undefined || before?.throughput === undefined) return false;
  return run.throughput / before.throughput < Math.cbrt(run.threads / before.threads);
}
