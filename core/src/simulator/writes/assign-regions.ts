/**
 * Assigns the sampled Regions (the layout) to the key ranges of the tables. Each Region becomes one piece of a range.
 * A tail is a point in a range where rising keys arrive; a table has one for each shard of each partition.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { RandomStream } from '../../base/random';
import type { Layout } from '../pd/layout/regions';
import type { World } from '../pd/world';
import { randomKeys } from './parts';
import type { PieceContent, Pieces, Range } from './pieces';

/**
 * Assigns the Regions. Each Region with a tail is simulated individually, on random stores. The rest of a table is
 * spread evenly over the leaders' stores, so that a small sample does not make a store look busy.
 */
export function assignRegions(world: World, layout: Layout, pieces: Pieces, random: RandomStream): void {
  const byClass = groupBy(layout.regions, ({ id }) => layout.classes[id - 1] ?? 0);
  for (const [dataClass, ranges] of groupBy(pieces.ranges, ({ part }) => part.dataClass)) {
    const classIds = (byClass.get(dataClass) ?? layout.regions)
      .toSorted((a, b) => (a.leader?.storeId ?? 0) - (b.leader?.storeId ?? 0))
      .map(({ id }) => id);
    const freeIds = byClass.has(dataClass) ? [...classIds] : [];
    // Adds a new Region on the stores of a random one, and returns its id.
    const addRandomRegion = () => world.splitOff(classIds[random.below(classIds.length)] ?? 1);
    const bytes = sum(ranges.map(({ part }) => part.bytes));
    const divisions = ranges.map((range) => divideRange(range, classIds.length / (bytes || 1)));
    // Interleave the pieces of all tables, so that each table is spread evenly over the list of Regions.
    const interleaved = divisions
      .flatMap(({ range, rest, count }) =>
        Array.from({ length: count }, (_, index) => ({ range, rest, turn: (index + 0.5) / count })),
      )
      .sort((a, b) => a.turn - b.turn);
    // Takes a random Region that the pieces without tails do not need. Returns undefined if there is none.
    const takeSpareId = () =>
      freeIds.length > interleaved.length ? freeIds.splice(random.below(freeIds.length), 1)[0] : undefined;
    const tails = divisions.flatMap(({ range, tails: rangeTails }) =>
      rangeTails.map((tail) => ({ range, tail, id: takeSpareId() ?? addRandomRegion() })),
    );
    // Empty the Regions that are left over, and add Regions if there are too few.
    for (let id = takeSpareId(); id !== undefined; id = takeSpareId())
      world.resize(id, { regions: 0, bytes: 0 });
    while (freeIds.length < interleaved.length)
      freeIds.splice(random.below(freeIds.length + 1), 0, addRandomRegion());
    for (const [index, { range, rest }] of interleaved.entries())
      pieces.put(range, freeIds[index] ?? 0, rest);
    for (const { range, tail, id } of tails) pieces.put(range, id, tail);
  }
}

/**
 * Divides a range into its Regions with tails, and `count` equal pieces with the content `rest`. If the range has
 * fewer Regions than shards, each Region has several tails.
 */
function divideRange(range: Range, piecesPerByte: number) {
  const { bytes, regions, tails: shards } = range.part;
  const isRandom = shards === randomKeys;
  const tailRegions = isRandom ? 0 : Math.min(shards, regions);
  const tails = Array.from({ length: tailRegions }, (_, index): PieceContent => {
    const tailCount = Math.floor((shards + index) / tailRegions);
    return { bytes: bytes / regions, regions: 1, share: tailCount / shards, tails: tailCount };
  });
  const restBytes = (bytes * (regions - tailRegions)) / regions;
  const count = Math.min(regions - tailRegions, Math.max(1, Math.round(restBytes * piecesPerByte)));
  const rest: PieceContent = {
    bytes: restBytes / count,
    regions: (regions - tailRegions) / count,
    share: isRandom ? 1 / count : 0,
    tails: isRandom ? randomKeys : 0,
  };
  return { range, tails, rest, count };
}
