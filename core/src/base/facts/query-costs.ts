/** Defines the values of `workload.costPerQuery`: the cost of an application's query relative to a sysbench query. */

import type { Interval } from '../units/quantity';
import { applicationFactors } from './generated/application-factors';

export const costsPerQuery = ['simple', 'typical', 'heavy'] as const;

export type CostPerQuery = (typeof costsPerQuery)[number];

/**
 * Without `costPerQuery`, the queries are those of an `unknown` application. They are `counted` if the plan states their
 * mix or their CPU use, or if clients send them to TiKV without TiDB.
 */
export type QueryClass = CostPerQuery | 'unknown' | 'counted';

/** The roles whose CPU time depends on the class of the queries. */
export const queryRoles = ['tidb', 'tikv'] as const;

export type QueryRole = (typeof queryRoles)[number];

const likeSysbench = (high: number): Interval => ({ low: 1, mid: 1, high });

const measured = (name: keyof typeof applicationFactors.tidb) => ({
  tidb: applicationFactors.tidb[name],
  tikv: applicationFactors.tikv[name],
});

/**
 * The CPU time of a query as a multiple of the CPU time of a sysbench query. `npm run calibrate` derives the factors of
 * applications from measurements. A `counted` query is one of sysbench's own classes. Its high ends are those of the bank
 * in performance-tuning-practices (TiDB documentation) on TiDB, and of the TPC-C benchmark on TiKV.
 */
export const queryFactors: Readonly<Record<QueryClass, Record<QueryRole, Interval>>> = {
  simple: { tidb: likeSysbench(1), tikv: likeSysbench(1) },
  typical: measured('typical'),
  heavy: measured('heavy'),
  unknown: measured('unknown'),
  counted: { tidb: likeSysbench(3.5), tikv: likeSysbench(1.8) },
};
