/**
 * Generates the lines of two standard scenarios with writes: a year of growth, and a bulk load. Also checks that the
 * plan has the keys for simulating writes.
 */

import { tr } from '../../base/messages/message';
import type { Plan } from '../../input/formats/plan/plan';

export const writeTitles = {
  growth: tr('A year of growth'),
  bulkLoad: tr('A bulk load'),
};

export interface BulkLoad {
  /** The table to write into. By default, the rows are spread evenly over all data. */
  readonly table?: string | undefined;
  /** The rate with its unit, as in a scenario file. */
  readonly rate: string;
  /** The duration with its unit. */
  readonly duration: string;
}

/** The suggested bulk load. */
export const bulkLoad: BulkLoad = { rate: '20 MB/s', duration: '1 h' };

export const growthLines: readonly string[] = ['writes: plan', 'until: 1 year'];

export function bulkLoadLines({ table, rate, duration }: BulkLoad): string[] {
  const tableField = table === undefined ? '' : ` table: ${scenarioScalar(table)},`;
  const [rateYaml, durationYaml] = [rate, duration].map((text) =>
    /^\d[\w ./]*$/.test(text) ? text : JSON.stringify(text),
  );
  return [
    'events:',
    `  - { at: 0 s, do: write,${tableField} rate: ${rateYaml}, for: ${durationYaml} }`,
    `until: ${durationYaml}`,
  ];
}

/** Returns a text as a YAML scalar, quoted if YAML could misread it. */
export function scenarioScalar(text: string): string {
  return /^[a-z][\w./=-]*$/i.test(text) ? text : JSON.stringify(text);
}

/** Returns the names of the plan's tables. */
export function tableNames(plan: Plan | undefined): string[] {
  return plan?.workload.tables.flatMap(({ name }) => name?.value ?? []) ?? [];
}

/**
 * Returns the key that the plan must have before its growth or its write load can be simulated, or undefined if none
 * is missing.
 */
export function missingKeyForWrites(
  plan: Plan | undefined,
  simulated: 'growth' | 'load',
): string | undefined {
  const { data, tables = [], growth, qps } = plan?.workload ?? {};
  if (simulated === 'load') return (qps ?? plan?.observed.ingest) === undefined ? 'workload.qps' : undefined;
  if (growth === undefined) return 'workload.growth';
  return (data ?? tables[0] ?? plan?.observed.storeUsed) === undefined ? 'workload.data' : undefined;
}
