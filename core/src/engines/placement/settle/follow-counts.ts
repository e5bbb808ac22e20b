/**
 * Adjusts a sample to the peer counts in a dump. These counts can differ from PD's best placement: PD may still be
 * moving copies after a change of labels, or the disks of one zone may be full. A "row" is a sampled Region, and a
 * "slot" holds the store of one of its copies.
 */
import { sum } from '../../../base/collections/sum';
import type { SampleLoad } from './load';
import { setStore } from './place';
import { noStore, type Rows, type SlotRule } from './rows';

/**
 * Even balanced stores may differ in their peer counts by this fraction, because Regions differ in size and a moving
 * copy counts twice.
 */
export const countTolerance = 0.1;

/**
 * Moves voters from stores above their share of `peerCounts` to stores below it, keeping copies as far apart as
 * possible. Skips a rule that shares stores with other rules (`overlapsOtherRules`), because the counts are not broken down by
 * rule.
 */
export function followCounts(rows: Rows, load: SampleLoad, peerCounts: readonly number[]): void {
  for (const rule of rows.rules)
    if (rule.rule.role !== 'learner' && !rule.overlapsOtherRules)
      followCountsForRule(rows, load, peerCounts, rule);
}

function followCountsForRule(
  rows: Rows,
  load: SampleLoad,
  peerCounts: readonly number[],
  { candidates, firstSlot, count }: SlotRule,
): void {
  const storeIndexes = [...candidates];
  const sampledCopies = sum(storeIndexes.map((storeIndex) => load.copies[storeIndex] ?? 0));
  // The factor from the dump's counts to the sample's. If the dump has no peers on these stores, it is NaN and nothing
  // moves.
  const scale =
    sampledCopies / (sum(storeIndexes.map((storeIndex) => peerCounts[storeIndex] ?? 0)) || Number.NaN);
  const wantedCopies = (storeIndex: number) => (peerCounts[storeIndex] ?? 0) * scale;
  const surplus = (storeIndex: number) => (load.copies[storeIndex] ?? 0) - wantedCopies(storeIndex);
  const totalDeviation = sum(storeIndexes.map((storeIndex) => Math.abs(surplus(storeIndex))));
  if (!(totalDeviation > (countTolerance * sampledCopies) / count)) return;
  const targets = storeIndexes.filter((storeIndex) => surplus(storeIndex) <= -1);
  const sources = new Set(storeIndexes.filter((storeIndex) => surplus(storeIndex) >= 1));
  const isSource = (storeIndex: number) =>
    storeIndex !== noStore && sources.has(storeIndex) && surplus(storeIndex) > 0;
  // A store may get a little more than `wantedCopies`. Otherwise the last moves would put two copies on one machine.
  const canTake = (row: number, slot: number, storeIndex: number) =>
    surplus(storeIndex) < countTolerance * wantedCopies(storeIndex) &&
    !rows.has(row, storeIndex) &&
    !rows.breaksIsolation(row, slot, storeIndex);
  const slots = Array.from({ length: count }, (_, offset) => firstSlot + offset);
  for (let round = 0; round < count; round++) {
    for (let row = 0; row < rows.count; row++) {
      const distanceFromOthers = (slot: number) => rows.distance(row, slot, rows.at(row, slot));
      // Move the copy that is nearest to the others, to the target that is furthest from them.
      const [slot] = slots
        .filter((candidateSlot) => isSource(rows.at(row, candidateSlot)))
        .sort(
          (a, b) =>
            distanceFromOthers(a) - distanceFromOthers(b) ||
            surplus(rows.at(row, b)) - surplus(rows.at(row, a)),
        );
      if (slot === undefined) continue;
      const [target] = targets
        .filter((storeIndex) => canTake(row, slot, storeIndex))
        .sort((a, b) => rows.distance(row, slot, b) - rows.distance(row, slot, a) || surplus(a) - surplus(b));
      if (target !== undefined) setStore(rows, load, row, slot, target);
    }
  }
}
