/**
 * Places the copies of a sample as PD's rule checker does: as far apart as possible, and among equally distant stores
 * on the emptiest. A "row" is a sampled Region, and a "slot" holds the store index of one copy that a rule requires.
 */
import type { Dice } from './dice';
import type { SampleLoad } from './load';
import { noStore, type Rows, type SlotRule } from './rows';

/**
 * The number of random stores to try before searching all of them. In a large cluster, the emptiest of a few is good
 * enough.
 */
const drawCount = 12;

/** Chooses stores for empty slots. Source: tikv/pd pkg/schedule/checker/replica_strategy.go, SelectStoreToAdd. */
export class Placer {
  /** For each slot, the best distance between its copy and the row's other copies, over all rows so far. Initially -1. */
  private readonly bestDistances: Float64Array;

  constructor(
    readonly rows: Rows,
    private readonly load: SampleLoad,
    private readonly dice: Dice,
  ) {
    this.bestDistances = new Float64Array(rows.width).fill(-1);
  }

  /** Assigns a store to every empty slot of a row, if possible. */
  place(row: number): void {
    const { rows, load } = this;
    for (let slot = 0; slot < rows.width; slot++) {
      if (rows.at(row, slot) !== noStore) continue;
      const drawnStore = this.drawStore(row, slot);
      const unoccupiedStore =
        drawnStore === noStore ? bestStore(rows, load, row, slot, this.dice) : drawnStore;
      const storeIndex = unoccupiedStore === noStore ? this.freeStoreOfOtherRule(row, slot) : unoccupiedStore;
      if (storeIndex === noStore) continue;
      const distance = rows.distance(row, slot, storeIndex);
      if (distance > (this.bestDistances[slot] ?? 0)) this.bestDistances[slot] = distance;
      setStore(rows, load, row, slot, storeIndex);
    }
  }

  /**
   * Frees a store for a slot by moving another rule's copy away. Returns that store, or `noStore` if none can be
   * freed. Source: checker/rule_checker.go, swap-fit.
   */
  private freeStoreOfOtherRule(row: number, slot: number): number {
    const { rows, load } = this;
    for (let otherSlot = 0; otherSlot < rows.width; otherSlot++) {
      const storeIndex = rows.at(row, otherSlot);
      const isUsable = storeIndex !== noStore && rows.ruleOf[slot]?.matching[storeIndex] === 1;
      if (
        !isUsable ||
        rows.ruleOf[otherSlot] === rows.ruleOf[slot] ||
        rows.breaksIsolation(row, slot, storeIndex)
      )
        continue;
      const replacementStore = bestStore(rows, load, row, otherSlot, this.dice);
      if (replacementStore === noStore) continue;
      setStore(rows, load, row, otherSlot, replacementStore);
      return storeIndex;
    }
    return noStore;
  }

  /**
   * Draws a few random stores, and returns the emptiest one that reaches the slot's best distance so far. Returns
   * `noStore` if none does, or if there are too few stores for drawing to save time.
   */
  private drawStore(row: number, slot: number): number {
    const { rows, load, dice, bestDistances } = this;
    const candidates = rows.ruleOf[slot]?.candidates ?? [];
    let best = noStore;
    if (candidates.length <= drawCount || (bestDistances[slot] ?? -1) < 0) return best;
    for (let drawn = 0; drawn < drawCount; drawn++) {
      const storeIndex = candidates[dice.below(candidates.length)] ?? 0;
      const isEmptier = best === noStore || (load.scores[storeIndex] ?? 0) < (load.scores[best] ?? 0);
      if (!isEmptier || rows.distance(row, slot, storeIndex) < (bestDistances[slot] ?? 0)) continue;
      if (!rows.has(row, storeIndex) && !rows.breaksIsolation(row, slot, storeIndex)) best = storeIndex;
    }
    return best;
  }
}

/** Moves a slot's copy to a store, and updates the load of the old and the new store. */
export function setStore(rows: Rows, load: SampleLoad, row: number, slot: number, storeIndex: number): void {
  const oldStoreIndex = rows.at(row, slot);
  rows.put(row, slot, storeIndex);
  if (isWitnessSlot(rows, slot)) return;
  if (oldStoreIndex !== noStore) load.add(oldStoreIndex, -rows.copySize);
  load.add(storeIndex, rows.copySize);
}

/** Returns true if the slot is a witness, which holds no data. */
export function isWitnessSlot(rows: Rows, slot: number): boolean {
  return rows.ruleOf[slot]?.rule.isWitness === true;
}

/** Returns the emptiest of the stores furthest from `others` (by default the rule's other copies). Ties are random. */
function bestStore(
  rows: Rows,
  load: SampleLoad,
  row: number,
  slot: number,
  dice: Dice,
  others?: readonly number[],
): number {
  const candidates = rows.ruleOf[slot]?.candidates ?? [];
  const { scores } = load;
  let best = noStore;
  let bestDistance = -1;
  let bestScore = 0;
  let tieCount = 0;
  for (let index = 0; index < candidates.length; index++) {
    const storeIndex = candidates[index] ?? 0;
    const distance =
      others === undefined ? rows.distance(row, slot, storeIndex) : rows.distanceTo(others, slot, storeIndex);
    const score = scores[storeIndex] ?? 0;
    if (distance < bestDistance || (distance === bestDistance && score > bestScore)) continue;
    if (rows.has(row, storeIndex) || rows.breaksIsolation(row, slot, storeIndex)) continue;
    const isBetter = distance > bestDistance || score < bestScore;
    tieCount = isBetter ? 1 : tieCount + 1;
    // The nth tied store replaces the best with probability 1/n, so all tied stores are equally likely.
    if (!isBetter && dice.below(tieCount) > 0) continue;
    best = storeIndex;
    bestDistance = distance;
    bestScore = score;
  }
  return best;
}

/**
 * Moves copies to better locations until PD would move none. Like PD, it considers only one copy of each rule: the
 * one nearest to the others, and on a tie the one on the fullest store. So a Region can stay in a suboptimal
 * placement. Source: checker/rule_checker.go, getBetterLocation.
 */
export function improveRow(rows: Rows, load: SampleLoad, row: number, dice: Dice): void {
  for (let moves = 0; moves < rows.width * 2; moves++) {
    if (!rows.rules.some((rule) => improveRule(rows, load, row, rule, dice))) return;
  }
}

/** Moves one copy of a rule to a better location. Returns true if it did. */
function improveRule(rows: Rows, load: SampleLoad, row: number, rule: SlotRule, dice: Dice): boolean {
  // A rule without location labels has no distances, and so no better location.
  const slot = rule.distances === undefined ? noStore : nearestSlot(rows, load, row, rule);
  if (slot === noStore) return false;
  const others = rows.storesToKeepApartFrom(row, slot);
  const storeIndex = bestStore(rows, load, row, slot, dice, others);
  const isBetter =
    storeIndex !== noStore &&
    rows.distanceTo(others, slot, storeIndex) > rows.distanceTo(others, slot, rows.at(row, slot));
  if (!isBetter) return false;
  setStore(rows, load, row, slot, storeIndex);
  return true;
}

/** Returns the slot of the copy that is nearest to the rule's other copies, or -1 (`noStore`) if the rule has no copy. */
function nearestSlot(
  rows: Rows,
  { scores }: SampleLoad,
  row: number,
  { firstSlot, count }: SlotRule,
): number {
  let nearest = noStore;
  let minDistance = 0;
  let maxScore = 0;
  for (let slot = firstSlot; slot < firstSlot + count; slot++) {
    const storeIndex = rows.at(row, slot);
    if (storeIndex === noStore) continue;
    const distance = rows.distance(row, slot, storeIndex);
    const score = scores[storeIndex] ?? 0;
    const isNearer =
      nearest === noStore || distance < minDistance || (distance === minDistance && score > maxScore);
    if (!isNearer) continue;
    nearest = slot;
    minDistance = distance;
    maxScore = score;
  }
  return nearest;
}

/**
 * Returns how far apart a row's copies are: the sum of the distances of all pairs of copies that belong to the same
 * rule.
 */
export function isolationScoreOfRow(rows: Rows, row: number): number {
  let sum = 0;
  for (let slot = 0; slot < rows.width; slot++) {
    const storeIndex = rows.at(row, slot);
    if (storeIndex !== noStore) sum += rows.distance(row, slot, storeIndex);
  }
  return sum / 2;
}
