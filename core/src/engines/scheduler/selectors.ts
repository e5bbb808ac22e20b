/** Matches selectors and tolerations. Source: Kubernetes documentation, "Labels and Selectors" and "Taints and Tolerations". */

import { rememberedPair } from '../../base/collections/remembered';
import type { AllowedNodes, KubernetesNode, Pod, PodTerm, Requirement, Taint } from './model';

/** Kubernetes compares only integers. */
const integerOf = (text = '') => (/^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN);

/** Returns true if a label's value meets a requirement. The value is undefined if the label is missing. */
export function meets({ operator, values }: Requirement, value: string | undefined): boolean {
  if (value === undefined) return operator === 'NotIn' || operator === 'DoesNotExist';
  if (operator === 'In' || operator === 'NotIn') return values.includes(value) === (operator === 'In');
  if (operator !== 'Gt' && operator !== 'Lt') return operator === 'Exists';
  const difference = integerOf(value) - integerOf(values[0]);
  return operator === 'Gt' ? difference > 0 : difference < 0;
}

export function allows(terms: AllowedNodes, { name, labels }: KubernetesNode): boolean {
  return terms.some((term) =>
    term.every((one) => meets(one, one.key === 'metadata.name' ? name : labels.get(one.key))),
  );
}

export const selects = rememberedPair(
  ({ selector, namespaces }: PodTerm, { labels, namespace }: Pod): boolean =>
    (namespaces?.includes(namespace) ?? true) &&
    (selector?.every((one) => meets(one, labels.get(one.key))) ?? false),
);

function tolerates({ tolerations }: Pod, taint: Taint): boolean {
  return tolerations.some(
    ({ key, effect, operator, value }) =>
      (key === '' || key === taint.key) &&
      (effect === '' || effect === taint.effect) &&
      (operator === 'Exists' || value === taint.value),
  );
}

/** Returns a taint that keeps the Pod off the Node. */
export function untoleratedTaint(pod: Pod, { taints }: KubernetesNode): Taint | undefined {
  return taints?.find((taint) => taint.effect !== 'PreferNoSchedule' && !tolerates(pod, taint));
}

const cordon: Taint = { key: 'node.kubernetes.io/unschedulable', value: '', effect: 'NoSchedule' };

/** Returns true if the Node's state keeps the Pod off it. A Pod can tolerate a cordon, but never starts on a Node that is down. */
export function isClosedTo(pod: Pod, { closed }: KubernetesNode): boolean {
  return closed === 'not-ready' || (closed === 'cordoned' && !tolerates(pod, cordon));
}
