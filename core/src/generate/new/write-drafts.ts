/** Writes the usual scenarios with writes as lines of a scenario file, and checks that the plan has the keys they need. */

import { tr } from '../../base/messages/message';
import type { Plan } from '../../input/formats/plan/plan';

export const writeTitles = {
  growth: tr('A year of growth'),
  bulkLoad: tr('A bulk load'),
};

export interface BulkLoad {
  /** The table to write into. By default, the rows are spread evenly over all data. */
  readonly table?: string | undefined;
  /** The rate and the duration include their units, as in a scenario file. */
  readonly rate: string;
  readonly duration: string;
}

/** The suggested bulk load. */
export const bulkLoad: BulkLoad = { rate: '20 MB/s', duration: '1 h' };

export const growthLines: readonly string[] = ['writes: plan', 'until: 1 year'];

export function bulkLoadLines({ table, rate, duration }: BulkLoad): string[] {
  const into = table === undefined ? '' : ` table: ${scalar(table)},`;
  const [speed, time] = [rate, duration].map((text) =>
    /^\d[\w ./]*$/.test(text) ? text : JSON.stringify(text),
  );
  return ['events:', `  - { at: 0 s, do: write,${into} rate: ${speed}, for: ${time} }`, `until: ${time}`];
}

/** Returns a text as a YAML scalar, quoted if YAML could misread it. */
export function scalar(text: string): string {
  return /^[a-z][\w./=-]*$/i.test(text) ? text : JSON.stringify(text);
}

/** Returns the names of the plan's tables. */
export function tableNames(plan: Plan | undefined): string[] {
  return plan?.workload.tables.flatMap(({ name }) => name?.value ?? []) ?? [];
}

/** Returns the key that the plan must have before its growth or load can be simulated, or undefined if none is missing. */
export function missingKey(plan: Plan | undefined, subject: 'growth' | 'load'): string | undefined {
  const { data, tables = [], growth, qps } = plan?.workload ?? {};
  if (subject === 'load') return (qps ?? plan?.observed.ingest) === undefined ? 'workload.qps' : undefined;
  if (growth === undefined) return 'workload.growth';
  return (data ?? tables[0] ?? plan?.observed.storeUsed) === undefined ? 'workload.data' : undefined;
}
