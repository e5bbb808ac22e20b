/** Runs as text: the names of the columns, then a line for each run. */
import { measures, type Run } from './points';

const columns = [
  'report',
  'environment',
  'version',
  'benchmark',
  'threads',
  'tidbNodes',
  'tidbCores',
  'tikvNodes',
  'tikvCores',
  'isPeak',
  ...measures,
] as const;

/** Equal for equal runs. */
export function printRun(run: Run): string {
  return JSON.stringify(columns.map((column) => run[column]));
}

export function printRuns(runs: readonly Run[]): string {
  return [JSON.stringify(columns), ...runs.map(printRun)].join('\n');
}

/** Reads what `printRuns` wrote. */
export function parseRuns(text: string): Run[] {
  const [names = [], ...rows] = text.split('\n').map((line): unknown[] => JSON.parse(line));
  return rows.map((row) => Object.fromEntries(row.map((value, i) => [names[i], value ?? undefined])));
}
