import type { Run } from './requests';

/** Converts the arguments of the command `planMaintenance` to the parameters of its run. */
export function parseMaintenanceArguments(stop: unknown, cluster: unknown): Run {
  return {
    operation: 'maintenance',
    ...(typeof stop === 'string' && stop !== '' && { stop }),
    ...(typeof cluster === 'string' && { cluster }),
  };
}

/**
 * Converts the arguments of an editor command to the parameters of a simulation. `fail` and `how` mean the same as the
 * flags `--fail` (what fails) and `--how` (the kind of failure). Returns undefined unless `fail` is a string or a
 * non-empty list of strings.
 */
export function parseSimulationArguments(fail: unknown, cluster?: unknown, how?: string): Run | undefined {
  const items: readonly unknown[] = Array.isArray(fail) ? fail : [fail];
  const parts = items.filter((part) => typeof part === 'string');
  const [first, second] = parts;
  if (first === undefined || parts.length < items.length) return undefined;
  return {
    fail: second === undefined ? first : parts,
    ...(typeof cluster === 'string' && { cluster }),
    ...(how !== undefined && { how }),
  };
}
