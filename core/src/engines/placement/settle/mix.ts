/**
 * Shuffles a sample to remove the bias of the placement order. Two Regions swap copies of the same rule if neither
 * placement gets worse. Every store keeps its number of copies, and all equally good placements become equally
 * likely, as after years of splits, merges and moves.
 */
import type { Dice } from './dice';
import { noStore, type Rows } from './rows';

/** The number of swaps tried for each copy. More swaps make no measurable difference. */
const triesPerCopy = 16;

export function* mix(rows: Rows, dice: Dice): Generator<void, void> {
  for (let round = 0; round < triesPerCopy; round++) {
    for (let row = 0; row < rows.count; row++) {
      for (let slot = 0; slot < rows.width; slot++) trySwap(rows, row, slot, dice);
    }
    yield;
  }
}

function trySwap(rows: Rows, row: number, slot: number, dice: Dice): void {
  const rule = rows.ruleOf[slot];
  if (rule === undefined) return;
  const other = dice.below(rows.count);
  const otherSlot = rule.count === 1 ? slot : rule.first + dice.below(rule.count);
  const here = rows.at(row, slot);
  const there = rows.at(other, otherSlot);
  if (here === noStore || there === noStore || here === there || other === row) return;
  if (!isAsGood(rows, row, slot, here, there) || !isAsGood(rows, other, otherSlot, there, here)) return;
  rows.put(row, slot, there);
  rows.put(other, otherSlot, here);
}

/** Returns true if a move is acceptable to balance-region and gives the rule checker nothing to improve. */
function isAsGood(rows: Rows, row: number, slot: number, from: number, to: number): boolean {
  if (!rows.mayMove(row, slot, from, to)) return false;
  return rows.ruleOf[slot]?.meetsOthers !== true || !rows.isNearer(row, slot, from, to);
}
