/** Decides where the formulas for the placement of copies are exact. Everywhere else, a sample of Regions decides. */

import type { Store } from '../../engines/placement/model/store';
import { regionScoreKeyOf } from '../../engines/placement/settle/load';
import type { EmptyStores } from '../../simulator/pd/layout/sampled';
import { type RulePart, sharesStores } from './copies/rule-parts';
import { isRegular } from './copies/spread';
import { countGroups } from './store-signatures';

/**
 * Returns true if the stores nest evenly, under rules that share no store. They nest evenly if a rule's stores are equal,
 * and PD never chooses among unequal domains. `parts` are the rules of all classes of data.
 */
export function areFormulasExact(parts: readonly RulePart[], input: EmptyStores, hasDump: boolean): boolean {
  // Without a dump, the space that other data takes on a disk is only an estimate, so it is ignored here.
  const stores = hasDump ? input.stores : input.stores.map(withFreeDisk);
  const regionCountGroups = countGroups(input);
  const kinds = stores.map((store, index) => `${regionScoreKeyOf(store)} ${regionCountGroups[index]}`);
  const nestsEvenly = ({ members, tree, spreads, placed }: RulePart) =>
    new Set([...members].map((index) => kinds[index])).size <= 1 &&
    tree.exact &&
    spreads.isEven(tree.root.shape, placed) &&
    // In unequal domains, the formulas predict unequal Region counts, while the dump (`peers`) shows equal ones.
    (input.peers === undefined || isRegular(tree.root.shape));
  return parts.every((part) => nestsEvenly(part) && !sharesStores(part, parts));
}

function withFreeDisk(store: Store): Store {
  return { ...store, availableBytes: store.capacityBytes, averageAvailableBytes: store.capacityBytes };
}
