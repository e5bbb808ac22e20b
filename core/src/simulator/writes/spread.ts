/** Computes which stores receive the writes into a key range. */

import { majority } from '../../base/facts/majority';
import { isLearner, type Region } from '../../engines/placement/model/region';
import type { World } from '../pd/world';
import { everywhere } from './parts';
import type { Piece, Range } from './pieces';

/** The reason why a store that is up cannot write, by store index. */
export type BlockedStores = ReadonlyMap<number, WriteRefusal>;

export type WriteRefusal = 'disk-space' | 'unavailable';

/** With DR auto-sync, returns true if a Region waits for a site. `writing` has the ids of its writable voters' stores. */
export type Blocks = ((region: Region, writing: readonly number[]) => boolean) | undefined;

export interface Obstacles {
  readonly blocked: BlockedStores;
  readonly blocks: Blocks;
}

export interface Spread {
  /** The pieces that take writes, and the share of each. The shares add up to 1. */
  readonly pieces: Piece[];
  readonly shares: number[];
  /** For each store index, the share of the writes that it leads, and the share for which it holds a copy. */
  readonly leads: Float64Array;
  readonly copies: Float64Array;
  /** The share of the writes that is accepted (`open`), and the share that is refused for lack of space (`full`). */
  readonly open: number;
  readonly full: number;
  /** The largest share of one Region, and its piece. */
  readonly top: number;
  readonly topPiece: Piece | undefined;
}

/** Returns the spread. If `byKeys` is set, the writes go where new keys arrive, instead of evenly over the data. */
export function spreadOf(world: World, range: Range, byKeys: boolean, obstacles: Obstacles): Spread {
  const [leads, copies] = [new Float64Array(world.alive.length), new Float64Array(world.alive.length)];
  const pieces: Piece[] = [];
  const shares: number[] = [];
  const isWhole =
    obstacles.blocked.size === 0 && (obstacles.blocks === undefined || !world.alive.includes(0));
  let [all, open, full, top] = [0, 0, 0, 0];
  let topPiece: Piece | undefined;
  for (const piece of range.pieces) {
    const share = byKeys || range.bytes <= 0 ? piece.share : piece.bytes;
    const region = world.regions[piece.id - 1];
    if (!(share > 0) || region === undefined) continue;
    all += share;
    const refusal =
      region.leader === null ? 'unavailable' : isWhole ? undefined : refusalOf(world, region, obstacles);
    if (refusal === 'disk-space') full += share;
    if (refusal !== undefined) continue;
    open += share;
    pieces.push(piece);
    shares.push(share);
    for (const peer of region.peers) {
      const storeIndex = world.place(peer.storeId);
      if (world.alive[storeIndex] === 1) copies[storeIndex] = (copies[storeIndex] ?? 0) + share;
      if (peer.id === region.leader?.id) leads[storeIndex] = (leads[storeIndex] ?? 0) + share;
    }
    const each = share / (piece.tails > 0 && piece.tails < everywhere ? 1 : Math.max(1, piece.regions));
    if (each > top) [top, topPiece] = [each, piece];
  }
  for (let at = 0; at < shares.length; at++) shares[at] = (shares[at] ?? 0) / open;
  const scale = (share: number) => share / (open || 1);
  return {
    pieces,
    shares,
    leads: leads.map(scale),
    copies: copies.map(scale),
    open: open / (all || 1),
    full: full / (all || 1),
    top: scale(top),
    topPiece,
  };
}

/** Returns why a Region refuses writes, if it does. Any majority of voters suffices, since a blocked leader hands over. */
function refusalOf(world: World, region: Region, { blocked, blocks }: Obstacles): WriteRefusal | undefined {
  const writing: number[] = [];
  let [voters, hasFull] = [0, false];
  for (const peer of region.peers) {
    if (isLearner(peer)) continue;
    voters++;
    if (!world.isUp(peer.storeId)) continue;
    const cause = blocked.get(world.place(peer.storeId));
    if (cause === undefined) writing.push(peer.storeId);
    hasFull ||= cause === 'disk-space';
  }
  if (writing.length >= majority(voters) && !blocks?.(region, writing)) return undefined;
  return hasFull ? 'disk-space' : 'unavailable';
}
