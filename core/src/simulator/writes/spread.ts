/** Which stores the writes into a key range reach. */

import { majority } from '../../base/facts/majority';
import { isLearner, type Region } from '../../engines/placement/model/region';
import type { World } from '../pd/world';
import { everywhere } from './parts';
import type { Piece, Range } from './pieces';

/** What keeps a store that is up from writing; by place. */
export type Hindered = ReadonlyMap<number, WriteRefusal>;

export type WriteRefusal = 'disk-space' | 'unavailable';

/** With DR auto-sync: whether a Region waits for a site. `writing`: the ids of the stores whose voters can write. */
export type Blocks = ((region: Region, writing: readonly number[]) => boolean) | undefined;

export interface Obstacles {
  readonly hindered: Hindered;
  readonly blocks: Blocks;
}

export interface Spread {
  /** The pieces that take writes, and the share of each. The shares add up to 1. */
  readonly pieces: Piece[];
  readonly shares: number[];
  /** By place: the share of the writes that a store leads, and that it holds a voter's copy of. */
  readonly leads: Float64Array;
  readonly copies: Float64Array;
  /** The shares of the writes whose Region takes them, and whose Region refuses them for lack of space. */
  readonly open: number;
  readonly full: number;
  /** The largest share of one Region, and its piece. */
  readonly top: number;
  readonly topPiece: Piece | undefined;
}

/** `byKeys`: the writes go where new keys go, and not evenly over the data. */
export function spreadOf(world: World, range: Range, byKeys: boolean, obstacles: Obstacles): Spread {
  const [leads, copies] = [new Float64Array(world.alive.length), new Float64Array(world.alive.length)];
  const pieces: Piece[] = [];
  const shares: number[] = [];
  const isWhole =
    obstacles.hindered.size === 0 && (obstacles.blocks === undefined || !world.alive.includes(0));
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

/** A write needs a majority of the voters. A leader that cannot write hands over to one of them. */
function refusalOf(world: World, region: Region, { hindered, blocks }: Obstacles): WriteRefusal | undefined {
  const writing: number[] = [];
  let [voters, hasFull] = [0, false];
  for (const peer of region.peers) {
    if (isLearner(peer)) continue;
    voters++;
    if (!world.isUp(peer.storeId)) continue;
    const cause = hindered.get(world.place(peer.storeId));
    if (cause === undefined) writing.push(peer.storeId);
    hasFull ||= cause === 'disk-space';
  }
  if (writing.length >= majority(voters) && !blocks?.(region, writing)) return undefined;
  return hasFull ? 'disk-space' : 'unavailable';
}
