import { append, groupBy } from '../../base/collections/maps';
import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import type { Instance, Label } from '../../input/cluster/cluster';
import type { RuleContext } from '../context';
import { setValue } from '../label-edits';
import { labelOf } from '../locations';
import { related, relatedAll, safeFix } from '../messages';
import type { Rule, Violation } from '../rule';

export const valueCase: Rule = {
  code: 'labels/value-case',
  severity: 'warning',
  title: tr('Label values that differ in case only'),
  check: function* (_, context) {
    for (const group of sameButForCase(context)) yield* checkGroup(group);
  },
};

interface Owned {
  readonly store: Instance;
  readonly label: Label;
}

/** Groups the labels whose key, parent domain and value are equal if case is ignored. */
function sameButForCase(context: RuleContext): readonly (readonly Owned[])[] {
  const owners = [...context.tikv, ...context.ofRole('tiflash'), ...context.ofRole('tidb')];
  // Two spellings require a capital letter in one of them. Most clusters have none, so return early.
  const mixed = new Set<string>();
  for (const values of capitals(owners, '', withCapitals)) for (const value of values) mixed.add(value);
  if (mixed.size === 0) return [];
  const all = owners.flatMap((store) => store.labels.map((label): Owned => ({ store, label })));
  const levels = context.locations.levels.map(({ name }) => name.toLowerCase());
  const groups = new Map<string, Owned[]>();
  for (const owned of all) {
    const { store, label } = owned;
    if (!mixed.has(label.value.toLowerCase())) continue;
    const level = levels.indexOf(label.key.toLowerCase());
    const parents = levels.slice(0, Math.max(0, level)).map((name) => labelOf(store, name)?.value ?? '');
    const key = [label.key, ...parents, label.value].join('\n').toLowerCase();
    append(groups, key, owned);
  }
  return [...groups.values()];
}

/** Returns an instance's label values that contain a capital letter, in lower case. */
function withCapitals({ labels }: Instance): readonly string[] {
  const lower = labels.flatMap(({ value }) => (value === value.toLowerCase() ? [] : [value.toLowerCase()]));
  return lower.length === 0 ? none : lower;
}

const capitals = rememberedEach<Instance, readonly string[]>();

/** An empty list that is shared to avoid an allocation for each instance. */
const none: readonly string[] = [];

const messages = {
  mixed: tr(
    '{key} is {value} on {count} of its instances and {usual} on the others: one place where PD scores copies, two for isolation-level and placement rules. Write it one way.',
  ),
  usual: tr('{usual} on {store}.'),
  more: tr('{value} on {store}, too.'),
  rename: tr('Write {usual} for {value} ({count})'),
};

function* checkGroup(group: readonly Owned[]): Generator<Violation> {
  const spellings = groupBy(group, ({ label }) => label.value);
  if (spellings.size < 2) return;
  const most = Math.max(...[...spellings.values()].map((owned) => owned.length));
  const usual = [...spellings.values()].find((owned) => owned.length === most)?.[0];
  for (const [value, owned] of spellings) {
    const [first, ...others] = owned;
    if (usual === undefined || first === undefined || value === usual.label.value) continue;
    const args = { key: first.label.key, value, usual: usual.label.value, count: owned.length };
    const edits = owned.map(({ label }) => setValue(label, usual.label.value));
    yield {
      at: first.label.valueAt,
      template: messages.mixed,
      args,
      related: [
        related(usual.label.valueAt, messages.usual, { usual: usual.label.value, store: usual.store.id }),
        ...relatedAll(others, ({ label, store }) =>
          related(label.valueAt, messages.more, { value, store: store.id }),
        ),
      ],
      fixes: safeFix(messages.rename, args, edits),
    };
  }
}
