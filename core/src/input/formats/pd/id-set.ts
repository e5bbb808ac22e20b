/** Numbers that were seen: tens of millions of them, in 11 to 21 bytes each. A `Set` takes several times as much. */
export class IdSet {
  private size = 0;
  /** At least a quarter of them are free, which is 0. */
  private slots = new Float64Array(1024);
  private hasZero = false;

  /** False where it was there before. */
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

/** Where the number is, or would be put. */
function slotOf(slots: Float64Array, id: number): number {
  const last = slots.length - 1;
  // Ids come in steps: the product with a large odd number spreads them.
  const mixed = Math.imul(id, 0x9e3779b1);
  let slot = (mixed ^ (mixed >>> 15)) & last;
  while (slots[slot] !== 0 && slots[slot] !== id) slot = (slot + 1) & last;
  return slot;
}
