import type { Run } from './requests';

/** A run as a scenario file or the command line would spell it: the same in every language. */
export function runName({ fail, how, operation, store, table, writes, scenario }: Run): string {
  if (scenario !== undefined) return decodeURIComponent(scenario.slice(scenario.lastIndexOf('/') + 1));
  const parts = fail === undefined ? undefined : failedParts({ fail }).join(',');
  return [operation, store, table, how, parts, writes ? '--writes' : undefined]
    .filter((part) => part !== undefined)
    .join(' ');
}

/** The parts that fail in a run, each once. Commas separate them, as in `--fail`. */
export function failedParts({ fail = [] }: Run): string[] {
  const parts = [fail].flat().flatMap((text) => text.split(','));
  return [...new Set(parts.map((part) => part.trim()).filter((part) => part !== ''))];
}
