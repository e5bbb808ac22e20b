import { append } from '../../base/collections/maps';
import { rememberedEach } from '../../base/collections/remembered';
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
      const found = violation(labels, locations.levels);
      if (found !== undefined) {
        yield cluster.kind === 'tiup-meta' && !found.misspelt
          ? { ...found.violation, severity: 'information' }
          : found.violation;
      }
    }
  },
};

interface Owned {
  readonly store: Instance;
  readonly label: Label;
}

/** TiUP compares keys with case, PD without: what differs in case only is refused, too. */
function unknownByKey(stores: readonly Instance[], locations: Locations): readonly Owned[][] {
  const names = new Set(locations.levels.map((level) => level.name));
  const byKey = new Map<string, Owned[]>();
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

function violation(
  owned: readonly Owned[],
  levels: readonly Level[],
): { readonly violation: Violation; readonly misspelt: boolean } | undefined {
  const [first, ...others] = owned;
  if (first === undefined) return undefined;
  const { key } = first.label;
  const meant = levels.find(({ name }) =>
    owned.every(({ store }) => misspeltKey(store, name, levels)?.key === key),
  );
  const at = levels[0]?.at;
  const violation: Violation = {
    at: keyPlace(first.label),
    template: meant === undefined ? messages.unknown : messages.misspelt,
    args: {
      key,
      levels: listed(levels.map(({ name }) => name)),
      store: first.store.id,
      meant: meant?.name ?? '',
    },
    related: [
      ...(at === undefined ? [] : [related(at, messages.levels)]),
      ...relatedAll(
        others,
        ({ label }) => keyPlace(label),
        messages.more,
        ({ store }) => ({ store: store.id }),
      ),
    ],
    fixes: meant === undefined ? synonymFixes(owned, levels) : [renameKeys(owned, meant.name, safeFix)],
  };
  return { violation, misspelt: meant !== undefined };
}

/** `az` for `zone`: a level of the same rank that these stores lack. Offered only, since the values may mean something else. */
function synonymFixes(owned: readonly Owned[], levels: readonly Level[]): Fix[] {
  // With a second unknown key, nothing says which key stands for which level.
  const isOnly = ({ store, label }: Owned) =>
    store.labels.every(({ key }) => key === label.key || levels.some(({ name }) => name === key));
  if (!owned.every(isOnly)) return [];
  const fits = ({ store, label }: Owned, name: string) =>
    rankOf(name) !== undefined && rankOf(name) === rankOf(label.key) && labelOf(store, name) === undefined;
  return levels
    .filter(({ name }) => owned.every((each) => fits(each, name)))
    .map(({ name }) => renameKeys(owned, name, choiceFix));
}

function renameKeys(owned: readonly Owned[], meant: string, make: typeof safeFix): Fix {
  const key = owned[0]?.label.key ?? '';
  return make(
    messages.rename,
    { key, meant },
    owned.map(({ label }) => renameKey(label, meant)),
  );
}
