/** Assigns the simulated Regions of a layout to the tables, as "pieces" of their key ranges. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { RandomStream } from '../../base/random';
import type { Layout } from '../pd/layout/regions';
import type { World } from '../pd/world';
import { everywhere } from './parts';
import type { Content, Pieces, Range } from './pieces';

/**
 * Assigns the Regions. Each Region that receives rising keys (a "tail") is simulated individually, on random stores.
 * The rest of a table is spread evenly over the leaders' stores, so that a small sample does not make a store look
 * busy.
 */
export function assignRegions(world: World, layout: Layout, pieces: Pieces, random: RandomStream): void {
  const byClass = groupBy(layout.regions, ({ id }) => layout.classes[id - 1] ?? 0);
  for (const [dataClass, ranges] of groupBy(pieces.ranges, ({ part }) => part.dataClass)) {
    const all = (byClass.get(dataClass) ?? layout.regions)
      .toSorted((a, b) => (a.leader?.storeId ?? 0) - (b.leader?.storeId ?? 0))
      .map(({ id }) => id);
    const free = byClass.has(dataClass) ? [...all] : [];
    const anywhere = () => world.splitOff(all[random.below(all.length)] ?? 1);
    const bytes = sum(ranges.map(({ part }) => part.bytes));
    const plans = ranges.map((range) => planOf(range, all.length / (bytes || 1)));
    // Interleave the pieces of all tables, so that each table is spread evenly over the list of Regions.
    const turns = plans
      .flatMap(({ range, rest, count }) =>
        Array.from({ length: count }, (_, at) => ({ range, rest, turn: (at + 0.5) / count })),
      )
      .sort((a, b) => a.turn - b.turn);
    const spare = () =>
      free.length > turns.length ? free.splice(random.below(free.length), 1)[0] : undefined;
    const tails = plans.flatMap(({ range, tails: own }) =>
      own.map((tail) => ({ range, tail, id: spare() ?? anywhere() })),
    );
    for (let id = spare(); id !== undefined; id = spare()) world.resize(id, { regions: 0, bytes: 0 });
    while (free.length < turns.length) free.splice(random.below(free.length + 1), 0, anywhere());
    for (const [at, { range, rest }] of turns.entries()) pieces.put(range, free[at] ?? 0, rest);
    for (const { range, tail, id } of tails) pieces.put(range, id, tail);
  }
}

/** Plans the tails and the other pieces of a range. A table with fewer Regions than shards has several shards in each. */
function planOf(range: Range, piecesPerByte: number) {
  const { bytes, regions, tails: shards } = range.part;
  const isRandom = shards === everywhere;
  const last = isRandom ? 0 : Math.min(shards, regions);
  const tails = Array.from({ length: last }, (_, at): Content => {
    const own = Math.floor((shards + at) / last);
    return { bytes: bytes / regions, regions: 1, share: own / shards, tails: own };
  });
  const restBytes = (bytes * (regions - last)) / regions;
  const count = Math.min(regions - last, Math.max(1, Math.round(restBytes * piecesPerByte)));
  const rest: Content = {
    bytes: restBytes / count,
    regions: (regions - last) / count,
    share: isRandom ? 1 / count : 0,
    tails: isRandom ? everywhere : 0,
  };
  return { range, tails, rest, count };
}
