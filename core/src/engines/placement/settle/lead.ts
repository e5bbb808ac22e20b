/** Chooses the leader of each sampled Region: by a leader rule, or evenly among eligible stores, as balance-leader does. */
import { storeStateFilter } from '../filter/store-state';
import type { ClusterView } from '../model/cluster-view';
import { minWeight } from '../score/leader';
import type { Dice } from './dice';
import { noStore, type Rows } from './rows';

const sweepsMax = 12;

/** Returns the slot of each row's leader, or -1 if no copy may lead. */
export function* lead(rows: Rows, view: ClusterView, dice: Dice): Generator<void, Int8Array> {
  const filter = storeStateFilter({ transferLeader: true });
  const may = Uint8Array.from(view.stores, (store) => (filter.target(view, store) === undefined ? 1 : 0));
  const leaders = new Int32Array(view.stores.length);
  const weights = Float64Array.from(view.stores, ({ leaderWeight }) => Math.max(leaderWeight, minWeight));
  const slots = leadingSlots(rows);
  const chosen = new Int8Array(rows.count).fill(noStore);
  for (let sweep = 0; sweep < sweepsMax; sweep++) {
    let moved = 0;
    for (let row = 0; row < rows.count; row++) {
      const before = chosen[row] ?? noStore;
      const old = before === noStore ? noStore : rows.at(row, before);
      if (old !== noStore) leaders[old] = (leaders[old] ?? 0) - 1;
      let best = noStore;
      let least = Number.POSITIVE_INFINITY;
      const start = dice.below(slots.length);
      for (let step = 0; step < slots.length; step++) {
        const slot = slots[(start + step) % slots.length] ?? 0;
        const storeIndex = rows.at(row, slot);
        if (storeIndex === noStore || may[storeIndex] !== 1) continue;
        const score = ((leaders[storeIndex] ?? 0) + 1) / (weights[storeIndex] ?? 1);
        if (score >= least) continue;
        least = score;
        best = slot;
      }
      chosen[row] = best;
      const storeIndex = best === noStore ? noStore : rows.at(row, best);
      if (storeIndex !== noStore) leaders[storeIndex] = (leaders[storeIndex] ?? 0) + 1;
      if (storeIndex !== old) moved++;
    }
    yield;
    if (moved * 200 < rows.count) break;
  }
  return chosen;
}

/** Returns the slots that may lead: those of a leader rule if there is one, otherwise those of non-witness voter rules. */
function leadingSlots({ ruleOf }: Rows): readonly number[] {
  const withRole = (role: string) =>
    ruleOf.flatMap(({ rule }, slot) => (rule.role === role && !rule.isWitness ? [slot] : []));
  const byRule = withRole('leader');
  return byRule.length > 0 ? byRule : withRole('voter');
}
