/**
 * Derives the factors of `workload.costPerQuery` from the measured applications and the published one. Only ratios to
 * sysbench are used, so the level still comes from the published benchmarks.
 */

import { sum } from '#core/base/collections/sum';
import type { QueryRole } from '#core/base/facts/query-costs';
import type { Interval } from '#core/base/units/quantity';
import { expectedMicros, geometricMean, machineFactor, type Run } from './runs';

type ApplicationClass = 'typical' | 'heavy';

/** The measured applications that prepare each statement once. The others send text, or prepare it each time. */
const reusesPrepared: ReadonlySet<string> = new Set(['powerdns']);

/**
 * Large, busy nodes batch more than the measuring machine. With 32 connections in place of 8, three applications took
 * 12 to 17 % less on TiDB and 7 to 23 % less on TiKV, while sysbench took the same. These are the middles.
 */
const onBusyNodes: Readonly<Record<QueryRole, number>> = { tidb: 1 - 0.145, tikv: 1 - 0.15 };

/**
 * The bank in performance-tuning-practices (TiDB documentation), on three TiDB and three TiKV of 16 cores. Each row has
 * the QPS, and the busy cores of one node. The text gives TiKV's CPU only for two of the three scenarios.
 */
const bank: Readonly<Record<ApplicationClass, readonly { qps: number; tidb: number; tikv?: number }[]>> = {
  typical: [{ qps: 30_900, tidb: 5.77, tikv: 3.13 }],
  heavy: [
    { qps: 24_200, tidb: 8.74, tikv: 2.5 },
    { qps: 19_700, tidb: 9.36 },
  ],
};
const bankNodes = 3;
const bankRun = { name: 'bank', kind: 'application', workload: { reads: '90%' }, version: 'v6.0.0' } as const;

/** Returns the factors of each class, and those for an application whose class is unknown. */
export function factorsOf(
  runs: readonly Run[],
  role: QueryRole,
): Record<ApplicationClass | 'unknown', Interval> {
  const scale = onBusyNodes[role] / machineFactor(runs, role);
  const measuredIn = (name: ApplicationClass) =>
    runs
      .filter((run) => run.kind === 'application' && reusesPrepared.has(run.name) === (name === 'typical'))
      .map((run) => factorFor(run, role, run.micros[role] * scale));
  const [typical, heavy] = [measuredIn('typical'), measuredIn('heavy')];
  const [typicalBank, heavyBank] = [bankFactor('typical', role), bankFactor('heavy', role)];
  const [typicalRange, heavyRange] = predictionRanges([
    [...typical, typicalBank],
    [...heavy, heavyBank],
  ]);
  if (!typicalRange || !heavyRange) throw new Error('a class has no range');
  // An unknown application may be of either class, or as light as sysbench.
  const high = Math.max(typicalRange.high, heavyRange.high);
  // The bank ran in both classes, but counts once, like every other application.
  const mid = geometricMean([...typical, ...heavy, geometricMean([typicalBank, heavyBank])]);
  return {
    typical: typicalRange,
    heavy: heavyRange,
    unknown: { low: 1, mid, high },
  };
}

/** Returns the factor of the bank in one class. Its scenarios count as one application. */
function bankFactor(name: ApplicationClass, role: QueryRole): number {
  return geometricMean(
    bank[name].flatMap(({ qps, [role]: cores }) => {
      if (cores === undefined) return [];
      const micros = (bankNodes * cores * 1e6) / qps;
      return factorFor({ ...bankRun, micros: { tidb: micros, tikv: micros } }, role, micros);
    }),
  );
}

/** Returns the factor at which `size` expects `micros`, or 1 if that is less. The CPU time is linear in the factor. */
function factorFor(run: Run, role: QueryRole, micros: number): number {
  const [atOne = 0, atTwo = 0] = ['1', '2'].map(
    (factor) => expectedMicros(run, role, { [`formulas.${role}_query_factor`]: factor }).mid,
  );
  return Math.max(1, 1 + (micros - atOne) / (atTwo - atOne));
}

/**
 * Returns for each class the range in which 80 % of further applications are expected. It is the usual prediction
 * interval of a log-normal sample. The classes share one variance, and a class with few runs gets a wider range.
 */
export function predictionRanges(classes: readonly (readonly number[])[]): Interval[] {
  const freedom = sum(classes.map(({ length }) => length - 1));
  const squares = classes.flatMap((factors) =>
    factors.map((one) => Math.log(one / geometricMean(factors)) ** 2),
  );
  const deviation = Math.sqrt(sum(squares) / freedom);
  return classes.map((factors) => {
    const mid = geometricMean(factors);
    const width = Math.exp(studentAt90(freedom) * deviation * Math.sqrt(1 + 1 / factors.length));
    return { low: Math.max(1, mid / width), mid, high: mid * width };
  });
}

/** Returns the 90th percentile of Student's t. Source: Abramowitz and Stegun, 26.7.5, to the second term. */
function studentAt90(freedom: number): number {
  const z = 1.2816;
  return z + (z ** 3 + z) / (4 * freedom) + (5 * z ** 5 + 16 * z ** 3 + 3 * z) / (96 * freedom ** 2);
}
