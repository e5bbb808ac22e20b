/**
 * Balances the stores of a sample as PD's balance-region scheduler does. A copy moves from a fuller store to an
 * emptier one if its rule allows that store and the rule's copies get no closer together. A "row" is a sampled
 * Region, and a "slot" holds the store of one of its copies. Source: tikv/pd
 * pkg/schedule/schedulers/balance_region.go.
 */
import type { Dice } from './dice';
import type { SampleLoad } from './load';
import { improveRow, isWitnessSlot, setStore } from './place';
import { noStore, type Rows, type SlotRule } from './rows';

const maxSweeps = 30;
/** The stores count as balanced once a sweep moves no more than this share of the copies. */
const balancedMoveShare = 0.0005;

/** Sweeps over the copies of all classes of data until few of them move. Yields after each sweep. */
export function* balanceSample(
  classes: readonly Rows[],
  load: SampleLoad,
  dice: Dice,
): Generator<void, void> {
  const copyCount = classes.reduce((count, rows) => count + rows.storeIndexes.length, 0);
  for (let sweep = 0; sweep < maxSweeps; sweep++) {
    const moved = classes.reduce((count, rows) => count + sweepOnce(rows, load, dice), 0);
    if (moved <= copyCount * balancedMoveShare) return;
    yield;
  }
}

/** Tries to move each copy to one random store, and returns the number of copies that moved. */
function sweepOnce(rows: Rows, load: SampleLoad, dice: Dice): number {
  const candidatesByRule = new Map<SlotRule, Int32Array>();
  for (const rule of rows.rules) candidatesByRule.set(rule, candidatesByScore(rule, load));
  let moved = 0;
  for (let row = 0; row < rows.count; row++) {
    for (let slot = 0; slot < rows.width; slot++) {
      const from = rows.at(row, slot);
      const rule = rows.ruleOf[slot];
      const emptiestFirst = rule === undefined ? undefined : candidatesByRule.get(rule);
      if (from === noStore || emptiestFirst === undefined || isWitnessSlot(rows, slot)) continue;
      // Squaring the random number favours the emptiest stores.
      const random = dice.unit();
      const to = emptiestFirst[Math.floor(random * random * emptiestFirst.length)] ?? from;
      if (!load.isWorthMoving(from, to) || !rows.mayMove(row, slot, from, to)) continue;
      // With `overlapsOtherRules`, the copy must also stay apart from the copies of other rules. If the move brings it nearer
      // to them, look for a better location afterwards, as PD's rule checker does.
      const isNearer = rule?.overlapsOtherRules === true && rows.isNearer(row, slot, from, to);
      setStore(rows, load, row, slot, to);
      if (isNearer) improveRow(rows, load, row, dice);
      moved++;
    }
  }
  return moved;
}

function candidatesByScore({ candidates }: SlotRule, { scores }: SampleLoad): Int32Array {
  return Int32Array.from(candidates).sort((a, b) => (scores[a] ?? 0) - (scores[b] ?? 0));
}
