/**
 * Adjusts a sample to the peer counts of a dump if those counts rule out PD's best placement. That happens while PD
 * is still moving copies after a change of labels, and when the disks of one zone are full.
 */
import { sum } from '../../../base/collections/sum';
import type { Load } from './load';
import { setStore } from './place';
import { noStore, type Rows, type SlotRule } from './rows';

/** The counts of balanced stores differ by less than this share: Regions differ in size, and a moving copy counts twice. */
export const countTolerance = 0.1;

/** Moves voters from stores above their count in `peers` to stores below it, keeping copies as far apart as possible. */
export function followCounts(rows: Rows, load: Load, peers: readonly number[]): void {
  for (const rule of rows.rules)
    if (rule.rule.role !== 'learner' && !rule.meetsOthers) follow(rows, load, peers, rule);
}

function follow(
  rows: Rows,
  load: Load,
  peers: readonly number[],
  { candidates, first, count }: SlotRule,
): void {
  const stores = [...candidates];
  const scale =
    sum(stores.map((at) => load.copies[at] ?? 0)) / (sum(stores.map((at) => peers[at] ?? 0)) || Number.NaN);
  const counted = (at: number) => (peers[at] ?? 0) * scale;
  const surplus = (at: number) => (load.copies[at] ?? 0) - counted(at);
  if (!(sum(stores.map((at) => Math.abs(surplus(at)))) > countTolerance * rows.count)) return;
  const lacking = stores.filter((at) => surplus(at) <= -1);
  const sources = new Set(stores.filter((at) => surplus(at) >= 1));
  const isSource = (at: number) => at !== noStore && sources.has(at) && surplus(at) > 0;
  // A store may get a little more than its count. Otherwise the last moves would put two copies on one machine.
  const takes = (row: number, slot: number, at: number) =>
    surplus(at) < countTolerance * counted(at) && !rows.has(row, at) && !rows.isIsolated(row, slot, at);
  const slots = Array.from({ length: count }, (_, at) => first + at);
  for (let round = 0; round < count; round++) {
    for (let row = 0; row < rows.count; row++) {
      const apart = (slot: number) => rows.distance(row, slot, rows.at(row, slot));
      const [slot] = slots
        .filter((one) => isSource(rows.at(row, one)))
        .sort((a, b) => apart(a) - apart(b) || surplus(rows.at(row, b)) - surplus(rows.at(row, a)));
      if (slot === undefined) continue;
      const [to] = lacking
        .filter((at) => takes(row, slot, at))
        .sort((a, b) => rows.distance(row, slot, b) - rows.distance(row, slot, a) || surplus(a) - surplus(b));
      if (to !== undefined) setStore(rows, load, row, slot, to);
    }
  }
}
