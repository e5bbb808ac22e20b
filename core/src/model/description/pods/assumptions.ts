/** Names what the placement of Pods rests on. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Cluster } from '../../../input/cluster/cluster';
import type { PodSet } from '../../../input/cluster/pod-set';
import { unknownConstraintOf } from '../../../input/formats/operator/pod-outcomes';

const messages = {
  assumed: tr(
    'Each allowed zone is assumed to have enough Nodes. Add the output of `kubectl get nodes -o json` to check that.',
  ),
  listed: tr(
    'Other workloads on the Nodes are not counted, and neither are Nodes that an autoscaler may add.',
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

export function schedulingAssumptions({ kubernetes }: Cluster): Message[] {
  if (kubernetes === undefined) return [];
  const { podSets, nodes, nodeOfPod } = kubernetes;
  const unplaced = podSets.filter(({ instances }) => instances.some((id) => !nodeOfPod?.has(id)));
  const unknown = unknownConstraints(unplaced, podSets);
  const ofNodes = nodes
    ? [messages.listed, ...(nodes.some(({ taints }) => !taints) ? [messages.table] : [])]
    : [messages.assumed];
  return unplaced.length === 0 ? [] : [...unknown, ...ofNodes.map((template) => message(template))];
}
