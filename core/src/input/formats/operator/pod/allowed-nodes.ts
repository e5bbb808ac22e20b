/** Reads which labels a set of Pods requires of its Nodes, and compares such requirements. */

import type { MapNode, YamlNode } from '../../../../base/text/tree/node';
import {
  asScalar,
  asSequence,
  entries,
  find,
  mapAt,
  scalarAt,
  textAt,
} from '../../../../base/text/tree/walk';
import type { AllowedNodes, Requirement } from '../../../../engines/scheduler/model';
import type { WrittenRequirement } from '../../../cluster/pod-set';
import { itemsOf } from '../validate/component';

export const requiredKey = 'requiredDuringSchedulingIgnoredDuringExecution';

/** The map that describes some Pods, and the `spec` around it. A TidbCluster may leave out the map of its discovery Pod. */
export interface PodMaps {
  readonly pods: MapNode | undefined;
  readonly spec: MapNode;
}

/** Returns the items of `topologies` in a group's `EvenlySpread` policy. */
export function policyTopologies(spec: MapNode): MapNode[] {
  const policy = itemsOf(spec, 'schedulePolicies').find(({ map }) => textAt(map, 'type') === 'EvenlySpread');
  return itemsOf(mapAt(policy?.map, 'evenlySpread'), 'topologies').map(({ map }) => map);
}

/** Returns what the node selector and the required node affinity allow. A group's `schedulePolicies` are left out. */
export function allowedNodesOf({ pods, spec }: PodMaps): readonly (readonly WrittenRequirement[])[] {
  const own = mapAt(pods, 'overlay', 'pod', 'spec') ?? pods;
  // In a TidbCluster, a component's selector overrides the cluster's key by key, and its affinity does so as a whole.
  const selector = new Map(
    [spec, own].flatMap((map) => equalities(mapAt(map, 'nodeSelector'))).map((one) => [one.key, one]),
  );
  // A group's topology overrides the same key of its overlay (v2.0.1, pkg/overlay/overlay.go, OverlayPod).
  const topologies = policyTopologies(spec).map((map) => mapAt(map, 'topology'));
  for (const { key } of entries(topologies[0]))
    if (topologies.every((topology) => find(topology, key.text))) selector.delete(key.text);
  const selected = [
    ...selector.values(),
    ...requirement('metadata.name', 'In', scalarAt(own, 'nodeName')),
  ].filter(({ key, values }) => key !== 'metadata.name' || values[0]);
  const affinity = mapAt(own, 'affinity') ?? mapAt(spec, 'affinity');
  const terms = itemsOf(mapAt(affinity, 'nodeAffinity', requiredKey), 'nodeSelectorTerms');
  // In Kubernetes, an empty term allows no Node.
  const filled = terms.filter(({ map }) =>
    entries(map).some(({ value }) => asSequence(value)?.items.length !== 0),
  );
  return terms.length === 0 ? [selected] : filled.map(({ map }) => [...selected, ...requirementsOf(map)]);
}

/** Returns the requirements of a label selector, or of one term of a node affinity. */
export function requirementsOf(term: MapNode): WrittenRequirement[] {
  return [
    ...equalities(mapAt(term, 'matchLabels')),
    ...[...itemsOf(term, 'matchExpressions'), ...itemsOf(term, 'matchFields')].flatMap(({ map }) =>
      requirement(textAt(map, 'key') ?? '', textAt(map, 'operator') ?? '', find(map, 'values')?.value ?? map),
    ),
  ];
}

/** Returns the requirement that each of these labels has its value. */
export function equalities(labels: MapNode | undefined): WrittenRequirement[] {
  return entries(labels).flatMap(({ key, value }) => requirement(key.text, 'In', value));
}

/** `at` is one value or a list. A template's variable could be any value, so it requires nothing. */
function requirement(key: string, operator: string, at: YamlNode | undefined): WrittenRequirement[] {
  const scalars = (asSequence(at)?.items ?? [at]).flatMap((item) => asScalar(item) ?? []);
  if (at === undefined || scalars.some(({ template }) => template)) return [];
  return [{ key, operator, values: scalars.map(({ text }) => text), at, scalars }];
}

/** Returns true if `wanted` certainly allows every Node that `old` allows. Only the keys that `counts` accepts are compared. */
export function keepsNodes(
  old: AllowedNodes,
  wanted: AllowedNodes,
  counts: (key: string) => boolean,
): boolean {
  return old.every((given) =>
    wanted.some((term) =>
      term.every((needed) => !counts(needed.key) || given.some((one) => implies(one, needed))),
    ),
  );
}

function implies(given: Requirement, { key, operator, values }: Requirement): boolean {
  if (given.key !== key) return false;
  switch (`${given.operator} ${operator}`) {
    case 'In In':
      return given.values.every((value) => values.includes(value));
    case 'In NotIn':
      return given.values.every((value) => !values.includes(value));
    case 'NotIn NotIn':
      return values.every((value) => given.values.includes(value));
    case 'In Exists':
    case 'DoesNotExist NotIn':
      return true;
    default:
      return given.operator === operator && `${given.values}` === `${values}`;
  }
}
