import { spareMembers } from '../../base/facts/majority';
import { tr } from '../../base/messages/message';
import type { KubernetesNode } from '../../engines/scheduler/model';
import type { Cluster } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { labelsOfNode, sentValue, standardKeys, standardValue } from '../../input/cluster/node-locations';
import {
  isPlainLevel,
  mirroredNames,
  namesNoMachine,
  nodesBySentValue,
  nodesByZone,
  storeNodesOf,
} from '../../input/formats/operator/places/store-labels';
import { choiceFix } from '../messages';
import type { Rule } from '../rule';
import { levelsFix, renameLevel } from './level-fixes';

const messages = {
  own: tr(
    'The Node {node} has a label of its own, {level}={value}, which TiDB Operator gives the store in place of {standard}. So PD cannot keep the replicas in different {level}s. Use {standard} as the location label, or remove that label from the Nodes.',
  ),
  deprecated: tr(
    'The Node {node} has only the deprecated label {old}, which TiDB Operator v2 does not read for {level}. So PD cannot keep the replicas in different {level}s. Give the Nodes the label {standard}.',
  ),
  unlisted: tr(
    'The Nodes of TiKV are in {count} zones, but no location label names the zone. So PD may put a majority of a Region’s replicas in one zone. Put {standard} before {level}, and spread the Pods by that label.',
  ),
};

export const hiddenPlaces: Rule = {
  code: 'labels/hidden-places',
  severity: 'warning',
  title: tr('PD is not told the real region, zone or host of a Node'),
  needs: ['pd', 'tikv'],
  check: function* (cluster, context) {
    const { kubernetes } = cluster;
    const { levels } = context.locations;
    if (kubernetes?.nodes === undefined) return;
    const listed = kubernetes.nodes;
    const hasOnlyHosts = levels.every(({ name }) => isMachineLevel(name));
    if (!hasOnlyHosts && levels.every(({ name }) => isPlainLevel(listed, name))) return;
    const nodes = storeNodesOf(kubernetes);
    const [first] = levels;
    const zones = [...nodesByZone(nodes).keys()];
    const spare = spareMembers(cluster.replication.maxReplicas.value);
    // Some zone must have enough stores for a majority. With two zones, no label would help.
    const isExposed =
      !zones.includes('') && zones.length > 2 && spare > 0 && context.tikv.length > spare * zones.length;
    if (first && isExposed && hasOnlyHosts) {
      const standard = commonKey(nodes, 'zone') ?? 'zone';
      yield {
        at: first.at,
        template: messages.unlisted,
        args: { count: zones.length, level: first.name, standard },
        fixes: levelsFix(cluster, context, [standard, ...levels.map(({ name }) => name)]),
      };
    }
    for (const { name: level, at } of levels) {
      const keys = standardKeys.get(level);
      const node = keys && misleadingNode(cluster, nodes, level);
      if (!node) continue;
      const value = node.labels.get(level);
      const meant = commonKey(nodes, level);
      const template = value === undefined ? messages.deprecated : messages.own;
      yield {
        at,
        template,
        args: {
          node: node.name,
          level,
          value: value ?? '',
          standard: (value === undefined ? undefined : meant) ?? keys[0] ?? '',
          old: keys[1] ?? '',
        },
        fixes: meant
          ? choiceFix(tr('Change it to {meant}'), { meant }, renameLevel(cluster, { name: level, at }, meant))
          : [],
        topic: 'labels/unknown-to-nodes',
      };
    }
  },
};

/** Returns Kubernetes' own label for a short level, if all these Nodes have it. */
function commonKey(nodes: readonly KubernetesNode[], level: string): string | undefined {
  return standardKeys.get(level)?.find((key) => nodes.every(({ labels }) => labels.has(key)));
}

/** Returns a Node whose store makes PD see other places than the real ones. Other names for the same places do no harm. */
function misleadingNode(
  cluster: Cluster,
  nodes: readonly KubernetesNode[],
  level: string,
): KubernetesNode | undefined {
  const sentOf = (node: KubernetesNode) => sentValue(level, labelsOfNode(node), cluster.kind);
  const realOf = (node: KubernetesNode) => standardValue(level, labelsOfNode(node));
  const renamed = nodes.filter((node) => realOf(node) !== undefined && sentOf(node) !== realOf(node));
  if (level === 'host')
    return renamed.find((node) => !sentOf(node) || namesNoMachine(cluster, level, sentOf(node) ?? ''));
  if (renamed.length === 0) return undefined;
  // With one real region, its label matters only if it splits a zone.
  const splitsZone = () =>
    [...nodesByZone(nodes)].some(
      ([zone, own]) => zone && nodesBySentValue(own, level, cluster.kind).size > 1,
    );
  if (new Set(nodes.flatMap((node) => realOf(node) ?? [])).size < 2)
    return nodesByZone(nodes).size > 1 && splitsZone() ? renamed[0] : undefined;
  return mirroredNames(cluster, level) ? undefined : renamed[0];
}
