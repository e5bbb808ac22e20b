/** Defines the load dimensions of hot peers and stores, all per second. Source: tikv/pd pkg/statistics/utils/kind.go. */

export const dimensions = ['byte', 'key', 'query'] as const;
export type Dimension = (typeof dimensions)[number];

/** The bytes, keys and write queries per second. */
export type Loads = Readonly<Record<Dimension, number>>;

export const noLoads: Loads = { byte: 0, key: 0, query: 0 };

export function mapLoads(make: (dimension: Dimension) => number): Loads {
  return { byte: make('byte'), key: make('key'), query: make('query') };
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
