/** What a query of an application costs, as a multiple of one of sysbench: the words of `workload.costPerQuery`. */

import type { Interval } from '../units/quantity';

export const costsPerQuery = ['simple', 'typical', 'heavy'] as const;

export type CostPerQuery = (typeof costsPerQuery)[number];

const range = (low: number, mid: number, high: number): Interval => ({ low, mid, high });

/**
 * The bank of performance-tuning-practices in TiDB's documentation took 0.8 to 1.3 times sysbench's time on TiDB with prepared
 * statements that the driver keeps, and 2.5 to 3.3 times without. On TiKV it took no more than sysbench, but TPC-C takes 1.8 times as much.
 */
export const queryFactors: Readonly<Record<CostPerQuery | 'unknown', Record<'tidb' | 'tikv', Interval>>> = {
  simple: { tidb: range(1, 1, 1), tikv: range(1, 1, 1) },
  typical: { tidb: range(1, 1.2, 1.5), tikv: range(1, 1, 1.3) },
  heavy: { tidb: range(2.4, 2.9, 3.5), tikv: range(1, 1.3, 1.8) },
  unknown: { tidb: range(1, 1, 3.5), tikv: range(1, 1, 1.8) },
};
