/** How much of each resource the workload uses with all nodes up, and when it passes its limit. */

import { cached, groupBy } from '../../base/collections/maps';
import { placedFleetOf } from '../../model/capacity/assumed-places';
import { usagesAllUp } from '../../model/capacity/judge';
import type { Usage } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import type { Use } from '../../model/results/size-result';
import type { Demand } from '../../model/sizing/demand';
import { fewest } from './fewest';

/** The first to reach its limit first; of those that have passed it, the one that is used most. */
export function usesOf(cluster: Description, horizon: number): Use[] {
  const { demand } = cluster;
  const months = new Map<number, readonly Usage[]>();
  const usagesIn = (month: number) =>
    cached(months, month, () =>
      usagesAllUp(placedFleetOf(cluster), demand, { month, end: 'mid' }).map((usage) =>
        withHotRegion(usage, demand, month),
      ),
    );
  const uses = usagesIn(0).flatMap(({ component, scope, resource, use, limit }, at): Use[] => {
    const month = fewest((tried) => (usagesIn(tried)[at]?.use ?? 0) > limit + 1e-9, horizon, horizon) ?? null;
    // Caches fill whatever memory there is: that is no shortage until the processes may take more.
    if (!Number.isFinite(use) || use <= 0 || (resource === 'memory' && month === null)) return [];
    return [{ scope, component, resource, use, limit, month }];
  });
  return [...groupBy(uses, ({ scope, resource, use }) => `${scope} ${resource} ${use}`).values()]
    .map(([first]) => first)
    .sort((a, b) => rankOf(a) - rankOf(b) || b.use / b.limit - a.use / a.limit);
}

function rankOf({ month }: Use): number {
  return month ?? Number.MAX_SAFE_INTEGER;
}

/** The CPU of the store that leads the Region which takes all inserts; more stores take nothing off it. */
function withHotRegion(usage: Usage, { sheet, subject, growing }: Demand, month: number): Usage {
  if (usage.component !== 'tikv' || usage.resource !== 'cpu') return usage;
  const cores = (sheet.value('tikv_hot_cores')?.mid ?? 0) * usage.limit * growing.queries(month, 'mid');
  const own = cores / (sheet.value('tikv_node_cores')?.mid ?? 1);
  // Its followers do the other half; the rest of the work is everybody's.
  return { ...usage, use: Math.max(usage.use, own + Math.max(0, usage.use - (2 * own) / subject.stores)) };
}
