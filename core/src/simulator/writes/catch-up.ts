/**
 * Tracks the writes that stores miss while they are down, the Raft log that the other stores keep for them, and how they
 * catch up: from that log if it still has those writes, and otherwise from snapshots.
 */

import { cached } from '../../base/collections/maps';
import { keptLogBytes, type LogRule, regionLogLimit } from '../../model/disks/kept-log';
import type { CatchUp } from '../../model/results/simulation/writes-result';
import type { World } from '../pd/world';
import { randomKeys } from './parts';
import type { Pieces, SimulatedRegion } from './pieces';

/** The writes to one piece that a store has missed, in bytes of one copy before compression. */
interface Missed {
  /** New data that the store does not have. */
  bytes: number;
  /** The bytes appended to each Region's Raft log. A Region that splits off inherits this count. */
  logBytes: number;
  /** The bytes appended to the logs of all the piece's Regions. A Region that splits off starts with an empty log. */
  appendedBytes: number;
  /**
   * Set if this piece split off while the store was down: what the store missed of the parent piece. If the parent's
   * log is truncated, the store misses the split too, and needs snapshots of both pieces.
   */
  readonly parent?: Missed;
}

/** The rates at which a returning store can catch up, in bytes per second. */
export interface CatchUpRates {
  /** The rate from the Raft log, before compression. */
  readonly log: number;
  /** The rate from snapshots, in bytes on disk. */
  readonly snapshots: number;
}

export class Absences {
  /** The catch-up of each store that has returned, by store index. */
  readonly caughtUp = new Map<number, CatchUp>();
  /** The number of times that a store has returned. */
  returnCount = 0;
  /** For the index of each store that is down, what it has missed of each piece. */
  private readonly missed = new Map<number, Map<SimulatedRegion, Missed>>();
  /** The same for each store that is back and has not caught up yet. */
  private readonly catchingUp = new Map<number, Map<SimulatedRegion, Missed>>();

  constructor(
    private readonly world: World,
    private readonly pieces: Pieces,
    readonly rule: LogRule,
  ) {
    // When a piece splits, the child takes over some of the parent's missed bytes.
    pieces.listeners.push((parent, child, bytes) => {
      for (const missedByPiece of this.missed.values()) {
        const parentMissed = missedByPiece.get(parent);
        if (parentMissed === undefined) continue;
        // A tail is a point at which rows are appended. A child without tails holds rows that were just appended to its
        // parent, so all its bytes count as missed. Any other child gets a proportional part.
        const moved = Math.min(
          parentMissed.bytes,
          bytes * (child.tails === 0 ? 1 : parentMissed.bytes / (parent.bytes + bytes || 1)),
        );
        parentMissed.bytes -= moved;
        // A tail keeps its log. Any other piece stands for many Regions, and the child takes some of them with their logs.
        const isTail = parent.tails > 0 && parent.tails !== randomKeys;
        const movedLog = isTail ? 0 : (parentMissed.appendedBytes * bytes) / (parent.bytes + bytes || 1);
        parentMissed.appendedBytes -= movedLog;
        const childMissed = missedByPiece.get(child);
        missedByPiece.set(child, {
          bytes: (childMissed?.bytes ?? 0) + moved,
          appendedBytes: (childMissed?.appendedBytes ?? 0) + movedLog,
          logBytes: parentMissed.logBytes,
          parent: parentMissed,
        });
      }
    });
  }

  /** Records that a piece has taken writes at its current rates for `seconds`. */
  recordWrites(piece: SimulatedRegion, seconds: number): void {
    if (this.missed.size === 0) return;
    for (const { storeId } of this.world.regions[piece.id - 1]?.peers ?? []) {
      const missedByPiece = this.missed.get(this.world.storeIndex(storeId));
      if (missedByPiece === undefined) continue;
      const missed = cached(missedByPiece, piece, () => ({ bytes: 0, logBytes: 0, appendedBytes: 0 }));
      const writtenBytes = (piece.inserts + piece.updates) * seconds;
      missed.bytes += piece.inserts * seconds;
      missed.logBytes += writtenBytes / Math.max(1, piece.regions);
      missed.appendedBytes += writtenBytes;
    }
  }

  /** Returns the bytes that a store's Regions have, but that are not on its disk. */
  missedBytes(storeIndex: number): number {
    return this.pieces.onDisk(
      this.missedPiecesOn(storeIndex).reduce(
        (total, [piece, { bytes }]) => total + Math.min(bytes, piece.bytes),
        0,
      ),
    );
  }

  /**
   * Returns, by store index, the disk space of the Raft log that is kept for other stores, after `seconds` more of the
   * current writes. A log is kept until its store has caught up, or until PD has replaced that store's copy.
   */
  keptLogs(seconds = 0): Float64Array {
    const { world, missed, catchingUp } = this;
    for (const storeIndex of catchingUp.keys())
      if ((this.caughtUp.get(storeIndex)?.endsMs ?? 0) <= world.nowMs) catchingUp.delete(storeIndex);
    // A Region has one log, however many of its stores lag behind.
    const appended = new Map<SimulatedRegion, number>();
    for (const lagging of [missed, catchingUp])
      for (const [storeIndex, missedByPiece] of lagging)
        for (const [piece, { appendedBytes }] of this.missedPiecesOn(storeIndex, missedByPiece)) {
          const rate = lagging === missed ? piece.inserts + piece.updates : 0;
          appended.set(piece, Math.max(appended.get(piece) ?? 0, appendedBytes + rate * seconds));
        }
    const kept = new Float64Array(world.alive.length);
    for (const [{ id, regions, range }, bytes] of appended) {
      const logBytes = keptLogBytes(this.rule, { bytes, regions, entryBytes: range.part.entryBytes });
      for (const { storeId } of world.regions[id - 1]?.peers ?? []) {
        const storeIndex = world.storeIndex(storeId);
        if (!missed.has(storeIndex) && !catchingUp.has(storeIndex))
          kept[storeIndex] = (kept[storeIndex] ?? 0) + logBytes;
      }
    }
    return kept;
  }

  /** The time at which the next store has caught up. Infinite if none is catching up. */
  get nextMs(): number {
    const endsMs = [...this.caughtUp.values()].map((catchUp) => catchUp.endsMs);
    return Math.min(...endsMs.filter((ms) => ms > this.world.nowMs));
  }

  /** Returns the time at which a store has caught up. Infinite while the store is down. */
  behindUntilMs(storeIndex: number): number {
    return this.missed.has(storeIndex)
      ? Number.POSITIVE_INFINITY
      : (this.caughtUp.get(storeIndex)?.endsMs ?? 0);
  }

  /**
   * Records the stores that have gone down, and starts the catch-up of those that are back. Returns the indexes of
   * the stores that are back. `ratesOf` also gets all of those.
   */
  follow(ratesOf: (storeIndex: number, returned: readonly number[]) => CatchUpRates): number[] {
    const returned = [...this.missed.keys()]
      .filter((index) => this.world.alive[index] === 1)
      .sort((a, b) => a - b);
    for (const [storeIndex, isUp] of this.world.alive.entries()) {
      // Skip a store that has neither gone down nor come back since the last call.
      if ((isUp === 0) === this.missed.has(storeIndex)) continue;
      // A piece collects the Regions that split off from it in `splitOffPiece`. Start a new one, because the Regions
      // that split off after this moment miss different writes.
      for (const { pieces } of this.pieces.ranges)
        for (const piece of pieces) piece.splitOffPiece = undefined;
      if (isUp === 0) this.missed.set(storeIndex, new Map());
      else {
        this.catchUp(storeIndex, ratesOf(storeIndex, returned));
        this.catchingUp.set(storeIndex, this.missed.get(storeIndex) ?? new Map());
        this.missed.delete(storeIndex);
        this.returnCount++;
      }
    }
    return returned;
  }

  /** Computes a store's catch-up. */
  private catchUp(storeIndex: number, rates: CatchUpRates): void {
    let { byLog, bySnapshot } = this.caughtUp.get(storeIndex) ?? { byLog: 0, bySnapshot: 0 };
    let seconds = 0;
    for (const [piece, { logBytes, parent }] of this.missedPiecesOn(storeIndex)) {
      // The store needs snapshots if the piece's log, or its parent's, has reached either limit and was truncated.
      if (
        Math.max(logBytes, parent?.logBytes ?? 0) >= regionLogLimit(this.rule, piece.range.part.entryBytes)
      ) {
        bySnapshot += piece.regions;
        seconds += this.pieces.onDisk(piece.bytes) / rates.snapshots;
      } else {
        byLog += piece.regions;
        seconds += (logBytes * piece.regions) / rates.log;
      }
    }
    const endsMs = this.world.nowMs + Math.ceil(seconds * 1000);
    this.caughtUp.set(storeIndex, { byLog: Math.round(byLog), bySnapshot: Math.round(bySnapshot), endsMs });
  }

  /** Returns the missed pieces that still have a copy on the store. PD may have rebuilt others elsewhere. */
  private missedPiecesOn(
    storeIndex: number,
    missedByPiece = this.missed.get(storeIndex),
  ): [SimulatedRegion, Missed][] {
    const { world } = this;
    return [...(missedByPiece ?? [])].filter(([{ id }]) =>
      world.regions[id - 1]?.peers.some(({ storeId }) => world.storeIndex(storeId) === storeIndex),
    );
  }
}
