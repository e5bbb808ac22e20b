/** Returns the milliseconds since an arbitrary fixed moment. The core has no clock of its own. */
export type Clock = () => number;

/** Sums up the time that is spent on each file. Without a clock every time is 0. */
export class Stopwatch {
  private readonly msByPath = new Map<string, number>();

  constructor(private readonly nowMs: Clock = () => 0) {}

  /** Runs `task` and adds its time to the file at `path`. */
  time<T>(path: string, task: () => T): T {
    const startMs = this.nowMs();
    const result = task();
    this.msByPath.set(path, (this.msByPath.get(path) ?? 0) + this.nowMs() - startMs);
    return result;
  }

  /** The milliseconds spent on each path. */
  get spent(): ReadonlyMap<string, number> {
    return this.msByPath;
  }
}
