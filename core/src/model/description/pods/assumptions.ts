/** Names what the placement of Pods rests on. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Cluster } from '../../../input/cluster/cluster';
import type { PodSet } from '../../../input/cluster/pod-set';
import { unknownConstraintOf } from '../../../input/formats/operator/pod-outcomes';
import { pendingDiscoveryOf } from './pending';

const messages = {
  assumed: tr(
    'Each allowed zone is assumed to have enough Nodes. Add the output of `kubectl get nodes -o json` to check that.',
  ),
  listed: tr(
    'Other workloads on the Nodes are not counted, and neither are Nodes that an autoscaler may add.',
  ),
  shared: tr(
    'Some Pods must share a Node. They are assumed to be spread as evenly as their constraints allow, and the Node of each is a guess.',
  ),
  discovery: tr(
    'The discovery Pod is assumed to run on a Node that is not listed, because all listed ones are tainted.',
  ),
  table: tr(
    'A table of Nodes shows no taints or sizes, so those are not checked. `kubectl get nodes -o json` shows them.',
  ),
  unknown: tr(
    'Where the Pods of {name} may run is unknown, because the effect of `{text}` cannot be told from the files.',
  ),
};

/** Names each constraint of these sets that the engine does not know. */
export function unknownConstraints(sets: readonly PodSet[], podSets: readonly PodSet[]): Message[] {
  return sets.flatMap((set) => {
    const at = unknownConstraintOf(set, podSets);
    const key = at === set.constraints.scheduler ? 'schedulerName' : 'topologyKey';
    return at
      ? message(messages.unknown, { name: set.name, text: `${key}: ${at.block.text.slice(at.from, at.to)}` })
      : [];
  });
}

export function schedulingAssumptions(cluster: Cluster, areNodesGuessed: boolean): Message[] {
  const { kubernetes } = cluster;
  if (kubernetes === undefined) return [];
  const { podSets, nodes, nodeOfPod } = kubernetes;
  const unplaced = podSets.filter(({ instances }) => instances.some((id) => !nodeOfPod?.has(id)));
  const unknown = unknownConstraints(unplaced, podSets);
  const ofNodes = nodes
    ? [
        ...(areNodesGuessed ? [messages.shared] : []),
        messages.listed,
        ...(pendingDiscoveryOf(cluster).some(({ excuse }) => excuse === 'other-nodes')
          ? [messages.discovery]
          : []),
        ...(nodes.some(({ taints }) => !taints) ? [messages.table] : []),
      ]
    : [messages.assumed];
  return unplaced.length === 0 ? [] : [...unknown, ...ofNodes.map((template) => message(template))];
}
