/**
 * Balances the stores of a sample as balance-region does. A copy moves from a fuller store to an emptier one if its
 * rule allows that store and the rule's copies get no closer together. The rule checker may then find a better
 * location. Source: tikv/pd pkg/schedule/schedulers/balance_region.go.
 */
import type { Dice } from './dice';
import type { Load } from './load';
import { improveRow, isLight } from './place';
import { noStore, type Rows, type SlotRule } from './rows';

const sweepsMax = 30;
/** The stores count as balanced once a sweep moves no more than this share of the copies. */
const restShare = 0.0005;

/** Sweeps over all copies until few of them move. Yields after each sweep. */
export function* level(rows: Rows, load: Load, dice: Dice): Generator<void, void> {
  if (rows.places.length === 0) return;
  for (let sweep = 0; sweep < sweepsMax; sweep++) {
    if (sweepOnce(rows, load, dice) <= rows.places.length * restShare) return;
    yield;
  }
}

function sweepOnce(rows: Rows, load: Load, dice: Dice): number {
  const emptiest = new Map<SlotRule, Int32Array>();
  for (const rule of rows.rules) emptiest.set(rule, sorted(rule, load));
  let moved = 0;
  for (let row = 0; row < rows.count; row++) {
    for (let slot = 0; slot < rows.width; slot++) {
      const from = rows.at(row, slot);
      const rule = rows.ruleOf[slot];
      const order = rule === undefined ? undefined : emptiest.get(rule);
      if (from === noStore || order === undefined || isLight(rows, slot)) continue;
      // Squaring the random number favours the emptiest stores.
      const unit = dice.unit();
      const to = order[Math.floor(unit * unit * order.length)] ?? from;
      if (!load.isWorthMoving(from, to) || !rows.mayMove(row, slot, from, to)) continue;
      const isNearer = rule?.meetsOthers === true && rows.isNearer(row, slot, from, to);
      rows.put(row, slot, to);
      load.add(from, -1);
      load.add(to, 1);
      if (isNearer) improveRow(rows, load, row, dice);
      moved++;
    }
  }
  return moved;
}

function sorted({ candidates }: SlotRule, { scores }: Load): Int32Array {
  return Int32Array.from(candidates).sort((a, b) => (scores[a] ?? 0) - (scores[b] ?? 0));
}
