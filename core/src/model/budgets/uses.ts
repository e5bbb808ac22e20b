/** Computes how much of each resource the workload uses with all nodes up, and the month in which it exceeds its limit. */

import { fewest } from '../../base/collections/fewest';
import { cached, groupBy } from '../../base/collections/maps';
import { placedFleetOf } from '../capacity/assumed-domains';
import { placedAllUp, usagesAllUp } from '../capacity/judge';
import { hotLeaderUse } from '../capacity/limit/hot-region';
import { measuredStep } from '../capacity/other-bytes';
import { onStatedDisks } from '../capacity/stated-disks';
import type { Usage } from '../capacity/usage';
import { isBeyond } from '../capacity/usage';
import { outOfService } from '../description/absent-nodes';
import type { Description } from '../description/describe';
import { fullestMeasured } from '../description/store-disks';
import type { Use } from '../results/size-result';
import { componentOf, roleOf } from '../sizing/components';
import type { Demand } from '../sizing/demand';
import { memoryLoadsByComponent } from '../sizing/memory/loads';
import { worstExcesses } from '../sizing/memory/machines';
import { memoryBudgetsOf } from './memory/loaded';

/** Returns the uses, sorted by the month in which they reach their limit, and then by use relative to the limit. */
export function usesOf(cluster: Description, horizon: number): Use[] {
  const demand = onStatedDisks(cluster.demand);
  const loaded = { ...demand, works: demand.works.filter(({ resource }) => resource !== 'memory') };
  const months = new Map<number, readonly Usage[]>();
  const usagesIn = (month: number) =>
    cached(months, month, () =>
      usagesAllUp(placedFleetOf(cluster), loaded, { month, end: 'mid' }).map((usage) =>
        withHotRegion(withActualFill(usage, cluster, month), demand, month),
      ),
    );
  const uses = usagesIn(0).flatMap(({ component, scope, resource, use, limit, isDeadline }, at): Use[] => {
    const month = fewest((tried) => isBeyond(usagesIn(tried)[at]?.use ?? 0, limit), horizon, horizon) ?? null;
    // A deadline that is met says nothing about how busy the nodes are.
    if (isDeadline && month === null) return [];
    return Number.isFinite(use) && use > 0 ? [{ scope, component, resource, use, limit, month }] : [];
  });
  return [
    ...groupBy(
      [...uses, ...memoryUses(cluster, horizon)],
      ({ scope, resource, use }) => `${scope} ${resource} ${use}`,
    ).values(),
  ]
    .map(([first]) => first)
    .sort((a, b) => rankOf(a) - rankOf(b) || b.use / b.limit - a.use / a.limit);
}

function rankOf({ month }: Use): number {
  return month ?? Number.MAX_SAFE_INTEGER;
}

/** Returns the memory use of each component whose budget is exceeded. Others are omitted, because caches fill any memory. */
function memoryUses(cluster: Description, horizon: number): Use[] {
  return [...memoryLoadsByComponent(cluster.demand.subject).keys()].flatMap((component) => {
    const budgetsIn = (month: number) =>
      memoryBudgetsOf(cluster, month).filter(({ components }) => components.includes(component));
    const excessesIn = (month: number) =>
      worstExcesses(budgetsIn(month)).filter(
        ({ capped }) => !capped || componentOf(capped.instance) === component,
      );
    const month = fewest((tried) => excessesIn(tried).length > 0, horizon, horizon);
    const [worst, ...others] = month === undefined ? [] : excessesIn(month);
    if (month === undefined || worst === undefined) return [];
    const { budget, capped, bytes, ofBytes } = worst;
    const today = budgetsIn(0).find(({ scope }) => scope === budget.scope) ?? budget;
    const needed =
      today.processes.find(({ instance }) => instance === capped?.instance)?.needs.bytes ??
      today.neededBytes.mid;
    const isShared = capped === undefined && (budget.instances.length > 1 || budget.tenants !== undefined);
    const own =
      others.length + 1 === budgetsIn(0).length
        ? roleOf(component)
        : (capped?.instance ?? budget.instances[0])?.id;
    const scope = isShared || own === undefined ? `machine=${budget.scope}` : own;
    return {
      scope,
      component,
      resource: 'memory',
      use: (month === 0 ? bytes : needed) / ofBytes,
      limit: 1,
      month,
    };
  });
}

/**
 * Corrects a disk's use for uneven filling, because the capacity judge assumes that PD fills all disks evenly. The
 * fullest disk today is the one that a dump shows, or else the one that PD's score fills most.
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

/**
 * Returns the fullest TiKV disk with all nodes up. PD keeps a small disk at its `limit` until the large disks reach
 * it too.
 */
function fullestPlaced(cluster: Description, limit: number): Pick<Usage, 'use'> | undefined {
  const demand = onStatedDisks(cluster.demand);
  const placed = placedAllUp(placedFleetOf(cluster), demand, { month: 0, end: 'mid' }).find(
    ({ component }) => component === 'tikv',
  );
  return placed && { ...placed, use: Math.min(placed.use, limit) };
}

/**
 * Raises TiKV's CPU use to that of the store that leads the hot Region, which receives all inserts. More stores do
 * not relieve that store.
 */
function withHotRegion(usage: Usage, demand: Demand, month: number): Usage {
  if (usage.component !== 'tikv' || usage.resource !== 'cpu') return usage;
  const own = hotLeaderUse(demand, month);
  // The hot Region's followers use as much CPU as its leader. All other load is even.
  return {
    ...usage,
    use: Math.max(usage.use, own + Math.max(0, usage.use - (2 * own) / demand.subject.stores)),
  };
}

/** Returns the ratio of the busiest CPU of TiDB and TiKV to the formulas' figure for equal, dedicated machines. */
export function cpuSkew(cluster: Description, demand: Demand): number {
  const uses = usagesAllUp(placedFleetOf(cluster), demand, { month: 0, end: 'mid' }).filter(
    ({ component, resource }) => resource === 'cpu' && (component === 'tidb' || component === 'tikv'),
  );
  const even = demand.sheet.value('busiest_cpu_use')?.mid;
  return even && uses.length > 0
    ? Number((Math.max(...uses.map(({ use }) => use)) / even).toPrecision(6))
    : 1;
}
