/**
 * Builds the streams of writes that applications send: those of the plan, and those of the scenario. A `KeyRangeState` is the
 * key range of a table's rows or indexes. `range.part` describes that data at the start of the simulation.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { Description } from '../../model/description/describe';
import type { Costs } from './costs';
import type { KeyRangeState, Pieces } from './pieces';

/** A stream of rows with their index entries. If one Region refuses its entry, the whole row is not written. */
export interface Stream {
  /** The bytes per second that the applications try to write, counted for one copy before compression. */
  readonly offered: number;
  /** The key ranges that the stream writes to, each with its share of the bytes. */
  readonly targets: readonly { readonly range: KeyRangeState; readonly share: number }[];
  /**
   * The kind of writes:
   * - `insert`: new rows, at the position of their keys.
   * - `even`: new rows, spread over all data.
   * - `update`: rows that replace old ones, spread over all data.
   * - `rolling`: new rows at the position of their keys, while as many old rows are deleted.
   */
  readonly kind: 'insert' | 'even' | 'update' | 'rolling';
  /** True if the stream comes from the plan's queries, and not from a scenario's `do: write` event. */
  readonly isPlanned?: boolean;
  /** The CPU seconds for each byte, on all stores together. */
  readonly cpuPerByte: number;
}

/** The load of a `do: write` event. */
export interface WriteLoad {
  readonly table: string | undefined;
  readonly bytesPerSecond: number;
  readonly toMs: number;
}

/** The resources that the plan's reads use on all TiKV stores together. */
export interface Reads {
  readonly cores: number;
  readonly diskBytesPerSecond: number;
  /** The bytes per second that the stores send to the TiDB servers. */
  readonly sentBytesPerSecond: number;
  /** The ratio of the current queries to today's. */
  readonly queryGrowth: number;
}

export const noReads: Reads = { cores: 0, diskBytesPerSecond: 0, sentBytesPerSecond: 0, queryGrowth: 0 };

const monthMs = (365 * 86_400_000) / 12;

/** Returns true if a stream writes where new keys arrive, instead of evenly over the data. */
export function writesNewKeys({ kind }: Stream): boolean {
  return kind === 'insert' || kind === 'rolling';
}

export function loadStreams({ table, bytesPerSecond }: WriteLoad, pieces: Pieces, costs: Costs): Stream[] {
  if (table === undefined) return evenStreams(bytesPerSecond, 'even', pieces, costs);
  const ranges = pieces.rangesOf(table).filter(({ isDropped }) => !isDropped);
  return ranges.length === 0 ? [] : [insertStream(bytesPerSecond, ranges, costs)];
}

/**
 * Returns the plan's writes and reads between two times. The data growth becomes inserts, which the tables share in
 * proportion to their initial sizes. All other writes are updates.
 */
export function planStreams(
  { demand }: Description,
  [fromMs, toMs]: readonly [number, number],
  pieces: Pick<Pieces, 'ranges'>,
  costs: Costs,
): { readonly streams: Stream[]; readonly reads: Reads } {
  const { forecast, growing, works, subject } = demand;
  const [fromMonth, toMonth] = [fromMs / monthMs, toMs / monthMs];
  const grownBytes =
    (growing.data(toMonth, 'mid') - growing.data(fromMonth, 'mid')) *
    (costs.figure('data') || costs.dataBytes);
  const insertRate = Math.max(0, grownBytes / ((toMs - fromMs) / 1000));
  const queryGrowth = Math.max(0, forecast.queries.at(fromMonth, 'mid'));
  const writeRate = Math.max(insertRate, costs.figure('write_rate') * queryGrowth);
  const cpuWork = works.find(({ component, resource }) => component === 'tikv' && resource === 'cpu');
  const cores = cpuWork?.amount({ month: fromMonth, end: 'mid' }, subject.stores) ?? 0;
  const live = pieces.ranges.filter(({ isDropped }) => !isDropped);
  const totalBytes = sum(pieces.ranges.map(({ part }) => part.bytes));
  const tables = [...groupBy(live, ({ part }) => part.table ?? part.dataClass).values()];
  // A table with rising keys is an exception. As in the `size` command, inserts are at least `insert_share` of its
  // writes. To reach that share without extra growth, this fraction of its updates becomes `rolling` writes.
  const rollingShare = Math.min(
    1,
    (writeRate * costs.figure('insert_share') - insertRate) / (writeRate - insertRate) || 0,
  );
  const rollingTables =
    rollingShare > 0 ? tables.filter((tableRanges) => tableRanges.some(hasRisingKeys)) : [];
  const updates = evenStreams(writeRate - insertRate, 'update', pieces, costs);
  const writesTo = (tableRanges: readonly KeyRangeState[]) => (stream: Stream) =>
    stream.targets.some(({ range }) => tableRanges.includes(range));
  const streams = [
    ...tables.map((tableRanges) =>
      insertStream(
        (insertRate * sum(tableRanges.map(({ part }) => part.bytes))) / (totalBytes || 1),
        tableRanges,
        costs,
      ),
    ),
    ...updates.flatMap((stream) => {
      if (!rollingTables.some((tableRanges) => writesTo(tableRanges)(stream))) return stream;
      return rollingShare < 1 ? { ...stream, offered: stream.offered * (1 - rollingShare) } : [];
    }),
    ...rollingTables.map(
      (tableRanges): Stream => ({
        ...insertStream(
          rollingShare * sum(updates.filter(writesTo(tableRanges)).map(({ offered }) => offered)),
          tableRanges,
          costs,
        ),
        kind: 'rolling',
      }),
    ),
  ];
  return {
    // If the plan has queries, TiKV's CPU work comes from the sizing formulas. `shareByCopies` is the fraction of that
    // work that is spread over all copies of the Regions. This fraction is charged to the writes, and the rest to the
    // reads.
    streams: streams.map((stream) => ({
      ...stream,
      isPlanned: true,
      cpuPerByte:
        cpuWork === undefined ? stream.cpuPerByte : (cores * cpuWork.shareByCopies) / (writeRate || 1),
    })),
    reads: {
      cores: cores * (1 - (cpuWork?.shareByCopies ?? 0)),
      // Each read that misses the block caches takes 32 KiB from a disk.
      diskBytesPerSecond: costs.figure('disk_reads') * 32 * 1024 * queryGrowth,
      // The stores send all of TiDB's traffic, except for the rows that TiDB writes.
      sentBytesPerSecond:
        Math.max(
          0,
          costs.figure('tidb_traffic') -
            costs.figure('qps') * costs.figure('write_share') * costs.figure('row_bytes'),
        ) * queryGrowth,
      queryGrowth,
    },
  };
}

/**
 * Returns true if a range holds rows with rising keys, so that each partition has a single tail: a point where the new
 * keys arrive.
 */
function hasRisingKeys({ part, pieces }: KeyRangeState): boolean {
  // The last test excludes a table that the simulation has sharded as a trial. Its pieces have more tails than the
  // table had at the start.
  return (
    part.isRows && part.tails === part.partitions && sum(pieces.map(({ tails }) => tails)) < 2 * part.tails
  );
}

/** Returns a stream that inserts whole rows into the ranges of one table. */
function insertStream(offered: number, ranges: readonly KeyRangeState[], costs: Costs): Stream {
  const bytesOf = ({ part }: KeyRangeState) => part.entryBytes * part.entries;
  const rowBytes = sum(ranges.map(bytesOf));
  return {
    offered,
    targets: ranges.map((range) => ({ range, share: bytesOf(range) / rowBytes })),
    kind: 'insert',
    cpuPerByte: (costs.keySeconds * sum(ranges.map(({ part }) => part.entries))) / rowBytes,
  };
}

/** Returns one stream for each range that is not dropped, with a rate in proportion to its size. */
function evenStreams(
  offered: number,
  kind: Stream['kind'],
  pieces: Pick<Pieces, 'ranges'>,
  costs: Costs,
): Stream[] {
  const live = pieces.ranges.filter(({ isDropped }) => !isDropped);
  const totalBytes = sum(live.map(({ bytes }) => bytes));
  return live.map((range) => ({
    offered: offered * (totalBytes > 0 ? range.bytes / totalBytes : 1 / live.length),
    targets: [{ range, share: 1 }],
    kind,
    cpuPerByte: costs.keySeconds / range.part.entryBytes,
  }));
}
