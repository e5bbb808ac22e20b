/** Runs PD's merge checker on the Regions that have become small. */

import { mib } from '../../base/units/factors';
import { checkMerge, maxMergeKeys } from '../../engines/placement/checker/merge-checker';
import { defaultPeersPerMinute, storeLimitCost } from '../../engines/placement/controller/store-limit';
import type { Description } from '../../model/description/describe';
import { mergedSizeFactor } from '../../model/sizing/tables/regions';
import type { World } from '../pd/world';
import { randomKeys } from './parts';
import type { Pieces, SimulatedRegion } from './pieces';

/**
 * The merges per second for each unit of `merge-schedule-limit`. With the default limit of 8, this gives the slowest
 * published rate. Source: tikv/pd#1789.
 */
const mergesPerSecond = 2;

/** Below this rate PD does not count a Region as hot, and may merge it. Source: tikv/pd, MinHotThresholds. */
const hotBytesPerSecond = 1024;

export class Merges {
  /** The number of merges so far. */
  count = 0;
  /** The next time at which there is something to merge. Infinite if no Region is small, or PD merges none. */
  nextMs = Number.POSITIVE_INFINITY;
  /** False until data is deleted or pre-split. Before that, no piece needs to be checked. */
  private isAnyAllowed = false;

  constructor(
    private readonly world: World,
    private readonly pieces: Pieces,
  ) {}

  /** Allows PD to merge the Regions of these pieces from `fromMs` on. */
  allow(pieces: readonly SimulatedRegion[], fromMs: number): void {
    for (const piece of pieces) piece.mergesFromMs = Math.max(piece.mergesFromMs ?? 0, fromMs);
    this.nextMs = Math.min(this.nextMs, fromMs);
    this.isAnyAllowed = true;
  }

  /**
   * Performs the merges that PD had time for since `sinceMs`. `described` has the current settings. If a piece may not
   * merge yet, or the time is used up, `nextMs` schedules another try.
   */
  run(described: Description, sinceMs: number, isPdWorking: boolean): void {
    const { nowMs } = this.world;
    const limit = isPdWorking && this.isAnyAllowed ? described.view.config.schedule.mergeScheduleLimit : 0;
    let secondsLeft = (nowMs - sinceMs) / 1000;
    this.nextMs = Number.POSITIVE_INFINITY;
    for (const { pieces } of limit === 0 ? [] : this.pieces.ranges) {
      for (const piece of pieces.filter(({ mergesFromMs }) => mergesFromMs !== undefined)) {
        const fromMs = piece.mergesFromMs ?? 0;
        if (fromMs > sinceMs) this.nextMs = Math.min(this.nextMs, Math.max(fromMs, nowMs + 1000));
        else if (secondsLeft <= 0) this.nextMs = Math.min(this.nextMs, nowMs + 60_000);
        else if (this.isMergeable(piece)) secondsLeft -= this.merge(piece, secondsLeft, described, limit);
      }
    }
  }

  /**
   * Returns true if PD's merge checker would merge two adjacent Regions of a piece. If the piece's Regions are too
   * large, it also stops further checks of the piece.
   */
  private isMergeable(piece: SimulatedRegion): boolean {
    // `now` is PD's current view of the cluster.
    const { now, regions } = this.world;
    const region = regions[piece.id - 1];
    const bytes = piece.bytes / piece.regions;
    if (bytes > this.maxMergeBytes(piece)) piece.mergesFromMs = undefined;
    const isHot = (piece.inserts + piece.updates) / piece.regions >= hotBytesPerSecond;
    if (region === undefined || isHot || piece.mergesFromMs === undefined) return false;
    // The checker is asked about two made-up adjacent Regions that have the piece's mean size and its stores.
    const size = {
      approximateSizeMib: Math.max(1, Math.floor(bytes / mib)),
      approximateKeys: bytes / piece.range.part.entryBytes,
    };
    const [first, second, third] = ['01', '02', '03'].map((end) => region.startKey + end);
    const source = { ...region, ...size, startKey: first ?? '', endKey: second ?? '' };
    const next = { ...source, id: 0, startKey: source.endKey, endKey: third ?? '' };
    const memory = { recentlySplit: new Set<number>(), runningMs: Number.POSITIVE_INFINITY };
    return (
      checkMerge({ ...now, isHot: () => false }, source, { previous: undefined, next }, memory).length > 0
    );
  }

  /** Returns the size up to which PD may merge a Region of this piece, by the limits on bytes and keys. */
  private maxMergeBytes({ range }: SimulatedRegion): number {
    const { config } = this.world.now;
    return Math.min(
      config.schedule.maxMergeRegionSizeMib * mib,
      maxMergeKeys(config) * range.part.entryBytes,
    );
  }

  /** Merges a piece's Regions for up to `seconds`, and returns the seconds used. */
  private merge(piece: SimulatedRegion, seconds: number, described: Description, limit: number): number {
    const secondsPerMerge = Math.max(1 / (limit * mergesPerSecond), moveSeconds(described, piece));
    // Merging ends when the Regions' mean size reaches `maxMergeBytes` × `mergedSizeFactor`.
    const minRegions = Math.max(1, Math.ceil(piece.bytes / (this.maxMergeBytes(piece) * mergedSizeFactor)));
    const possibleMerges = Math.max(0, piece.regions - minRegions);
    const merged = Math.min(possibleMerges, seconds / secondsPerMerge);
    this.pieces.recount(piece, piece.regions - merged);
    this.count += merged;
    if (merged < possibleMerges) {
      this.nextMs = Math.min(this.nextMs, this.world.nowMs + 60_000);
      return seconds;
    }
    const isSmall = minRegions === 1 && piece.bytes <= this.maxMergeBytes(piece);
    return (merged + (isSmall ? this.absorb(piece, described) : 0)) * secondsPerMerge;
  }

  /**
   * Merges the only remaining Region of a piece into an adjacent piece, or into another table if the piece's table was
   * dropped. Returns the number of Regions removed.
   */
  private absorb(piece: SimulatedRegion, { view }: Description): number {
    const { range, regions } = piece;
    const index = range.pieces.indexOf(piece);
    // A tail is a point where inserts with ascending keys arrive. A piece with a tail must stay a single Region, so it
    // can join only a piece of one Region. The count `randomKeys` (infinity) means that inserts arrive everywhere.
    const hasTail = ({ tails }: SimulatedRegion) => tails > 0 && tails < randomKeys;
    const target = [range.pieces[index + 1], range.pieces[index - 1]].find(
      (other) =>
        other && (other.mergesFromMs ?? 0) <= this.world.nowMs && (!hasTail(piece) || other.regions <= 1),
    );
    // The last piece of a dropped table keeps its bytes until garbage collection frees them.
    const joinsOtherTable =
      range.isDropped &&
      piece.bytes < 1 &&
      view.config.schedule.enableCrossTableMerge &&
      this.pieces.ranges.some((other) => other !== range && other.pieces.length > 0);
    piece.mergesFromMs = undefined;
    if (target === undefined && !joinsOtherTable) return 0;
    if (target !== undefined) {
      this.pieces.add(target, piece.bytes);
      target.share += piece.share;
      target.tails += piece.tails;
    }
    this.pieces.add(piece, -piece.bytes);
    this.pieces.recount(piece, 0);
    range.pieces.splice(index, 1);
    this.count += regions;
    return regions;
  }
}

/**
 * Returns the seconds that it takes to move a Region's copies to the stores of the adjacent Region, as a merge
 * requires. The store limits decide that time, and do not apply to an empty Region.
 */
function moveSeconds(
  { stores, storeLimits, view }: Description,
  { bytes, regions }: SimulatedRegion,
): number {
  const copies = view.config.replication.maxReplicas;
  // With probability `copies / stores`, a copy's store also holds the adjacent Region. The other copies must move. Each
  // move is weighted by its store limit cost, where a full Region of 96 MiB counts as 1.
  const moves =
    (copies * Math.max(0, 1 - copies / stores.length) * storeLimitCost(bytes / regions / mib)) /
    storeLimitCost(96);
  const perMinute = storeLimits(stores[0]?.store.id ?? 0, 'add-peer') || defaultPeersPerMinute.tikv;
  return (60 * moves) / (perMinute * stores.length);
}
