/** A compact hash set for tens of millions of ids, at 11 to 21 bytes each. A `Set` needs several times as much. */
export class IdSet {
  private size = 0;
  /**
   * The hash table, whose length is a power of two. 0 marks an empty slot, and at least a quarter of the slots are
   * empty.
   */
  private slots = new Float64Array(1024);
  /** The id 0 is recorded here, because a slot cannot hold it. */
  private hasZero = false;

  /** Adds an id. Returns false if the set already had it. */
  add(id: number): boolean {
    if (id === 0) {
      const isNew = !this.hasZero;
      this.hasZero = true;
      return isNew;
    }
    const slot = slotOf(this.slots, id);
    if (this.slots[slot] === id) return false;
    this.slots[slot] = id;
    this.size++;
    if (this.size * 4 > this.slots.length * 3) this.widen();
    return true;
  }

  private widen(): void {
    const wider = new Float64Array(this.slots.length * 2);
    for (const id of this.slots) if (id !== 0) wider[slotOf(wider, id)] = id;
    this.slots = wider;
  }
}

/** Returns the slot that holds an id, or the empty slot in which it belongs. */
function slotOf(slots: Float64Array, id: number): number {
  const mask = slots.length - 1;
  // PD's ids are evenly spaced and would collide, so they are multiplied by a large odd number to spread them.
  const hash = Math.imul(id, 0x9e3779b1);
  let slot = (hash ^ (hash >>> 15)) & mask;
  while (slots[slot] !== 0 && slots[slot] !== id) slot = (slot + 1) & mask;
  return slot;
}
