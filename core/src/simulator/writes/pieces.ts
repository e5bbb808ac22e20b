/** The data in the simulated Regions: how much each holds, of which table, and how it grows and splits. */

import type { RegionLimits } from '../../engines/placement/model/config';
import type { World } from '../pd/world';
import { everywhere, type Part } from './parts';
import { wavesOf } from './split-waves';

/** A simulated Region: one or more Regions of a part, on the same stores. Bytes are of one copy before compression. */
export interface Piece {
  /** In the world. */
  readonly id: number;
  readonly range: Range;
  bytes: number;
  regions: number;
  /** Its share of the inserts into its part. */
  share: number;
  /** The places in it where rising keys arrive, 0 where none does, or `everywhere`. A piece with some is one Region. */
  tails: number;
  /** The Regions that it began with, and the bytes at which the next one splits. */
  origin: number;
  splitsAtBytes: number;
  /** Where the Regions that split off a tail are gathered. */
  behind: Piece | undefined;
  /** From when PD may merge its Regions; undefined where none has become small. */
  mergesFromMs: number | undefined;
  /** Bytes a second that it accepts: new rows, and rows that replace others. */
  inserts: number;
  updates: number;
}

/** A part as it is now. */
export interface Range {
  readonly part: Part;
  /** In the order of their keys. */
  readonly pieces: Piece[];
  bytes: number;
  /** Of `bytes`: deleted rows and their marks. */
  deadBytes: number;
  isDropped: boolean;
  /** The size after which a Region is cut, by bytes or by keys, and the multiple of it at which that happens. */
  readonly splitBytes: number;
  readonly maxSize: number;
}

export type Content = Pick<Piece, 'bytes' | 'regions' | 'share' | 'tails'>;

/** Told that `bytes` of a piece are now in another, which is on the same stores. */
export type SplitListener = (parent: Piece, child: Piece, bytes: number) => void;

/** New pieces are so small that a store has some dozens, which lets PD even the disks out to a few percent. */
const piecesWanted = { eachStore: 16, least: 512, most: 4096 };

/** A piece that takes more than this part of a store's share of the inserts is simulated Region by Region. */
const busyShare = 1 / 8;

export class Pieces {
  readonly ranges: readonly Range[];
  readonly listeners: SplitListener[] = [];
  splits = 0;
  /** Old versions for each byte of data, beyond those that the start has. */
  private garbage = 0;
  private readonly changed = new Set<Piece>();

  /** `diskPerByte`: bytes on a TiKV disk for each byte of a copy; `copyBytes`: the same of a Region of the usual size. */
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

  /** The data in a simulated Region of the usual size. */
  get usualBytes(): number {
    return (this.sizes.copyBytes || 1) / this.onDisk(1);
  }

  /** The rows of a table first. */
  rangesOf(table: string): Range[] {
    return this.ranges.filter(({ part }) => part.table === table);
  }

  /** Gives a Region of the world its content, after the piece `after` or at the end of the range. */
  put(range: Range, id: number, content: Content, after?: Piece): Piece {
    const { regions, share, tails } = content;
    // Each field by name: every step goes over all pieces, and V8 is slow to read what was made by a spread.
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

  /** Adds bytes, or removes them. */
  add(piece: Piece, bytes: number): void {
    piece.bytes += bytes;
    piece.range.bytes += bytes;
    this.changed.add(piece);
  }

  /** Moves some of a piece into a new one on the same stores. The caller sets the Regions that are left. */
  cut(parent: Piece, content: Content): Piece {
    const child = this.put(parent.range, this.world.splitOff(parent.id), content, parent);
    this.add(parent, -content.bytes);
    parent.share -= content.share;
    if (parent.tails !== everywhere) parent.tails -= content.tails;
    child.mergesFromMs = parent.mergesFromMs;
    for (const listener of this.listeners) listener(parent, child, content.bytes);
    return child;
  }

  /** From now on the piece counts as so many Regions of equal size. */
  recount(piece: Piece, regions: number): void {
    [piece.regions, piece.origin, piece.splitsAtBytes] = [regions, regions, 0];
    this.changed.add(piece);
  }

  /** Splits what has grown too large. */
  split(): void {
    const { quantumBytes } = this;
    // The set also visits the pieces that are cut off meanwhile.
    for (const piece of this.changed) {
      const { splitBytes, maxSize } = piece.range;
      if (piece.tails === 0 || piece.tails === everywhere) this.splitEvenly(piece, quantumBytes);
      else {
        while (piece.tails > 1 && piece.bytes >= splitBytes * maxSize) this.splitShards(piece);
        if (piece.bytes >= splitBytes * maxSize) this.splitTail(piece, quantumBytes);
      }
    }
  }

  /** Old versions are spread over all data. */
  setGarbage(bytes: number): void {
    const garbage = bytes / (this.bytes || 1);
    if (Math.abs(garbage - this.garbage) < 1e-4) return;
    this.garbage = garbage;
    for (const { pieces } of this.ranges) for (const piece of pieces) this.changed.add(piece);
  }

  /** Bytes on a TiKV disk. */
  onDisk(bytes: number): number {
    return bytes * (1 + this.garbage) * this.sizes.diskPerByte;
  }

  /** Tells the world the sizes. Returns whether any has changed. */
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

  /** Rising keys leave full Regions behind. */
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

  /** A Region with several shards: each part gets some of them. */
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
      // One Region is cut as TiKV did; of several, half go.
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
