/** Decides whether PD keeps DR auto-sync in the state `sync` without some stores. */

import { remembered } from '../../../base/collections/remembered';
import { type DrSite, sitesOf, voterAvailabilityOf } from '../../../engines/placement/dr-auto-sync/sites';
import type { Description } from '../../../model/description/describe';
import type { Node } from '../../../model/description/nodes';

/** Returns a test for the stores that are lost. Undefined if that mode is off, or if it cannot be in `sync` even now. */
export const syncTestOf = remembered(({ requests, view, rules: ruleSet, storeById }: Description) => {
  const config = requests.drAutoSync;
  if (config === undefined) return undefined;
  const rules = ruleSet?.rules ?? [];
  // If no file has the rules that divide the replicas between the sites, the settings say how they are meant to be.
  const drCountsByRules =
    view.profile.drCountsByRules &&
    rules.some(({ labelConstraints }) => labelConstraints.some(({ key }) => key === config.labelKey));
  const settings = { config, rules, profile: { ...view.profile, drCountsByRules } };
  // Without a dump the stores have no Regions yet, and PD would take them for stores of learners.
  const stores = view.stores.map((store) => ({ ...store, regionCount: store.regionCount || 1 }));
  const { primary, dr } = sitesOf(stores, config, view.nowMs);
  const staysInSync = (isLost: (node: Node) => boolean) => {
    const without = ({ up, down }: DrSite): DrSite => {
      const lost = up.filter(({ id }) => {
        const node = storeById.get(id)?.node;
        return node !== undefined && isLost(node);
      });
      return { up: up.filter((store) => !lost.includes(store)), down: [...down, ...lost] };
    };
    return voterAvailabilityOf({ primary: without(primary), dr: without(dr) }, settings).canSync;
  };
  return staysInSync(() => false) ? staysInSync : undefined;
});

/** Returns whether the state stays `sync` after the loss of any one store. It is undefined as for `syncTestOf`. */
export function staysSynchronous(described: Description): boolean | undefined {
  const staysInSync = syncTestOf(described);
  return staysInSync && described.stores.every((lost) => staysInSync((node) => node === lost.node));
}
