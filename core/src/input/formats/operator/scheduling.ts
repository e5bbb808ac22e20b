/** Sums up which constraints of a set act on its own Pods. `pod-outcomes.ts` says where the Pods can then run. */

import { sum } from '../../../base/collections/sum';
import type { MapNode } from '../../../base/text/tree/node';
import { find, mapAt } from '../../../base/text/tree/walk';
import { selects } from '../../../engines/scheduler/selectors';
import type {
  AffinityTerm,
  Constraints,
  PodScheduling,
  PodSet,
  TopologyKey,
  WrittenRequirement,
} from '../../cluster/pod-set';
import { integerAt } from './decode';
import { equalities, policyTopologies } from './pod/allowed-nodes';
import { type PodIdentity, readConstraints } from './pod/constraints';

/** TiDB Operator's own scheduler. It adds its filter for high availability to those of kube-scheduler. */
export const tidbScheduler = 'tidb-scheduler';

/** Returns a set of Pods with its constraints. The zones are added later, because they depend on all sets. */
export function withScheduling(
  set: Omit<PodSet, 'container' | 'constraints' | 'scheduling'>,
  identity: PodIdentity,
): PodSet {
  const constraints = readConstraints(set, identity);
  return {
    ...set,
    container: identity.pod.container,
    constraints,
    scheduling: schedulingOf(constraints, topologiesOf(set.spec)),
  };
}

function schedulingOf(pod: Constraints, topologies: readonly Topology[]): PodScheduling {
  const isOwn = (term: AffinityTerm) => selects(term, pod);
  const [required, preferred] = [pod.antiAffinity.filter(isOwn), pod.preferredAntiAffinity.filter(isOwn)];
  const isEnforced = required.length > 0 || pod.scheduler?.text === tidbScheduler;
  const apart = isEnforced || preferred.length > 0;
  const [idle] = apart ? [] : [...pod.antiAffinity, ...pod.preferredAntiAffinity];
  const onePerZone = required.find(isZoneSpread);
  const byPolicy = topologies.length < 2 ? [] : (topologies[0]?.labels ?? []);
  return {
    spread: [
      ...byPolicy.map(({ key, at }) => ({ topologyKey: key, at, maxSkew: 1 })),
      ...pod.spread.filter(isOwn),
    ],
    apart,
    mustBeApart: required.length > 0,
    avoided: [...required, ...preferred],
    ...(onePerZone && { onePerZone }),
    ...(!isEnforced && preferred[0] && { preferredAntiAffinity: preferred[0].at }),
    ...(idle && { ineffectiveAntiAffinity: find(idle.map, 'labelSelector')?.key ?? idle.map }),
  };
}

/** The Node labels that TiDB Operator v2 gives a Pod as its node selector, and the share of the Pods that get them. */
export interface Topology {
  readonly labels: readonly WrittenRequirement[];
  readonly weight: number;
}

/** Returns the topologies of a group's `EvenlySpread` policy. */
export function topologiesOf(spec: MapNode): Topology[] {
  return policyTopologies(spec).map((map) => ({
    labels: equalities(mapAt(map, 'topology')),
    weight: Math.max(1, integerAt(map, 'weight') ?? 1),
  }));
}

/** Returns whether a key is `zone`, with or without a prefix such as `topology.kubernetes.io/`. */
export function isZoneKey(key: string): boolean {
  return /(?:^|\/)zone$/.test(key);
}

export function isZoneSpread({ topologyKey }: Pick<TopologyKey, 'topologyKey'>): boolean {
  return isZoneKey(topologyKey);
}

/**
 * Deals out `count` Pods, and returns the index of each one's weight. `present` are the Pods that each has already. A Pod
 * goes where the count is furthest below its share, and to empty ones first (v2.0.1, pkg/utils/topology/scheduler.go).
 */
export function dealByWeight(
  count: number,
  weights: readonly number[],
  present: readonly number[],
): number[] {
  const [counts, totalWeight] = [[...present], sum(weights)];
  return Array.from({ length: count }, () => {
    const total = sum(counts);
    const deficits = weights.map((weight, at) =>
      counts[at] ? weight * total - counts[at] * totalWeight : Number.MAX_SAFE_INTEGER,
    );
    const best = deficits.indexOf(Math.max(...deficits));
    counts[best] = (counts[best] ?? 0) + 1;
    return best;
  });
}
