/** A compact hash set for tens of millions of ids, at 11 to 21 bytes each. A `Set` needs several times as much. */
export class IdSet {
  private size = 0;
  /** The hash table. 0 is an empty slot, and at least a quarter of the slots are empty. */
  private slots = new Float64Array(1024);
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
  const last = slots.length - 1;
  // Ids are evenly spaced, so multiply by a large odd number to spread them.
  const mixed = Math.imul(id, 0x9e3779b1);
  let slot = (mixed ^ (mixed >>> 15)) & last;
  while (slots[slot] !== 0 && slots[slot] !== id) slot = (slot + 1) & last;
  return slot;
}
