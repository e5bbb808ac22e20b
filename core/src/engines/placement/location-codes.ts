/**
 * Locations as small numbers, a number a level, so that to compare two stores takes no text. They hold for one list of
 * location labels and are kept as long as it is.
 */
import type { Store, StoreLabel } from './model/store';
import { locationOf } from './store/label';

/** The value of each level, coarse to fine; 0 where the store has none. Two that differ by case alone are one. */
export type LocationCode = readonly number[];

export class LocationCodes {
  private readonly numbers = new Map([['', 0]]);
  private readonly known = new WeakMap<readonly StoreLabel[], LocationCode>();
  /** What a pair scores that differs first on a level. */
  readonly scores: readonly number[];

  constructor(private readonly locationLabels: readonly string[]) {
    this.scores = locationLabels.map((_, level) =>
      locationLabels.slice(level + 1).reduce((score) => score * 100, 1),
    );
  }

  of(store: Store): LocationCode {
    let code = this.known.get(store.labels);
    if (code === undefined) {
      code = locationOf(store, this.locationLabels).map((value) => this.numberOf(value.toLowerCase()));
      this.known.set(store.labels, code);
    }
    return code;
  }

  /** `pairScore` of `location.ts`. */
  pairScore(a: LocationCode, b: LocationCode): number {
    for (let level = 0; level < a.length; level++) {
      const left = a[level];
      const right = b[level];
      if (left !== right && left !== 0 && right !== 0) return this.scores[level] ?? 0;
    }
    return 0;
  }

  /** The score of two that differ on the coarsest level: none is higher. */
  get maxScore(): number {
    return this.scores[0] ?? 0;
  }

  private numberOf(value: string): number {
    const known = this.numbers.get(value) ?? this.numbers.size;
    this.numbers.set(value, known);
    return known;
  }
}

const codes = new WeakMap<readonly string[], LocationCodes>();

export function locationCodes(locationLabels: readonly string[]): LocationCodes {
  let known = codes.get(locationLabels);
  if (known === undefined) {
    known = new LocationCodes(locationLabels);
    codes.set(locationLabels, known);
  }
  return known;
}
