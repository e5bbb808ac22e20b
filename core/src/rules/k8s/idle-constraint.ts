/** Reports spread constraints and required anti-affinities that do not select the Pods that they are meant for. */

import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import { setPath } from '../../base/text/edit/edit';
import { meets, selects } from '../../engines/scheduler/selectors';
import type { Cluster } from '../../input/cluster/cluster';
import type { PodSet, Term } from '../../input/cluster/pod-set';
import { componentKey, instanceKey } from '../../input/formats/operator/pod-labels';
import { choiceFix, listed } from '../messages';
import type { Fix, Rule } from '../rule';
import { podSetsOf } from './pod-sets';

const messages = {
  label: tr(
    'This constraint does not keep the Pods of {names} apart: it selects by {key}: {wanted}, but they have {actual}.',
  ),
  none: tr('This constraint does not keep the Pods of {names} apart, because it selects none of them.'),
  fix: tr('Select the Pods of {names}'),
};

export const idleConstraint: Rule = {
  code: 'k8s/idle-constraint',
  severity: 'warning',
  title: tr('A constraint that does not select its Pods'),
  onFragments: true,
  check: function* (cluster) {
    const idle = podSetsOf(cluster).flatMap((set) =>
      set.instances.length < 2 ? [] : idleTerms(cluster, set).map((term) => ({ set, term })),
    );
    // A constraint of the whole cluster applies to each component.
    for (const uses of groupBy(idle, ({ term }) => term.map).values()) {
      const [{ set, term }] = uses;
      const { labels } = set.constraints;
      const unmet = term.selector?.find(
        (one) => one.operator === 'In' && labels.has(one.key) && !meets(one, labels.get(one.key)),
      );
      const names = listed(uses.map((use) => use.set.name));
      yield {
        at: term.at,
        template: unmet ? messages.label : messages.none,
        args: {
          names,
          ...(unmet && {
            key: unmet.key,
            wanted: unmet.values.join(', '),
            actual: labels.get(unmet.key) ?? '',
          }),
        },
        fixes: selectorFix(cluster, [set, ...uses.slice(1).map((use) => use.set)], term),
      };
    }
  },
};

/**
 * An anti-affinity may be meant for other Pods, so it counts only if it names the component. `k8s/no-spread` reports it if
 * nothing else spreads PD or TiKV.
 */
function idleTerms(cluster: Cluster, { role, constraints, scheduling }: PodSet): Term[] {
  const isUnspread = (role === 'pd' || role === 'tikv') && constraints.spread.length === 0;
  const isMeantForThem = (term: Term) =>
    term.selector?.some(
      ({ operator, values }) =>
        operator === 'In' && values.includes(constraints.labels.get(componentKey) ?? ''),
    ) && !podSetsOf(cluster).some((set) => selects(term, set.constraints));
  const antiAffinity =
    isUnspread || scheduling.mustBeApart ? [] : constraints.antiAffinity.filter(isMeantForThem);
  return [...constraints.spread, ...antiAffinity].filter((term) => !selects(term, constraints));
}

/** Returns the fix that makes a term select the Pods of these sets. */
export function selectorFix(cluster: Cluster, sets: readonly [PodSet, ...PodSet[]], term: Term): Fix[] {
  const { labels, spread, namespace } = sets[0].constraints;
  const { map, selector, namespaces } = term;
  const unmet = selector?.filter((one) => !meets(one, labels.get(one.key)));
  const fix = (edits: Fix['edits']) =>
    choiceFix(messages.fix, { names: listed(sets.map(({ name }) => name)) }, edits);
  const own = (...keys: string[]) => Object.fromEntries(keys.map((key) => [key, labels.get(key) ?? '']));
  // TiDB Operator adds the label of each component by itself.
  if (cluster.kind === 'tidbcluster' && spread.some((one) => one === term))
    return fix(setPath(map, ['matchLabels'], own(instanceKey)));
  // One selector cannot stand for each of several components.
  const isShared = podSetsOf(cluster).some(
    (set) =>
      set !== sets[0] &&
      [...set.constraints.antiAffinity, ...set.constraints.preferredAntiAffinity].some(
        (one) => one.map === map,
      ),
  );
  if (isShared) return [];
  return fix([
    ...(unmet?.length === 0
      ? []
      : setPath(map, ['labelSelector'], { matchLabels: own(instanceKey, componentKey) })),
    ...(namespaces?.includes(namespace) === false
      ? setPath(map, ['namespaces'], [...namespaces, namespace])
      : []),
  ]);
}
