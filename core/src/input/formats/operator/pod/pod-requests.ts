/** Adds up what a Pod requests. Source: kubernetes/kubernetes, component-helpers/resource/helpers.go, PodRequests. */

import { sum } from '../../../../base/collections/sum';
import type { ScalarNode } from '../../../../base/text/tree/node';
import { parseKubernetesQuantity } from '../../../../base/units/bytes';
import type { Amounts, Container } from '../../../cluster/pod-set';

export interface PodContainer extends Container {
  readonly name: string;
  /** True for an init container with `restartPolicy: Always`, which keeps running beside the others. */
  readonly isSidecar: boolean;
}

interface PodSpec {
  readonly containers: readonly PodContainer[];
  readonly initContainers: readonly PodContainer[];
  /** The `resources` of the Pod as a whole. */
  readonly whole: Container;
  readonly overhead: Amounts;
}

/** Returns the requests by which the scheduler places a Pod. */
export function podRequests(pod: PodSpec): { readonly cpuCores: number; readonly memoryBytes: number } {
  return { cpuCores: requestOf(pod, 'cpu'), memoryBytes: requestOf(pod, 'memory') };
}

const amountOf = (scalar: ScalarNode | undefined) =>
  scalar ? Math.max(0, parseKubernetesQuantity(scalar.text) ?? 0) : 0;

function requestOf(
  { containers, initContainers, whole, overhead }: PodSpec,
  resource: keyof Amounts,
): number {
  // A limit without a request is the request too.
  const requestIn = ({ requests, limits }: Container) => amountOf(requests[resource] ?? limits[resource]);
  // Init containers start one at a time, beside the sidecars before them.
  let [sidecars, peak] = [0, 0];
  for (const container of initContainers) {
    peak = Math.max(peak, sidecars + requestIn(container));
    if (container.isSidecar) sidecars += requestIn(container);
  }
  const ofContainers = Math.max(peak, sidecars + sum(containers.map(requestIn)));
  // The Pod's own request replaces that sum. Its limit does so only if no container has a request.
  const own = whole.requests[resource] || ofContainers === 0 ? requestIn(whole) : ofContainers;
  return own + amountOf(overhead[resource]);
}
