/** Regions under one list of rules in packed rows: a slot for each copy that a rule asks for, and the store it is on. */

import { cached } from '../../../base/collections/maps';
import { matchesConstraints } from '../label-constraint';
import { isolationKey } from '../location';
import type { Rule } from '../model/rule';
import type { Store } from '../model/store';
import { engineKey, labelValue, locationOf } from '../store/label';
import { type PairMatrix, pairMatrix } from './pair-matrix';

/** Where a slot has no store. */
export const noStore = -1;

/** A rule, and its slots among those of a row. */
export interface SlotRule {
  readonly rule: Rule;
  readonly first: number;
  readonly count: number;
  /** The stores that it may use. */
  readonly candidates: Int32Array;
  readonly matching: Uint8Array;
  /** 1 for each store that a copy is kept apart from: this rule or another with its role may use it. */
  readonly compared: Uint8Array;
  /** Copies of other rules may stand on such stores. */
  readonly meetsOthers: boolean;
  /** Nothing where its copies need not be apart. */
  readonly pairs: PairMatrix | undefined;
  /** Stores with one number may not have two of its copies; nothing without an isolation level. */
  readonly isolation: Int32Array | undefined;
}

export class Rows {
  readonly rules: readonly SlotRule[];
  readonly ruleOf: readonly SlotRule[];
  /** Slots of a row. */
  readonly width: number;
  /** By row and slot. */
  readonly places: Int16Array;
  readonly stores: number;
  /** By store: copies on stores of different engines are not kept apart from one another. */
  private readonly engines: readonly string[];

  /** `allowed`: the stores that take copies at all. */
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

  /** How far a store is from the copies of the slot's rule, the slot's own left aside. */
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
   * Whether the slot's copy may go to another store: the row has none there, and the copy is no nearer to those of its rule.
   * PD asks for the isolation score alone, not for the isolation level. Source: placement/fit.go, Replace.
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
   * The stores of all copies that the slot's copy is kept apart from once it is there: those of other rules are among them.
   * Source: checker/rule_checker.go, getBetterLocation.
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

  /** How far a store is from others, by the labels of the slot's rule. */
  distanceTo(others: readonly number[], slot: number, storeIndex: number): number {
    const { pairs } = this.ruleOf[slot] ?? this.nobody;
    if (pairs === undefined) return 0;
    let sum = 0;
    for (let at = 0; at < others.length; at++)
      sum += pairs[(others[at] ?? 0) * this.stores + storeIndex] ?? 0;
    return sum;
  }

  /** Whether a copy there would be nearer to those that it is kept apart from than it is. */
  isNearer(row: number, slot: number, from: number, to: number): boolean {
    const others = this.companions(row, slot);
    return this.distanceTo(others, slot, to) < this.distanceTo(others, slot, from);
  }

  /** Whether the isolation level keeps a copy of the slot's rule off the store. */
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
  // A level that is no location label counts as the coarsest.
  const level = Math.max(0, locationLabels.indexOf(isolationLevel));
  const numbers = new Map<string, number>();
  return Int32Array.from(stores, (store) => {
    const key = isolationKey(locationOf(store, locationLabels), level);
    const number = numbers.get(key) ?? numbers.size;
    numbers.set(key, number);
    return number;
  });
}
