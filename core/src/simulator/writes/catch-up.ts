/**
 * Tracks the writes that stores miss while they are down, and how they catch up: from the Raft log if it still has
 * those writes, and otherwise from snapshots. Source: tikv/tikv fsm/peer.rs, on_raft_gc_log_tick.
 */

import { cached } from '../../base/collections/maps';
import type { RaftstoreSettings } from '../../engines/raft/tikv/settings';
import type { CatchUp } from '../../model/results/simulation/writes-result';
import type { World } from '../pd/world';
import type { Piece, Pieces } from './pieces';

/** The writes to one piece that a store has missed, in bytes of one copy before compression. */
interface Missed {
  /** New data that the store does not have. */
  bytes: number;
  /** The bytes appended to each Region's Raft log. A Region that splits off inherits this count. */
  logBytes: number;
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
  private readonly missed = new Map<number, Map<Piece, Missed>>();

  constructor(
    private readonly world: World,
    private readonly pieces: Pieces,
    private readonly settings: RaftstoreSettings,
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
        missedByPiece.set(child, {
          bytes: (missedByPiece.get(child)?.bytes ?? 0) + moved,
          logBytes: parentMissed.logBytes,
          parent: parentMissed,
        });
      }
    });
  }

  /** Records that a piece has taken writes at its current rates for `seconds`. */
  recordWrites(piece: Piece, seconds: number): void {
    if (this.missed.size === 0) return;
    for (const { storeId } of this.world.regions[piece.id - 1]?.peers ?? []) {
      const missedByPiece = this.missed.get(this.world.storeIndex(storeId));
      if (missedByPiece === undefined) continue;
      const missed = cached(missedByPiece, piece, () => ({ bytes: 0, logBytes: 0 }));
      missed.bytes += piece.inserts * seconds;
      missed.logBytes += ((piece.inserts + piece.updates) * seconds) / Math.max(1, piece.regions);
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

  /** Returns the time at which a store has caught up. Infinite while the store is down. */
  behindUntilMs(storeIndex: number): number {
    return this.missed.has(storeIndex)
      ? Number.POSITIVE_INFINITY
      : (this.caughtUp.get(storeIndex)?.endsMs ?? 0);
  }

  /**
   * Records the stores that have gone down, and starts the catch-up of those that are back. Returns the indexes of
   * the stores that are back.
   */
  follow(ratesOf: (storeIndex: number) => CatchUpRates): number[] {
    const returned: number[] = [];
    for (const [storeIndex, isUp] of this.world.alive.entries()) {
      // Skip a store that has neither gone down nor come back since the last call.
      if ((isUp === 0) === this.missed.has(storeIndex)) continue;
      // A piece collects the Regions that split off from it in `splitOffPiece`. Start a new one, because the Regions
      // that split off after this moment miss different writes.
      for (const { pieces } of this.pieces.ranges)
        for (const piece of pieces) piece.splitOffPiece = undefined;
      if (isUp === 0) this.missed.set(storeIndex, new Map());
      else {
        this.catchUp(storeIndex, ratesOf(storeIndex));
        this.missed.delete(storeIndex);
        returned.push(storeIndex);
        this.returnCount++;
      }
    }
    return returned;
  }

  /**
   * Computes a store's catch-up. While a follower is down, TiKV truncates the log only when it exceeds a limit on
   * bytes or on entries. Each row counts as one entry.
   */
  private catchUp(storeIndex: number, rates: CatchUpRates): void {
    const { logGcBytesLimit, logGcCountLimit } = this.settings;
    let { byLog, bySnapshot } = this.caughtUp.get(storeIndex) ?? { byLog: 0, bySnapshot: 0 };
    let seconds = 0;
    for (const [piece, { logBytes, parent }] of this.missedPiecesOn(storeIndex)) {
      // The store needs snapshots if the piece's log, or its parent's, has reached either limit and was truncated.
      if (
        Math.max(logBytes, parent?.logBytes ?? 0) >=
        Math.min(logGcBytesLimit, logGcCountLimit * piece.range.part.entryBytes)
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
  private missedPiecesOn(storeIndex: number): [Piece, Missed][] {
    const { world } = this;
    return [...(this.missed.get(storeIndex) ?? [])].filter(([{ id }]) =>
      world.regions[id - 1]?.peers.some(({ storeId }) => world.storeIndex(storeId) === storeIndex),
    );
  }
}
