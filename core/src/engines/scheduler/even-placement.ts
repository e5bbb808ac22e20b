/** Finds one allowed placement that shares Nodes as little as it can. */

import { sum } from '../../base/collections/sum';
import type { SchedulingProblem } from './bounds';
import { nodeFilter } from './filters';
import type { KubernetesNode, KubernetesNodeGroup, Pod } from './model';
import type { PodBatch } from './outcome';

/**
 * Returns the Nodes of each workload's new Pods. A Pod takes the Node, and then the zone, with the fewest Pods of its kind.
 * That is not always the best choice, so compare the result with `leastOnFullestNode`.
 */
export function evenPlacement<Own extends PodBatch>(
  { workloads, groups, zoneOf }: SchedulingProblem & { readonly workloads: readonly Own[] },
  kindOf: (workload: Own) => unknown,
): ReadonlyMap<Own, readonly KubernetesNode[]> {
  const all: readonly Own[] = workloads;
  // Of equal Nodes, one more than the Pods can use is enough.
  const enough = sum(all.map(({ count }) => count)) + 1;
  const slots = groups.flatMap(({ node, equals = [node], pods }) =>
    equals.slice(0, enough).map((one) => ({ node: one, count: 1, pods: [...pods] })),
  );
  return new Map(
    all.map((workload) => {
      const alike = new Set<Pod>(all.flatMap((one) => (kindOf(one) === kindOf(workload) ? one.pod : [])));
      const onNode = ({ pods }: KubernetesNodeGroup) => pods.filter((pod) => alike.has(pod)).length;
      const nodes: KubernetesNode[] = [];
      while (nodes.length < workload.count) {
        const byZone = new Map<string, number>();
        const inZone = ({ node }: KubernetesNodeGroup) => byZone.get(zoneOf(node)) ?? 0;
        for (const slot of slots) byZone.set(zoneOf(slot.node), inZone(slot) + onNode(slot));
        const refusalOf = nodeFilter(workload.pod, slots);
        const [best] = slots
          .filter((slot) => !refusalOf(slot))
          .sort((a, b) => onNode(a) - onNode(b) || inZone(a) - inZone(b));
        if (best === undefined) break;
        best.pods.push(workload.pod);
        nodes.push(best.node);
      }
      return [workload, nodes];
    }),
  );
}
