/**
 * Packs sampled Regions into an array. A "row" is a Region, and a "slot" holds the store index of one copy that a
 * placement rule requires. A "distance" is PD's score for how far apart the locations of two stores are.
 */

import { cached } from '../../../base/collections/maps';
import { matchesConstraints } from '../label-constraint';
import { isolationIndexOf, isolationKey } from '../location';
import type { PdRule } from '../model/rule';
import type { Store } from '../model/store';
import { comparedRules, type PdProfile } from '../profile';
import { engineKey, labelValue, locationOf } from '../store/label';
import { type PairMatrix, pairMatrix } from './pair-matrix';

/** The value of a slot without a store. */
export const noStore = -1;

/** A rule, and the range of its slots within a row. */
export interface SlotRule {
  readonly rule: PdRule;
  readonly firstSlot: number;
  readonly count: number;
  /** The indexes of the stores that the rule may use. */
  readonly candidates: Int32Array;
  /** The same stores as flags: 1 at the index of each candidate. */
  readonly matching: Uint8Array;
  /**
   * 1 for each store that matches one of `comparedRules`. PD's rule checker keeps this rule's copies apart from all
   * copies on these stores, unless its version sees only a rule's own.
   */
  readonly compared: Uint8Array;
  /** True if another rule can place copies on a store in `compared`. Those copies then count for the distances too. */
  readonly overlapsOtherRules: boolean;
  /** The distance of every pair of stores, at `a * storeCount + b`. Undefined if the rule has no location labels. */
  readonly distances: PairMatrix | undefined;
  /**
   * For each store, the id of its failure domain on the rule's isolation level. A domain may hold only one of the
   * rule's copies. Undefined if the rule has no isolation level.
   */
  readonly isolationDomains: Int32Array | undefined;
}

export class Rows {
  readonly rules: readonly SlotRule[];
  /** The rule of each slot. */
  readonly ruleOf: readonly SlotRule[];
  /** The number of slots in a row. */
  readonly width: number;
  /** The store index of each slot, row by row. */
  readonly storeIndexes: Int16Array;
  readonly storeCount: number;
  /** The engine of each store. Copies on different engines are not kept apart. */
  private readonly engines: readonly string[];

  /**
   * `count` is the number of rows. `allowed` is 1 for each store that accepts copies. `copySize` is the size of one copy,
   * as a fraction of the largest copy in the whole sample.
   */
  constructor(
    readonly count: number,
    rules: readonly PdRule[],
    stores: readonly Store[],
    allowed: Uint8Array,
    readonly copySize: number,
    private readonly profile: PdProfile,
  ) {
    const matches = (rule: PdRule, store: Store) => matchesConstraints(store, rule.labelConstraints);
    const matrixCache = new Map<string, PairMatrix>();
    let firstSlot = 0;
    this.rules = rules.map((rule, ruleIndex): SlotRule => {
      const { locationLabels } = rule;
      const alike = comparedRules(profile, rule, rules);
      const usable = Uint8Array.from(
        stores,
        (store, index) => Number(matches(rule, store)) & (allowed[index] ?? 0),
      );
      const candidates = Int32Array.from(usable.keys()).filter((storeIndex) => usable[storeIndex] === 1);
      const compared = Uint8Array.from(stores, (store) =>
        Number(alike.some((other) => matches(other, store))),
      );
      const overlapsOtherRules = rules.some(
        (other, otherIndex) =>
          otherIndex !== ruleIndex &&
          stores.some((store, index) => compared[index] === 1 && matches(other, store)),
      );
      const distances =
        locationLabels.length === 0
          ? undefined
          : cached(matrixCache, JSON.stringify(locationLabels), () => pairMatrix(stores, locationLabels));
      const slots = {
        firstSlot,
        count: rule.count,
        candidates,
        matching: usable,
        compared,
        overlapsOtherRules,
      };
      firstSlot += rule.count;
      return { rule, ...slots, distances, isolationDomains: isolationDomainsOf(rule, stores) };
    });
    this.engines = stores.map((store) => labelValue(store, engineKey));
    this.width = firstSlot;
    this.ruleOf = this.rules.flatMap((rule) => Array.from({ length: rule.count }, () => rule));
    this.storeCount = stores.length;
    this.storeIndexes = new Int16Array(count * this.width).fill(noStore);
  }

  at(row: number, slot: number): number {
    return this.storeIndexes[row * this.width + slot] ?? noStore;
  }

  put(row: number, slot: number, storeIndex: number): void {
    this.storeIndexes[row * this.width + slot] = storeIndex;
  }

  has(row: number, storeIndex: number): boolean {
    const { width, storeIndexes } = this;
    for (let cell = row * width; cell < (row + 1) * width; cell++)
      if (storeIndexes[cell] === storeIndex) return true;
    return false;
  }

  /** Returns the distance of a store from the other copies of the slot's rule. */
  distance(row: number, slot: number, storeIndex: number): number {
    const { width, storeIndexes, storeCount } = this;
    const { distances, firstSlot, count } = this.ruleOf[slot] ?? this.emptyRule;
    if (distances === undefined) return 0;
    const matrixRowStart = storeIndex * storeCount;
    let sum = 0;
    for (let otherSlot = firstSlot; otherSlot < firstSlot + count; otherSlot++) {
      const otherStore = storeIndexes[row * width + otherSlot] ?? noStore;
      if (otherSlot !== slot && otherStore !== noStore) sum += distances[matrixRowStart + otherStore] ?? 0;
    }
    return sum;
  }

  /**
   * Returns true if the slot's copy may move: the row has no copy on `to`, and the rule's copies get no closer. Like
   * PD, it checks only the distances here, not the isolation level. Source: placement/fit.go, Replace.
   */
  mayMove(row: number, slot: number, from: number, to: number): boolean {
    const { width, storeIndexes, storeCount } = this;
    const { distances, firstSlot, count } = this.ruleOf[slot] ?? this.emptyRule;
    let before = 0;
    let after = 0;
    for (let otherSlot = 0; otherSlot < width; otherSlot++) {
      const otherStore = storeIndexes[row * width + otherSlot] ?? noStore;
      if (otherStore === to) return false;
      if (
        otherSlot === slot ||
        otherSlot < firstSlot ||
        otherSlot >= firstSlot + count ||
        otherStore === noStore
      )
        continue;
      before += distances?.[from * storeCount + otherStore] ?? 0;
      after += distances?.[to * storeCount + otherStore] ?? 0;
    }
    return after >= before;
  }

  /**
   * Returns the stores of the copies from which the slot's copy must be kept apart. They may include copies of other
   * rules. Source: checker/rule_checker.go, getBetterLocation.
   */
  storesToKeepApartFrom(row: number, slot: number): readonly number[] {
    const { overlapsOtherRules, compared, firstSlot, count } = this.ruleOf[slot] ?? this.emptyRule;
    const seesOtherRules = overlapsOtherRules && this.profile.keepsApart !== 'own-peers';
    const [startSlot, endSlot] = seesOtherRules ? [0, this.width] : [firstSlot, firstSlot + count];
    const engine = this.engines[this.at(row, slot)];
    const storeIndexes: number[] = [];
    for (let otherSlot = startSlot; otherSlot < endSlot; otherSlot++) {
      const otherStore = this.at(row, otherSlot);
      if (otherSlot === slot || otherStore === noStore) continue;
      if (!seesOtherRules || (compared[otherStore] === 1 && this.engines[otherStore] === engine))
        storeIndexes.push(otherStore);
    }
    return storeIndexes;
  }

  /** Returns the distance of a store from `others`, by the labels of the slot's rule. */
  distanceTo(others: readonly number[], slot: number, storeIndex: number): number {
    const { distances } = this.ruleOf[slot] ?? this.emptyRule;
    if (distances === undefined) return 0;
    let sum = 0;
    for (let index = 0; index < others.length; index++)
      sum += distances[(others[index] ?? 0) * this.storeCount + storeIndex] ?? 0;
    return sum;
  }

  /** Returns true if `to` is closer than `from` to the slot's `storesToKeepApartFrom`. */
  isNearer(row: number, slot: number, from: number, to: number): boolean {
    const others = this.storesToKeepApartFrom(row, slot);
    return this.distanceTo(others, slot, to) < this.distanceTo(others, slot, from);
  }

  /** Returns true if the isolation level forbids a copy of the slot's rule on the store. */
  breaksIsolation(row: number, slot: number, storeIndex: number): boolean {
    const { isolationDomains, firstSlot, count } = this.ruleOf[slot] ?? this.emptyRule;
    if (isolationDomains === undefined) return false;
    for (let otherSlot = firstSlot; otherSlot < firstSlot + count; otherSlot++) {
      const otherStore = this.at(row, otherSlot);
      if (
        otherSlot !== slot &&
        otherStore !== noStore &&
        isolationDomains[otherStore] === isolationDomains[storeIndex]
      )
        return true;
    }
    return false;
  }

  /** Stands in for the rule of a slot that is out of range. */
  private readonly emptyRule: Omit<SlotRule, 'rule' | 'candidates' | 'matching'> = {
    distances: undefined,
    isolationDomains: undefined,
    overlapsOtherRules: false,
    compared: new Uint8Array(),
    firstSlot: 0,
    count: 0,
  };
}

function isolationDomainsOf(rule: PdRule, stores: readonly Store[]) {
  const level = isolationIndexOf(rule);
  if (level < 0) return undefined;
  const domainByKey = new Map<string, number>();
  return Int32Array.from(stores, (store) => {
    const key = isolationKey(locationOf(store, rule.locationLabels), level);
    const domain = domainByKey.get(key) ?? domainByKey.size;
    domainByKey.set(key, domain);
    return domain;
  });
}
