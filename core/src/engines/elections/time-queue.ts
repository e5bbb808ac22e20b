/**
 * A priority queue of (time, id) pairs, as a binary heap in two parallel arrays. The earliest time comes first, and
 * the smaller id breaks ties.
 */
export class TimeQueue {
  private readonly times: number[] = [];
  private readonly ids: number[] = [];

  get size(): number {
    return this.times.length;
  }

  get nextTime(): number {
    return this.times[0] ?? Number.POSITIVE_INFINITY;
  }

  push(time: number, id: number): void {
    let index = this.times.push(time) - 1;
    this.ids.push(id);
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (!this.isBefore(index, parent)) return;
      this.swap(index, parent);
      index = parent;
    }
  }

  /** Removes the earliest pair and returns its id, or -1 if the queue is empty. */
  pop(): number {
    const id = this.ids[0] ?? -1;
    const lastIndex = this.times.length - 1;
    if (lastIndex < 0) return id;
    this.swap(0, lastIndex);
    this.times.pop();
    this.ids.pop();
    // The last pair is now at the root. Move it down until no child comes before it.
    let index = 0;
    for (;;) {
      const left = 2 * index + 1;
      if (left >= lastIndex) return id;
      const earlierChild = left + 1 < lastIndex && this.isBefore(left + 1, left) ? left + 1 : left;
      if (!this.isBefore(earlierChild, index)) return id;
      this.swap(index, earlierChild);
      index = earlierChild;
    }
  }

  /** Returns true if the pair at index `a` comes before the pair at index `b`. */
  private isBefore(a: number, b: number): boolean {
    const timeA = this.times[a] ?? 0;
    const timeB = this.times[b] ?? 0;
    return timeA < timeB || (timeA === timeB && (this.ids[a] ?? 0) < (this.ids[b] ?? 0));
  }

  private swap(a: number, b: number): void {
    const time = this.times[a] ?? 0;
    const id = this.ids[a] ?? 0;
    this.times[a] = this.times[b] ?? 0;
    this.ids[a] = this.ids[b] ?? 0;
    this.times[b] = time;
    this.ids[b] = id;
  }
}
