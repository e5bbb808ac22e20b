/** Tracks the writes that stores miss while down, and their catch-up. Source: tikv/tikv fsm/peer.rs, on_raft_gc_log_tick. */

import { cached } from '../../base/collections/maps';
import type { RaftstoreSettings } from '../../engines/raft/tikv/settings';
import type { CatchUp } from '../../model/results/writes-result';
import type { World } from '../pd/world';
import type { Piece, Pieces } from './pieces';

/** The writes to one piece that a store has missed, in bytes of one copy before compression. */
interface Missed {
  /** New data that the store does not have. */
  bytes: number;
  /** The bytes appended to the log of each Region, including those of the Region that it was split from. */
  logBytes: number;
  /** The record of the Region that this one was split from meanwhile. If that log is truncated, the split is lost too. */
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
  returns = 0;
  private readonly missed = new Map<number, Map<Piece, Missed>>();

  constructor(
    private readonly world: World,
    private readonly pieces: Pieces,
    private readonly settings: RaftstoreSettings,
  ) {
    pieces.listeners.push((parent, child, bytes) => {
      for (const own of this.missed.values()) {
        const before = own.get(parent);
        if (before === undefined) continue;
        const moved = Math.min(
          before.bytes,
          bytes * (child.tails === 0 ? 1 : before.bytes / (parent.bytes + bytes || 1)),
        );
        before.bytes -= moved;
        own.set(child, {
          bytes: (own.get(child)?.bytes ?? 0) + moved,
          logBytes: before.logBytes,
          parent: before,
        });
      }
    });
  }

  /** Records that a piece has taken writes at its current rates for `seconds`. */
  note(piece: Piece, seconds: number): void {
    if (this.missed.size === 0) return;
    for (const { storeId } of this.world.regions[piece.id - 1]?.peers ?? []) {
      const own = this.missed.get(this.world.place(storeId));
      if (own === undefined) continue;
      const missed = cached(own, piece, () => ({ bytes: 0, logBytes: 0 }));
      missed.bytes += piece.inserts * seconds;
      missed.logBytes += ((piece.inserts + piece.updates) * seconds) / Math.max(1, piece.regions);
    }
  }

  /** Returns the bytes that a store's Regions have, but that are not on its disk. */
  missedBytes(storeIndex: number): number {
    return this.pieces.onDisk(
      this.stillOn(storeIndex).reduce((all, [piece, { bytes }]) => all + Math.min(bytes, piece.bytes), 0),
    );
  }

  /** Returns the time at which a store has caught up. Infinite while the store is down. */
  behindUntilMs(storeIndex: number): number {
    return this.missed.has(storeIndex)
      ? Number.POSITIVE_INFINITY
      : (this.caughtUp.get(storeIndex)?.endsMs ?? 0);
  }

  /**
   * Records the stores that have gone down, and starts the catch-up of those that are back. Returns the latter's
   * indexes.
   */
  follow(ratesOf: (storeIndex: number) => CatchUpRates): number[] {
    const returned: number[] = [];
    for (const [storeIndex, isUp] of this.world.alive.entries()) {
      if ((isUp === 0) === this.missed.has(storeIndex)) continue;
      // Regions that split off from now on have a different history, so they must not join the earlier pieces.
      for (const { pieces } of this.pieces.ranges) for (const piece of pieces) piece.behind = undefined;
      if (isUp === 0) this.missed.set(storeIndex, new Map());
      else {
        this.catchUp(storeIndex, ratesOf(storeIndex));
        this.missed.delete(storeIndex);
        returned.push(storeIndex);
        this.returns++;
      }
    }
    return returned;
  }

  /** Computes a store's catch-up. Only size limits, not time, truncate a log past a down follower. Each row is one entry. */
  private catchUp(storeIndex: number, rates: CatchUpRates): void {
    const { logGcBytesLimit, logGcCountLimit } = this.settings;
    let { byLog, bySnapshot } = this.caughtUp.get(storeIndex) ?? { byLog: 0, bySnapshot: 0 };
    let seconds = 0;
    for (const [piece, { logBytes, parent }] of this.stillOn(storeIndex)) {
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
  private stillOn(storeIndex: number): [Piece, Missed][] {
    const { world } = this;
    return [...(this.missed.get(storeIndex) ?? [])].filter(([{ id }]) =>
      world.regions[id - 1]?.peers.some(({ storeId }) => world.place(storeId) === storeIndex),
    );
  }
}
