/** Reads the use of TiDB's CPU at a moment of a simulation. */

import { idsIn, instancesIn, type Picture, type SimulateResult } from '#core/model';

/**
 * Returns the used share of TiDB's CPU at a time. The result has it only for the whole cluster and for the peak, so it
 * is undefined while another number of TiDB is away.
 */
export function tidbCpuAt(
  { load, absences }: SimulateResult,
  picture: Picture,
  tMs: number,
): number | undefined {
  const cpu = load.find(({ scope, resource }) => scope === 'tidb' && resource === 'cpu');
  if (cpu === undefined) return undefined;
  const awayAt = (atMs: number) => {
    const failed = idsIn(absences, 'failed', atMs);
    return instancesIn(picture.topology).filter(({ role, id }) => role === 'tidb' && failed.has(id)).length;
  };
  const away = awayAt(tMs);
  if (tMs >= cpu.atMs && away === awayAt(cpu.atMs)) return cpu.peak;
  return away === 0 ? cpu.before : undefined;
}
