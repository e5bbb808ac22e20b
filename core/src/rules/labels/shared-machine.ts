import type { Edit } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { RuleContext } from '../context';
import { addLabels, appendLevel, setLocationLabels } from '../label-edits';
import { byMachine, type Domain, labelOf } from '../locations';
import { choiceFix, related, relatedAll } from '../messages';
import type { Rule, Violation } from '../rule';
import { findSetting, isTiUP } from '../settings';

export const sharedMachine: Rule = {
  code: 'labels/shared-machine',
  severity: 'error',
  onFragments: true,
  title: tr('Several stores on one machine, and PD cannot know it'),
  facts: ['locationLabels', 'storeLabels'],
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    const labelled = context.tikv.some((tikv) => tikv.labels.length > 0);
    const judge = cluster.fragment ? inFragment : labelled ? withoutMachineLevel : withoutLabels;
    const found = judge(cluster, context);
    if (found !== undefined) yield found;
  },
};

const newLevel = 'host';

const messages = {
  label: tr('Label every TiKV with its address as host, and tell PD'),
  none: tr(
    '{count} TiKV share a machine with another one, and no label says so: PD may put two copies of a Region on one machine. Add `host` labels and `replication.location-labels`.',
  ),
  coarse: tr(
    '{count} TiKV share a machine with another one, and the location labels end at {level}: with {replicas} copies and {domains} of these PD may put two copies on one machine. Add a `host` level.',
  ),
  later: tr(
    '{count} TiKV share a machine with another one, and the location labels end at {level}: once a {level} is lost, PD may rebuild two copies of a Region on one machine. Add a `host` level.',
  ),
  other: tr('{store} on the same machine.'),
  shared: tr('{store} shares a machine too.'),
};

/** Stores to be added: whatever the cluster is like, they share a machine and one of them says nothing. */
function inFragment(cluster: Cluster, context: RuleContext): Violation | undefined {
  if (cluster.replication.locationLabels.value.length > 0) return undefined;
  const groups = sharing(context.tikv).filter((group) => group.some(({ labels }) => labels.length === 0));
  return violation(groups, messages.none, {});
}

/** With `location-labels` the finding on stores without labels says it already. */
function withoutLabels(cluster: Cluster, context: RuleContext): Violation | undefined {
  if (cluster.replication.locationLabels.value.length > 0) return undefined;
  const found = violation(sharing(context.tikv), messages.none, {});
  const edits = [...hostLabels(context.tikv), ...setLocationLabels(cluster, [newLevel])];
  return found === undefined ? undefined : { ...found, fixes: choiceFix(messages.label, {}, edits) };
}

/** Labels that end above the machine: within the finest domain PD cannot tell machines apart. */
function withoutMachineLevel(cluster: Cluster, context: RuleContext): Violation | undefined {
  const { levels, complete, domains } = context.locations;
  const finest = levels.at(-1);
  if (finest === undefined || !complete) return undefined;
  // Machines with one value at such a level are the other rule’s, `labels/host-reused`.
  if (levels.some(({ name }) => isMachineLevel(name))) return undefined;
  const groups = domains(levels.length - 1);
  const replicas = cluster.replication.maxReplicas.value;
  const enough = groups.length >= replicas;
  if (enough && cluster.replication.isolationLevel.value !== '') return undefined;
  const shared = groups
    .filter(isMixed)
    .flatMap(({ stores }) => sharing(stores.map(({ instance }) => instance)));
  const args = { level: finest.name, replicas, domains: groups.length };
  const found = violation(shared, enough ? messages.later : messages.coarse, args);
  if (found === undefined) return undefined;
  const list = findSetting(cluster, context, 'pd', 'replication.location-labels');
  const levelEdits = list.length === 1 ? appendLevel(list[0]?.value, newLevel) : [];
  const edits = [...hostLabels(context.tikv), ...levelEdits];
  const fixes = levelEdits.length === 0 ? [] : choiceFix(messages.label, {}, edits);
  return enough ? { ...found, fixes, severity: 'warning' } : { ...found, fixes };
}

/** The address as the value: unique, known to everybody, and within TiKV’s pattern once colons are gone. A label that is there stays. */
function hostLabels(stores: readonly Instance[]): Edit[] {
  return stores.flatMap((store) => {
    if (labelOf(store, newLevel) !== undefined) return [];
    const value = (store.host?.value ?? '').replace(/[^-\w./]/g, '-');
    return value === '' ? [] : addLabels(store, { [newLevel]: value });
  });
}

/** A machine of the domain holds several of its stores, and there are other machines beside it. */
function isMixed({ stores }: Domain): boolean {
  if (stores.length < 3) return false;
  const machines = new Set(stores.map(({ instance }) => instance.host?.value));
  return machines.size > 1 && machines.size < stores.length;
}

/** The stores of each machine that holds several. */
function sharing(stores: readonly Instance[]): readonly (readonly Instance[])[] {
  return byMachine(stores).filter((group) => group.length > 1);
}

function violation(
  groups: readonly (readonly Instance[])[],
  template: Violation['template'],
  args: Readonly<Record<string, string | number>>,
): Violation | undefined {
  const [first, second, ...rest] = groups.flat();
  if (first === undefined || second === undefined) return undefined;
  return {
    at: second.head,
    template,
    args: { ...args, count: rest.length + 2 },
    related: [
      related(first.head, messages.other, { store: first.id }),
      ...relatedAll(rest, ({ head, id }) => related(head, messages.shared, { store: id })),
    ],
  };
}
