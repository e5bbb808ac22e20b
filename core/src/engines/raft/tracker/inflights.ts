/**
 * The window of append messages that the Raft leader has sent to one follower and that are not yet acknowledged. For
 * each message, oldest first, the window holds the last log index and the payload bytes. The leader creates a window
 * with the first append, and drops it once it is empty. Source: etcd-io/raft tracker/inflights.go.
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
    // Remove the freed pairs only when they fill half of a long list, which keeps the amortised cost constant.
    if (head > 64 && head * 2 > pairs.length) {
      pairs.splice(0, head);
      head = 0;
    }
    this.head = head;
    return this.count;
  }

  /**
   * Returns true if the window has reached either limit. A `maxBytes` of 0 means no limit. The last message may have
   * exceeded `maxBytes`, because this is checked before sending.
   */
  isFull(maxMessages: number, maxBytes: number): boolean {
    return this.count >= maxMessages || (maxBytes > 0 && this.bytes >= maxBytes);
  }
}
