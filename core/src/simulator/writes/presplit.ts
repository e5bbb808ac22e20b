/** Simulates `SPLIT TABLE`: cuts the rows of a table evenly, and has PD scatter the new Regions. */

import { sum } from '../../base/collections/sum';
import type { Choose } from '../../engines/placement/choice';
import { applyOperator } from '../../engines/placement/operator/apply';
import { scatterRegion } from '../../engines/placement/schedulers/scatter';
import { noCounts } from '../../engines/placement/schedulers/scatter-counts';
import type { Pace } from '../pd/pace';
import type { AppliedOperator } from '../pd/patrol';
import type { World } from '../pd/world';
import { randomKeys } from './parts';
import type { KeyRangeState, Pieces, SimulatedRegion } from './pieces';

/** The maximum number of new pieces. If there are more new Regions, each piece represents several. */
const maxPieces = 512;

/** Cuts each partition into `regions` Regions. Returns the pieces that were cut or created. */
export function presplit(pieces: Pieces, range: KeyRangeState, regions: number): SimulatedRegion[] {
  const cuts = (regions - 1) * range.part.partitions;
  // `share` is a piece's share of the inserts.
  const writtenPieces = range.pieces.filter(({ share }) => share > 0);
  const childrenPerPiece = Math.ceil(Math.min(cuts + 1, maxPieces) / Math.max(1, writtenPieces.length));
  const regionsAfter = sum(writtenPieces.map((piece) => piece.regions)) + cuts;
  // A tail is a point where rising keys, such as auto-increment ids, are inserted. Each child needs at least one. With
  // random keys, `tails` is the constant `randomKeys`, which is infinity.
  const resulting = writtenPieces.flatMap((piece) =>
    cutEvenly(pieces, piece, Math.min(childrenPerPiece, piece.tails)),
  );
  pieces.splits += cuts;
  const [first] = resulting;
  if (first === undefined || first.tails === randomKeys) {
    for (const piece of resulting) pieces.recount(piece, regionsAfter / resulting.length);
    return resulting;
  }
  // The other Regions stay empty, because no rising key arrives there.
  const emptyRegions = regionsAfter - resulting.length;
  const count = Math.min(emptyRegions, maxPieces);
  const emptyContent = { bytes: 0, regions: emptyRegions / count, share: 0, tails: 0 };
  return [...resulting, ...Array.from({ length: count }, () => pieces.cut(first, emptyContent))];
}

/** Cuts a piece into `count` pieces with about equal shares of its inserts, and returns all of them. */
function cutEvenly(pieces: Pieces, piece: SimulatedRegion, count: number): SimulatedRegion[] {
  const resulting = [piece];
  for (let piecesLeft = count; piecesLeft > 1; piecesLeft--) {
    const tails = piece.tails === randomKeys ? randomKeys : Math.floor(piece.tails / piecesLeft);
    const fraction = tails === randomKeys ? 1 / piecesLeft : tails / piece.tails;
    resulting.push(
      pieces.cut(piece, { bytes: piece.bytes * fraction, regions: 1, share: piece.share * fraction, tails }),
    );
  }
  return resulting;
}

/**
 * Scatters the pieces with PD's scatterer, which spreads them as one group. Returns the copies that were moved, with
 * their times.
 */
export function scatter(
  world: World,
  pace: Pace,
  choose: Choose,
  pieces: readonly SimulatedRegion[],
): AppliedOperator[] {
  const moves: AppliedOperator[] = [];
  let counts = noCounts;
  pace.open(world.nowMs, Number.POSITIVE_INFINITY);
  world.renewLimits();
  const view = { ...world.now, isHot: () => false };
  for (const { id, bytes, regions } of pieces) {
    const region = world.regions[id - 1];
    if (region === undefined) continue;
    const scattered = scatterRegion(region, { view, choose, counts });
    counts = scattered.counts;
    if (!scattered.ok || scattered.operator === undefined) continue;
    const after = applyOperator(region, scattered.operator);
    world.put(after);
    // A Region of up to 1 MiB is considered empty, and does not count against the store limit.
    const size = { ...world.sizeOf(id), ...(bytes <= regions * 1024 ** 2 ? { regions: 0 } : {}) };
    const sender = world.storeIndex(region.leader?.storeId ?? 0);
    for (const { storeId } of after.peers) {
      if (region.peers.some((peer) => peer.storeId === storeId)) continue;
      const move = { kind: 'region', sender, target: world.storeIndex(storeId), source: -1, size } as const;
      moves.push({ after, ...move, ...pace.move(move), size: world.sizeOf(id) });
    }
  }
  world.receiveHeartbeats();
  return moves;
}
