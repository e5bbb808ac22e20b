/** Reads the load of the nodes at a moment of a simulation. */

import { idsIn, isLikelyOverload, type Picture, type SimulateResult } from '#core/model';
import { idsOfScope } from './appearance';

type Load = SimulateResult['load'][number];

/**
 * Returns the used share of a resource at a time. The result has it only for the whole cluster and for the peak, so it
 * is undefined while another number of its nodes is away.
 */
function useAt(
  load: Load,
  ids: readonly string[],
  { absences }: SimulateResult,
  tMs: number,
): number | undefined {
  const awayAt = (atMs: number) => {
    const failed = idsIn(absences, 'failed', atMs);
    return ids.filter((id) => failed.has(id)).length;
  };
  const away = awayAt(tMs);
  if (tMs >= load.atMs && away === awayAt(load.atMs)) return load.peak;
  return away === 0 ? load.before : undefined;
}

/** Returns the used share of TiDB's CPU at a time, if it is known and the same for all servers. */
export function tidbCpuAt(result: SimulateResult, picture: Picture, tMs: number): number | undefined {
  const cpu = result.load.find(({ scope, resource }) => scope === 'tidb' && resource === 'cpu');
  if (cpu === undefined || cpu.within !== undefined || cpu.peak < cpu.before) return undefined;
  return useAt(cpu, idsOfScope(cpu, picture.topology), result, tMs);
}

/** Returns the nodes that lack a resource at a time. Disk space has its own bar. */
export function overloadedIdsAt(result: SimulateResult, picture: Picture, tMs: number): Set<string> {
  return new Set(
    result.load.flatMap((load) => {
      if (load.resource === 'disk-space' || !isLikelyOverload({ ...load, at: load.peak })) return [];
      const ids = idsOfScope(load, picture.topology);
      return (useAt(load, ids, result, tMs) ?? 0) > 1 ? ids : [];
    }),
  );
}
