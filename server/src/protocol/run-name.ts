import type { Run } from './requests';

/**
 * Returns a name for a simulation: the name of its scenario file, or its parameters as the command line spells them.
 * The name is the same in every language.
 */
export function runName({ fail, how, operation, store, table, writes, scenario }: Run): string {
  if (scenario !== undefined) return decodeURIComponent(scenario.slice(scenario.lastIndexOf('/') + 1));
  const parts = fail === undefined ? undefined : failedParts({ fail }).join(',');
  return [operation, store, table, how, parts, writes ? '--writes' : undefined]
    .filter((part) => part !== undefined)
    .join(' ');
}

/** Returns the distinct parts that fail in a simulation, such as `zone=z1`. Commas separate parts, as in `--fail`. */
export function failedParts({ fail = [] }: Run): string[] {
  const parts = [fail].flat().flatMap((text) => text.split(','));
  return [...new Set(parts.map((part) => part.trim()).filter((part) => part !== ''))];
}

/** Returns true if a failed part is a link, such as `link=z1:z2`. */
export function isLink(path: string): boolean {
  return /^link\s*=/i.test(path);
}

/** Returns true if a simulation is about failed parts or cut links, rather than an operation or a scenario file. */
export function failsParts(run: Run): boolean {
  return (run.operation ?? run.scenario) === undefined && failedParts(run).length > 0;
}

/**
 * Returns true if a simulation stops the processes of its failed parts. A network partition or a disk fault leaves
 * them running.
 */
export function takesDown(run: Run): boolean {
  return failsParts(run) && ['crash', 'power', 'hang', 'pause'].includes(run.how ?? 'crash');
}
