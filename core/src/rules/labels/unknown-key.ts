import { append } from '../../base/collections/maps';
import { rememberedEach } from '../../base/collections/remembered';
import type { Group } from '../../base/collections/remembered-groups';
import type { Fix } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import type { Instance, Label } from '../../input/cluster/cluster';
import { rankOf } from '../../input/cluster/level-names';
import { keyPlace, renameKey } from '../label-edits';
import { type Level, type Locations, labelOf } from '../locations';
import { choiceFix, listed, related, relatedAll, safeFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { isLabelKey } from './key-pattern';
import { misspeltKey, replacementLevel } from './misspelt';

export const unknownKey: Rule = {
  code: 'labels/unknown-key',
  severity: 'error',
  title: tr('A TiKV label that location-labels does not list'),
  check: function* (cluster, context) {
    if (cluster.kind !== 'tiup' && cluster.kind !== 'tiup-meta') return;
    const { locations, tikv } = context;
    if (locations.levels.length === 0) return;
    for (const labels of unknownByKey(tikv, locations)) {
      yield violation(labels, locations.levels, cluster.kind === 'tiup-meta');
    }
  },
};

interface Owned {
  readonly store: Instance;
  readonly label: Label;
}

/** Groups the labels that are not levels by key. Unlike PD, TiUP is case-sensitive, so a different case counts too. */
function unknownByKey(stores: readonly Instance[], locations: Locations): readonly Group<Owned>[] {
  const names = new Set(locations.levels.map((level) => level.name));
  const byKey = new Map<string, [Owned, ...Owned[]]>();
  const hasOther = ({ labels }: Instance) => labels.some(({ key }) => !names.has(key));
  if (!eachStore(stores, JSON.stringify([...names]), hasOther).includes(true)) return [];
  for (const store of stores) {
    for (const label of store.labels) {
      if (names.has(label.key) || label.where !== 'config' || !isLabelKey(label.key)) continue;
      if (replacementLevel(locations) === label.key) continue;
      append(byKey, label.key, { store, label });
    }
  }
  return [...byKey.values()];
}

const eachStore = rememberedEach<Instance, boolean>();

const messages = {
  unknown: tr(
    'Label {key} is not among the location-labels ({levels}): TiUP refuses it, and PD does not place copies by it.',
  ),
  misspelt: tr(
    'Label {key} is not among the location-labels ({levels}), and {store} has no {meant}. Did you mean {meant}?',
  ),
  more: tr('{store} has it too.'),
  levels: tr('The location labels.'),
  rename: tr('Rename {key} to {meant}'),
};

function violation(owned: Group<Owned>, levels: readonly Level[], isDeployed: boolean): Violation {
  const [first, ...others] = owned;
  const { key } = first.label;
  const meant = levels.find(({ name }) =>
    owned.every(({ store }) => misspeltKey(store, name, levels)?.key === key),
  );
  return {
    at: keyPlace(first.label),
    severity: isDeployed && meant === undefined ? 'information' : 'error',
    template: meant === undefined ? messages.unknown : messages.misspelt,
    args: {
      key,
      levels: listed(levels.map(({ name }) => name)),
      store: first.store.id,
      meant: meant?.name ?? '',
    },
    related: [
      related(levels[0]?.at, messages.levels),
      ...relatedAll(others, ({ label, store }) =>
        related(keyPlace(label), messages.more, { store: store.id }),
      ),
    ],
    fixes: meant === undefined ? synonymFixes(owned, levels) : renameKeys(owned, meant.name, safeFix),
  };
}

/**
 * Returns fixes that rename a key to a missing level of the same rank, such as `az` to `zone`. They are not safe
 * fixes, because the values may mean something else.
 */
function synonymFixes(owned: readonly Owned[], levels: readonly Level[]): Fix[] {
  // With a second unknown key, it is unclear which key corresponds to which level.
  const isOnly = ({ store, label }: Owned) =>
    store.labels.every(({ key }) => key === label.key || levels.some(({ name }) => name === key));
  if (!owned.every(isOnly)) return [];
  const fits = ({ store, label }: Owned, name: string) =>
    rankOf(name) !== undefined && rankOf(name) === rankOf(label.key) && labelOf(store, name) === undefined;
  return levels
    .filter(({ name }) => owned.every((each) => fits(each, name)))
    .flatMap(({ name }) => renameKeys(owned, name, choiceFix));
}

function renameKeys(owned: readonly Owned[], meant: string, make: typeof safeFix): Fix[] {
  const edits = owned.map(({ label }) => renameKey(label, meant));
  return make(messages.rename, { key: owned[0]?.label.key ?? '', meant }, edits);
}
