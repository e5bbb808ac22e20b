/** Outputs of `SHOW GLOBAL STATUS`. Those in `testdata` were recorded from real servers. */

import { readFileSync } from 'node:fs';
import { box, type Rows } from './pasted-texts';

export type Values = Readonly<Record<string, number | string>>;

export function recorded(server: string): string {
  return readFileSync(`core/test/input/import/testdata/${server}.txt`, 'utf8');
}

/** Returns the variables of a recorded output. */
export function valuesOf(server: string): Values {
  const rows = [...recorded(server).matchAll(/^\| ([^|]+?) +\| ([^|]*?) *\|$/gm)].slice(1);
  return Object.fromEntries(rows.map(([, name, value]) => [name, value]));
}

export function grown(values: Values, growth: Readonly<Record<string, number>>): Values {
  const sums = Object.entries(growth).map(([name, count]) => [name, Number(values[name] ?? 0) + count]);
  return { ...values, ...Object.fromEntries(sums) };
}

export function rowsOf(values: Values): Rows {
  return [
    ['Variable_name', 'Value'],
    ...Object.entries(values).map(([name, value]) => [name, String(value)]),
  ];
}

export const printed = (values: Values) => box(rowsOf(values));

/** A server that has run for ten days at 1,000 QPS. */
export const before: Values = {
  Com_begin: 0,
  Com_commit: 0,
  Com_insert: 64_000_000,
  Com_select: 800_000_000,
  Com_stmt_execute: 0,
  Com_stmt_prepare: 0,
  Connections: 5000,
  Innodb_rows_read: 8_640_000_000,
  Max_used_connections: 900,
  Queries: 864_000_000,
  Questions: 864_000_000,
  Threads_connected: 250,
  Uptime: 864_000,
};

/** Five minutes at 5,000 QPS. A tenth of the queries are inserts, and each query reads 20 rows. */
export const peak = {
  Com_insert: 150_000,
  Com_select: 1_350_000,
  Connections: 70,
  Innodb_rows_read: 30_000_000,
  Queries: 1_500_000,
  Questions: 1_500_000,
  Threads_connected: 50,
  Uptime: 300,
};

/** The two outputs around `peak`, in one text. */
export const twoOutputs = printed(before) + printed(grown(before, peak));
