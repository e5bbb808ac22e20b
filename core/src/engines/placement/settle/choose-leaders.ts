/**
 * Chooses the leader of each sampled Region: by a leader rule, or evenly among eligible stores, as PD's
 * balance-leader scheduler does. A "row" is a sampled Region, and a "slot" holds the store of one of its copies.
 */
import { storeStateFilter } from '../filter/store-state';
import type { ClusterView } from '../model/cluster-view';
import { minWeight } from '../score/leader';
import type { Dice } from './dice';
import { noStore, type Rows } from './rows';

const maxSweeps = 12;

/**
 * Returns the slot of each row's leader, or -1 (`noStore`) if no copy may lead. It sweeps over the rows several times,
 * and yields after each sweep. In each row, it picks the copy whose store has the fewest leaders for its weight.
 */
export function* chooseLeaders(rows: Rows, view: ClusterView, dice: Dice): Generator<void, Int8Array> {
  const filter = storeStateFilter({ transferLeader: true });
  const mayLead = Uint8Array.from(view.stores, (store) => (filter.target(view, store) === undefined ? 1 : 0));
  const leaderCounts = new Int32Array(view.stores.length);
  const weights = Float64Array.from(view.stores, ({ leaderWeight }) => Math.max(leaderWeight, minWeight));
  const slots = leadingSlots(rows);
  const leaderSlots = new Int8Array(rows.count).fill(noStore);
  for (let sweep = 0; sweep < maxSweeps; sweep++) {
    let moved = 0;
    for (let row = 0; row < rows.count; row++) {
      const oldSlot = leaderSlots[row] ?? noStore;
      const oldStoreIndex = oldSlot === noStore ? noStore : rows.at(row, oldSlot);
      if (oldStoreIndex !== noStore) leaderCounts[oldStoreIndex] = (leaderCounts[oldStoreIndex] ?? 0) - 1;
      let bestSlot = noStore;
      let minScore = Number.POSITIVE_INFINITY;
      // Start at a random slot, so that no slot is favoured on a tie.
      const start = dice.below(slots.length);
      for (let step = 0; step < slots.length; step++) {
        const slot = slots[(start + step) % slots.length] ?? 0;
        const storeIndex = rows.at(row, slot);
        if (storeIndex === noStore || mayLead[storeIndex] !== 1) continue;
        const score = ((leaderCounts[storeIndex] ?? 0) + 1) / (weights[storeIndex] ?? 1);
        if (score >= minScore) continue;
        minScore = score;
        bestSlot = slot;
      }
      leaderSlots[row] = bestSlot;
      const storeIndex = bestSlot === noStore ? noStore : rows.at(row, bestSlot);
      if (storeIndex !== noStore) leaderCounts[storeIndex] = (leaderCounts[storeIndex] ?? 0) + 1;
      if (storeIndex !== oldStoreIndex) moved++;
    }
    yield;
    // Stop once fewer than 0.5 % of the leaders have moved.
    if (moved * 200 < rows.count) break;
  }
  return leaderSlots;
}

/** Returns the slots that may lead: those of a leader rule if there is one, otherwise those of non-witness voter rules. */
function leadingSlots({ ruleOf }: Rows): readonly number[] {
  const slotsWithRole = (role: string) =>
    ruleOf.flatMap(({ rule }, slot) => (rule.role === role && !rule.isWitness ? [slot] : []));
  const leaderRuleSlots = slotsWithRole('leader');
  return leaderRuleSlots.length > 0 ? leaderRuleSlots : slotsWithRole('voter');
}
