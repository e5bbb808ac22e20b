/**
 * Decides on which Nodes one more Pod may run. Source: kubernetes/kubernetes, pkg/scheduler/framework/plugins, the
 * filters of nodeaffinity, tainttoleration, noderesources, volumebinding, interpodaffinity and podtopologyspread.
 */

import { rememberedPair } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import {
  hostnameKey,
  type KubernetesNode,
  type KubernetesNodeGroup,
  type Pod,
  type PodTerm,
  type SchedulingRefusal,
  type SpreadTerm,
} from './model';
import { allows, isClosedTo, selects, untoleratedTaint } from './selectors';

type Filter = (group: KubernetesNodeGroup) => SchedulingRefusal | undefined;

/** Returns a function that says why one of `groups` refuses the Pod, or undefined if the Pod may run there. */
export function nodeFilter(pod: Pod, groups: readonly KubernetesNodeGroup[]): Filter {
  const byHostFirst = pod.spread.toSorted((a, b) => Number(isByHost(b)) - Number(isByHost(a)));
  const filters = [
    ({ node, pods }: KubernetesNodeGroup) =>
      refusalOfEmpty(pod, node) || lackOfResources([pod, ...pods], node),
    ...antiAffinityFilters(pod, groups),
    ...affinityFilters(pod, groups),
    ...byHostFirst.map((term) => spreadFilter(pod, term, groups)),
  ];
  return (group) => {
    for (const filter of filters) {
      const refusal = filter(group);
      if (refusal) return refusal;
    }
    return undefined;
  };
}

export function isByHost({ topologyKey }: PodTerm): boolean {
  return topologyKey === hostnameKey;
}

/** Returns why a Node refuses the Pod wherever the other Pods are, or false. */
export const refusalOfEmpty = rememberedPair((pod: Pod, node: KubernetesNode): SchedulingRefusal | false => {
  if (!allows(pod.allowedNodes, node)) return { filter: 'node-selector' };
  if (pod.volume && !allows([pod.volume], node)) return { filter: 'volume' };
  if (isClosedTo(pod, node)) return { filter: 'closed' };
  const taint = untoleratedTaint(pod, node);
  if (taint) return { filter: 'taint', taint };
  const term = pod.spread.find(({ topologyKey }) => !node.labels.has(topologyKey));
  return term ? { filter: 'no-label', term } : (lackOfResources([pod], node) ?? false);
});

/** The first of `pods` is the new one. A resource that it does not request cannot refuse it. */
function lackOfResources(pods: readonly Pod[], node: KubernetesNode): SchedulingRefusal | undefined {
  const lacks = (name: 'cpuCores' | 'memoryBytes') =>
    Boolean(pods[0]?.[name]) && sum(pods.map((one) => one[name])) > (node[name] ?? Infinity) + 1e-6;
  return lacks('cpuCores') ? { filter: 'cpu' } : lacks('memoryBytes') ? { filter: 'memory' } : undefined;
}

/** Each Node of a group is a domain of its own by its host name, so the group then stands for the domain. */
function domainOf(term: PodTerm, group: KubernetesNodeGroup): KubernetesNodeGroup | string | undefined {
  const value = group.node.labels.get(term.topologyKey);
  return value !== undefined && isByHost(term) ? group : value;
}

function domainsWith(term: PodTerm, groups: readonly KubernetesNodeGroup[], matches: (pod: Pod) => boolean) {
  return new Set<ReturnType<typeof domainOf>>(
    groups.flatMap((group) => (group.pods.some(matches) ? (domainOf(term, group) ?? []) : [])),
  );
}

/** An anti-affinity works in both directions: it also keeps later Pods away from the Pod that has it. */
function antiAffinityFilters(pod: Pod, groups: readonly KubernetesNodeGroup[]): Filter[] {
  const avoiding = (term: PodTerm, matches: (other: Pod) => boolean): Filter => {
    const taken = domainsWith(term, groups, matches);
    return (group) => (taken.has(domainOf(term, group)) ? { filter: 'anti-affinity', term } : undefined);
  };
  const others = [...new Set(groups.flatMap(({ pods }) => pods))].filter((other) => other !== pod);
  return [
    ...pod.antiAffinity.map((term) => avoiding(term, (other) => selects(term, other))),
    ...others.flatMap((owner) =>
      owner.antiAffinity
        .filter((term) => selects(term, pod))
        .map((term) => avoiding(term, (other) => other === owner)),
    ),
  ];
}

/** Only a Pod that all terms select counts. The first Pod of a set that attracts itself may run anywhere. */
function affinityFilters(pod: Pod, groups: readonly KubernetesNodeGroup[]): Filter[] {
  const matches = (other: Pod) => pod.affinity.every((term) => selects(term, other));
  const wanted = pod.affinity.map((term) => ({ term, domains: domainsWith(term, groups, matches) }));
  const isFirst = matches(pod) && wanted.every(({ domains }) => domains.size === 0);
  return wanted.map(({ term, domains }) => (group) => {
    const domain = domainOf(term, group);
    return domain !== undefined && (isFirst || domains.has(domain))
      ? undefined
      : { filter: 'affinity', term };
  });
}

/** Returns true if a Node counts as a domain of the spread. By default it does even if it is tainted or down. */
export function countsForSpread(pod: Pod, term: SpreadTerm, node: KubernetesNode): boolean {
  return (
    pod.spread.every(({ topologyKey }) => node.labels.has(topologyKey)) &&
    (term.ignoresNodeAffinity || allows(pod.allowedNodes, node)) &&
    !(term.honorsTaints && (isClosedTo(pod, node) || untoleratedTaint(pod, node)))
  );
}

function spreadFilter(pod: Pod, term: SpreadTerm, groups: readonly KubernetesNodeGroup[]): Filter {
  const counted = groups.filter(({ node }) => countsForSpread(pod, term, node));
  const counts = new Map<ReturnType<typeof domainOf>, number>();
  for (const group of counted) {
    const domain = domainOf(term, group);
    // Unlike an affinity, a spread counts no running Pod if its selector is empty.
    const pods = term.selector?.length ? group.pods.filter((other) => selects(term, other)).length : 0;
    counts.set(domain, (counts.get(domain) ?? 0) + pods * (isByHost(term) ? 1 : group.count));
  }
  const lacksDomains =
    (isByHost(term) ? sum(counted.map(({ count }) => count)) : counts.size) < (term.minDomains ?? 1);
  const least = lacksDomains ? 0 : Math.min(...counts.values());
  const [leastDomain] = [...counts].find(([, count]) => count === least) ?? [];
  const emptiest = counted.filter((group) => domainOf(term, group) === leastDomain);
  return (group) =>
    (counts.get(domainOf(term, group)) ?? 0) + Number(selects(term, pod)) - least > term.maxSkew
      ? { filter: 'spread', term, emptiest }
      : undefined;
}
