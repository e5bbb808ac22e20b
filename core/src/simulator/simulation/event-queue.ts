/**
 * Things that take time, written as generators that yield what they wait for. That way a rolling restart or a slow disk
 * reads from top to bottom.
 */

/** Whichever comes first. */
export interface Wait {
  readonly atMs?: number;
  readonly until?: () => boolean;
}

export type Process<Result = void> = Generator<Wait, Result>;

export class EventQueue {
  private readonly waiting = new Map<Process, Wait>();

  /** Runs the process up to its first wait. */
  start(task: Process): void {
    const { done, value } = task.next();
    if (done) this.waiting.delete(task);
    else this.waiting.set(task, value);
  }

  /** The next moment that a process waits for; infinite where none does. */
  get nextMs(): number {
    let next = Number.POSITIVE_INFINITY;
    for (const { atMs = next } of this.waiting.values()) next = Math.min(next, atMs);
    return next;
  }

  /** Resumes the first process whose wait is over, in the order in which they began. Whether there was one. */
  resumeOne(nowMs: number): boolean {
    for (const [task, { atMs = Number.POSITIVE_INFINITY, until }] of this.waiting) {
      if (atMs > nowMs && until?.() !== true) continue;
      this.start(task);
      return true;
    }
    return false;
  }
}
