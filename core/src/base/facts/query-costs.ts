/** Defines the values of `workload.costPerQuery`: the cost of an application's query relative to a sysbench query. */

import type { Interval } from '../units/quantity';

export const costsPerQuery = ['simple', 'typical', 'heavy'] as const;

export type CostPerQuery = (typeof costsPerQuery)[number];

const range = (low: number, mid: number, high: number): Interval => ({ low, mid, high });

/**
 * The CPU time of a query as a multiple of the CPU time of a sysbench query. `unknown` applies if the plan has no
 * `costPerQuery`. The figures rest on the banking application in performance-tuning-practices (TiDB documentation).
 * On TiDB it took 0.8 to 1.3 times sysbench's time if the driver cached prepared statements, and 2.5 to 3.3 times
 * otherwise. On TiKV it took no more than sysbench. TiKV's highest factor, 1.8, is that of the TPC-C benchmark.
 */
export const queryFactors: Readonly<Record<CostPerQuery | 'unknown', Record<'tidb' | 'tikv', Interval>>> = {
  simple: { tidb: range(1, 1, 1), tikv: range(1, 1, 1) },
  typical: { tidb: range(1, 1.2, 1.5), tikv: range(1, 1, 1.3) },
  heavy: { tidb: range(2.4, 2.9, 3.5), tikv: range(1, 1.3, 1.8) },
  unknown: { tidb: range(1, 1, 3.5), tikv: range(1, 1, 1.8) },
};
