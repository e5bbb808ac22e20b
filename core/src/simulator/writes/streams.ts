/** Builds the streams of writes that applications send: those of the plan, and those of the scenario. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { Description } from '../../model/description/describe';
import type { Costs } from './costs';
import type { Pieces, Range } from './pieces';

/** A stream of rows with their index entries. If one Region refuses its entry, the whole row is not written. */
export interface Stream {
  /** The offered bytes per second, of one copy before compression. */
  readonly offered: number;
  readonly targets: readonly { readonly range: Range; readonly share: number }[];
  /**
   * The kind of writes:
   * - `insert`: new rows, at the position of their keys.
   * - `even`: new rows, spread over all data.
   * - `update`: rows that replace old ones, spread over all data.
   * - `rolling`: new rows at the position of their keys, while as many old rows are deleted.
   */
  readonly kind: 'insert' | 'even' | 'update' | 'rolling';
  /** True if the stream is part of the plan's queries, and not a `do: write`. */
  readonly isPlanned?: boolean;
  /** The CPU seconds for each byte, on all stores together. */
  readonly cpuPerByte: number;
}

/** The load of a `do: write` event. */
export interface Load {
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
  readonly busier: number;
}

export const noReads: Reads = { cores: 0, diskBytesPerSecond: 0, sentBytesPerSecond: 0, busier: 0 };

const monthMs = (365 * 86_400_000) / 12;

export function loadStreams({ table, bytesPerSecond }: Load, pieces: Pieces, costs: Costs): Stream[] {
  if (table === undefined) return evenStreams(bytesPerSecond, 'even', pieces, costs);
  const ranges = pieces.rangesOf(table).filter(({ isDropped }) => !isDropped);
  return ranges.length === 0 ? [] : [insertStream(bytesPerSecond, ranges, costs)];
}

/**
 * Returns the plan's writes and reads between two times. The growth is inserted into the tables in proportion to
 * their initial sizes, and all other writes overwrite rows. For a table with rising keys, at least `insert_share` of
 * the writes are inserts, as in `size`.
 */
export function planStreams(
  { demand }: Description,
  [fromMs, toMs]: readonly [number, number],
  pieces: Pieces,
  costs: Costs,
): { readonly streams: Stream[]; readonly reads: Reads } {
  const { growing, works, subject } = demand;
  const [from, to] = [fromMs / monthMs, toMs / monthMs];
  const grown =
    (growing.data(to, 'mid') - growing.data(from, 'mid')) * (costs.figure('data') || costs.dataBytes);
  const inserts = Math.max(0, grown / ((toMs - fromMs) / 1000));
  const busier = growing.queries(from, 'mid');
  const written = Math.max(inserts, costs.figure('write_rate') * busier);
  const cpu = works.find(({ component, resource }) => component === 'tikv' && resource === 'cpu');
  const cores = cpu?.amount({ month: from, end: 'mid' }, subject.stores) ?? 0;
  const live = pieces.ranges.filter(({ isDropped }) => !isDropped);
  const all = sum(pieces.ranges.map(({ part }) => part.bytes));
  const tables = [...groupBy(live, ({ part }) => part.table ?? part.dataClass).values()];
  const rollingShare = Math.min(
    1,
    (written * costs.figure('insert_share') - inserts) / (written - inserts) || 0,
  );
  const rolling = rollingShare > 0 ? tables.filter((own) => own.some(isRising)) : [];
  const updates = evenStreams(written - inserts, 'update', pieces, costs);
  const isAmong = (own: readonly Range[]) => (one: Stream) =>
    one.targets.some(({ range }) => own.includes(range));
  const streams = [
    ...tables.map((own) =>
      insertStream((inserts * sum(own.map(({ part }) => part.bytes))) / (all || 1), own, costs),
    ),
    ...updates.flatMap((one) => {
      if (!rolling.some((own) => isAmong(own)(one))) return one;
      return rollingShare < 1 ? { ...one, offered: one.offered * (1 - rollingShare) } : [];
    }),
    ...rolling.map(
      (own): Stream => ({
        ...insertStream(
          rollingShare * sum(updates.filter(isAmong(own)).map(({ offered }) => offered)),
          own,
          costs,
        ),
        kind: 'rolling',
      }),
    ),
  ];
  return {
    // If the plan has queries, they take the CPU that `size` computes for them.
    streams: streams.map((one) => ({
      ...one,
      isPlanned: true,
      cpuPerByte: cpu === undefined ? one.cpuPerByte : (cores * cpu.copied) / (written || 1),
    })),
    reads: {
      cores: cores * (1 - (cpu?.copied ?? 0)),
      diskBytesPerSecond: costs.figure('disk_reads') * 32 * 1024 * busier,
      sentBytesPerSecond:
        Math.max(
          0,
          costs.figure('tidb_traffic') -
            costs.figure('qps') * costs.figure('write_share') * costs.figure('row_bytes'),
        ) * busier,
      busier,
    },
  };
}

/** Returns true if each partition's rows have one point where keys arrive. False while advice to shard is being tried. */
function isRising({ part, pieces }: Range): boolean {
  return (
    part.isRows && part.tails === part.partitions && sum(pieces.map(({ tails }) => tails)) < 2 * part.tails
  );
}

function insertStream(offered: number, ranges: readonly Range[], costs: Costs): Stream {
  const bytesOf = ({ part }: Range) => part.entryBytes * part.entries;
  const rowBytes = sum(ranges.map(bytesOf));
  return {
    offered,
    targets: ranges.map((range) => ({ range, share: bytesOf(range) / rowBytes })),
    kind: 'insert',
    cpuPerByte: (costs.keySeconds * sum(ranges.map(({ part }) => part.entries))) / rowBytes,
  };
}

function evenStreams(offered: number, kind: Stream['kind'], pieces: Pieces, costs: Costs): Stream[] {
  const live = pieces.ranges.filter(({ isDropped }) => !isDropped);
  const all = sum(live.map(({ bytes }) => bytes));
  return live.map((range) => ({
    offered: offered * (all > 0 ? range.bytes / all : 1 / live.length),
    targets: [{ range, share: 1 }],
    kind,
    cpuPerByte: costs.keySeconds / range.part.entryBytes,
  }));
}
