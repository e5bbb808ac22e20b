/** What one transaction of each benchmark does. Sources: sysbench's oltp_common.lua; the TPC-C specification, clause 2. */
export interface Transaction {
  /** As the client counts them, with BEGIN and COMMIT. */
  readonly queries: number;
  readonly points: number;
  readonly ranges: number;
  /** Rows and index entries that are written or locked. */
  readonly keys: number;
  readonly commits: number;
}

export const benchmarks: ReadonlyMap<string, Transaction> = new Map([
  ['point_select', { queries: 1, points: 1, ranges: 0, keys: 0, commits: 0 }],
  // A plan has no class for BEGIN and COMMIT: they count as the statements between them do.
  ['read_only', { queries: 16, points: (16 * 10) / 14, ranges: (16 * 4) / 14, keys: 0, commits: 0 }],
  ['write_only', { queries: 6, points: 0, ranges: 0, keys: 8, commits: 1 }],
  ['read_write', { queries: 20, points: 10, ranges: 4, keys: 8, commits: 1 }],
  ['update_non_index', { queries: 1, points: 0, ranges: 0, keys: 1, commits: 1 }],
  ['insert', { queries: 1, points: 0, ranges: 0, keys: 2, commits: 1 }],
  ['update_index', { queries: 1, points: 0, ranges: 0, keys: 3, commits: 1 }],
  // An estimate for one new order together with its share of the four other transactions.
  ['tpcc', { queries: 45, points: 20, ranges: 4, keys: 70, commits: 2 }],
]);

/** Runs are read only for known benchmarks, so another name is a slip in our own data. */
export function transactionOf(benchmark: string): Transaction {
  const transaction = benchmarks.get(benchmark);
  if (transaction === undefined) throw new Error(`no such benchmark: ${benchmark}`);
  return transaction;
}
