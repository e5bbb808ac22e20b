/**
 * Defines the dimensions in which PD measures the write load of peers and stores. Source: tikv/pd
 * pkg/statistics/utils/kind.go.
 */

export const dimensions = ['byte', 'key', 'query'] as const;
export type HotDimension = (typeof dimensions)[number];

/** The written bytes, written keys and write queries, per second unless stated otherwise. */
export type Loads = Readonly<Record<HotDimension, number>>;

export const noLoads: Loads = { byte: 0, key: 0, query: 0 };

export function mapLoads(valueIn: (dimension: HotDimension) => number): Loads {
  return { byte: valueIn('byte'), key: valueIn('key'), query: valueIn('query') };
}

export function sumLoads(list: readonly Loads[]): Loads {
  const sum = { byte: 0, key: 0, query: 0 };
  for (const { byte, key, query } of list) {
    sum.byte += byte;
    sum.key += key;
    sum.query += query;
  }
  return sum;
}

/** What PD moves to balance writes: a peer or the leader. Reads are not modelled. */
export type HotResource = 'write-peer' | 'write-leader';

/** Seconds between two reports of a Region's writes, which come with its heartbeat. */
export const reportSeconds = 60;
