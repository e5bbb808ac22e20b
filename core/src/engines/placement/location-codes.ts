/**
 * Encodes locations as small numbers, one for each level, so that stores are compared without strings. The codes are
 * valid for one list of location labels, and are cached as long as that list exists.
 */
import type { Store, StoreLabel } from './model/store';
import { locationOf } from './store/label';

/** The code of each level's value, coarse to fine, or 0 for a missing label. Values are compared without case. */
export type LocationCode = readonly number[];

export class LocationCodes {
  private readonly numbers = new Map([['', 0]]);
  private readonly known = new WeakMap<readonly StoreLabel[], LocationCode>();
  /** For each level, the score of two stores that first differ on that level. */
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

  /** Returns the same score as `pairScore` in `location.ts`, for encoded locations. */
  pairScore(a: LocationCode, b: LocationCode): number {
    for (let level = 0; level < a.length; level++) {
      const left = a[level];
      const right = b[level];
      if (left !== right && left !== 0 && right !== 0) return this.scores[level] ?? 0;
    }
    return 0;
  }

  /** The highest score of a pair, which two stores have if they differ on the coarsest level. */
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
