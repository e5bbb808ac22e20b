/** Builds fixes for a store that lacks location labels and has no other store on its machine to copy them from. */
import { tr } from '../../base/messages/message';
import type { Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { subnetOf } from '../../input/cluster/subnets';
import { addLabels } from '../label-edits';
import { type Level, labelOf } from '../locations';
import { choiceFix } from '../messages';
import type { Fix } from '../rule';

/** The most choices that are offered. With more candidates, no fix is offered. */
const choicesMost = 5;

const title = tr('Add the labels {labels}');

/**
 * Returns a fix for each existing location that agrees with the store's labels. If some of these are in the store's
 * IPv4 /24 subnet, only those are offered. A machine-level label is set to the store's address.
 */
export function likelyLabelFixes(
  store: Instance,
  missing: readonly Level[],
  stores: readonly Instance[],
): Fix[] {
  const host = store.host?.value ?? '';
  const names = missing.map(({ name }) => name);
  const others = stores.filter((other) => other !== store);
  // An empty value or a misnamed key must be corrected, instead of adding another label.
  const isOdd = store.labels.some(
    ({ key, value }) => value === '' || others.every((other) => !labelOf(other, key)),
  );
  if (isOdd || !/^\w[\w.-]*$/.test(host) || others.some((other) => other.host?.value === host)) return [];
  const agreeing = others.filter((other) =>
    store.labels.every(({ key, value }) => isMachineLevel(key) || labelOf(other, key)?.value === value),
  );
  const subnet = subnetOf(store);
  const near = agreeing.filter((other) => subnet !== undefined && subnetOf(other) === subnet);
  const choices = new Map<string, Record<string, string>>();
  for (const other of near.length > 0 ? near : agreeing) {
    const labels = names.map(
      (name) => [name, isMachineLevel(name) ? host : labelOf(other, name)?.value] as const,
    );
    const known = labels.flatMap(([name, value]) => (value ? [[name, value] as const] : []));
    if (known.length === names.length)
      choices.set(known.map((label) => label.join(': ')).join(', '), Object.fromEntries(known));
    if (choices.size > choicesMost) return [];
  }
  return [...choices].flatMap(([text, labels]) =>
    choiceFix(title, { labels: text }, addLabels(store, labels)),
  );
}
