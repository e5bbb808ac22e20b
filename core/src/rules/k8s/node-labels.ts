/** Knows the labels that every Kubernetes Node has. */

import { isNearMatch, nearest } from '../../base/findings/nearest';

/** The standard location labels of Nodes. Source: kubernetes.io/docs/reference/labels-annotations-taints. */
export const standardLabels = [
  'kubernetes.io/hostname',
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region',
];

/** Returns the standard label that a key misspells. Outside `kubernetes.io/`, only one wrong character counts as a typo. */
export function nearestStandardLabel(key: string): string | undefined {
  if (standardLabels.includes(key)) return undefined;
  return /^(?:[\w.-]+\.)?kubernetes\.io\//.test(key)
    ? nearest(key, standardLabels)
    : standardLabels.find((label) => isNearMatch(key, label));
}
