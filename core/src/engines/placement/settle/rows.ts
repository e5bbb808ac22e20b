/**
 * Packs sampled Regions into an array. A "row" is a Region, and a "slot" holds the store of one copy that a rule
 * requires.
 */

import { cached } from '../../../base/collections/maps';
import { matchesConstraints } from '../label-constraint';
import { isolationKey } from '../location';
import type { Rule } from '../model/rule';
import type { Store } from '../model/store';
import { engineKey, labelValue, locationOf } from '../store/label';
import { type PairMatrix, pairMatrix } from './pair-matrix';

/** The value of a slot without a store. */
export const noStore = -1;

/** A rule, and the range of its slots within a row. */
export interface SlotRule {
  readonly rule: Rule;
  readonly first: number;
  readonly count: number;
  /** The stores that the rule may use, as indexes (`candidates`) and as flags (`matching`). */
  readonly candidates: Int32Array;
  readonly matching: Uint8Array;
  /** 1 for each store that counts for distances: one that this rule, or another rule with the same role, may use. */
  readonly compared: Uint8Array;
  /** True if copies of other rules may be on the stores in `compared`. */
  readonly meetsOthers: boolean;
  /** The distances between stores. Undefined if the rule has no location labels. */
  readonly pairs: PairMatrix | undefined;
  /** The isolation group of each store; a group may hold only one of the rule's copies. Undefined without a level. */
  readonly isolation: Int32Array | undefined;
}

export class Rows {
  readonly rules: readonly SlotRule[];
  readonly ruleOf: readonly SlotRule[];
  /** The number of slots in a row. */
  readonly width: number;
  /** The store index of each slot, row by row. */
  readonly places: Int16Array;
  readonly stores: number;
  /** The engine of each store. Copies on different engines are not kept apart. */
  private readonly engines: readonly string[];

  /** `allowed` is 1 for each store that accepts copies. */
  constructor(
    readonly count: number,
    rules: readonly Rule[],
    stores: readonly Store[],
    allowed: Uint8Array,
  ) {
    const matches = (rule: Rule, store: Store) => matchesConstraints(store, rule.labelConstraints);
    const matrices = new Map<string, PairMatrix>();
    let first = 0;
    this.rules = rules.map((rule, at): SlotRule => {
      const { role, locationLabels } = rule;
      const usable = Uint8Array.from(
        stores,
        (store, index) => Number(matches(rule, store)) & (allowed[index] ?? 0),
      );
      const candidates = Int32Array.from(usable.keys()).filter((storeIndex) => usable[storeIndex] === 1);
      const compared = Uint8Array.from(stores, (store) =>
        Number(rules.some((other) => other.role === role && matches(other, store))),
      );
      const meetsOthers = rules.some(
        (other, otherAt) =>
          otherAt !== at && stores.some((store, index) => compared[index] === 1 && matches(other, store)),
      );
      const pairs =
        locationLabels.length === 0
          ? undefined
          : cached(matrices, JSON.stringify(locationLabels), () => pairMatrix(stores, locationLabels));
      const slots = { first, count: rule.count, candidates, matching: usable, compared, meetsOthers, pairs };
      first += rule.count;
      return { rule, ...slots, isolation: isolationOf(rule, stores) };
    });
    this.engines = stores.map((store) => labelValue(store, engineKey));
    this.width = first;
    this.ruleOf = this.rules.flatMap((rule) => Array.from({ length: rule.count }, () => rule));
    this.stores = stores.length;
    this.places = new Int16Array(count * this.width).fill(noStore);
  }

  at(row: number, slot: number): number {
    return this.places[row * this.width + slot] ?? noStore;
  }

  put(row: number, slot: number, storeIndex: number): void {
    this.places[row * this.width + slot] = storeIndex;
  }

  has(row: number, storeIndex: number): boolean {
    const { width, places } = this;
    for (let at = row * width; at < (row + 1) * width; at++) if (places[at] === storeIndex) return true;
    return false;
  }

  /** Returns the distance of a store from the other copies of the slot's rule. */
  distance(row: number, slot: number, storeIndex: number): number {
    const { width, places, stores } = this;
    const { pairs, first, count } = this.ruleOf[slot] ?? this.nobody;
    if (pairs === undefined) return 0;
    const line = storeIndex * stores;
    let sum = 0;
    for (let other = first; other < first + count; other++) {
      const there = places[row * width + other] ?? noStore;
      if (other !== slot && there !== noStore) sum += pairs[line + there] ?? 0;
    }
    return sum;
  }

  /**
   * Returns true if the slot's copy may move: the row has no copy on `to`, and the rule's copies get no closer. PD
   * checks only the isolation score here, not the isolation level. Source: placement/fit.go, Replace.
   */
  mayMove(row: number, slot: number, from: number, to: number): boolean {
    const { width, places, stores } = this;
    const { pairs, first, count } = this.ruleOf[slot] ?? this.nobody;
    let before = 0;
    let after = 0;
    for (let other = 0; other < width; other++) {
      const there = places[row * width + other] ?? noStore;
      if (there === to) return false;
      if (other === slot || other < first || other >= first + count || there === noStore) continue;
      before += pairs?.[from * stores + there] ?? 0;
      after += pairs?.[to * stores + there] ?? 0;
    }
    return after >= before;
  }

  /**
   * Returns the stores of all copies that the rule checker keeps the slot's copy apart from, including copies of
   * other rules. Source: checker/rule_checker.go, getBetterLocation.
   */
  companions(row: number, slot: number): readonly number[] {
    const { meetsOthers, compared, first, count } = this.ruleOf[slot] ?? this.nobody;
    const [from, to] = meetsOthers ? [0, this.width] : [first, first + count];
    const engine = this.engines[this.at(row, slot)];
    const found: number[] = [];
    for (let other = from; other < to; other++) {
      const there = this.at(row, other);
      if (other === slot || there === noStore) continue;
      if (!meetsOthers || (compared[there] === 1 && this.engines[there] === engine)) found.push(there);
    }
    return found;
  }

  /** Returns the distance of a store from `others`, by the labels of the slot's rule. */
  distanceTo(others: readonly number[], slot: number, storeIndex: number): number {
    const { pairs } = this.ruleOf[slot] ?? this.nobody;
    if (pairs === undefined) return 0;
    let sum = 0;
    for (let at = 0; at < others.length; at++)
      sum += pairs[(others[at] ?? 0) * this.stores + storeIndex] ?? 0;
    return sum;
  }

  /** Returns true if moving the slot's copy from `from` to `to` brings it closer to its `companions`. */
  isNearer(row: number, slot: number, from: number, to: number): boolean {
    const others = this.companions(row, slot);
    return this.distanceTo(others, slot, to) < this.distanceTo(others, slot, from);
  }

  /** Returns true if the isolation level forbids a copy of the slot's rule on the store. */
  isIsolated(row: number, slot: number, storeIndex: number): boolean {
    const { isolation, first, count } = this.ruleOf[slot] ?? this.nobody;
    if (isolation === undefined) return false;
    for (let other = first; other < first + count; other++) {
      const there = this.at(row, other);
      if (other !== slot && there !== noStore && isolation[there] === isolation[storeIndex]) return true;
    }
    return false;
  }

  private readonly nobody = {
    pairs: undefined,
    isolation: undefined,
    meetsOthers: false,
    compared: new Uint8Array(),
    first: 0,
    count: 0,
  } as const;
}

function isolationOf({ isolationLevel, locationLabels }: Rule, stores: readonly Store[]) {
  if (isolationLevel === '' || locationLabels.length === 0) return undefined;
  // A level that is not a location label counts as the coarsest.
  const level = Math.max(0, locationLabels.indexOf(isolationLevel));
  const numbers = new Map<string, number>();
  return Int32Array.from(stores, (store) => {
    const key = isolationKey(locationOf(store, locationLabels), level);
    const number = numbers.get(key) ?? numbers.size;
    numbers.set(key, number);
    return number;
  });
}
