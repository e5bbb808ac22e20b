/** Reports Pods that deliberately request almost no resources, so that they fit on any Kubernetes Node. */

import { tr } from '../../base/messages/message';
import { parseKubernetesQuantity } from '../../base/units/bytes';
import type { Cluster } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { quantityOf } from '../../input/formats/operator/resources';
import { horizonOf } from '../../input/formats/plan/period';
import type { Plan } from '../../input/formats/plan/plan';
import { memoryBudgetsOf } from '../../model/budgets/memory/loaded';
import { describeCluster } from '../../model/description/describe';
import { choiceFix, related, relatedForFirstFew } from '../messages';
import { minServerMemoryBytes } from '../resources/memory/settings';
import type { Violation } from '../rule';

const messages = {
  tinyRequest: tr(
    'A request of {text} reserves almost no memory. The Pods start, but a full Node evicts them first. Request what they are expected to use, or their limit: {sizes}.',
  ),
  fix: tr('Request the memory that the Pods need'),
  same: tr('{name} also requests too little.'),
};

/**
 * Returns true if the CPU and memory requests are both tiny, but the memory limit is normal or absent. The small memory
 * request is then deliberate, and not a typo. A missing or zero amount does not count as tiny.
 */
export function hasTinyRequests({ container: { requests, limits } }: PodSet): boolean {
  const [cores, memory, limit] = [requests.cpu, requests.memory, limits.memory].map(
    (scalar) => quantityOf(scalar)?.value || Number.POSITIVE_INFINITY,
  );
  return Number(cores) < 1 && Number(memory) < minServerMemoryBytes && Number(limit) >= minServerMemoryBytes;
}

/**
 * Reports the tiny requests of all these sets of Pods as one finding. Its fix raises each request to the set's memory
 * limit. If a set has no limit, the fix requests the memory that its Pods need.
 */
export function tinyRequestViolations(
  cluster: Cluster,
  plan: Plan | undefined,
  sets: readonly PodSet[],
): Violation[] {
  if (sets.length === 0) return [];
  const budgets = memoryBudgetsOf(describeCluster(cluster, plan), horizonOf(plan));
  const requests = sets.flatMap(({ name, instances, container }) => {
    const [at, limit] = [container.requests.memory, container.limits.memory];
    if (at === undefined) return [];
    if (limit !== undefined) return [{ name, at, newText: limit.text, isLowerBound: false }];
    const podBudgets = budgets.filter(({ scope }) => instances.includes(scope));
    if (podBudgets.length === 0) return [];
    const bytes = Math.max(...podBudgets.map(({ neededBytes }) => neededBytes.mid));
    // The size is only a lower bound if a budget is incomplete. Such a budget leaves out a cache whose size depends
    // on the Kubernetes Node's memory, which is unknown.
    const isLowerBound = podBudgets.some(({ isComplete }) => !isComplete);
    return [{ name, at, newText: `${Math.ceil(bytes / 2 ** 30)}Gi`, isLowerBound }];
  });
  const [first, ...others] = requests;
  if (first === undefined) return [];
  const sizes = requests.map(
    ({ name, newText, isLowerBound }) => `${name} ${isLowerBound ? '≥ ' : ''}${newText}`,
  );
  // Sets may share one request through a YAML anchor. Sort by size and keep the first edit of each place, so that a
  // shared request gets the largest size.
  const edits = requests
    .toSorted(
      (a, b) => Number(parseKubernetesQuantity(b.newText)) - Number(parseKubernetesQuantity(a.newText)),
    )
    .filter(({ at }, index, all) => all.findIndex((other) => other.at === at) === index)
    .map(({ at, newText }) => ({ at, newText }));
  return [
    {
      at: first.at,
      template: messages.tinyRequest,
      args: { text: first.at.text, sizes: sizes.join(', ') },
      related: relatedForFirstFew(others, ({ at, name }) => related(at, messages.same, { name })),
      fixes: choiceFix(messages.fix, {}, edits),
    },
  ];
}
