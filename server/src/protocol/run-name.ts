import type { Run } from './requests';

/** A run as a scenario file or the command line would spell it: the same in every language. */
export function runName({ fail, how, operation, store, table, writes, scenario }: Run): string {
  if (scenario !== undefined) return decodeURIComponent(scenario.slice(scenario.lastIndexOf('/') + 1));
  return [operation, store, table, how, fail, writes ? '--writes' : undefined]
    .filter((part) => part !== undefined)
    .join(' ');
}
