import type { Edit } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { addLabels, appendLevel, setLocationLabels } from '../../edits/label-edits';
import { hostLabelOf } from '../../input/cluster/address';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { RuleContext } from '../context';
import { byMachine, labelOf, type StoreDomain } from '../locations';
import { choiceFix, related, relatedForFirstFew } from '../messages';
import type { Rule, Violation } from '../rule';
import { findSetting, isTiUP } from '../settings';
import { labellingOf } from './store-fixes';

/** Reports stores that share a machine without a label that tells PD so. PD may then put two copies of a Region there. */
export const sharedMachine: Rule = {
  code: 'labels/shared-machine',
  severity: 'error',
  onFragments: true,
  title: tr('Several stores on one machine, and PD cannot know it'),
  facts: ['locationLabels', 'storeLabels'],
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    const hasLabels = context.tikv.some((tikv) => tikv.labels.length > 0);
    const checkCluster = cluster.fragment
      ? checkFragment
      : hasLabels
        ? checkWithoutMachineLevel
        : checkWithoutLabels;
    const found = checkCluster(cluster, context);
    if (found !== undefined) yield found;
  },
};

const newLevel = 'host';

const messages = {
  addHostLabels: tr('Label every TiKV with its address as host, and set location-labels'),
  noLabels: tr(
    '{count} TiKV share a machine with another one, and no label says so: PD may put two replicas of a Region on one machine. Add `host` labels and `replication.location-labels`.',
  ),
  tooFewDomains: tr(
    '{count} TiKV share a machine with another one, and the location labels end at {level}: with {replicas} replicas and {domains} such failure domains, PD may put two replicas on one machine. Add a `host` level.',
  ),
  afterDomainLoss: tr(
    '{count} TiKV share a machine with another one, and the location labels end at {level}: once a {level} is lost, PD may rebuild two replicas of a Region on one machine. Add a `host` level.',
  ),
  other: tr('{store} on the same machine.'),
  shared: tr('{store} shares a machine too.'),
};

/**
 * Checks a scale-out file that was given without its base topology. Reports a shared machine if any store on it has no
 * labels.
 */
function checkFragment(cluster: Cluster, context: RuleContext): Violation | undefined {
  if (cluster.replication.locationLabels.value.length > 0) return undefined;
  const groups = storesOfSharedMachines(context.tikv).filter((group) =>
    group.some(({ labels }) => labels.length === 0),
  );
  const found = violation(groups, messages.noLabels, {});
  return found && { ...found, ...labellingOf(cluster, context, [newLevel]) };
}

/**
 * Checks a cluster without store labels. If `location-labels` is set, it reports nothing, because the rule
 * `labels/unlabelled-stores` covers that case.
 */
function checkWithoutLabels(cluster: Cluster, context: RuleContext): Violation | undefined {
  if (cluster.replication.locationLabels.value.length > 0) return undefined;
  const found = violation(storesOfSharedMachines(context.tikv), messages.noLabels, {});
  const edits = [...hostLabelEdits(context.tikv), ...setLocationLabels(cluster, [newLevel])];
  return found === undefined ? undefined : { ...found, fixes: choiceFix(messages.addHostLabels, {}, edits) };
}

/**
 * Checks a cluster whose location labels stop above the machines, for example at `rack`. PD then cannot tell the
 * machines of a rack apart.
 */
function checkWithoutMachineLevel(cluster: Cluster, context: RuleContext): Violation | undefined {
  const { levels, complete, domains } = context.locations;
  const finest = levels.at(-1);
  if (finest === undefined || !complete) return undefined;
  // If there is a machine level such as `host`, the rule `labels/host-reused` checks its values.
  if (levels.some(({ name }) => isMachineLevel(name))) return undefined;
  const finestDomains = domains(levels.length - 1);
  const replicas = cluster.replication.maxReplicas.value;
  const hasEnoughDomains = finestDomains.length >= replicas;
  // With enough domains, PD puts two copies in one domain only after another domain is lost. An isolation level
  // forbids even that, so there is nothing to report.
  if (hasEnoughDomains && cluster.replication.isolationLevel.value !== '') return undefined;
  const sharedMachines = finestDomains
    .filter(mixesSharedAndOtherMachines)
    .flatMap(({ stores }) => storesOfSharedMachines(stores.map(({ instance }) => instance)));
  const args = { level: finest.name, replicas, domains: finestDomains.length };
  const found = violation(
    sharedMachines,
    hasEnoughDomains ? messages.afterDomainLoss : messages.tooFewDomains,
    args,
  );
  if (found === undefined) return undefined;
  const levelSettings = findSetting(cluster, context, 'pd', 'replication.location-labels');
  const levelEdits = levelSettings.length === 1 ? appendLevel(levelSettings[0]?.value, newLevel) : [];
  const edits = [...hostLabelEdits(context.tikv), ...levelEdits];
  const fixes = levelEdits.length === 0 ? [] : choiceFix(messages.addHostLabels, {}, edits);
  return hasEnoughDomains ? { ...found, fixes, severity: 'warning' } : { ...found, fixes };
}

/** Returns edits that add a `host` label to each store that lacks one. */
function hostLabelEdits(stores: readonly Instance[]): Edit[] {
  return stores.flatMap((store) => {
    if (labelOf(store, newLevel) !== undefined) return [];
    const value = hostLabelOf(store.host?.value ?? '');
    return value === '' ? [] : addLabels(store, { [newLevel]: value });
  });
}

/** Returns true if the domain has several machines, and one of them has several stores. */
function mixesSharedAndOtherMachines({ stores }: StoreDomain): boolean {
  if (stores.length < 3) return false;
  const machines = new Set(stores.map(({ instance }) => instance.host?.value));
  return machines.size > 1 && machines.size < stores.length;
}

/** Returns the stores of each machine that has more than one. */
function storesOfSharedMachines(stores: readonly Instance[]): readonly (readonly Instance[])[] {
  return byMachine(stores).filter((group) => group.length > 1);
}

/**
 * Returns one violation for all stores in `groups`, placed at the second store. Undefined if there are fewer than
 * two.
 */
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
      ...relatedForFirstFew(rest, ({ head, id }) => related(head, messages.shared, { store: id })),
    ],
  };
}
