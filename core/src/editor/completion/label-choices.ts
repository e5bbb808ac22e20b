/** Suggests label values for a new instance, based on the labels of the other instances. */

import { nextNumberedName, sortedNaturally } from '../../base/collections/natural';
import { rememberedOver } from '../../base/collections/remembered';
import type { Instance } from '../../input/cluster/cluster';
import type { ServerSection } from '../../input/schemas/tiup/field';
import { type CursorContext, otherInstances } from '../context/context';
import { nextHost } from './hosts';

/** The maximum number of values that are offered as choices. */
const maxValues = 9;

interface LabelChoices {
  /** The label's value on each machine, taken from the first instance there that has one. */
  readonly byHost: ReadonlyMap<string, string>;
  /** The values to offer for a machine that does not have the label yet. */
  readonly forNewHost: readonly string[];
}

/**
 * Returns the values to offer for the label `key`, likeliest first. If another store on `host` has the label, only its
 * value is offered. `isFinest` is true for the last location label, where every machine may have its own value.
 */
export function labelValuesFor(
  context: CursorContext,
  server: ServerSection,
  key: string,
  isFinest: boolean,
  host: string | undefined,
): readonly string[] {
  const choices = labelChoicesOf(otherInstances(context), JSON.stringify([key, server.name, isFinest]));
  const valueOnHost = host === undefined ? undefined : choices.byHost.get(host);
  if (valueOnHost !== undefined) return [valueOnHost];
  // If all machines of the address's subnet have one value, any other would contradict the address.
  const subnetOf = (address: string | undefined) => /^(\d+\.\d+\.\d+)\.\d+$/.exec(address ?? '')?.[1];
  const subnet = subnetOf(host ?? nextHost(context, server));
  const [usual, other] = new Set(
    [...choices.byHost].flatMap(([address, value]) => (subnet && subnetOf(address) === subnet ? value : [])),
  );
  const isTied = usual !== undefined && other === undefined && choices.forNewHost.includes(usual);
  return isTied ? [...new Set([usual, ...choices.forNewHost])] : choices.forNewHost;
}

/**
 * Returns the choices for one label. The function is memoized by a string, so `argumentsJson` encodes the label key,
 * the section name and `isFinest`.
 */
const labelChoicesOf = rememberedOver(
  (instances: readonly Instance[], argumentsJson: string): LabelChoices => {
    const [key, editedSection, isFinest] = JSON.parse(argumentsJson) as [string, string, boolean];
    const byHost = new Map<string, string>();
    const hostOfValue = new Map<string, string>();
    const countsInSection = new Map<string, number>();
    let isUniquePerMachine = isFinest;
    for (const { labels, host, section } of instances) {
      const value = labels.find((label) => label.key === key)?.value;
      if (value === undefined || value === '') continue;
      const address = host?.value ?? '';
      if (!byHost.has(address)) byHost.set(address, value);
      if ((hostOfValue.get(value) ?? address) !== address) isUniquePerMachine = false;
      hostOfValue.set(value, address);
      countsInSection.set(value, (countsInSection.get(value) ?? 0) + Number(section === editedSection));
    }
    const values = [...countsInSection.keys()];
    // If every machine has its own value, such as h1 and h2, a new machine continues the series with h3.
    const next = isUniquePerMachine && values.length > 1 ? nextNumberedName(values) : undefined;
    return { byHost, forNewHost: next === undefined ? leastUsedFirst(values, countsInSection) : [next] };
  },
);

function leastUsedFirst(values: readonly string[], countsInSection: ReadonlyMap<string, number>): string[] {
  const sorted = sortedNaturally(values, (value) => value);
  return sorted
    .sort((one, other) => (countsInSection.get(one) ?? 0) - (countsInSection.get(other) ?? 0))
    .slice(0, maxValues);
}
