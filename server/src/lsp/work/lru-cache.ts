/** A least-recently-used cache of an engine's answers. The key (`basis`) covers all inputs of an answer. */
export class LruCache<T> {
  private readonly kept = new Map<string, T>();
  private readonly underWay = new Map<string, Promise<void>>();

  constructor(private readonly most: number) {}

  /** Returns the cached answer for `basis`, or computes it with `make`. Concurrent callers wait for the same computation. */
  *answer(basis: string, make: () => Generator<unknown, T>): Generator<unknown, T> {
    for (;;) {
      const known = this.kept.get(basis);
      if (known !== undefined) return this.keep(basis, known);
      const making = this.underWay.get(basis);
      if (making === undefined) break;
      yield making;
    }
    let end = (): void => {};
    this.underWay.set(basis, new Promise((resolve) => (end = resolve)));
    try {
      return this.keep(basis, yield* make());
    } finally {
      // If this computation was cancelled, one of the waiting callers starts it again.
      this.underWay.delete(basis);
      end();
    }
  }

  private keep(basis: string, answer: T): T {
    this.kept.delete(basis);
    this.kept.set(basis, answer);
    for (const oldest of this.kept.keys()) {
      if (this.kept.size <= this.most) break;
      this.kept.delete(oldest);
    }
    return answer;
  }
}
