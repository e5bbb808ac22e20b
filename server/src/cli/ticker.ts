import { Worker } from 'node:worker_threads';

/** The indexes of the numbers that both threads share. */
const slots = { lock: 0, isShown: 1, isPaused: 2, percent: 3, done: 4, total: 5 };

const firstTickSeconds = 2;
const eraseAfterCursor = '\u001b[K';

/**
 * The program of the second thread. It writes after the cursor without wrapping, and moves the cursor back, so that the
 * command's own output stays in place.
 */
const program = `
const { writeSync } = require('node:fs');
const { shared, label } = require('node:worker_threads').workerData;
let quarters = Math.round(4 * process.uptime());
setInterval(() => {
  if (Atomics.compareExchange(shared, ${slots.lock}, 0, 1) !== 0) return;
  try {
    if (shared[${slots.isPaused}]) return;
    const seconds = Math.floor(++quarters / 4);
    if (seconds < ${firstTickSeconds}) return;
    const percent = shared[${slots.percent}];
    const total = shared[${slots.total}];
    const part = total > 0 ? shared[${slots.done}] + '/' + total + ', ' : percent > 0 ? percent + ' %, ' : '';
    const text = '  ' + label + ': ' + part + seconds + ' s';
    writeSync(2, '\\x1b7\\x1b[?7l' + text + '\\x1b[K\\x1b[?7h\\x1b8');
    shared[${slots.isShown}] = 1;
  } finally {
    Atomics.store(shared, ${slots.lock}, 0);
    Atomics.notify(shared, ${slots.lock});
  }
}, 250);`;

/** Shows in a terminal how long a command has been working. It needs a thread, because calculations block the main one. */
export class Ticker {
  private readonly shared = new Int32Array(new SharedArrayBuffer(4 * Object.keys(slots).length));

  constructor(private readonly writeStderr: (text: string) => void) {}

  start(label: string): void {
    // A command must not fail because its progress cannot be shown.
    try {
      new Worker(program, { eval: true, workerData: { shared: this.shared, label } })
        .on('error', () => undefined)
        .unref();
    } catch {
      // Node's permission model can forbid threads.
    }
  }

  /** Sets the completed fraction, from 0 to 1. */
  report(fraction: number): void {
    this.shared[slots.percent] = Math.floor(fraction * 100);
  }

  /** Sets how many items are done, which is then shown instead of the fraction. */
  count(done: number, total: number): void {
    this.shared[slots.done] = done;
    this.shared[slots.total] = total;
  }

  setPaused(isPaused: boolean): void {
    this.hiddenDuring(() => Atomics.store(this.shared, slots.isPaused, Number(isPaused)));
  }

  /** Erases the progress, and keeps it off the screen while `print` runs. */
  hiddenDuring(print: () => void): void {
    const { shared } = this;
    // A failed write prints its error from within `print`, so this thread marks the lock with a number of its own.
    while (Atomics.compareExchange(shared, slots.lock, 0, 2) === 1) Atomics.wait(shared, slots.lock, 1);
    try {
      if (Atomics.exchange(shared, slots.isShown, 0) === 1) this.writeStderr(eraseAfterCursor);
      print();
    } finally {
      Atomics.store(shared, slots.lock, 0);
    }
  }
}
