/** A least-recently-used cache whose answers are computed by generators. A key must cover all inputs of its answer. */
export class LruCache<T> {
  private readonly answers = new Map<string, T>();
  private readonly computations = new Map<string, Promise<void>>();

  constructor(private readonly maxSize: number) {}

  /**
   * Returns the cached answer for `key`, or computes it with `compute`. If another caller is already computing that
   * answer, this generator yields a promise that resolves when the other caller ends. The code that drives the
   * generator must await the promise.
   */
  *getOrCompute(key: string, compute: () => Generator<unknown, T>): Generator<unknown, T> {
    for (;;) {
      const cachedAnswer = this.answers.get(key);
      if (cachedAnswer !== undefined) return this.storeAsNewest(key, cachedAnswer);
      const computation = this.computations.get(key);
      if (computation === undefined) break;
      yield computation;
    }
    let markFinished = (): void => {};
    this.computations.set(key, new Promise((resolve) => (markFinished = resolve)));
    try {
      return this.storeAsNewest(key, yield* compute());
    } finally {
      // If this computation was cancelled, one of the waiting callers starts it again.
      this.computations.delete(key);
      markFinished();
    }
  }

  /** Returns the cached answer for `key`, and computes nothing. */
  peek(key: string): T | undefined {
    return this.answers.get(key);
  }

  delete(key: string): void {
    this.answers.delete(key);
  }

  private storeAsNewest(key: string, answer: T): T {
    this.answers.delete(key);
    this.answers.set(key, answer);
    for (const oldest of this.answers.keys()) {
      if (this.answers.size <= this.maxSize) break;
      this.answers.delete(oldest);
    }
    return answer;
  }
}
