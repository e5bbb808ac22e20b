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

/** Whether a run takes its parts down. A partition and a bad disk leave them running. */
export function takesDown(run: Run): boolean {
  const { how = 'crash', operation, scenario } = run;
  const isFailure = (operation ?? scenario) === undefined && failedParts(run).length > 0;
  return isFailure && ['crash', 'power', 'hang', 'pause'].includes(how);
}
