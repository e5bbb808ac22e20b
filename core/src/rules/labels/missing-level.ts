import type { Fix } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { asMap, resolve } from '../../base/text/tree/walk';
import { isTemplate } from '../../base/text/yaml/templates';
import { addLabels } from '../../edits/label-edits';
import type { Instance, Label } from '../../input/cluster/cluster';
import { findPath } from '../../input/formats/keys';
import { type LocatedStore, type LocationLabel, labelOf } from '../locations';
import { listed, related, safeFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { onKubernetes } from '../settings';
import { isLabelKey } from './key-pattern';
import { likelyLabelFixes, unknownPlaceOf } from './likely-labels';
import { misspeltKey } from './misspelt';

export const missingLevel: Rule = {
  code: 'labels/missing-level',
  severity: 'error',
  onFragments: true,
  title: tr('A store lacks one of the location labels'),
  varyingArgs: ['store'],
  check: function* (cluster, context) {
    // Pods get their labels from their Nodes.
    if (onKubernetes(cluster)) return;
    const { levels, complete } = context.locations;
    // `complete` is true if every TiKV store has a value for every level.
    if (!complete) yield* checkStores(context.locatedStores('tikv'), levels);
    for (const found of checkStores(context.locatedStores('tiflash'), levels)) {
      yield { ...found, severity: 'warning' };
    }
  },
};

/**
 * Reports each store that lacks a location label. Two cases are left to other rules: no store has the label, or the
 * store has misspelt its key.
 */
function* checkStores(
  located: readonly LocatedStore[],
  levels: readonly LocationLabel[],
): Generator<Violation> {
  const stores = located.map(({ instance }) => instance);
  const isLevelUsed = levels.map((_, index) => located.some(({ labels }) => labels[index] !== undefined));
  for (const { instance, labels } of located) {
    if (!labels.includes(undefined) || hasMalformedLabels(instance)) continue;
    const missingLevels = levels.filter(
      ({ name }, index) =>
        labels[index] === undefined &&
        isLevelUsed[index] === true &&
        // PD rejects an invalid level name, so stores are not asked to have it.
        (isLabelKey(name) || isTemplate(name)) &&
        misspeltKey(instance, name, levels) === undefined,
    );
    if (missingLevels.length > 0) yield violation(instance, missingLevels, stores);
  }
}

/** Returns true if the labels are not a map, which `labels/not-a-map` reports. */
function hasMalformedLabels({ config }: Instance): boolean {
  const written = resolve(findPath(asMap(config), 'server.labels')?.value);
  return written !== undefined && written.kind !== 'map';
}

const messages = {
  missingLevels: tr(
    '{store} has no {levels}: PD treats it as in the same location as every other store. Give it a value.',
  ),
  add: tr('Set {labels}, as {other} has it'),
  example: tr('{store} has {key}: {value}.'),
};

function violation(
  store: Instance,
  missingLevels: readonly LocationLabel[],
  stores: readonly Instance[],
): Violation {
  const examples = missingLevels.flatMap((level) => exampleFor(store, level, stores) ?? []);
  return {
    at: store.head,
    template: messages.missingLevels,
    args: { store: store.id, levels: listed(missingLevels.map((level) => level.name)) },
    related: [
      ...examples.map(({ owner, label }) =>
        related(label.valueAt, messages.example, { store: owner.id, key: label.key, value: label.value }),
      ),
      ...missingLevels.map((level) => related(level.at, tr('PD expects this label.'))),
    ],
    fixes: [
      ...copyFromMachineFix(store, missingLevels, stores),
      ...likelyLabelFixes(store, missingLevels, stores),
    ],
    unknownPlace: unknownPlaceOf(store, missingLevels),
  };
}

/** Returns a fix that copies the missing labels from the machine's other stores, if they all have the same values. */
function copyFromMachineFix(
  store: Instance,
  missingLevels: readonly LocationLabel[],
  stores: readonly Instance[],
): Fix[] {
  const storesOnMachine = stores.filter(
    (other) => other !== store && other.host !== undefined && other.host.value === store.host?.value,
  );
  const labels: Record<string, string> = {};
  for (const { name } of missingLevels) {
    // Offer no fix if the store has the key with an empty value, because adding the key would create a duplicate.
    if (store.labels.some(({ key }) => key.toLowerCase() === name.toLowerCase())) return [];
    const values = new Set(storesOnMachine.map((other) => labelOf(other, name)?.value));
    const [value] = values;
    if (values.size !== 1 || value === undefined) return [];
    labels[name] = value;
  }
  const edits = addLabels(store, labels);
  const labelTexts = Object.entries(labels).map(([key, value]) => `${key}: ${value}`);
  const args = { labels: labelTexts.join(', '), other: storesOnMachine[0]?.id ?? '' };
  return safeFix(messages.add, args, edits);
}

/** Finds a store that has a label for this level, preferably on the same machine. Returns the store and its label. */
function exampleFor(
  store: Instance,
  level: LocationLabel,
  stores: readonly Instance[],
): { readonly owner: Instance; readonly label: Label } | undefined {
  let firstExample: { readonly owner: Instance; readonly label: Label } | undefined;
  for (const owner of stores) {
    const label = labelOf(owner, level.name);
    if (label === undefined) continue;
    if (owner.host !== undefined && owner.host.value === store.host?.value) return { owner, label };
    firstExample ??= { owner, label };
  }
  return firstExample;
}
