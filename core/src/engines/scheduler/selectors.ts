/** Matches selectors and tolerations. Source: Kubernetes documentation, "Labels and Selectors" and "Taints and Tolerations". */

import { rememberedPair } from '../../base/collections/remembered';
import type { AllowedNodes, KubernetesNode, Pod, PodTerm, Requirement, Taint } from './model';

/** Returns true if a label's value meets a requirement. The value is undefined if the label is missing. */
export function meets({ operator, values }: Requirement, value: string | undefined): boolean {
  if (value === undefined) return operator === 'NotIn' || operator === 'DoesNotExist';
  if (operator === 'In' || operator === 'NotIn') return values.includes(value) === (operator === 'In');
  if (operator === 'Gt') return Number(value) > Number(values[0]);
  return operator === 'Lt' ? Number(value) < Number(values[0]) : operator === 'Exists';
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

/** Returns a taint that keeps the Pod off the Node. */
export function untoleratedTaint({ tolerations }: Pod, { taints }: KubernetesNode): Taint | undefined {
  const isTolerated = (taint: Taint) =>
    tolerations.some(
      ({ key, effect, operator, value }) =>
        (key === '' || key === taint.key) &&
        (effect === '' || effect === taint.effect) &&
        (operator === 'Exists' || value === taint.value),
    );
  return taints?.find((taint) => taint.effect !== 'PreferNoSchedule' && !isTolerated(taint));
}
