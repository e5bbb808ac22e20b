/** Works out what each TiKV store holds of the main data, so that a picture can add it up by zone. */

import { sum } from '../../../base/collections/sum';
import { rejectsLeader } from '../../../engines/placement/filter/store-state';
import type { Description } from '../../description/describe';
import { spreadCopies, spreadLeaders } from '../../mean-shares/spread';
import { fleetOf, processesOf } from '../fleet';

export interface MainCopies {
  /** The mean number of copies of a Region on the store. */
  readonly copies: number;
  readonly leads: boolean;
}

/**
 * Returns what the rules give each store, by node id. It is empty if PD ignores the label `level`, because a mean over
 * such a domain says nothing about a single Region.
 */
export function mainCopiesOf(described: Description, level: string): ReadonlyMap<string, MainCopies> {
  const { groups, rules } = fleetOf(described);
  const main = rules.filter(({ component, dataClass }) => component === 'tikv' && dataClass === 0);
  const isLevel = (key: string) => key.toLowerCase() === level.toLowerCase();
  const isHeeded =
    main.every((rule) => rule.locationLabels.some(isLevel) || rule.labelConstraints.length > 0) &&
    described.stores.every(
      ({ node, store }) => node.role !== 'tikv' || store.labels.some(({ key }) => isLevel(key)),
    );
  if (main.length === 0 || !isHeeded) return new Map();
  const stores = groups.flatMap((group) => processesOf(group, 'tikv').map((process) => ({ group, process })));
  const holdings = spreadCopies(stores, rules, { byDisk: true, isCrowded: false });
  const leaders = spreadLeaders(stores, holdings, main);
  const refusing = new Set(
    described.stores.flatMap(({ node, store }) =>
      store.pauseLeaderIn || rejectsLeader(described.view, store) ? node.id : [],
    ),
  );
  return new Map(
    stores.flatMap(({ group, process: store }, index) => {
      const copies = sum(main.map((rule) => (holdings[index]?.get(rule) ?? 0) / rule.share));
      const ids = group.machines.flatMap((nodes) => nodes[store.index]?.id ?? []);
      return ids.map(
        (id) => [id, { copies, leads: (leaders[index] ?? 0) > 0 && !refusing.has(id) }] as const,
      );
    }),
  );
}
