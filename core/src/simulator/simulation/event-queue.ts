/**
 * Schedules simulated processes. A process is a generator that yields whenever it has to wait. This way a rolling
 * restart or a slow disk can be written as sequential code.
 */

/** A wait that ends at `atMs` or when `until` returns true, whichever comes first. */
export interface SimulatedWait {
  readonly atMs?: number;
  readonly until?: () => boolean;
}

export type SimulatedProcess<Result = void> = Generator<SimulatedWait, Result>;

export class EventQueue {
  private readonly waiting = new Map<SimulatedProcess, SimulatedWait>();

  /** Runs a process up to its next wait. */
  start(task: SimulatedProcess): void {
    const { done, value } = task.next();
    if (done) this.waiting.delete(task);
    else this.waiting.set(task, value);
  }

  /** The earliest time that a process waits for. Infinite if there is none. */
  get nextMs(): number {
    let next = Number.POSITIVE_INFINITY;
    for (const { atMs = next } of this.waiting.values()) next = Math.min(next, atMs);
    return next;
  }

  /** Resumes the first process, in starting order, whose wait is over. Returns false if there is none. */
  resumeOne(nowMs: number): boolean {
    for (const [task, { atMs = Number.POSITIVE_INFINITY, until }] of this.waiting) {
      if (atMs > nowMs && until?.() !== true) continue;
      this.start(task);
      return true;
    }
    return false;
  }
}
