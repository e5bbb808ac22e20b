/** Places the copies of a row (a sampled Region) as PD's rule checker does: the best location, then the emptiest store. */
import type { Dice } from './dice';
import type { Load } from './load';
import { noStore, type Rows, type SlotRule } from './rows';

/** The number of stores that are drawn before a full search. With many stores, a nearly emptiest one is good enough. */
const draws = 12;

/** Chooses stores for empty slots. Source: tikv/pd pkg/schedule/checker/replica_strategy.go, SelectStoreToAdd. */
export class Placer {
  /** For each slot, the greatest distance from the other copies that any row has achieved. */
  private readonly farthest: Float64Array;

  constructor(
    private readonly rows: Rows,
    private readonly load: Load,
    private readonly dice: Dice,
  ) {
    this.farthest = new Float64Array(rows.width).fill(-1);
  }

  /** Assigns a store to every empty slot of a row, if possible. */
  place(row: number): void {
    const { rows, load } = this;
    for (let slot = 0; slot < rows.width; slot++) {
      if (rows.at(row, slot) !== noStore) continue;
      const drawn = this.drawnPlace(row, slot);
      const found = drawn === noStore ? bestStore(rows, load, row, slot, this.dice) : drawn;
      const storeIndex = found === noStore ? this.vacated(row, slot) : found;
      if (storeIndex === noStore) continue;
      const distance = rows.distance(row, slot, storeIndex);
      if (distance > (this.farthest[slot] ?? 0)) this.farthest[slot] = distance;
      setStore(rows, load, row, slot, storeIndex);
    }
  }

  /**
   * Frees a store for a slot by moving another rule's copy away, and returns it. Source: checker/rule_checker.go,
   * swap-fit.
   */
  private vacated(row: number, slot: number): number {
    const { rows, load } = this;
    for (let other = 0; other < rows.width; other++) {
      const storeIndex = rows.at(row, other);
      const isUsable = storeIndex !== noStore && rows.ruleOf[slot]?.matching[storeIndex] === 1;
      if (!isUsable || rows.ruleOf[other] === rows.ruleOf[slot] || rows.isIsolated(row, slot, storeIndex))
        continue;
      const elsewhere = bestStore(rows, load, row, other, this.dice);
      if (elsewhere === noStore) continue;
      setStore(rows, load, row, other, elsewhere);
      return storeIndex;
    }
    return noStore;
  }

  /**
   * Returns the emptiest of a few random stores that are at the best known distance. Returns `noStore` if no drawn
   * store is that far away, or if there are too few stores for drawing to save time.
   */
  private drawnPlace(row: number, slot: number): number {
    const { rows, load, dice, farthest } = this;
    const candidates = rows.ruleOf[slot]?.candidates ?? [];
    let best = noStore;
    if (candidates.length <= draws || (farthest[slot] ?? -1) < 0) return best;
    for (let drawn = 0; drawn < draws; drawn++) {
      const storeIndex = candidates[dice.below(candidates.length)] ?? 0;
      const isEmptier = best === noStore || (load.scores[storeIndex] ?? 0) < (load.scores[best] ?? 0);
      if (!isEmptier || rows.distance(row, slot, storeIndex) < (farthest[slot] ?? 0)) continue;
      if (!rows.has(row, storeIndex) && !rows.isIsolated(row, slot, storeIndex)) best = storeIndex;
    }
    return best;
  }
}

/** Moves a slot's copy to a store, and updates the load of the old and the new store. */
export function setStore(rows: Rows, load: Load, row: number, slot: number, storeIndex: number): void {
  const old = rows.at(row, slot);
  rows.put(row, slot, storeIndex);
  if (isLight(rows, slot)) return;
  if (old !== noStore) load.add(old, -1);
  load.add(storeIndex, 1);
}

/** Returns true if the slot is a witness, which holds no data. */
export function isLight(rows: Rows, slot: number): boolean {
  return rows.ruleOf[slot]?.rule.isWitness === true;
}

/** Returns the emptiest of the stores furthest from `others` (by default the rule's other copies). Ties are random. */
function bestStore(
  rows: Rows,
  load: Load,
  row: number,
  slot: number,
  dice: Dice,
  others?: readonly number[],
): number {
  const candidates = rows.ruleOf[slot]?.candidates ?? [];
  const { scores } = load;
  let best = noStore;
  let farthest = -1;
  let lowest = 0;
  let equals = 0;
  for (let at = 0; at < candidates.length; at++) {
    const storeIndex = candidates[at] ?? 0;
    const distance =
      others === undefined ? rows.distance(row, slot, storeIndex) : rows.distanceTo(others, slot, storeIndex);
    const score = scores[storeIndex] ?? 0;
    if (distance < farthest || (distance === farthest && score > lowest)) continue;
    if (rows.has(row, storeIndex) || rows.isIsolated(row, slot, storeIndex)) continue;
    const isBetter = distance > farthest || score < lowest;
    equals = isBetter ? 1 : equals + 1;
    if (!isBetter && dice.below(equals) > 0) continue;
    best = storeIndex;
    farthest = distance;
    lowest = score;
  }
  return best;
}

/**
 * Moves copies to better locations until PD would move none. Like PD, it considers only one copy of each rule: the
 * one nearest to the others, and on a tie the one on the fullest store. So a Region can stay in a suboptimal
 * placement. Source: checker/rule_checker.go, getBetterLocation.
 */
export function improveRow(rows: Rows, load: Load, row: number, dice: Dice): void {
  for (let moves = 0; moves < rows.width * 2; moves++) {
    if (!rows.rules.some((rule) => improveRule(rows, load, row, rule, dice))) return;
  }
}

/** Moves one copy of a rule to a better location. Returns true if it did. */
function improveRule(rows: Rows, load: Load, row: number, rule: SlotRule, dice: Dice): boolean {
  const slot = rule.pairs === undefined ? noStore : nearestSlot(rows, load, row, rule);
  if (slot === noStore) return false;
  const others = rows.companions(row, slot);
  const storeIndex = bestStore(rows, load, row, slot, dice, others);
  const isBetter =
    storeIndex !== noStore &&
    rows.distanceTo(others, slot, storeIndex) > rows.distanceTo(others, slot, rows.at(row, slot));
  if (!isBetter) return false;
  setStore(rows, load, row, slot, storeIndex);
  return true;
}

function nearestSlot(rows: Rows, { scores }: Load, row: number, { first, count }: SlotRule): number {
  let nearest = noStore;
  let least = 0;
  let fullest = 0;
  for (let slot = first; slot < first + count; slot++) {
    const storeIndex = rows.at(row, slot);
    if (storeIndex === noStore) continue;
    const distance = rows.distance(row, slot, storeIndex);
    const score = scores[storeIndex] ?? 0;
    const isNearer = nearest === noStore || distance < least || (distance === least && score > fullest);
    if (!isNearer) continue;
    nearest = slot;
    least = distance;
    fullest = score;
  }
  return nearest;
}

/** Returns the sum of the isolation scores of a row's rules. */
export function scoreOf(rows: Rows, row: number): number {
  let sum = 0;
  for (let slot = 0; slot < rows.width; slot++) {
    const storeIndex = rows.at(row, slot);
    if (storeIndex !== noStore) sum += rows.distance(row, slot, storeIndex);
  }
  return sum / 2;
}
