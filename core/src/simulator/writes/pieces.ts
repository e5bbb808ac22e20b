/**
 * Tracks the data in the simulated Regions ("pieces"): how much each holds, of which table, and how it grows and
 * splits. A "part" is the key range of a table's rows or indexes, and a "tail" is a point in it where rising keys
 * arrive.
 */

import type { RegionLimits } from '../../engines/placement/model/config';
import type { World } from '../pd/world';
import { everywhere, type Part } from './parts';
import { wavesOf } from './split-waves';

/** A simulated Region: one or more Regions of a part, on the same stores. Bytes are of one copy before compression. */
export interface Piece {
  /** The id of the simulated Region in `World`. */
  readonly id: number;
  readonly range: Range;
  bytes: number;
  regions: number;
  /** The piece's share of the inserts into its part. */
  share: number;
  /** The number of tails in the piece, or `everywhere`. A piece with a finite, positive number is a single Region. */
  tails: number;
  /** The piece's initial number of Regions, and the size at which its next Region splits. */
  origin: number;
  splitsAtBytes: number;
  /** The piece that collects the Regions that split off this tail. */
  behind: Piece | undefined;
  /** The time from which PD may merge the piece's Regions. Undefined if none has become small. */
  mergesFromMs: number | undefined;
  /** The accepted bytes per second of new rows, and of rows that replace others. */
  inserts: number;
  updates: number;
}

/** The current state of a part. */
export interface Range {
  readonly part: Part;
  /** The pieces in key order. */
  readonly pieces: Piece[];
  bytes: number;
  /** The part of `bytes` that is deleted rows and their marks. */
  deadBytes: number;
  isDropped: boolean;
  /** The split size, by the byte or the key limit, and the multiple of that size at which a Region splits. */
  readonly splitBytes: number;
  readonly maxSize: number;
}

export type Content = Pick<Piece, 'bytes' | 'regions' | 'share' | 'tails'>;

/** Called when `bytes` of a piece have moved to another piece on the same stores. */
export type SplitListener = (parent: Piece, child: Piece, bytes: number) => void;

/** The target number of pieces. With a few dozen on each store, PD can balance the disks to within a few percent. */
const piecesWanted = { eachStore: 16, least: 512, most: 4096 };

/** A piece that takes more than this fraction of a store's mean share of the inserts is simulated Region by Region. */
const busyShare = 1 / 8;

export class Pieces {
  readonly ranges: readonly Range[];
  readonly listeners: SplitListener[] = [];
  splits = 0;
  /** The bytes of old versions for each byte of data, beyond the initial amount. */
  private garbage = 0;
  private readonly changed = new Set<Piece>();

  /** `diskPerByte` is the bytes on a TiKV disk for each byte of a copy. `copyBytes` is the disk size of a usual Region. */
  constructor(
    private readonly world: World,
    parts: readonly Part[],
    { splitSizeMib, maxSizeMib, splitKeys }: RegionLimits,
    private readonly sizes: { readonly diskPerByte: number; readonly copyBytes: number },
  ) {
    this.ranges = parts.map((part) => ({
      part,
      pieces: [],
      bytes: 0,
      deadBytes: 0,
      isDropped: false,
      splitBytes: Math.max(1, Math.min(Math.max(1, splitSizeMib) * 1024 ** 2, splitKeys * part.entryBytes)),
      maxSize: Math.max(1.1, maxSizeMib / Math.max(1, splitSizeMib)),
    }));
  }

  get bytes(): number {
    return this.ranges.reduce((all, { bytes }) => all + bytes, 0);
  }

  /** The bytes up to which a new piece grows. */
  get quantumBytes(): number {
    const { eachStore, least, most } = piecesWanted;
    return this.bytes / Math.min(most, Math.max(least, eachStore * this.world.alive.length));
  }

  /** The bytes of data in a simulated Region of the usual size. */
  get usualBytes(): number {
    return (this.sizes.copyBytes || 1) / this.onDisk(1);
  }

  /** Returns the ranges of a table, the rows first. */
  rangesOf(table: string): Range[] {
    return this.ranges.filter(({ part }) => part.table === table);
  }

  /** Creates the piece for a simulated Region, and inserts it after the piece `after` or at the end of the range. */
  put(range: Range, id: number, content: Content, after?: Piece): Piece {
    const { regions, share, tails } = content;
    // The fields are listed because every step reads all pieces, and V8 is slow on objects made by a spread.
    const piece: Piece = {
      id,
      range,
      bytes: 0,
      regions,
      share,
      tails,
      origin: regions,
      splitsAtBytes: 0,
      behind: undefined,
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
  add(piece: Piece, bytes: number): void {
    piece.bytes += bytes;
    piece.range.bytes += bytes;
    this.changed.add(piece);
  }

  /** Moves part of a piece into a new piece on the same stores. The caller must update the parent's number of Regions. */
  cut(parent: Piece, content: Content): Piece {
    const child = this.put(parent.range, this.world.splitOff(parent.id), content, parent);
    this.add(parent, -content.bytes);
    parent.share -= content.share;
    if (parent.tails !== everywhere) parent.tails -= content.tails;
    child.mergesFromMs = parent.mergesFromMs;
    for (const listener of this.listeners) listener(parent, child, content.bytes);
    return child;
  }

  /** Makes a piece count as `regions` Regions of equal size. */
  recount(piece: Piece, regions: number): void {
    [piece.regions, piece.origin, piece.splitsAtBytes] = [regions, regions, 0];
    this.changed.add(piece);
  }

  /** Splits the pieces that have grown too large. */
  split(): void {
    const { quantumBytes } = this;
    // Iterating the set also visits the pieces that are added meanwhile.
    for (const piece of this.changed) {
      const { splitBytes, maxSize } = piece.range;
      if (piece.tails === 0 || piece.tails === everywhere) this.splitEvenly(piece, quantumBytes);
      else {
        while (piece.tails > 1 && piece.bytes >= splitBytes * maxSize) this.splitShards(piece);
        if (piece.bytes >= splitBytes * maxSize) this.splitTail(piece, quantumBytes);
      }
    }
  }

  /** Sets the total bytes of old versions, which are spread evenly over all data. */
  setGarbage(bytes: number): void {
    const garbage = bytes / (this.bytes || 1);
    if (Math.abs(garbage - this.garbage) < 1e-4) return;
    this.garbage = garbage;
    for (const { pieces } of this.ranges) for (const piece of pieces) this.changed.add(piece);
  }

  /** Converts bytes of data to bytes on a TiKV disk. */
  onDisk(bytes: number): number {
    return bytes * (1 + this.garbage) * this.sizes.diskPerByte;
  }

  /** Copies the changed sizes to `World`. Returns true if any size has changed. */
  publish(): boolean {
    const { world, changed } = this;
    if (changed.size === 0) return false;
    const unit = 1 / this.usualBytes;
    for (const { id, regions, bytes } of changed)
      world.resize(id, { regions: regions / world.weight, bytes: Math.max(0, bytes) * unit });
    changed.clear();
    let largest = 0;
    for (const { pieces } of this.ranges) for (const { bytes } of pieces) largest = Math.max(largest, bytes);
    world.grain = Math.max(largest * unit, 2 / world.sizeMib);
    return true;
  }

  /** Splits full Regions off a tail, as rising keys leave them behind. */
  private splitTail(tail: Piece, quantumBytes: number): void {
    const { splitBytes, maxSize } = tail.range;
    const each = Math.max(1, Math.floor(quantumBytes / splitBytes));
    for (let left = Math.floor(tail.bytes / splitBytes - maxSize) + 1; left > 0; ) {
      const open =
        tail.behind && tail.behind.regions < each && this.isBeside(tail, tail.behind)
          ? tail.behind
          : undefined;
      const regions = Math.min(left, Math.ceil(each - (open?.regions ?? 0)));
      const bytes = regions * splitBytes;
      if (open === undefined) tail.behind = this.cut(tail, { bytes, regions, share: 0, tails: 0 });
      else {
        this.add(tail, -bytes);
        this.add(open, bytes);
        this.recount(open, open.regions + regions);
        for (const listener of this.listeners) listener(tail, open, bytes);
      }
      this.splits += regions;
      left -= regions;
    }
  }

  /** Splits a Region with several shards, and divides the shards between the two halves. */
  private splitShards(piece: Piece): void {
    const tails = Math.max(1, Math.round(piece.tails * (1 - 1 / piece.range.maxSize)));
    const part = Math.min(tails, piece.tails - 1) / piece.tails;
    this.cut(piece, {
      bytes: piece.bytes * part,
      regions: 1,
      share: piece.share * part,
      tails: Math.round(part * piece.tails),
    });
    this.splits++;
  }

  private splitEvenly(piece: Piece, quantumBytes: number): void {
    const { splitBytes, maxSize } = piece.range;
    const wavesIn = ({ bytes, origin }: Piece) =>
      wavesOf((bytes * (1 + this.garbage)) / origin / splitBytes, maxSize);
    if (piece.regions > 0 && piece.bytes * (1 + this.garbage) >= piece.splitsAtBytes && piece.bytes > 0) {
      const { regions, untilNext } = wavesIn(piece);
      this.splits += Math.max(0, regions * piece.origin - piece.regions);
      piece.regions = Math.max(piece.regions, regions * piece.origin);
      piece.splitsAtBytes = piece.bytes * (1 + this.garbage) * untilNext;
    }
    const isCoarse = () =>
      piece.bytes > 1.5 * quantumBytes ||
      (piece.inserts > 0 && piece.share * this.world.alive.length > busyShare);
    while (piece.regions >= 2 && isCoarse()) {
      // Cut a single Region at TiKV's split point, and a piece of several Regions in half.
      const isOne = piece.origin < 2;
      const part = isOne ? 1 - 1 / maxSize : Math.floor(piece.origin / 2) / piece.origin;
      const origin = isOne ? piece.origin : piece.origin * part;
      const bytes = piece.bytes * part;
      const own = isOne ? wavesIn({ ...piece, bytes }).regions * origin : piece.regions * part;
      const regions = Math.min(own, piece.regions - 1);
      const child = this.cut(piece, { bytes, regions, share: piece.share * part, tails: piece.tails });
      child.origin = origin;
      piece.regions -= regions;
      piece.origin -= isOne ? 0 : origin;
      piece.splitsAtBytes = 0;
    }
  }

  private isBeside(one: Piece, other: Piece): boolean {
    const [own = [], others = []] = [one, other].map(({ id }) => this.world.regions[id - 1]?.peers);
    return (
      other.regions > 0 &&
      other.tails === 0 &&
      own.every(({ storeId }) => others.some((peer) => peer.storeId === storeId))
    );
  }
}
