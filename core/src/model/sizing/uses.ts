/** How much of each resource the workload uses with all nodes up, and when it passes its limit. */

import type { Sheet } from '../../engines/formula/sheet';
import type { Resource } from '../results/resource';
import type { Use } from '../results/size-result';
import type { Load } from './load';
import type { Subject } from './subject';
import { queryNodes } from './tiflash-queries';
import { busyNodes, type Work } from './work';

/** A use that changes with the months. */
interface GrowingUse {
  readonly scope: string;
  readonly resource: Resource;
  readonly limit: number;
  readonly at: (month: number) => number;
}

/** The first to reach its limit first; of those that have passed it, the one that is used most. */
export function usesOf(subject: Subject, sheet: Sheet, load: Load, horizon: number): Use[] {
  return growingUses(subject, sheet, load)
    .flatMap(({ scope, resource, limit, at }): Use[] => {
      const use = at(0);
      if (!Number.isFinite(use) || use <= 0) return [];
      const month = monthPast(at, limit, horizon);
      // Caches fill whatever memory there is: that is no shortage until the processes may take more.
      if (resource === 'memory' && month === null) return [];
      return [{ scope, resource, use: Number(use.toPrecision(12)), limit, month }];
    })
    .filter(isFullest)
    .sort((a, b) => rankOf(a) - rankOf(b) || b.use / b.limit - a.use / a.limit);
}

/** One use for each resource of a scope: that of the node which has most of it. */
function isFullest(one: Use, _: number, all: readonly Use[]): boolean {
  return !all.some(
    ({ scope, resource, use }) => scope === one.scope && resource === one.resource && use > one.use,
  );
}

function rankOf({ month }: Use): number {
  return month ?? Number.MAX_SAFE_INTEGER;
}

function monthPast(at: (month: number) => number, limit: number, horizon: number): number | null {
  for (let month = 0; month <= horizon; month++) if (at(month) > limit * (1 + 1e-9)) return month;
  return null;
}

function growingUses(subject: Subject, sheet: Sheet, load: Load): GrowingUse[] {
  const { shapes, workload } = subject;
  const { disk, memory, works, growing } = load;
  const uses: GrowingUse[] = [];
  if (disk !== undefined && shapes.tikv.count > 0) {
    uses.push({ scope: disk.fullest ?? 'tikv', resource: 'disk-space', limit: disk.limit, at: disk.use });
  }
  if (memory !== undefined) uses.push({ scope: memory.scope, resource: 'memory', limit: 1, at: memory.use });
  const peers = sheet.value('peers_per_store')?.mid;
  const most = sheet.value('peers_most')?.mid;
  if (workload.knowsData && shapes.tikv.count > 0 && peers !== undefined && most !== undefined) {
    const at = (month: number) => (peers * growing.data(month, 'mid')) / most;
    uses.push({ scope: 'tikv', resource: 'regions', limit: 1, at });
  }
  const shared = (scope: 'tidb' | 'tikv' | 'pd' | 'tiflash', nodes: number) =>
    works[scope]
      .filter(({ resource }) => resource !== 'memory')
      .map((work) => useOf(work, scope, nodes, load));
  const hot = hotStore(sheet, load, shapes.tikv.count);
  return [
    ...uses,
    ...(hot === undefined ? [] : [hot]),
    ...shared('tikv', shapes.tikv.count),
    ...shared('tidb', shapes.tidb.count),
    ...shared('tiflash', queryNodes(subject.cluster).length),
    // One member leads. Its cores are a guess where no file gives them.
    ...shared('pd', Math.min(1, shapes.pd.count)).filter(
      ({ resource }) => resource !== 'cpu' || shapes.pd.cpuCores !== undefined,
    ),
  ];
}

function useOf(work: Work, scope: string, nodes: number, { growing }: Load): GrowingUse {
  const { resource, limit } = work;
  const at = (month: number) => (busyNodes(work, growing, month, 'mid') * limit) / nodes;
  return { scope, resource, limit, at };
}

/** The CPU of the store that has the Region which takes all inserts; more stores take nothing off it. */
function hotStore(sheet: Sheet, { works, growing }: Load, stores: number): GrowingUse | undefined {
  const [hot, cores] = [sheet.value('tikv_hot_cores')?.mid, sheet.value('tikv_node_cores')?.mid];
  const cpu = works.tikv.find(({ resource }) => resource === 'cpu');
  if (hot === undefined || hot <= 0 || cores === undefined || cpu === undefined || stores === 0)
    return undefined;
  const own = hot / cores;
  // Its followers do the other half; the rest of the work is everybody's.
  const rest = Math.max(0, cpu.nodes.mid - 2 * own) / stores;
  const at = (month: number) => (own + rest) * cpu.limit * growing.queries(month, 'mid');
  return { scope: 'tikv', resource: 'cpu', limit: cpu.limit, at };
}
