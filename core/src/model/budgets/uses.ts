/**
 * Computes how much of each resource the workload uses with all nodes up.
 * - A `Usage` comes from the capacity judge and covers one month: the used fraction of one resource on a component's
 *   busiest node.
 * - A `Use` is this module's result: today's fraction, and the first month in which it exceeds its limit.
 */

import { cached, groupBy } from '../../base/collections/maps';
import { placedFleetOf } from '../capacity/assumed-domains';
import { placesTikvLearners } from '../capacity/copy-rules';
import { placedAllUp, usagesAllUp } from '../capacity/judge';
import { hotLeaderUse } from '../capacity/limit/hot-region';
import type { Usage } from '../capacity/usage';
import { isBeyond } from '../capacity/usage';
import type { Description } from '../description/describe';
import { withoutGuessedDisks } from '../disks/account/stated-disks';
import { measuredFillStep } from '../disks/account/store-disks';
import { fullestInService } from '../disks/fills';
import type { Use } from '../results/size-result';
import { componentOf, roleOf } from '../sizing/components';
import type { Demand } from '../sizing/demand';
import { firstTimeOf, timeFields } from '../sizing/forecast/deadline';
import { memoryLoadsByComponent } from '../sizing/memory/loads';
import { worstExcesses } from '../sizing/memory/machines';
import { knowsTiflashCpu } from '../sizing/tiflash/queries';
import { memoryBudgetsOf } from './memory/loaded';

/** Returns the uses, sorted by the month in which they reach their limit, and then by use relative to the limit. */
export function usesOf(described: Description, horizon: number, needsSample: boolean): Use[] {
  const demand = withoutGuessedDisks(described.demand);
  const demandWithoutMemory = {
    ...demand,
    works: demand.works.filter(({ resource }) => resource !== 'memory'),
  };
  const usagesCache = new Map<number, readonly Usage[]>();
  const usagesIn = (month: number) =>
    cached(usagesCache, month, () =>
      usagesAllUp(placedFleetOf(described), demandWithoutMemory, { month, end: 'mid' }).map((usage) =>
        withHotRegion(withActualFill(usage, described, month, needsSample), demand, month),
      ),
    );
  const uses = usagesIn(0).flatMap(({ component, scope, resource, use, limit, isDeadline }, index): Use[] => {
    // The first month in which the use exceeds its limit, or null if that does not happen within the horizon.
    const isOver = (time: number) => isBeyond(usagesIn(time)[index]?.use ?? 0, limit);
    const first = firstTimeOf(isOver, demand.forecast, horizon);
    // `isDeadline` marks the brief load of queries that must finish in time. That load is left out if the queries
    // always meet their deadline, because it does not show how busy the nodes usually are.
    if (isDeadline && first === undefined) return [];
    const isEstimated =
      resource === 'cpu' && !(`${roleOf(component)}Cpu` in (demand.subject.plan?.observed ?? {}));
    const countsOnlyWrites =
      resource === 'cpu' && component === 'tiflash' && !knowsTiflashCpu(demand.subject.plan);
    return Number.isFinite(use) && use > 0
      ? [
          {
            scope,
            component,
            resource,
            use,
            limit,
            ...timeFields(first),
            ...(isEstimated && { isEstimated }),
            ...(countsOnlyWrites && { countsOnlyWrites }),
          },
        ]
      : [];
  });
  // Components that share a machine report the same use, so duplicates are removed. Each keeps its CPU use, which
  // tables and lenses show by component.
  return [
    ...groupBy(
      [...uses, ...memoryUses(described, horizon)],
      ({ scope, resource, use, component }) =>
        `${scope} ${resource} ${use} ${resource === 'cpu' && component}`,
    ).values(),
  ]
    .map(([first]) => first)
    .sort((a, b) => sortableMonth(a) - sortableMonth(b) || b.use / b.limit - a.use / a.limit);
}

function sortableMonth({ month }: Use): number {
  return month ?? Number.MAX_SAFE_INTEGER;
}

/**
 * Returns the memory use of each component whose budget is exceeded. The other components are omitted, because their
 * caches fill whatever memory there is.
 */
function memoryUses(described: Description, horizon: number): Use[] {
  return [...memoryLoadsByComponent(described.demand.subject).keys()].flatMap((component) => {
    const budgetsIn = (month: number) =>
      memoryBudgetsOf(described, month).filter(({ components }) => components.includes(component));
    // An excess is a need for more memory than is available. `cappedProcess` is set if a single process exceeds its
    // own memory limit, and such an excess counts only for that process's component.
    const excessesIn = (month: number) =>
      worstExcesses(budgetsIn(month)).filter(
        ({ capped: cappedProcess }) => !cappedProcess || componentOf(cappedProcess.instance) === component,
      );
    const isOver = (time: number) => excessesIn(time).length > 0;
    const first = firstTimeOf(isOver, described.demand.forecast, horizon);
    const [worst, ...otherExcesses] = first === undefined ? [] : excessesIn(first.month);
    if (first === undefined || worst === undefined) return [];
    const { budget, capped: cappedProcess, bytes, availableBytes } = worst;
    const budgetToday = budgetsIn(0).find(({ scope }) => scope === budget.scope) ?? budget;
    const neededBytesToday =
      budgetToday.processes.find(({ instance }) => instance === cappedProcess?.instance)?.needs.bytes ??
      budgetToday.neededBytes.mid;
    // `tenants` are the processes of other clusters on the machine.
    const isSharedMachine =
      cappedProcess === undefined && (budget.instances.length > 1 || budget.tenants !== undefined);
    // The scope names what is overloaded: a shared machine, one node, or the whole role if all its budgets are
    // exceeded.
    const roleOrNodeId =
      otherExcesses.length + 1 === budgetsIn(0).length
        ? roleOf(component)
        : (cappedProcess?.instance ?? budget.instances[0])?.id;
    const scope = isSharedMachine || roleOrNodeId === undefined ? `machine=${budget.scope}` : roleOrNodeId;
    return {
      scope,
      component,
      resource: 'memory',
      use: (first.month === 0 ? bytes : neededBytesToday) / availableBytes,
      limit: 1,
      ...timeFields(first),
    };
  });
}

/**
 * Corrects a disk's use for uneven filling, because the capacity judge assumes that PD fills all disks evenly. The
 * fullest disk is taken from a dump. Without a dump, today's fullest TiKV disk is predicted from PD's placement.
 */
function withActualFill(usage: Usage, described: Description, month: number, needsSample: boolean): Usage {
  const { component, resource, use, limit } = usage;
  if (resource !== 'disk-space') return usage;
  const measured = fullestInService(described, component);
  const isTikvToday = month === 0 && component === 'tikv';
  const fullest = measured ?? (isTikvToday ? fullestPlaced(described, limit, needsSample) : undefined);
  if (fullest === undefined || Math.abs(fullest.use - use) <= measuredFillStep) return usage;
  // `fullest` replaces the judge's figure if it is higher. Today's measurement or sample of TiKV replaces it even if lower,
  // unless the sample was capped at the limit.
  const isExact = isTikvToday && (measured !== undefined || (needsSample && fullest.use !== limit));
  return fullest.use > use || isExact ? { ...usage, ...fullest } : usage;
}

/**
 * Returns the use of the fullest TiKV disk with all nodes up, capped at `limit`. The cap applies because PD keeps a
 * small disk at its limit until the large disks reach the limit too. PD cannot do that if learners and voters together need
 * a copy on each store of a zone.
 */
function fullestPlaced(
  described: Description,
  limit: number,
  needsSample: boolean,
): Pick<Usage, 'use'> | undefined {
  const demand = withoutGuessedDisks(described.demand);
  const placed = placedAllUp(placedFleetOf(described), demand, { month: 0, end: 'mid' }, needsSample).find(
    ({ component }) => component === 'tikv',
  );
  if (needsSample && placedFleetOf(described).rules.some(placesTikvLearners)) return placed;
  return placed && { ...placed, use: Math.min(placed.use, limit) };
}

/**
 * Accounts for a hot Region, which receives all inserts. Raises TiKV's CPU use to the use of the store that leads this
 * Region. Adding stores does not relieve that store.
 */
function withHotRegion(usage: Usage, demand: Demand, month: number): Usage {
  if (usage.component !== 'tikv' || usage.resource !== 'cpu') return usage;
  const leaderUse = hotLeaderUse(demand, month);
  // The hot Region costs twice `leaderUse`, because its followers together use as much CPU as its leader. `usage.use`
  // spreads that cost over all stores. So subtract one store's share of the cost, and add `leaderUse`.
  return {
    ...usage,
    use: Math.max(usage.use, leaderUse + Math.max(0, usage.use - (2 * leaderUse) / demand.subject.stores)),
  };
}

/**
 * Returns the CPU use of the busiest TiDB or TiKV node, divided by the use that the formulas give for equal machines
 * with one process each. Returns 1 if either is unknown.
 */
export function cpuSkew(described: Description, demand: Demand): number {
  const uses = usagesAllUp(placedFleetOf(described), demand, { month: 0, end: 'mid' }).filter(
    ({ component, resource }) => resource === 'cpu' && (component === 'tidb' || component === 'tikv'),
  );
  const evenUse = demand.sheet.value('busiest_cpu_use')?.mid;
  return evenUse && uses.length > 0
    ? Number((Math.max(...uses.map(({ use }) => use)) / evenUse).toPrecision(6))
    : 1;
}
