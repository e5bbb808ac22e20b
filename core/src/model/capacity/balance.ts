/**
 * Models how PD's region score divides the data among unequal disks. PD gives nearly empty disks equal amounts, and
 * nearly full disks amounts in proportion to their size, so a small disk is always the fullest.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { lowSpaceFloorBytes, regionScoreV2 } from '../../engines/placement/score/region-v2';
import { diskOf, foreignBytesOf } from './fleet';
import type { Stores } from './spread';

/** One kind of store, with the bytes that it would hold if the data were divided in proportion to the disks. */
export interface Balanced extends Stores {
  readonly bytes: number;
}

/** The score at several amounts of data. Values between two points are interpolated linearly. */
type ScoreCurve = readonly { readonly bytes: number; readonly score: number }[];

/**
 * The factor by which each point of a curve reduces the distance to the low-space threshold, near which the score
 * rises steeply.
 */
const approach = 0.85;
const points = 40;
const halvings = 50;

/**
 * Returns the bytes of each store once all scores are equal. PD moves copies only among stores that the rules treat
 * alike, which are those that are equally full in `stores`.
 */
export function balancedBytes(stores: readonly Balanced[], lowSpaceRatio: number): number[] {
  const result = new Map<Balanced, number>();
  const pools = groupBy(
    stores,
    ({ process: one, bytes }) => `${one.rules} ${(bytes / one.diskWeight).toPrecision(4)}`,
  );
  for (const pool of pools.values()) {
    if (new Set(pool.map(({ process: one }) => one.diskWeight)).size === 1) continue;
    const curves = pool.map((store) => ({ store, curve: scoreCurve(store, lowSpaceRatio) }));
    const wanted = sum(pool.map(({ group, bytes }) => group.count * bytes));
    let [low, high] = [1, 1e13];
    for (let step = 0; step < halvings; step++) {
      const score = Math.sqrt(low * high);
      if (sum(curves.map(({ store, curve }) => store.group.count * bytesAt(curve, score))) < wanted)
        low = score;
      else high = score;
    }
    for (const { store, curve } of curves) result.set(store, bytesAt(curve, high));
  }
  return stores.map((store) => result.get(store) ?? store.bytes);
}

function scoreCurve({ group, process: one }: Stores, lowSpaceRatio: number): ScoreCurve {
  const capacityBytes = diskOf(group, one);
  const freeBytes = capacityBytes - foreignBytesOf(group, one);
  const roomBytes = Math.max(0, freeBytes - lowSpaceFloorBytes(capacityBytes, lowSpaceRatio));
  const amounts = [roomBytes + 100 * capacityBytes, roomBytes];
  for (let left = roomBytes, at = 0; at < points; at++, left *= approach) amounts.push(roomBytes - left);
  return amounts
    .sort((a, b) => a - b)
    .map((bytes) => {
      const space = {
        capacityBytes,
        availableBytes: freeBytes - bytes,
        usedBytes: bytes,
        regionSizeMib: bytes / 1024 ** 2,
        regionWeight: 1,
      };
      return { bytes, score: bytes === 0 ? 0 : regionScoreV2(space, lowSpaceRatio, 0) };
    });
}

function bytesAt(curve: ScoreCurve, score: number): number {
  const next = curve.findIndex((point) => point.score >= score);
  const [from, to] = [curve[next - 1], curve.at(next)];
  if (from === undefined || to === undefined) return to?.bytes ?? 0;
  return from.bytes + ((to.bytes - from.bytes) * (score - from.score)) / (to.score - from.score);
}
