/** Lists the outages of TiKV stores during which the other stores go on writing. */

import { sum } from '../../base/collections/sum';
import type { Description } from '../../model/description/describe';
import type { FailureDomain, FailureLevel } from '../../model/description/failures/levels';
import type { Node } from '../../model/description/nodes';
import { afterLoss } from './after-loss';
import { levelsFrom } from './asked-levels';
import { hitOf } from './copies/hit';
import { repairByLocations } from './healing';
import { modelsToJudge, survivalWanted } from './losses';
import { repairStop } from './repair-problem';

/** TiKV stores that are absent together. The functions are slow, so call them last. */
export interface StoreOutage {
  /** The level of the failed domain. Null for the stores that are down already. */
  readonly level: string | null;
  readonly absent: ReadonlySet<Node>;
  readonly keepsQuorums: () => boolean;
  /** Returns true if the rules leave no store for their replicas, or if a setting stops the repair. */
  readonly staysUnrepaired: () => boolean;
}

/**
 * Returns the outage that is going on, or else that of the largest domain of each level that the plan must survive.
 * `sizeOf` gives the size of a store.
 */
export function storeOutages(described: Description, sizeOf: (store: Node) => number): StoreOutage[] {
  const models = modelsToJudge(described, 'sample');
  if (models === undefined) return [];
  const [{ levels, down, byRole }] = models;
  const nodesOf = (stores: Iterable<number>) => [...stores].flatMap((index) => byRole.stores[index] ?? []);
  const largestOf = ({ domains }: FailureLevel) =>
    domains
      .map((domain) => ({ domain, size: sum(nodesOf(domain.stores).map(sizeOf)) }))
      .sort((a, b) => b.size - a.size)[0]?.domain ?? [];
  const outageOf = (level: string | null, failed: readonly FailureDomain[]): StoreOutage => {
    const stores = new Set([...down, ...failed.flatMap((domain) => domain.stores)]);
    return {
      level,
      absent: new Set(nodesOf(stores)),
      keepsQuorums: () => afterLoss(models, failed).quorums.offline === 0,
      staysUnrepaired: () =>
        repairStop(described) !== undefined ||
        models.some((model) => repairByLocations(model, hitOf(model.tree, stores)).outcome === 'blocked'),
    };
  };
  if (down.size > 0) return [outageOf(null, [])];
  return levelsFrom(levels, survivalWanted(described)).map((one) =>
    outageOf(one.level, [largestOf(one)].flat()),
  );
}
