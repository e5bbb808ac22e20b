/**
 * Encodes locations as small numbers, one for each level, so that stores are compared without strings. A "score" is
 * PD's measure of the distance between two locations. The codes are valid for one list of location labels, and are
 * cached as long as that list exists.
 */
import type { Store, StoreLabel } from './model/store';
import { locationOf } from './store/label';

/** The code of each level's value, coarse to fine, or 0 for a missing label. Values are compared case-insensitively. */
export type LocationCode = readonly number[];

export class LocationCodes {
  private readonly numberByValue = new Map([['', 0]]);
  private readonly codeCache = new WeakMap<readonly StoreLabel[], LocationCode>();
  /**
   * For each level, the score of two stores that first differ on that level. It is 1 for the finest level, and 100
   * times as much for each coarser one.
   */
  readonly scores: readonly number[];

  constructor(private readonly locationLabels: readonly string[]) {
    this.scores = locationLabels.map((_, level) =>
      locationLabels.slice(level + 1).reduce((score) => score * 100, 1),
    );
  }

  of(store: Store): LocationCode {
    let code = this.codeCache.get(store.labels);
    if (code === undefined) {
      code = locationOf(store, this.locationLabels).map((value) => this.numberOf(value.toLowerCase()));
      this.codeCache.set(store.labels, code);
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
    const valueNumber = this.numberByValue.get(value) ?? this.numberByValue.size;
    this.numberByValue.set(value, valueNumber);
    return valueNumber;
  }
}

const codesCache = new WeakMap<readonly string[], LocationCodes>();

export function locationCodes(locationLabels: readonly string[]): LocationCodes {
  let codes = codesCache.get(locationLabels);
  if (codes === undefined) {
    codes = new LocationCodes(locationLabels);
    codesCache.set(locationLabels, codes);
  }
  return codes;
}
