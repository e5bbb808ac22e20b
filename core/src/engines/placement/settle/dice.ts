/** A seeded stream of random numbers. The caller provides it, because the engine has no randomness of its own. */
export interface Dice {
  /** Returns an integer in `[0, bound)`. */
  below(bound: number): number;
  /** Returns a number in `[0, 1)`. */
  unit(): number;
}
