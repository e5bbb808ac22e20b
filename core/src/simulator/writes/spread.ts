/** Computes how the writes to a key range are spread over its pieces and over the stores. */

import { majority } from '../../base/facts/majority';
import { isLearner, type Region } from '../../engines/placement/model/region';
import type { World } from '../pd/world';
import { randomKeys } from './parts';
import type { KeyRangeState, SimulatedRegion } from './pieces';

/** The reason why a store that is up cannot write, by store index. */
export type BlockedStores = ReadonlyMap<number, WriteRefusal>;

export type WriteRefusal = 'disk-space' | 'unavailable';

/**
 * A function that returns true if writes to a Region wait for the other site of DR auto-sync, or undefined if DR
 * auto-sync is off. `writing` has the ids of the stores whose voters can write.
 */
export type WaitsForSite = ((region: Region, writing: readonly number[]) => boolean) | undefined;

export interface Obstacles {
  readonly blocked: BlockedStores;
  readonly waitsForSite: WaitsForSite;
}

export interface WriteSpread {
  /** The pieces that take writes, and the share of each. The shares add up to 1. */
  readonly pieces: SimulatedRegion[];
  readonly shares: number[];
  /** For each store index, the share of the writes that it leads, and the share for which it holds a copy. */
  readonly leads: Float64Array;
  readonly copies: Float64Array;
  /** The share of the writes that is accepted, and the share that is refused for lack of space. */
  readonly acceptedShare: number;
  readonly noSpaceShare: number;
  /** The largest share of the writes that a single Region receives, and the piece that contains this Region. */
  readonly busiestShare: number;
  readonly busiestPiece: SimulatedRegion | undefined;
}

/** Returns the spread. If `byKeys` is set, the writes go where new keys arrive, instead of evenly over the data. */
export function spreadOf(
  world: World,
  range: KeyRangeState,
  byKeys: boolean,
  obstacles: Obstacles,
): WriteSpread {
  const [leads, copies] = [new Float64Array(world.alive.length), new Float64Array(world.alive.length)];
  const pieces: SimulatedRegion[] = [];
  const shares: number[] = [];
  const hasNoObstacles =
    obstacles.blocked.size === 0 && (obstacles.waitsForSite === undefined || !world.alive.includes(0));
  let [total, accepted, noSpace, busiestShare] = [0, 0, 0, 0];
  let busiestPiece: SimulatedRegion | undefined;
  for (const piece of range.pieces) {
    const share = byKeys || range.bytes <= 0 ? piece.share : piece.bytes;
    const region = world.regions[piece.id - 1];
    if (!(share > 0) || region === undefined) continue;
    total += share;
    const refusal =
      region.leader === null
        ? 'unavailable'
        : hasNoObstacles
          ? undefined
          : refusalOf(world, region, obstacles);
    if (refusal === 'disk-space') noSpace += share;
    if (refusal !== undefined) continue;
    accepted += share;
    pieces.push(piece);
    shares.push(share);
    for (const peer of region.peers) {
      const storeIndex = world.storeIndex(peer.storeId);
      if (world.alive[storeIndex] === 1) copies[storeIndex] = (copies[storeIndex] ?? 0) + share;
      if (peer.id === region.leader?.id) leads[storeIndex] = (leads[storeIndex] ?? 0) + share;
    }
    // Divide the share among the piece's Regions. `tails` counts the points at which ascending keys are appended, and
    // is infinite (`randomKeys`) if inserts go everywhere. A piece with a finite, positive count is a single Region.
    const sharePerRegion =
      share / (piece.tails > 0 && piece.tails < randomKeys ? 1 : Math.max(1, piece.regions));
    if (sharePerRegion > busiestShare) [busiestShare, busiestPiece] = [sharePerRegion, piece];
  }
  for (let index = 0; index < shares.length; index++) shares[index] = (shares[index] ?? 0) / accepted;
  const scale = (share: number) => share / (accepted || 1);
  return {
    pieces,
    shares,
    leads: leads.map(scale),
    copies: copies.map(scale),
    acceptedShare: accepted / (total || 1),
    noSpaceShare: noSpace / (total || 1),
    busiestShare: scale(busiestShare),
    busiestPiece,
  };
}

/**
 * Returns why a Region refuses writes, or undefined if it accepts them. Any majority of writable voters suffices,
 * because a blocked leader transfers its leadership.
 */
function refusalOf(
  world: World,
  region: Region,
  { blocked, waitsForSite }: Obstacles,
): WriteRefusal | undefined {
  const writing: number[] = [];
  let [voters, hasFullDisk] = [0, false];
  for (const peer of region.peers) {
    if (isLearner(peer)) continue;
    voters++;
    if (!world.isUp(peer.storeId)) continue;
    const cause = blocked.get(world.storeIndex(peer.storeId));
    if (cause === undefined) writing.push(peer.storeId);
    hasFullDisk ||= cause === 'disk-space';
  }
  if (writing.length >= majority(voters) && !waitsForSite?.(region, writing)) return undefined;
  return hasFullDisk ? 'disk-space' : 'unavailable';
}
