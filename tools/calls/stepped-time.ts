/** A clock that stands still while code runs, so that the machine's speed cannot change what the code does. */
import { setImmediate as nextTurn } from 'node:timers/promises';

export class SteppedTime {
  private ms = 0;
  /** The waiting timers, the next one first. */
  private readonly timers: { readonly dueMs: number; readonly task: () => void }[] = [];

  readonly nowMs = (): number => this.ms;

  readonly after = (delayMs: number, task: () => void): void => {
    this.timers.push({ dueMs: this.ms + Math.max(0, delayMs), task });
    this.timers.sort((a, b) => a.dueMs - b.dueMs);
  };

  /** Lets some time pass. All work that a message or a timer starts ends before the next timer fires. */
  async pass(ms: number): Promise<void> {
    const endMs = this.ms + ms;
    await untilIdle();
    for (let next = this.timers[0]; next !== undefined && next.dueMs <= endMs; next = this.timers[0]) {
      this.timers.shift();
      this.ms = next.dueMs;
      next.task();
      await untilIdle();
    }
    this.ms = endMs;
  }
}

/** Waits until no other task is queued for a turn of the event loop. That suffices for code that reads no real files. */
async function untilIdle(): Promise<void> {
  do await nextTurn();
  while (process.getActiveResourcesInfo().includes('Immediate'));
}
