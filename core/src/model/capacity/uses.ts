/** How much of each resource the workload uses with all nodes up, and when it passes its limit. */

import { fewest } from '../../base/collections/fewest';
import { cached, groupBy } from '../../base/collections/maps';
import { outOfService } from '../description/absent-nodes';
import type { Description } from '../description/describe';
import { fullestMeasured } from '../description/store-disks';
import type { Use } from '../results/size-result';
import { roleOf } from '../sizing/components';
import type { Demand } from '../sizing/demand';
import { idleMemoryBudgets } from '../sizing/memory/machines';
import { placedFleetOf } from './assumed-domains';
import { placedAllUp, usagesAllUp } from './judge';
import { hotLeaderUse } from './limit/hot-region';
import { measuredStep } from './other-bytes';
import { onStatedDisks } from './stated-disks';
import { isBeyond, type Usage } from './usage';

/** The first to reach its limit first; of those that have passed it, the one that is used most. */
export function usesOf(cluster: Description, horizon: number): Use[] {
  const demand = onStatedDisks(cluster.demand);
  const overcommitted = overcommittedOf(cluster.demand);
  const months = new Map<number, readonly Usage[]>();
  const usagesIn = (month: number) =>
    cached(months, month, () =>
      usagesAllUp(placedFleetOf(cluster), demand, { month, end: 'mid' }).map((usage) =>
        withLimits(withHotRegion(withActualFill(usage, cluster, month), demand, month), overcommitted),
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

/** The memory budgets whose processes allow themselves more than there is, the worst first. */
function overcommittedOf({ subject: { cluster, plan } }: Demand) {
  return idleMemoryBudgets(cluster, plan)
    .flatMap((budget) => {
      const use = (budget.limitBytes ?? 0) / (budget.totalBytes ?? Number.POSITIVE_INFINITY);
      return isBeyond(use, 1) ? [{ budget, use }] : [];
    })
    .sort((a, b) => b.use - a.use);
}

/** Memory that suffices is still a bottleneck where the processes may take more than the machine has. */
function withLimits(usage: Usage, overcommitted: ReturnType<typeof overcommittedOf>): Usage {
  const { resource, component } = usage;
  if (resource !== 'memory' || component === 'pd' || isBeyond(usage.use, usage.limit)) return usage;
  const worst = overcommitted.find(({ budget }) => budget.components.includes(component));
  if (worst === undefined) return usage;
  const { instances, scope, tenants } = worst.budget;
  const isAlone = instances.length === 1 && tenants === undefined;
  return { ...usage, use: worst.use, scope: isAlone ? roleOf(component) : `machine=${scope}` };
}

/**
 * The judge of capacity assumes that PD has used the room of all disks alike. Today the fullest disk is the one that a dump shows,
 * or else the one that PD's score fills most.
 */
function withActualFill(usage: Usage, cluster: Description, month: number): Usage {
  const { component, resource, use, limit } = usage;
  if (resource !== 'disk-space' || (component !== 'tikv' && component !== 'tiflash')) return usage;
  const absent = outOfService(cluster);
  const measured = fullestMeasured(cluster, component, (node) => !absent.includes(node));
  const isToday = month === 0 && component === 'tikv';
  const fullest = measured ?? (isToday ? fullestPlaced(cluster, limit) : undefined);
  if (fullest === undefined || Math.abs(fullest.use - use) <= measuredStep) return usage;
  return fullest.use > use || (isToday && measured !== undefined) ? { ...usage, ...fullest } : usage;
}

/** Returns the fullest TiKV disk with all nodes up. PD keeps a small disk at its `limit` until the large ones get there too. */
function fullestPlaced(cluster: Description, limit: number): Pick<Usage, 'use'> | undefined {
  const demand = onStatedDisks(cluster.demand);
  const placed = placedAllUp(placedFleetOf(cluster), demand, { month: 0, end: 'mid' }).find(
    ({ component }) => component === 'tikv',
  );
  return placed && { ...placed, use: Math.min(placed.use, limit) };
}

/** The CPU of the store that leads the Region which takes all inserts; more stores take nothing off it. */
function withHotRegion(usage: Usage, demand: Demand, month: number): Usage {
  if (usage.component !== 'tikv' || usage.resource !== 'cpu') return usage;
  const own = hotLeaderUse(demand, month);
  // Its followers do the other half; the rest of the work is everybody's.
  return {
    ...usage,
    use: Math.max(usage.use, own + Math.max(0, usage.use - (2 * own) / demand.subject.stores)),
  };
}

/** The use of the busiest CPU of TiDB and TiKV, against what the formulas give for equal machines of their own. */
export function cpuSkew(cluster: Description, demand: Demand): number {
  const uses = usagesAllUp(placedFleetOf(cluster), demand, { month: 0, end: 'mid' }).filter(
    ({ component, resource }) => resource === 'cpu' && (component === 'tidb' || component === 'tikv'),
  );
  const even = demand.sheet.value('busiest_cpu_use')?.mid;
  return even && uses.length > 0
    ? Number((Math.max(...uses.map(({ use }) => use)) / even).toPrecision(6))
    : 1;
}
