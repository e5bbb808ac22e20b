/** Finds the stores that are down, and whose replicas PD has already rebuilt elsewhere. */

import { remembered } from '../../../base/collections/remembered';
import { isCountedEmpty } from '../../../model/description/absent-nodes';
import type { Description } from '../../../model/description/describe';
import type { NodesByRole } from '../../../model/description/failures/nodes-by-role';

interface Stores {
  readonly described: Description;
  readonly byRole: NodesByRole;
  readonly down: ReadonlySet<number>;
}

const emptiedOf = remembered(({ described, byRole, down }: Stores) =>
  [...down].filter((index) =>
    described.stores.some((store) => store.node === byRole.stores[index] && isCountedEmpty(described, store)),
  ),
);

/** Returns the indexes of the `failed` stores that can hold a voter. */
export function withoutEmptied(model: Stores, failed: ReadonlySet<number>): ReadonlySet<number> {
  const emptied = emptiedOf(model);
  return emptied.length === 0 ? failed : new Set([...failed].filter((store) => !emptied.includes(store)));
}
