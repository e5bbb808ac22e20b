/**
 * Shuffles a sample to remove the bias from the order in which its Regions were placed. Two Regions swap the stores of
 * two copies, if both copies belong to the same rule and neither placement gets worse. Every store keeps its number of
 * copies, and all equally good placements become equally likely, as after years of splits, merges and moves. A "row" is
 * a sampled Region, and a "slot" holds the store of one of its copies.
 */
import type { Dice } from './dice';
import { isWitnessSlot } from './place';
import { noStore, type Rows } from './rows';

/** The number of swaps tried for each copy. More swaps make no measurable difference. */
const triesPerCopy = 16;

export function* shuffleSample(rows: Rows, dice: Dice): Generator<void, void> {
  const rulesShareStores = rows.rules.some(({ overlapsOtherRules }) => overlapsOtherRules);
  for (let round = 0; round < triesPerCopy; round++) {
    for (let row = 0; row < rows.count; row++) {
      for (let slot = 0; slot < rows.width; slot++) trySwap(rows, row, slot, dice);
      if (rulesShareStores) trySwapRules(rows, row, dice.below(rows.width), dice.below(rows.width));
    }
    yield;
  }
}

/**
 * Lets two copies of a row exchange their rules, if both stores suit both rules equally well. Otherwise the earlier rule
 * would always have the emptier store.
 */
function trySwapRules(rows: Rows, row: number, slot: number, otherSlot: number): void {
  if (rows.ruleOf[slot] === rows.ruleOf[otherSlot]) return;
  const [store, otherStore] = [rows.at(row, slot), rows.at(row, otherSlot)];
  if (!suitsAsWell(rows, row, slot, otherStore) || !suitsAsWell(rows, row, otherSlot, store)) return;
  rows.put(row, slot, otherStore);
  rows.put(row, otherSlot, store);
}

function suitsAsWell(rows: Rows, row: number, slot: number, store: number): boolean {
  return (
    rows.ruleOf[slot]?.matching[store] === 1 &&
    !isWitnessSlot(rows, slot) &&
    !rows.breaksIsolation(row, slot, store) &&
    rows.distance(row, slot, store) === rows.distance(row, slot, rows.at(row, slot))
  );
}

/**
 * Picks a random copy under the same rule as `slot`, and swaps the two copies' stores unless a placement would get
 * worse.
 */
function trySwap(rows: Rows, row: number, slot: number, dice: Dice): void {
  const rule = rows.ruleOf[slot];
  if (rule === undefined) return;
  const otherRow = dice.below(rows.count);
  const otherSlot = rule.count === 1 ? slot : rule.firstSlot + dice.below(rule.count);
  const store = rows.at(row, slot);
  const otherStore = rows.at(otherRow, otherSlot);
  if (store === noStore || otherStore === noStore || store === otherStore || otherRow === row) return;
  if (
    !isAsGood(rows, row, slot, store, otherStore) ||
    !isAsGood(rows, otherRow, otherSlot, otherStore, store)
  )
    return;
  rows.put(row, slot, otherStore);
  rows.put(otherRow, otherSlot, store);
}

/**
 * Returns true if the slot's copy may move from the store `from` to the store `to`, and gets no nearer to the
 * Region's other copies. `mayMove` checks the copies of the same rule. The copies of other rules matter only if the
 * rules share stores (`overlapsOtherRules`).
 */
function isAsGood(rows: Rows, row: number, slot: number, from: number, to: number): boolean {
  if (!rows.mayMove(row, slot, from, to)) return false;
  return rows.ruleOf[slot]?.overlapsOtherRules !== true || !rows.isNearer(row, slot, from, to);
}
