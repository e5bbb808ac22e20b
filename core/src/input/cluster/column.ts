type TypedArray = Uint8Array | Uint32Array | Int32Array | Float64Array;

/** A growable typed array, which collects numbers without an intermediate JavaScript array. */
export class NumberColumn<A extends TypedArray> {
  length = 0;
  private values: A;

  constructor(private readonly ArrayType: new (length: number) => A) {
    this.values = new ArrayType(1024);
  }

  push(value: number): void {
    if (this.length === this.values.length) {
      const larger = new this.ArrayType(this.length * 2);
      larger.set(this.values);
      this.values = larger;
    }
    this.values[this.length++] = value;
  }

  at(index: number): number {
    return this.values[index] ?? 0;
  }

  add(index: number, value: number): void {
    this.values[index] = this.at(index) + value;
  }

  /**
   * Returns a view of the pushed values. A trimmed copy is not needed, because unwritten capacity takes no physical
   * memory.
   */
  array(): A {
    return this.values.subarray(0, this.length) as A;
  }
}
