/** What stores miss while they are away, and how they catch up. Source: tikv/tikv fsm/peer.rs, on_raft_gc_log_tick. */

import { cached } from '../../base/collections/maps';
import type { RaftstoreSettings } from '../../engines/raft/tikv/settings';
import type { CatchUp } from '../../model/results/writes-result';
import type { World } from '../pd/world';
import type { Piece, Pieces } from './pieces';

/** Bytes of one copy before compression. */
interface Missed {
  /** New data that the store does not have. */
  bytes: number;
  /** What went through the log of each Region, and of the Region that it was split off. */
  logBytes: number;
  /** Of the Region that it was split off meanwhile. If that log is cut, the split is gone with it. */
  readonly parent?: Missed;
}

/** Bytes a second at which a returning store can take each. */
export interface CatchUpRates {
  /** Before compression. */
  readonly log: number;
  /** As they are on a disk. */
  readonly snapshots: number;
}

export class Absences {
  /** By place. */
  readonly caughtUp = new Map<number, CatchUp>();
  /** How often a store has returned. */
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

  /** The piece has taken writes at its rates for so long. */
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

  /** Bytes that are not on the disk of a store, although its Regions have them. */
  missedBytes(storeIndex: number): number {
    return this.pieces.onDisk(
      this.stillOn(storeIndex).reduce((all, [piece, { bytes }]) => all + Math.min(bytes, piece.bytes), 0),
    );
  }

  /** When a store has all that it missed; infinite while it is away. */
  behindUntilMs(storeIndex: number): number {
    return this.missed.has(storeIndex)
      ? Number.POSITIVE_INFINITY
      : (this.caughtUp.get(storeIndex)?.endsMs ?? 0);
  }

  /** Notes which stores have gone, and lets those catch up that are back. Returns the latter by place. */
  follow(ratesOf: (storeIndex: number) => CatchUpRates): number[] {
    const returned: number[] = [];
    for (const [storeIndex, isUp] of this.world.alive.entries()) {
      if ((isUp === 0) === this.missed.has(storeIndex)) continue;
      // Regions that split off from now on have another history than those before.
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

  /** Only a Region's own limits cut its log past an absent follower; time does not. Each row is taken to be one entry. */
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

  /** PD may have rebuilt a copy elsewhere meanwhile. */
  private stillOn(storeIndex: number): [Piece, Missed][] {
    const { world } = this;
    return [...(this.missed.get(storeIndex) ?? [])].filter(([{ id }]) =>
      world.regions[id - 1]?.peers.some(({ storeId }) => world.place(storeId) === storeIndex),
    );
  }
}
