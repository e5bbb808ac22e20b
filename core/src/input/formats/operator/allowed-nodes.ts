/** Reads which labels a set of Pods requires of its Nodes, and compares such requirements. */

import type { MapNode } from '../../../base/text/tree/node';
import { asScalar, entries, itemsAt, mapAt, textAt } from '../../../base/text/tree/walk';
import type { PodSet } from '../../cluster/pod-set';
import { itemsOf } from './validate/component';

/** A NodeSelectorRequirement of Kubernetes. */
export interface Requirement {
  readonly key: string;
  readonly operator: string;
  readonly values: readonly string[];
}

/** Alternative terms. A Node is allowed if it meets all requirements of one term. */
export type AllowedNodes = readonly (readonly Requirement[])[];

/** Returns what the node selector and the required node affinity allow. A group's `schedulePolicies` are left out. */
export function allowedNodesOf({ pods, spec }: PodSet): AllowedNodes {
  const own = mapAt(pods, 'overlay', 'pod', 'spec') ?? pods;
  // In a TidbCluster, a component's selector overrides the cluster's key by key, and its affinity does so as a whole.
  const selector = new Map(
    [spec, own]
      .flatMap((map) => entries(mapAt(map, 'nodeSelector')))
      .map(({ key, value }) => [key.text, asScalar(value)?.text ?? '']),
  );
  const nodeName = textAt(own, 'nodeName');
  if (nodeName) selector.set('metadata.name', nodeName);
  const selected = [...selector].map(([key, value]) => ({ key, operator: 'In', values: [value] }));
  const affinity = mapAt(own, 'affinity') ?? mapAt(spec, 'affinity');
  const terms = itemsOf(
    mapAt(affinity, 'nodeAffinity', 'requiredDuringSchedulingIgnoredDuringExecution'),
    'nodeSelectorTerms',
  );
  return terms.length === 0 ? [selected] : terms.map(({ map }) => [...selected, ...requirementsOf(map)]);
}

function requirementsOf(term: MapNode): Requirement[] {
  return [...itemsOf(term, 'matchExpressions'), ...itemsOf(term, 'matchFields')].map(({ map }) => ({
    key: textAt(map, 'key') ?? '',
    operator: textAt(map, 'operator') ?? '',
    values: itemsAt(map, 'values').flatMap((item) => asScalar(item)?.text ?? []),
  }));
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
