/** Builds fixes for a store that lacks location labels and has no other store on its machine to copy them from. */
import type { UnknownPlace } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { setLabels } from '../../edits/label-edits';
import type { Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { subnetOf } from '../../input/cluster/subnets';
import { type LocationLabel, labelOf } from '../locations';
import { choiceFix, maxChoices } from '../messages';
import type { Fix } from '../rule';

const title = tr('Add the labels {labels}');

/**
 * Returns fixes that copy the missing labels from other stores, one fix for each distinct set of labels. The labels are
 * copied only from stores that agree with this store's existing labels. If some of those stores are in this store's
 * IPv4 /24 subnet, only they are used. A label that names the machine, such as `host`, is set to this store's address.
 */
export function likelyLabelFixes(
  store: Instance,
  missingLevels: readonly LocationLabel[],
  stores: readonly Instance[],
): Fix[] {
  const host = store.host?.value ?? '';
  const missingKeys = missingLevels.map(({ name }) => name);
  const others = stores.filter((other) => other !== store);
  // No fix is offered if the store has a key that no other store has. That label is probably the missing one, and must
  // be corrected instead.
  const hasSuspectLabel = store.labels.some(({ key }) => others.every((other) => !labelOf(other, key)));
  const isHostValidAsLabel = /^\w[\w.-]*$/.test(host);
  if (hasSuspectLabel || !isHostValidAsLabel || others.some((other) => other.host?.value === host)) return [];
  const agreeingStores = others.filter((other) =>
    store.labels.every(
      ({ key, value }) => value === '' || isMachineLevel(key) || labelOf(other, key)?.value === value,
    ),
  );
  const subnet = subnetOf(store);
  const agreeingInSubnet = agreeingStores.filter(
    (other) => subnet !== undefined && subnetOf(other) === subnet,
  );
  const labelsByText = new Map<string, Record<string, string>>();
  for (const other of agreeingInSubnet.length > 0 ? agreeingInSubnet : agreeingStores) {
    const labels = missingKeys.map(
      (name) => [name, isMachineLevel(name) ? host : labelOf(other, name)?.value] as const,
    );
    const labelsWithValue = labels.flatMap(([name, value]) => (value ? [[name, value] as const] : []));
    if (labelsWithValue.length === missingKeys.length)
      labelsByText.set(
        labelsWithValue.map((label) => label.join(': ')).join(', '),
        Object.fromEntries(labelsWithValue),
      );
    if (labelsByText.size > maxChoices) return [];
  }
  return [...labelsByText].flatMap(([text, labels]) =>
    choiceFix(title, { labels: text }, setLabels(store, labels)),
  );
}

/** Returns the question for the coarsest level that a store lacks. */
export function unknownPlaceOf(
  { host }: Instance,
  [level]: readonly LocationLabel[],
): UnknownPlace | undefined {
  return level && host && { level: level.name, machine: host.value };
}
