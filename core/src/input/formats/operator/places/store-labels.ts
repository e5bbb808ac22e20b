/** Says which labels the listed Nodes give the stores. Only the Nodes on which a store may run count. */

import { cached, groupBy } from '../../../../base/collections/maps';
import { remembered, rememberedPair } from '../../../../base/collections/remembered';
import { refusalOfEmpty } from '../../../../engines/scheduler/filters';
import type { KubernetesNode } from '../../../../engines/scheduler/model';
import { allows } from '../../../../engines/scheduler/selectors';
import type { Cluster, KubernetesIdentity } from '../../../cluster/cluster';
import { labelsOfNode, sentValue, standardKeys, standardValue } from '../../../cluster/node-locations';
import type { Constraints, PodSet } from '../../../cluster/pod-set';
import { podOutcomeOf, zoneOfNode } from '../pod-outcomes';
import { topologiesOf } from '../scheduling';

type Nodes = readonly KubernetesNode[];

const allowedCache = rememberedPair((_: Nodes, __: Constraints): { nodes?: Nodes } => ({}));

/** Returns the Nodes that would take a Pod of the set if they were empty. */
export function allowedNodesOf(nodes: Nodes, { constraints, spec }: PodSet): Nodes {
  const entry = allowedCache(nodes, constraints);
  if (entry.nodes) return entry.nodes;
  const topologies = topologiesOf(spec).map(({ labels }) => labels);
  const allowed = nodes.filter(
    (node) => !refusalOfEmpty(constraints, node) && (topologies.length === 0 || allows(topologies, node)),
  );
  entry.nodes = allowed.length === nodes.length ? nodes : allowed;
  return entry.nodes;
}

/** Returns the listed Nodes that run a TiKV or may take one. If there is none, it returns all. */
export const storeNodesOf = remembered(({ nodes = [], podSets, nodeOfPod }: KubernetesIdentity): Nodes => {
  const sets = podSets.filter(({ role, instances }) => role === 'tikv' && instances.length > 0);
  const lists = sets.map((set) => allowedNodesOf(nodes, set));
  if (lists.length === 1 && lists[0]?.length && (!nodeOfPod || lists[0] === nodes)) return lists[0];
  const allowed = new Set(lists.flat());
  const used = new Set(sets.flatMap(({ instances }) => instances.map((id) => nodeOfPod?.get(id))));
  const own = nodes.filter((node) => allowed.has(node) || used.has(node.name));
  return own.length > 0 ? own : nodes;
});

/** Groups Nodes by their real zone. Those without one have the empty name. */
export const nodesByZone = remembered((nodes: Nodes) => groupBy(nodes, zoneOfNode));

/** Returns the most Pods of a set that each zone of the listed Nodes can get. An unknown constraint limits nothing. */
export function mostPodsByZone(kubernetes: KubernetesIdentity, set: PodSet): ReadonlyMap<string, number> {
  const zones = podOutcomeOf(kubernetes, set)?.zones;
  if (zones)
    return new Map([...zones].flatMap(([zone, { most }]) => (most > 0 ? [[zone, most] as const] : [])));
  const names = [...nodesByZone(allowedNodesOf(kubernetes.nodes ?? [], set)).keys()];
  return new Map(names.map((zone) => [zone, set.instances.length]));
}

type NodesByValue = ReadonlyMap<string | undefined, Nodes>;

const valueCache = remembered((_: Nodes) => new Map<string, NodesByValue>());

/** Groups Nodes by the value that they give a store for a level. */
export function nodesBySentValue(nodes: Nodes, level: string, kind: Cluster['kind']): NodesByValue {
  return cached(valueCache(nodes), `${kind} ${level}`, () =>
    groupBy(nodes, (node) => sentValue(level, labelsOfNode(node), kind)),
  );
}

const plainCache = remembered((_: Nodes) => new Map<string, boolean>());

/**
 * Returns true if every listed Node gives a store Kubernetes' own label for this level. That is the usual case, and it
 * spares asking which of a long list of Nodes are allowed.
 */
export function isPlainLevel(nodes: Nodes, level: string): boolean {
  return cached(plainCache(nodes), level, () => {
    const [short = '', [key = ''] = []] =
      [...standardKeys].find(([name, keys]) => [name, keys[0]].includes(level)) ?? [];
    return (
      key !== '' && nodes.every(({ labels }) => labels.has(key) && (level === key || !labels.has(short)))
    );
  });
}

/** Returns true if the Nodes are listed, and none of them gives a TiKV a label for this level. */
export function isOnNoNode({ kubernetes, kind }: Cluster, level: string): boolean {
  if (kubernetes?.nodes === undefined || isPlainLevel(kubernetes.nodes, level)) return false;
  const values = nodesBySentValue(storeNodesOf(kubernetes), level, kind);
  return values.size === Number(values.has(undefined));
}

/** Returns true if each Node gives a store another value for a level of machines. Unlisted Nodes are assumed to do so. */
export function differsOnEachNode({ kubernetes, kind }: Cluster, level: string): boolean {
  if (kubernetes?.nodes === undefined || isPlainLevel(kubernetes.nodes, level)) return true;
  const nodes = storeNodesOf(kubernetes);
  const values = nodesBySentValue(nodes, level, kind);
  return values.size === nodes.length && !values.has(undefined);
}

const mirrorCache = remembered((_: Nodes) => new Map<string, ReadonlyMap<string, string> | false>());

/**
 * Returns PD's name for each real `region` or `zone` of the stores. It is false unless the values of the level match
 * those places one to one, and empty for a plain level.
 */
export function mirroredNames({ kubernetes, kind }: Cluster, name: string, level = name) {
  const nodes = kubernetes?.nodes && !isPlainLevel(kubernetes.nodes, level) ? storeNodesOf(kubernetes) : [];
  return cached(mirrorCache(nodes), `${kind} ${level}`, () => {
    const names = new Map<string, string>();
    for (const node of nodes) {
      const labelOf = labelsOfNode(node);
      const [real, sent] = [standardValue(name, labelOf), sentValue(level, labelOf, kind)];
      if (real === undefined) continue;
      if (sent === undefined || (names.get(real) ?? sent) !== sent) return false;
      names.set(real, sent);
    }
    return new Set(names.values()).size === names.size && names;
  });
}

/**
 * Returns true if this value of a level such as `host` cannot be a machine, because all Nodes have it, or Nodes in several
 * zones. Other Nodes with one value may be virtual machines on one server.
 */
export function namesNoMachine({ kubernetes, kind }: Cluster, level: string, value: string): boolean {
  const nodes = kubernetes?.nodes && !isPlainLevel(kubernetes.nodes, level) ? storeNodesOf(kubernetes) : [];
  const sharing = nodesBySentValue(nodes, level, kind).get(value) ?? [];
  return sharing.length > 1 && (sharing.length === nodes.length || nodesByZone(sharing).size > 1);
}
