import type { Fix } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { asMap, resolve } from '../../base/text/tree/walk';
import { isTemplate } from '../../base/text/yaml/templates';
import type { Instance, Label } from '../../input/cluster/cluster';
import { findPath } from '../../input/formats/keys';
import { addLabels } from '../label-edits';
import { type Level, type Located, labelOf } from '../locations';
import { listed, related, safeFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { onKubernetes } from '../settings';
import { isLabelKey } from './key-pattern';
import { likelyLabelFixes } from './likely-labels';
import { misspeltKey } from './misspelt';

export const missingLevel: Rule = {
  code: 'labels/missing-level',
  severity: 'error',
  onFragments: true,
  title: tr('A store lacks one of the location labels'),
  perPlace: ['store'],
  check: function* (cluster, context) {
    // Pods get their labels from their Nodes.
    if (onKubernetes(cluster)) return;
    const { levels, complete } = context.locations;
    if (!complete) yield* checkStores(context.located('tikv'), levels);
    for (const found of checkStores(context.located('tiflash'), levels)) {
      yield { ...found, severity: 'warning' };
    }
  },
};

function* checkStores(located: readonly Located[], levels: readonly Level[]): Generator<Violation> {
  const stores = located.map(({ instance }) => instance);
  const isUsed = levels.map((_, index) => located.some(({ labels }) => labels[index] !== undefined));
  for (const { instance, labels } of located) {
    if (!labels.includes(undefined) || hasNoMap(instance)) continue;
    const missing = levels.filter(
      ({ name }, index) =>
        labels[index] === undefined &&
        isUsed[index] === true &&
        // PD rejects an invalid level name, so stores are not asked to have it.
        (isLabelKey(name) || isTemplate(name)) &&
        misspeltKey(instance, name, levels) === undefined,
    );
    if (missing.length > 0) yield violation(instance, missing, stores);
  }
}

/** Returns true if the labels are not a map, which `labels/not-a-map` reports. */
function hasNoMap({ config }: Instance): boolean {
  const written = resolve(findPath(asMap(config), 'server.labels')?.value);
  return written !== undefined && written.kind !== 'map';
}

const messages = {
  some: tr(
    '{store} has no {levels}: PD treats it as in the same place as every other store. Give it a value.',
  ),
  add: tr('Set {labels}, as {other} has it'),
  place: tr('{store} has {key}: {value}.'),
};

function violation(store: Instance, missing: readonly Level[], stores: readonly Instance[]): Violation {
  const examples = missing.flatMap((level) => sibling(store, level, stores) ?? []);
  return {
    at: store.head,
    template: messages.some,
    args: { store: store.id, levels: listed(missing.map((level) => level.name)) },
    related: [
      ...examples.map(({ at, label }) =>
        related(label.valueAt, messages.place, { store: at.id, key: label.key, value: label.value }),
      ),
      ...missing.map((level) => related(level.at, tr('The level.'))),
    ],
    fixes: [...inferred(store, missing, stores), ...likelyLabelFixes(store, missing, stores)],
  };
}

/** Returns a fix that copies the missing labels from the machine's other stores, if they all have the same values. */
function inferred(store: Instance, missing: readonly Level[], stores: readonly Instance[]): Fix[] {
  const beside = stores.filter(
    (other) => other !== store && other.host !== undefined && other.host.value === store.host?.value,
  );
  const labels: Record<string, string> = {};
  for (const { name } of missing) {
    // The key exists with an empty value, so adding it would create a duplicate.
    if (store.labels.some(({ key }) => key.toLowerCase() === name.toLowerCase())) return [];
    const values = new Set(beside.map((other) => labelOf(other, name)?.value));
    const [value] = values;
    if (values.size !== 1 || value === undefined) return [];
    labels[name] = value;
  }
  const edits = addLabels(store, labels);
  const written = Object.entries(labels).map(([key, value]) => `${key}: ${value}`);
  const args = { labels: written.join(', '), other: beside[0]?.id ?? '' };
  return safeFix(messages.add, args, edits);
}

/** Returns a store that has a label for the level, preferably on the same machine. */
function sibling(
  store: Instance,
  level: Level,
  stores: readonly Instance[],
): { readonly at: Instance; readonly label: Label } | undefined {
  let found: { readonly at: Instance; readonly label: Label } | undefined;
  for (const at of stores) {
    const label = labelOf(at, level.name);
    if (label === undefined) continue;
    if (at.host !== undefined && at.host.value === store.host?.value) return { at, label };
    found ??= { at, label };
  }
  return found;
}
