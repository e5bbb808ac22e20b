/** Chooses label values for a new instance from the other instances. One cached result serves all machines. */

import { following, sortedNaturally } from '../../base/collections/natural';
import { rememberedOver } from '../../base/collections/remembered';
import type { Instance } from '../../input/cluster/cluster';
import type { ServerSection } from '../../input/schemas/tiup/field';
import { type CursorContext, otherInstances } from '../context/context';

/** The most values that are offered as choices. */
const valuesMost = 9;

interface LabelChoices {
  /** The label's value on each machine, taken from the first instance there that has one. */
  readonly byHost: ReadonlyMap<string, string>;
  /** The values to offer for a machine that does not have the label yet. */
  readonly elsewhere: readonly string[];
}

/**
 * Returns the label's value on the other stores of `host`, or else a list of values with the likeliest first.
 * `isFinest` marks the last label key, for which every machine may have its own value.
 */
export function labelValuesFor(
  context: CursorContext,
  server: ServerSection,
  key: string,
  isFinest: boolean,
  host: string | undefined,
): readonly string[] {
  const page = labelChoicesOf(otherInstances(context), JSON.stringify([key, server.name, isFinest]));
  const own = host === undefined ? undefined : page.byHost.get(host);
  return own === undefined ? page.elsewhere : [own];
}

/** Returns the values of one label. `given` is the JSON of the label key, the section name and `isFinest`. */
const labelChoicesOf = rememberedOver((all: readonly Instance[], given: string): LabelChoices => {
  const [key, home, isFinest] = JSON.parse(given) as [string, string, boolean];
  const byHost = new Map<string, string>();
  const hostOfValue = new Map<string, string>();
  const counts = new Map<string, number>();
  let isOfMachines = isFinest;
  for (const { labels, host, section } of all) {
    const value = labels.find((label) => label.key === key)?.value;
    if (value === undefined || value === '') continue;
    const address = host?.value ?? '';
    if (!byHost.has(address)) byHost.set(address, value);
    if ((hostOfValue.get(value) ?? address) !== address) isOfMachines = false;
    hostOfValue.set(value, address);
    counts.set(value, (counts.get(value) ?? 0) + Number(section === home));
  }
  const values = [...counts.keys()];
  const next = isOfMachines && values.length > 1 ? following(values) : undefined;
  return { byHost, elsewhere: next === undefined ? fewestFirst(values, counts) : [next] };
});

function fewestFirst(values: readonly string[], counts: ReadonlyMap<string, number>): string[] {
  const sorted = sortedNaturally(values, (value) => value);
  return sorted.sort((one, other) => (counts.get(one) ?? 0) - (counts.get(other) ?? 0)).slice(0, valuesMost);
}
