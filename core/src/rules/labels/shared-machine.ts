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

/** Checks a scale-out file without its base: reports stores that share a machine if one of them has no labels. */
function inFragment(cluster: Cluster, context: RuleContext): Violation | undefined {
  if (cluster.replication.locationLabels.value.length > 0) return undefined;
  const groups = sharing(context.tikv).filter((group) => group.some(({ labels }) => labels.length === 0));
  return violation(groups, messages.none, {});
}

/** Checks a cluster without store labels. If `location-labels` is set, `labels/unlabelled-stores` reports it instead. */
function withoutLabels(cluster: Cluster, context: RuleContext): Violation | undefined {
  if (cluster.replication.locationLabels.value.length > 0) return undefined;
  const found = violation(sharing(context.tikv), messages.none, {});
  const edits = [...hostLabels(context.tikv), ...setLocationLabels(cluster, [newLevel])];
  return found === undefined ? undefined : { ...found, fixes: choiceFix(messages.label, {}, edits) };
}

/** Checks a cluster without a machine level, in which PD cannot tell machines apart within the finest domain. */
function withoutMachineLevel(cluster: Cluster, context: RuleContext): Violation | undefined {
  const { levels, complete, domains } = context.locations;
  const finest = levels.at(-1);
  if (finest === undefined || !complete) return undefined;
  // With a machine level, `labels/host-reused` reports machines that share a value.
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

/**
 * Returns edits that add a `host` label to each store that lacks one. The value is the address, which is unique and
 * familiar. Characters that TiKV rejects, such as colons, are replaced.
 */
function hostLabels(stores: readonly Instance[]): Edit[] {
  return stores.flatMap((store) => {
    if (labelOf(store, newLevel) !== undefined) return [];
    const value = (store.host?.value ?? '').replace(/[^-\w./]/g, '-');
    return value === '' ? [] : addLabels(store, { [newLevel]: value });
  });
}

/** Returns true if the domain has several machines, and one of them has several stores. */
function isMixed({ stores }: Domain): boolean {
  if (stores.length < 3) return false;
  const machines = new Set(stores.map(({ instance }) => instance.host?.value));
  return machines.size > 1 && machines.size < stores.length;
}

/** Returns the stores of each machine that has more than one. */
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
