/** Lets PD move copies without a clock, to find out where they end. */

import type { Description } from '../../model/description/describe';
import type { Move, Timing, TransferTime } from './pace';

/**
 * The approximate number of slices in which `InTurns` refills a whole store. A store can overshoot its low-space
 * threshold by the copies of one such slice.
 */
const maxTurns = 40;

/**
 * A `Timing` in which moves take no time, for when only the outcome matters. Each slice is a turn in which a store
 * may receive a few copies, because otherwise one store would receive them all.
 */
export class InTurns implements Timing {
  readonly maxMisses = 4;
  private readonly receivedCounts = new Map<number, number>();
  private readonly maxPerTurn: number;

  /** `copies` is the total over all stores. */
  constructor({ stores }: Description, copies: number) {
    this.maxPerTurn = Math.max(1, Math.floor(copies / Math.max(1, stores.length) / maxTurns));
  }

  open(): void {
    this.receivedCounts.clear();
  }

  canReceive(storeIndex: number): boolean {
    return (this.receivedCounts.get(storeIndex) ?? 0) < this.maxPerTurn;
  }

  canRun(): boolean {
    return true;
  }

  canGive(): boolean {
    return true;
  }

  move({ target }: Move): TransferTime {
    this.receivedCounts.set(target, (this.receivedCounts.get(target) ?? 0) + 1);
    return { fromMs: 0, toMs: 0 };
  }
}
