/**
 * Makes a sample follow the counts of a dump where they rule out PD's best placement. That happens while PD is still
 * moving copies after a change of labels, and when the disks of one zone are full.
 */
import { sum } from '../../../base/collections/sum';
import type { Load } from './load';
import { setStore } from './place';
import { noStore, type Rows, type SlotRule } from './rows';

/** Stores report at different times, and a copy that is being moved counts twice. Up to this share of the Regions is ignored. */
const countNoise = 0.05;

/** Moves voters from stores with more copies than `peers` gives them to stores with fewer, as far apart as possible. */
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
  const surplus = (at: number) => Math.trunc((load.copies[at] ?? 0) - (peers[at] ?? 0) * scale);
  if (!(sum(stores.map((at) => Math.max(0, surplus(at)))) > countNoise * rows.count)) return;
  const lacking = stores.filter((at) => surplus(at) < 0);
  for (let slot = first; slot < first + count; slot++) {
    for (let row = 0; row < rows.count; row++) {
      const from = rows.at(row, slot);
      if (from === noStore || surplus(from) <= 0) continue;
      const [to] = lacking
        .filter((at) => surplus(at) < 0 && !rows.has(row, at) && !rows.isIsolated(row, slot, at))
        .sort((a, b) => rows.distance(row, slot, b) - rows.distance(row, slot, a) || surplus(a) - surplus(b));
      if (to !== undefined) setStore(rows, load, row, slot, to);
    }
  }
}
