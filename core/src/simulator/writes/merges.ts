/** Runs PD's merge checker on the Regions that have become small. */

import { checkMerge, maxMergeKeys } from '../../engines/placement/checker/merge-checker';
import { defaultPeersPerMinute, limitCost } from '../../engines/placement/controller/store-limit';
import type { Description } from '../../model/description/describe';
import { mergedSizeFactor } from '../../model/sizing/tables/regions';
import type { World } from '../pd/world';
import { everywhere } from './parts';
import type { Piece, Pieces } from './pieces';

const mib = 1024 ** 2;

/**
 * The merges per second for each operator of `merge-schedule-limit`. With the default of 8, this gives the slowest
 * published rate. Source: tikv/pd#1789.
 */
const mergesPerSecond = 2;

/** Below this rate PD does not count a Region as hot, and may merge it. Source: tikv/pd, MinHotThresholds. */
const hotBytesPerSecond = 1024;

export class Merges {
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
  allow(pieces: readonly Piece[], fromMs: number): void {
    for (const piece of pieces) piece.mergesFromMs = Math.max(piece.mergesFromMs ?? 0, fromMs);
    this.nextMs = Math.min(this.nextMs, fromMs);
    this.isAnyAllowed = true;
  }

  /** Performs the merges that PD had time for since `sinceMs`. `cluster` has the current settings. */
  run(cluster: Description, sinceMs: number, isWorking: boolean): void {
    const { nowMs } = this.world;
    const limit = isWorking && this.isAnyAllowed ? cluster.view.config.schedule.mergeScheduleLimit : 0;
    let seconds = (nowMs - sinceMs) / 1000;
    this.nextMs = Number.POSITIVE_INFINITY;
    for (const { pieces } of limit === 0 ? [] : this.pieces.ranges) {
      for (const piece of pieces.filter(({ mergesFromMs }) => mergesFromMs !== undefined)) {
        const fromMs = piece.mergesFromMs ?? 0;
        if (fromMs > sinceMs) this.nextMs = Math.min(this.nextMs, Math.max(fromMs, nowMs + 1000));
        else if (seconds <= 0) this.nextMs = Math.min(this.nextMs, nowMs + 60_000);
        else if (this.isMergeable(piece)) seconds -= this.merge(piece, seconds, cluster, limit);
      }
    }
  }

  /** Returns true if PD's merge checker would merge two adjacent Regions of a piece. */
  private isMergeable(piece: Piece): boolean {
    const { now, regions } = this.world;
    const region = regions[piece.id - 1];
    const bytes = piece.bytes / piece.regions;
    if (bytes > this.smallBytes(piece)) piece.mergesFromMs = undefined;
    const isHot = (piece.inserts + piece.updates) / piece.regions >= hotBytesPerSecond;
    if (region === undefined || isHot || piece.mergesFromMs === undefined) return false;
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

  private smallBytes({ range }: Piece): number {
    const { config } = this.world.now;
    return Math.min(
      config.schedule.maxMergeRegionSizeMib * mib,
      maxMergeKeys(config) * range.part.entryBytes,
    );
  }

  /** Merges a piece's Regions for up to `seconds`, and returns the seconds used. */
  private merge(piece: Piece, seconds: number, cluster: Description, limit: number): number {
    const each = Math.max(1 / (limit * mergesPerSecond), moveSeconds(cluster, piece));
    const least = Math.max(1, Math.ceil(piece.bytes / (this.smallBytes(piece) * mergedSizeFactor)));
    const wanted = Math.max(0, piece.regions - least);
    const merged = Math.min(wanted, seconds / each);
    this.pieces.recount(piece, piece.regions - merged);
    this.count += merged;
    if (merged < wanted) {
      this.nextMs = Math.min(this.nextMs, this.world.nowMs + 60_000);
      return seconds;
    }
    const isSmall = least === 1 && piece.bytes <= this.smallBytes(piece);
    return (merged + (isSmall ? this.absorb(piece, cluster) : 0)) * each;
  }

  /** Merges the last Region of a piece into a neighbouring piece. Returns the number of Regions removed. */
  private absorb(piece: Piece, { view }: Description): number {
    const { range, regions } = piece;
    const at = range.pieces.indexOf(piece);
    const hasTail = ({ tails }: Piece) => tails > 0 && tails < everywhere;
    const target = [range.pieces[at + 1], range.pieces[at - 1]].find(
      (other) =>
        other && (other.mergesFromMs ?? 0) <= this.world.nowMs && (!hasTail(piece) || other.regions <= 1),
    );
    const isGone =
      range.isDropped &&
      view.config.schedule.enableCrossTableMerge &&
      this.pieces.ranges.some((other) => other !== range && other.pieces.length > 0);
    piece.mergesFromMs = undefined;
    if (target === undefined && !isGone) return 0;
    if (target !== undefined) {
      this.pieces.add(target, piece.bytes);
      target.share += piece.share;
      target.tails += piece.tails;
    }
    this.pieces.add(piece, -piece.bytes);
    this.pieces.recount(piece, 0);
    range.pieces.splice(at, 1);
    this.count += regions;
    return regions;
  }
}

/** Returns the time to move a Region's copies to its neighbour's stores, by the store limits. An empty Region takes none. */
function moveSeconds({ stores, storeLimits, view }: Description, { bytes, regions }: Piece): number {
  const copies = view.config.replication.maxReplicas;
  const moves =
    (copies * Math.max(0, 1 - copies / stores.length) * limitCost(bytes / regions / mib)) / limitCost(96);
  const perMinute = storeLimits(stores[0]?.store.id ?? 0, 'add-peer') || defaultPeersPerMinute.tikv;
  return (60 * moves) / (perMinute * stores.length);
}
