/**
 * Assigns the sampled Regions (the layout) to the key ranges of the tables. Each Region becomes one piece of a range.
 * A tail is a point in a range where rising keys arrive; a table has one for each shard of each partition.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { RandomStream } from '../../base/random';
import type { RegionLayout } from '../pd/layout/regions';
import type { World } from '../pd/world';
import { randomKeys } from './parts';
import type { KeyRangeState, PieceContent, Pieces } from './pieces';

/**
 * Assigns the Regions. Each Region with a tail is simulated individually, on random stores. A table's other Regions get
 * their leaders evenly on all stores, so that a small sample does not make a store look busy.
 */
export function assignRegions(
  world: World,
  layout: RegionLayout,
  pieces: Pieces,
  random: RandomStream,
): void {
  const byClass = groupBy(layout.regions, ({ id }) => layout.classes[id - 1] ?? 0);
  for (const [dataClass, ranges] of groupBy(pieces.ranges, ({ part }) => part.dataClass)) {
    const classIds = (byClass.get(dataClass) ?? layout.regions)
      .toSorted((a, b) => (a.leader?.storeId ?? 0) - (b.leader?.storeId ?? 0))
      .map(({ id }) => id);
    const freeIds = byClass.has(dataClass) ? [...classIds] : [];
    // Adds a Region on the same stores as a random existing Region, and returns its id.
    const addRandomRegion = () => world.splitOff(classIds[random.below(classIds.length)] ?? 1);
    const bytes = sum(ranges.map(({ part }) => part.bytes));
    const divisions = ranges.map((range) => divideRange(range, classIds.length / (bytes || 1)));
    // These are the pieces without a tail. They are interleaved, so that each table is spread evenly over `freeIds`.
    const restPieces = divisions
      .flatMap(({ range, rest, count }) =>
        Array.from({ length: count }, (_, index) => ({ range, rest, turn: (index + 0.5) / count })),
      )
      .sort((a, b) => a.turn - b.turn);
    // Takes a random free Region, or returns undefined if all are needed for `restPieces`.
    const takeSpareId = () =>
      freeIds.length > restPieces.length ? freeIds.splice(random.below(freeIds.length), 1)[0] : undefined;
    const tails = divisions.flatMap(({ range, tails: rangeTails }) =>
      rangeTails.map((tail) => ({ range, tail, id: takeSpareId() ?? addRandomRegion() })),
    );
    // Empty the Regions that are left over, and add Regions if there are too few.
    for (let id = takeSpareId(); id !== undefined; id = takeSpareId())
      world.resize(id, { regions: 0, bytes: 0 });
    while (freeIds.length < restPieces.length)
      freeIds.splice(random.below(freeIds.length + 1), 0, addRandomRegion());
    for (const [index, { range, rest }] of restPieces.entries()) pieces.put(range, freeIds[index] ?? 0, rest);
    for (const { range, tail, id } of tails) pieces.put(range, id, tail);
  }
}

/**
 * Divides a range into pieces. Each Region with a tail is one piece in `tails`. The remainder becomes `count` equal
 * pieces, each described by `rest`. If the range has fewer Regions than shards, a Region can have several tails.
 */
function divideRange(range: KeyRangeState, piecesPerByte: number) {
  const { bytes, regions, tails: shards } = range.part;
  // `randomKeys` is a special value for a range whose new keys arrive anywhere.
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
