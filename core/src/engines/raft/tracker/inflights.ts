/**
 * The window of appends in flight to one follower: the last index and the payload bytes of each, oldest first. It is
 * never empty, because an idle group has no window. Source: etcd-io/raft tracker/inflights.go.
 */
export class Inflights {
  /** A flat list of (index, bytes) pairs. The pairs before `head` have been freed. */
  private readonly pairs: number[];
  private head = 0;

  constructor(
    index: number,
    /** The total payload bytes in flight. */
    public bytes: number,
  ) {
    this.pairs = [index, bytes];
  }

  get count(): number {
    return (this.pairs.length - this.head) >> 1;
  }

  /** Adds a message whose last entry is `index`. Indexes must ascend, and the window must not be full. */
  add(index: number, bytes: number): void {
    this.pairs.push(index, bytes);
    this.bytes += bytes;
  }

  /** Frees every message up to `index`, and returns the number of messages that remain. */
  freeTo(index: number): number {
    const { pairs } = this;
    let { head } = this;
    while (head < pairs.length && (pairs[head] ?? 0) <= index) {
      this.bytes -= pairs[head + 1] ?? 0;
      head += 2;
    }
    // Compacting only when half of the list is free keeps the amortised cost constant.
    if (head > 64 && head * 2 > pairs.length) {
      pairs.splice(0, head);
      head = 0;
    }
    this.head = head;
    return this.count;
  }

  /** Returns true if the window has reached either limit. The message that crosses the byte limit is still allowed. */
  isFull(messages: number, bytes: number): boolean {
    return this.count >= messages || (bytes > 0 && this.bytes >= bytes);
  }
}
