/** Handles token requests: Pods that deliberately request almost no resources, so that they fit on any Node. */

import { usualHorizon } from '../../answers/size/count-nodes';
import { tr } from '../../base/messages/message';
import { parseKubernetesQuantity } from '../../base/units/bytes';
import type { Cluster } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { quantityOf } from '../../input/formats/operator/resources';
import type { Plan } from '../../input/formats/plan/plan';
import { memoryBudgetsOf } from '../../model/budgets/memory/loaded';
import { describeCluster } from '../../model/description/describe';
import { choiceFix, related, relatedAll } from '../messages';
import { memoryLeast } from '../resources/memory/settings';
import type { Violation } from '../rule';

const messages = {
  token: tr(
    'A request of {text} reserves almost no memory. The Pods start, but a full Node evicts them first. Request what they are expected to use, or their limit: {sizes}.',
  ),
  fix: tr('Request the memory that the Pods need'),
  same: tr('{name} requests as little.'),
};

/** Returns true if both the CPU and the memory request are tiny. The small memory is then deliberate, not a typo. */
export function hasTokenRequests({ container: { requests, limits } }: PodSet): boolean {
  const [cores, memory, limit] = [requests.cpu, requests.memory, limits.memory].map(
    (scalar) => quantityOf(scalar)?.value || Number.POSITIVE_INFINITY,
  );
  return Number(cores) < 1 && Number(memory) < memoryLeast && Number(limit) >= memoryLeast;
}

/** Reports the token requests of all these sets as one finding, with one fix. */
export function tokenRequests(
  cluster: Cluster,
  plan: Plan | undefined,
  sets: readonly PodSet[],
): Violation[] {
  if (sets.length === 0) return [];
  const budgets = memoryBudgetsOf(describeCluster(cluster, plan), usualHorizon);
  const requests = sets.flatMap(({ name, instances, container }) => {
    const [at, limit] = [container.requests.memory, container.limits.memory];
    if (at === undefined) return [];
    if (limit !== undefined) return [{ name, at, newText: limit.text, isLeast: false }];
    const own = budgets.filter(({ scope }) => instances.includes(scope));
    if (own.length === 0) return [];
    const bytes = Math.max(...own.map(({ neededBytes }) => neededBytes.mid));
    // The figure is a lower bound if the budget lacks a cache whose size depends on an unknown Node.
    const isLeast = own.some(({ isComplete }) => !isComplete);
    return [{ name, at, newText: `${Math.ceil(bytes / 2 ** 30)}Gi`, isLeast }];
  });
  const [first, ...others] = requests;
  if (first === undefined) return [];
  const sizes = requests.map(({ name, newText, isLeast }) => `${name} ${isLeast ? '≥ ' : ''}${newText}`);
  // Sets that share their request through a YAML anchor get one value, so use the largest.
  const edits = requests
    .toSorted(
      (a, b) => Number(parseKubernetesQuantity(b.newText)) - Number(parseKubernetesQuantity(a.newText)),
    )
    .filter(({ at }, index, all) => all.findIndex((other) => other.at === at) === index)
    .map(({ at, newText }) => ({ at, newText }));
  return [
    {
      at: first.at,
      template: messages.token,
      args: { text: first.at.text, sizes: sizes.join(', ') },
      related: relatedAll(others, ({ at, name }) => related(at, messages.same, { name })),
      fixes: choiceFix(messages.fix, {}, edits),
    },
  ];
}
