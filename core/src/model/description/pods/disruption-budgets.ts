/**
 * Works out how many Pods each PodDisruptionBudget lets a drain evict. Source: kubernetes/kubernetes,
 * pkg/controller/disruption/disruption.go, getExpectedPodCount and failSafe.
 */

import { groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import type { MapNode } from '../../../base/text/tree/node';
import { mapAt, textAt } from '../../../base/text/tree/walk';
import type { Pod } from '../../../engines/scheduler/model';
import { type BudgetLimit, covers, limitOf } from '../../../input/formats/operator/pod/budgets';
import type { Description } from '../describe';
import type { Node } from '../node';

export interface DisruptionBudget {
  readonly name: string;
  /** The Pods that it covers. If its selector cannot be decided, those that it may cover. */
  readonly nodes: ReadonlySet<Node>;
  /** How many of them may be unavailable at once, with those that are down already. Undefined if that cannot be read. */
  readonly maxAway: number | undefined;
  /** True if `maxAway` is 0 because Kubernetes cannot count Pods of TiDB Operator v2. A number in `minAvailable` works. */
  readonly lacksScale?: true;
}

/** A Pod that a budget counts. One without a node either stays Pending, or is no server, like the discovery Pod. */
interface CountedPod extends Pick<Pod, 'namespace' | 'labels'> {
  readonly node?: Node | undefined;
  readonly isPending?: boolean;
}

/** Returns the budgets that cover Pods of the cluster. A saved budget outranks a manifest of the same name. */
export const disruptionBudgetsOf = remembered((described: Description): readonly DisruptionBudget[] => {
  const written = described.source.cluster.kubernetes?.budgets ?? [];
  if (written.length === 0) return [];
  const pods = countedPods(described);
  const field = (budget: MapNode, key: string) => textAt(mapAt(budget, 'metadata'), key);
  const namespaceOf = (budget: MapNode) => field(budget, 'namespace') ?? described.namespace ?? '';
  // A manifest without a namespace may be the source of any saved budget of its name.
  const isSame = (one: MapNode, other: MapNode) =>
    field(one, 'name') === field(other, 'name') &&
    (namespaceOf(one) === '' || namespaceOf(one) === namespaceOf(other));
  const saved = written.filter((budget) => field(budget, 'uid'));
  const inForce = written.filter((one) => saved.includes(one) || !saved.some((other) => isSame(one, other)));
  const copies = groupBy(inForce, (budget) => `${namespaceOf(budget)}/${field(budget, 'name')}`);
  return [...copies.values()].flatMap((same) =>
    same
      .map((budget) => ({ name: field(budget, 'name') ?? '', ...judged(budget, pods, described) }))
      .filter(({ nodes }) => nodes.size > 0)
      // Nothing shows which of two manifests was applied, so the stricter one counts.
      .sort((one, other) => (one.maxAway ?? -1) - (other.maxAway ?? -1))
      .slice(0, 1),
  );
});

function countedPods({ source, nodes }: Description): CountedPod[] {
  const { podSets = [], prometheus = [] } = source.cluster.kubernetes ?? {};
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const inSets = new Set(podSets.flatMap(({ instances }) => instances));
  const servers = podSets.flatMap((set) => {
    const { namespace, labels } = set.constraints;
    // A store that only PD lists is taken for a Pod of the first set of its role.
    const isFirst = set === podSets.find(({ role }) => role === set.role);
    const unlisted = nodes.filter(({ role, id }) => isFirst && role === set.role && !inSets.has(id));
    return [...set.instances, ...unlisted.map(({ id }) => id)].map((id) => ({
      namespace,
      labels:
        source.cluster.kind === 'operator-v2'
          ? labels
          : new Map(labels).set('statefulset.kubernetes.io/pod-name', id),
      node: byId.get(id),
      isPending: !byId.has(id),
    }));
  });
  return [
    ...servers,
    ...podSets.flatMap(({ discovery }) => discovery?.constraints ?? []),
    ...prometheus.flatMap(({ set }) => set.instances.map(() => set.constraints)),
  ];
}

function judged(
  budget: MapNode,
  pods: readonly CountedPod[],
  { kind }: Description,
): Omit<DisruptionBudget, 'name'> {
  const covered = pods.filter((pod) => covers(budget, pod) !== false);
  const nodes = new Set(covered.flatMap(({ node }) => node ?? []));
  const limit = limitOf(budget);
  if (limit === undefined || covered.some((pod) => pod.node && !covers(budget, pod)))
    return { nodes, maxAway: undefined };
  if (limit === 'none') return { nodes, maxAway: 0 };
  // The owners of these Pods get the scale subresource in v2.2 (pingcap/tidb-operator, pull request 6912). A saved
  // budget that expects Pods shows that they have it.
  const isCounted = kind !== 'operator-v2' || Number(textAt(mapAt(budget, 'status'), 'expectedPods')) > 0;
  if (!isCounted && (limit.isPercent || limit.key === 'maxUnavailable'))
    return { nodes, maxAway: 0, lacksScale: true };
  const certain = covered.filter((pod) => covers(budget, pod));
  const spare = certain.filter(({ isPending }) => !isPending).length - neededOf(limit, certain.length);
  // Pods of other applications can only raise the figure, so it is safe. It is too low to say that none may leave.
  const countsOthers = limit.key === 'minAvailable' && covers(budget, { namespace: '', labels: new Map() });
  return { nodes, maxAway: spare <= 0 && countsOthers ? undefined : Math.max(0, spare) };
}

/** Returns how many of `count` Pods must stay ready. Kubernetes rounds the percentage of either key up. */
function neededOf({ key, amount, isPercent }: BudgetLimit, count: number): number {
  const pods = isPercent ? Math.ceil((amount * count) / 100) : amount;
  return key === 'minAvailable' ? pods : Math.max(0, count - pods);
}
