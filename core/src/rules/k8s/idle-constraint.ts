/** Reports spread constraints and required anti-affinities that do not select the Pods that they are meant for. */

import { groupBy } from '../../base/collections/maps';
import { type MessageArguments, tr } from '../../base/messages/message';
import { removePair, setPath } from '../../base/text/edit/edit';
import { asScalar, find, itemsAt, mapAt } from '../../base/text/tree/walk';
import { meets, selects } from '../../engines/scheduler/selectors';
import type { Cluster } from '../../input/cluster/cluster';
import type { AffinityTerm, PodSet } from '../../input/cluster/pod-set';
import { componentKey, groupKeys, instanceKey } from '../../input/formats/operator/pod-labels';
import { choiceFix, listed } from '../messages';
import type { Fix, Rule, Violation } from '../rule';
import { podSetsOf } from './pod-sets';

const messages = {
  label: tr(
    'This constraint does not keep the Pods of {names} apart: it selects by {key}: {wanted}, but they have {actual}.',
  ),
  none: tr('This constraint does not keep the Pods of {names} apart, because it selects none of them.'),
  template: tr(
    'This constraint does not keep the Pods of {names} apart: it selects by the label {key}, but TiDB Operator does not copy `template.metadata.labels` to Pods. Use `overlay.pod.metadata.labels`.',
  ),
  unique: tr(
    'This constraint does not keep the Pods of {names} apart: `matchLabelKeys` has {key}, whose value differs on every Pod.',
  ),
  namespace: tr(
    'This anti-affinity works only if the cluster is in the namespace {namespaces}, and the manifest names none. Add `metadata.namespace`, or leave out `namespaces`.',
  ),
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
      const names = listed(uses.map((use) => use.set.name));
      yield {
        at: term.at,
        ...(hiddenCauseOf(set, term, names) ?? unmetLabelOf(set, term, names)),
        fixes: selectorFix(cluster, [set, ...uses.slice(1).map((use) => use.set)], term),
      };
    }
    const terms = podSetsOf(cluster).flatMap(({ constraints }) => constraints.antiAffinity);
    for (const [map, [{ at, onlyIn }]] of groupBy(terms, (term) => term.map))
      if (onlyIn)
        yield {
          at: find(map, 'namespaces')?.key ?? at,
          severity: 'information',
          template: messages.namespace,
          args: { namespaces: listed(onlyIn) },
        };
  },
};

type Cause = Pick<Violation, 'template' | 'args'>;

/** Returns why a term does not select its Pods although its selector looks right, or undefined if it looks wrong. */
export function hiddenCauseOf(
  { spec, constraints }: PodSet,
  term: AffinityTerm,
  names: MessageArguments[string],
): Cause | undefined {
  if (term.uniqueKey) return { template: messages.unique, args: { names, key: term.uniqueKey } };
  const written = mapAt(spec, 'template', 'metadata', 'labels');
  const lacking = term.selector?.find(({ key }) => !constraints.labels.has(key) && find(written, key));
  return lacking && { template: messages.template, args: { names, key: lacking.key } };
}

function unmetLabelOf(
  { constraints: { labels } }: PodSet,
  term: AffinityTerm,
  names: MessageArguments[string],
): Cause {
  const unmet = term.selector?.find(
    (one) => one.operator === 'In' && labels.has(one.key) && !meets(one, labels.get(one.key)),
  );
  if (unmet === undefined) return { template: messages.none, args: { names } };
  const { key, values } = unmet;
  return {
    template: messages.label,
    args: { names, key, wanted: values.join(', '), actual: labels.get(key) ?? '' },
  };
}

/**
 * An anti-affinity may be meant for other Pods, so it counts only if it names the component. `k8s/no-spread` reports it if
 * nothing else spreads PD or TiKV.
 */
function idleTerms(cluster: Cluster, set: PodSet): AffinityTerm[] {
  const { role, constraints, scheduling } = set;
  const isUnspread = (role === 'pd' || role === 'tikv') && constraints.spread.length === 0;
  const isMeantForThem = (term: AffinityTerm) =>
    (hiddenCauseOf(set, term, '') ||
      term.selector?.some(
        ({ operator, values }) =>
          operator === 'In' && values.includes(constraints.labels.get(componentKey) ?? ''),
      )) &&
    !podSetsOf(cluster).some((other) => selects(term, other.constraints));
  const antiAffinity =
    isUnspread || scheduling.mustBeApart ? [] : constraints.antiAffinity.filter(isMeantForThem);
  return [...constraints.spread, ...antiAffinity].filter((term) => !selects(term, constraints));
}

/** Returns the fix that makes a term select the Pods of these sets. */
export function selectorFix(
  cluster: Cluster,
  sets: readonly [PodSet, ...PodSet[]],
  term: AffinityTerm,
): Fix[] {
  const { labels, spread, namespace } = sets[0].constraints;
  const { map, selector, namespaces } = term;
  const unmet = selector?.filter((one) => !meets(one, labels.get(one.key)));
  const fix = (edits: Fix['edits']) =>
    choiceFix(messages.fix, { names: listed(sets.map(({ name }) => name)) }, edits);
  const own = (...keys: string[]) => Object.fromEntries(keys.map((key) => [key, labels.get(key) ?? '']));
  const labelKeys = find(map, 'matchLabelKeys');
  if (term.uniqueKey && labelKeys) {
    const kept = itemsAt(map, 'matchLabelKeys')
      .flatMap((item) => asScalar(item)?.text ?? [])
      .filter((key) => key !== term.uniqueKey);
    return fix(kept.length > 0 ? setPath(map, ['matchLabelKeys'], kept) : removePair(map, labelKeys));
  }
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
      : setPath(map, ['labelSelector'], {
          matchLabels: labels.has(instanceKey)
            ? own(instanceKey, componentKey)
            : own(groupKeys.cluster, groupKeys.component),
        })),
    ...(namespaces?.includes(namespace) === false
      ? setPath(map, ['namespaces'], [...namespaces, namespace])
      : []),
  ]);
}
