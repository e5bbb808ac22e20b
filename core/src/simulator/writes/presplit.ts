/** Simulates `SPLIT TABLE`: cuts the rows of a table evenly, and has PD scatter the new Regions. */

import { sum } from '../../base/collections/sum';
import type { Choose } from '../../engines/placement/choice';
import { applyOperator } from '../../engines/placement/operator/apply';
import { scatterRegion } from '../../engines/placement/schedulers/scatter';
import { noCounts } from '../../engines/placement/schedulers/scatter-counts';
import type { Pace } from '../pd/pace';
import type { Done } from '../pd/patrol';
import type { World } from '../pd/world';
import { everywhere } from './parts';
import type { Piece, Pieces, Range } from './pieces';

/** The most new pieces. Beyond this number, each represents several Regions. */
const piecesMost = 512;

/** Cuts each partition into `regions` Regions. Returns the pieces that were cut or created. */
export function presplit(pieces: Pieces, range: Range, regions: number): Piece[] {
  const cuts = (regions - 1) * range.part.partitions;
  const written = range.pieces.filter(({ share }) => share > 0);
  const each = Math.ceil(Math.min(cuts + 1, piecesMost) / Math.max(1, written.length));
  const after = sum(written.map((piece) => piece.regions)) + cuts;
  const made = written.flatMap((piece) => cutEvenly(pieces, piece, Math.min(each, piece.tails)));
  pieces.splits += cuts;
  const [first] = made;
  if (first === undefined || first.tails === everywhere) {
    for (const piece of made) pieces.recount(piece, after / made.length);
    return made;
  }
  // The other Regions stay empty, because no rising key arrives there.
  const empty = after - made.length;
  const count = Math.min(empty, piecesMost);
  const nothing = { bytes: 0, regions: empty / count, share: 0, tails: 0 };
  return [...made, ...Array.from({ length: count }, () => pieces.cut(first, nothing))];
}

function cutEvenly(pieces: Pieces, piece: Piece, count: number): Piece[] {
  const made = [piece];
  for (let left = count; left > 1; left--) {
    const tails = piece.tails === everywhere ? everywhere : Math.floor(piece.tails / left);
    const part = tails === everywhere ? 1 / left : tails / piece.tails;
    made.push(pieces.cut(piece, { bytes: piece.bytes * part, regions: 1, share: piece.share * part, tails }));
  }
  return made;
}

/** Scatters the pieces as one group. Returns the copies that were moved, with their times. */
export function scatter(world: World, pace: Pace, choose: Choose, pieces: readonly Piece[]): Done[] {
  const moves: Done[] = [];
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
    // An empty Region does not count against the store limit.
    const size = { ...world.sizeOf(id), ...(bytes <= regions * 1024 ** 2 ? { regions: 0 } : {}) };
    const sender = world.place(region.leader?.storeId ?? 0);
    for (const { storeId } of after.peers) {
      if (region.peers.some((peer) => peer.storeId === storeId)) continue;
      const move = { kind: 'region', sender, target: world.place(storeId), source: -1, size } as const;
      moves.push({ after, ...move, ...pace.move(move), size: world.sizeOf(id) });
    }
  }
  world.receiveHeartbeats();
  return moves;
}
