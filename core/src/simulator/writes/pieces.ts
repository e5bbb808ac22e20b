/**
 * Tracks the data of each piece: its size, its table, and how it grows and splits. A *part* is the key range of a
 * table's rows or indexes. A *tail* is a point in a part where rising keys, such as auto-increment ids, arrive.
 */

import type { RegionLimits } from '../../engines/placement/model/config';
import type { World } from '../pd/world';
import { type KeyRangeStart, randomKeys } from './parts';
import { wavesOf } from './split-waves';

/** A simulated Region: one or more Regions of a part, on the same stores. Bytes are of one copy before compression. */
export interface SimulatedRegion {
  /** The id of the simulated Region in `World`. */
  readonly id: number;
  readonly range: KeyRangeState;
  bytes: number;
  regions: number;
  /** The piece's share of the inserts into its part. */
  share: number;
  /**
   * The number of tails in the piece, or `randomKeys` (infinity) if inserts arrive all over it. A piece with actual
   * tails is always a single Region.
   */
  tails: number;
  /** The number of equal Regions that the piece started with, before they grew and split. */
  originalRegions: number;
  /** The piece's size at which its Regions split next. */
  splitsAtBytes: number;
  /** The piece that collects the Regions that split off this tail. */
  splitOffPiece: SimulatedRegion | undefined;
  /** The time from which PD may merge the piece's Regions. Undefined if none has become small. */
  mergesFromMs: number | undefined;
  /** The accepted bytes per second of new rows, and of rows that replace others. */
  inserts: number;
  updates: number;
}

/** The current state of a part. */
export interface KeyRangeState {
  readonly part: KeyRangeStart;
  /** The pieces in key order. */
  readonly pieces: SimulatedRegion[];
  bytes: number;
  /** The amount of `bytes` that is deleted rows and their tombstones. */
  deadBytes: number;
  isDropped: boolean;
  /**
   * A Region splits when it reaches `maxSizeFactor` × `splitBytes`, and its first `splitBytes` become one Region.
   * `splitBytes` respects both of TiKV's limits: on bytes and on keys.
   */
  readonly splitBytes: number;
  readonly maxSizeFactor: number;
}

/** What a new piece starts with. */
export type PieceContent = Pick<SimulatedRegion, 'bytes' | 'regions' | 'share' | 'tails'>;

/** Called when `bytes` of a piece have moved to another piece on the same stores. */
export type SplitListener = (parent: SimulatedRegion, child: SimulatedRegion, bytes: number) => void;

/** The target number of pieces. With a few dozen on each store, PD can balance the disks to within a few percent. */
const targetPieces = { perStore: 16, min: 512, max: 4096 };

/** A piece is busy if it gets more than this fraction of an average store's inserts. Busy pieces are cut smaller. */
const busyShare = 1 / 8;

/** Returns the range of a part before any piece is put into it. */
export function emptyRange(
  part: KeyRangeStart,
  { splitSizeMib, maxSizeMib, splitKeys }: RegionLimits,
): KeyRangeState {
  return {
    part,
    pieces: [],
    bytes: 0,
    deadBytes: 0,
    isDropped: false,
    splitBytes: Math.max(1, Math.min(Math.max(1, splitSizeMib) * 1024 ** 2, splitKeys * part.entryBytes)),
    maxSizeFactor: Math.max(1.1, maxSizeMib / Math.max(1, splitSizeMib)),
  };
}

export class Pieces {
  readonly ranges: readonly KeyRangeState[];
  readonly listeners: SplitListener[] = [];
  /** The number of splits of real Regions so far. */
  splits = 0;
  /** The bytes of old versions for each byte of data, beyond the initial amount. */
  private garbageRatio = 0;
  private readonly changed = new Set<SimulatedRegion>();

  /**
   * `diskPerByte` is the bytes on a TiKV disk for each byte of a copy. `copyBytes` is the initial disk size of a
   * simulated copy.
   */
  constructor(
    private readonly world: World,
    parts: readonly KeyRangeStart[],
    limits: RegionLimits,
    private readonly sizes: { readonly diskPerByte: number; readonly copyBytes: number },
  ) {
    this.ranges = parts.map((part) => emptyRange(part, limits));
  }

  get bytes(): number {
    return this.ranges.reduce((total, { bytes }) => total + bytes, 0);
  }

  /** The bytes up to which a new piece grows. */
  get targetPieceBytes(): number {
    const { perStore, min, max } = targetPieces;
    return this.bytes / Math.min(max, Math.max(min, perStore * this.world.alive.length));
  }

  /** The bytes of data in a simulated Region of the initial size. */
  get initialRegionBytes(): number {
    return (this.sizes.copyBytes || 1) / this.onDisk(1);
  }

  /** Returns the ranges of a table, the rows first. */
  rangesOf(table: string): KeyRangeState[] {
    return this.ranges.filter(({ part }) => part.table === table);
  }

  /** Creates the piece for a simulated Region, and inserts it after the piece `after` or at the end of the range. */
  put(range: KeyRangeState, id: number, content: PieceContent, after?: SimulatedRegion): SimulatedRegion {
    const { regions, share, tails } = content;
    // The fields are listed because every step reads all pieces, and V8 is slow on objects made by a spread.
    const piece: SimulatedRegion = {
      id,
      range,
      bytes: 0,
      regions,
      share,
      tails,
      originalRegions: regions,
      splitsAtBytes: 0,
      splitOffPiece: undefined,
      mergesFromMs: undefined,
      inserts: 0,
      updates: 0,
    };
    range.pieces.splice(
      after === undefined ? range.pieces.length : range.pieces.indexOf(after) + 1,
      0,
      piece,
    );
    this.add(piece, content.bytes);
    return piece;
  }

  /** Adds bytes to a piece. A negative number removes them. */
  add(piece: SimulatedRegion, bytes: number): void {
    piece.bytes += bytes;
    piece.range.bytes += bytes;
    this.changed.add(piece);
  }

  /**
   * Moves `content` out of a piece into a new piece on the same stores. The caller must update the parent's number of
   * Regions.
   */
  cut(parent: SimulatedRegion, content: PieceContent): SimulatedRegion {
    const child = this.put(parent.range, this.world.splitOff(parent.id), content, parent);
    this.add(parent, -content.bytes);
    parent.share -= content.share;
    if (parent.tails !== randomKeys) parent.tails -= content.tails;
    child.mergesFromMs = parent.mergesFromMs;
    for (const listener of this.listeners) listener(parent, child, content.bytes);
    return child;
  }

  /** Makes a piece count as `regions` Regions of equal size. */
  recount(piece: SimulatedRegion, regions: number): void {
    [piece.regions, piece.originalRegions, piece.splitsAtBytes] = [regions, regions, 0];
    this.changed.add(piece);
  }

  /** Splits the pieces that have grown too large. */
  split(): void {
    const { targetPieceBytes } = this;
    // Iterating the set also visits the pieces that are added meanwhile.
    for (const piece of this.changed) {
      const { splitBytes, maxSizeFactor } = piece.range;
      if (piece.tails === 0 || piece.tails === randomKeys) this.splitEvenly(piece, targetPieceBytes);
      else {
        while (piece.tails > 1 && piece.bytes >= splitBytes * maxSizeFactor) this.splitShards(piece);
        if (piece.bytes >= splitBytes * maxSizeFactor) this.splitTail(piece, targetPieceBytes);
      }
    }
  }

  /** Sets the total bytes of old versions, which are spread evenly over all data. */
  setGarbage(bytes: number): void {
    const garbage = bytes / (this.bytes || 1);
    if (Math.abs(garbage - this.garbageRatio) < 1e-4) return;
    this.garbageRatio = garbage;
    for (const { pieces } of this.ranges) for (const piece of pieces) this.changed.add(piece);
  }

  /** Converts bytes of data to bytes on a TiKV disk. */
  onDisk(bytes: number): number {
    return bytes * (1 + this.garbageRatio) * this.sizes.diskPerByte;
  }

  /** Copies the changed sizes to `World`. Returns true if any size has changed. */
  publish(): boolean {
    const { world, changed } = this;
    if (changed.size === 0) return false;
    const sizePerByte = 1 / this.initialRegionBytes;
    for (const { id, regions, bytes } of changed)
      world.resize(id, { regions: regions / world.weight, bytes: Math.max(0, bytes) * sizePerByte });
    changed.clear();
    let largest = 0;
    for (const { pieces } of this.ranges) for (const { bytes } of pieces) largest = Math.max(largest, bytes);
    world.balancingUnit = Math.max(largest * sizePerByte, 2 / world.initialSizeMib);
    return true;
  }

  /** Splits full Regions off a tail, as rising keys leave them behind. */
  private splitTail(tail: SimulatedRegion, targetPieceBytes: number): void {
    const { splitBytes, maxSizeFactor } = tail.range;
    const regionsPerPiece = Math.max(1, Math.floor(targetPieceBytes / splitBytes));
    for (let remaining = Math.floor(tail.bytes / splitBytes - maxSizeFactor) + 1; remaining > 0; ) {
      const collector =
        tail.splitOffPiece &&
        tail.splitOffPiece.regions < regionsPerPiece &&
        this.canCollectFor(tail, tail.splitOffPiece)
          ? tail.splitOffPiece
          : undefined;
      const regions = Math.min(remaining, Math.ceil(regionsPerPiece - (collector?.regions ?? 0)));
      const bytes = regions * splitBytes;
      if (collector === undefined)
        tail.splitOffPiece = this.cut(tail, { bytes, regions, share: 0, tails: 0 });
      else {
        this.add(tail, -bytes);
        this.add(collector, bytes);
        this.recount(collector, collector.regions + regions);
        for (const listener of this.listeners) listener(tail, collector, bytes);
      }
      this.splits += regions;
      remaining -= regions;
    }
  }

  /** Splits a Region with several tails, and divides the tails between the two halves. */
  private splitShards(piece: SimulatedRegion): void {
    const tails = Math.max(1, Math.round(piece.tails * (1 - 1 / piece.range.maxSizeFactor)));
    const fraction = Math.min(tails, piece.tails - 1) / piece.tails;
    this.cut(piece, {
      bytes: piece.bytes * fraction,
      regions: 1,
      share: piece.share * fraction,
      tails: Math.round(fraction * piece.tails),
    });
    this.splits++;
  }

  /**
   * Counts the Region splits in a piece that grows evenly over its keys. Then cuts the piece until it is neither too
   * large nor too busy.
   */
  private splitEvenly(piece: SimulatedRegion, targetPieceBytes: number): void {
    const { splitBytes, maxSizeFactor } = piece.range;
    // Equal Regions reach the size limit together, so they split in waves.
    const wavesIn = ({ bytes, originalRegions: childOriginalRegions }: SimulatedRegion) =>
      wavesOf((bytes * (1 + this.garbageRatio)) / childOriginalRegions / splitBytes, maxSizeFactor);
    if (
      piece.regions > 0 &&
      piece.bytes * (1 + this.garbageRatio) >= piece.splitsAtBytes &&
      piece.bytes > 0
    ) {
      const { regions, untilNext } = wavesIn(piece);
      this.splits += Math.max(0, regions * piece.originalRegions - piece.regions);
      piece.regions = Math.max(piece.regions, regions * piece.originalRegions);
      piece.splitsAtBytes = piece.bytes * (1 + this.garbageRatio) * untilNext;
    }
    const isCoarse = () =>
      piece.bytes > 1.5 * targetPieceBytes ||
      (piece.inserts > 0 && piece.share * this.world.alive.length > busyShare);
    while (piece.regions >= 2 && isCoarse()) {
      // Cut a single Region at TiKV's split point, and a piece of several Regions in half.
      const isSingleRegion = piece.originalRegions < 2;
      const fraction = isSingleRegion
        ? 1 - 1 / maxSizeFactor
        : Math.floor(piece.originalRegions / 2) / piece.originalRegions;
      const childOriginalRegions = isSingleRegion ? piece.originalRegions : piece.originalRegions * fraction;
      const bytes = piece.bytes * fraction;
      const cutRegions = isSingleRegion
        ? wavesIn({ ...piece, bytes }).regions * childOriginalRegions
        : piece.regions * fraction;
      const regions = Math.min(cutRegions, piece.regions - 1);
      const child = this.cut(piece, { bytes, regions, share: piece.share * fraction, tails: piece.tails });
      child.originalRegions = childOriginalRegions;
      piece.regions -= regions;
      piece.originalRegions -= isSingleRegion ? 0 : childOriginalRegions;
      piece.splitsAtBytes = 0;
    }
  }

  /**
   * Returns true if `collector` can take the Regions that split off `tail`. It must still have Regions, get no inserts, and
   * be on the same stores.
   */
  private canCollectFor(tail: SimulatedRegion, collector: SimulatedRegion): boolean {
    const [peers = [], otherPeers = []] = [tail, collector].map(
      ({ id }) => this.world.regions[id - 1]?.peers,
    );
    return (
      collector.regions > 0 &&
      collector.tails === 0 &&
      peers.every(({ storeId }) => otherPeers.some((peer) => peer.storeId === storeId))
    );
  }
}
