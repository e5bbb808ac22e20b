/** Keeps the Pods of a proposal where they run today. */

import { allows } from '../../engines/scheduler/selectors';
import type { Cluster, KubernetesIdentity } from '../../input/cluster/cluster';
import { idsWithDumpedLabels, statedLabels, withSites } from '../../input/formats/operator/domains';
import { withState } from '../../input/formats/pd/apply';
import type { PlannedZone } from '../../input/formats/plan/plan';

/**
 * Returns `later`, the cluster after a change, with each existing Pod in the location that it has today. That
 * location comes from kubectl, or from today's dump or plan. Labels in the plan of `later` override only the last two.
 */
export function withTodaysPodLocations(
  later: Cluster,
  today: Cluster,
  sites: readonly PlannedZone[],
): Cluster {
  const { running } = later;
  if (later.kubernetes === undefined || running?.state.stores !== undefined) return later;
  if (running) return withState(withTodaysPodLocations(running.written, today, sites), running.state);
  const levels = later.replication.locationLabels.value;
  const dumpedIds = idsWithDumpedLabels(today);
  const todaysLabelsByPod = new Map(
    today.instances.map((pod) => [
      pod.id,
      statedLabels(dumpedIds.has(pod.id) ? pod.labels : pod.plannedDomains, levels),
    ]),
  );
  const instances = later.instances.map((pod) => {
    const laterLabels = statedLabels(pod.plannedDomains, levels);
    const keptLabels = (todaysLabelsByPod.get(pod.id) ?? []).filter(
      ({ key, where }) => where !== 'kubectl' && !laterLabels.some((label) => label.key === key),
    );
    return keptLabels.length === 0
      ? pod
      : { ...pod, plannedDomains: [...(pod.plannedDomains ?? []), ...keptLabels] };
  });
  const kubernetes = withTodaysNodes(later.kubernetes, today.kubernetes);
  return kubernetes === later.kubernetes && instances.every((pod, index) => pod === later.instances[index])
    ? later
    : withSites({ ...later, instances, kubernetes }, sites);
}

/** Returns `later` without the doubt about its new Pods, which today's list cannot have. */
export function withoutNewPodsMissing(later: Cluster, today: Cluster): Cluster {
  const { kubernetes } = later;
  if (!kubernetes?.sources?.missingPods.length) return later;
  const missingPods = kubernetes.sources.missingPods.filter((id) =>
    today.kubernetes?.sources?.missingPods.includes(id),
  );
  return { ...later, kubernetes: { ...kubernetes, sources: { ...kubernetes.sources, missingPods } } };
}

/** Returns today's Nodes and Pods for the later cluster. A Pod that the change bans from its Node has to move. */
function withTodaysNodes(
  later: KubernetesIdentity,
  today: KubernetesIdentity | undefined,
): KubernetesIdentity {
  if (today?.listedPods === undefined) return later;
  const { nodes, nodeOfPod = [], listedPods, sources } = today;
  const byName = new Map(nodes?.map((node) => [node.name, node]));
  const isBanned = ({ podSets }: KubernetesIdentity, id: string, name: string) => {
    const [node, set] = [byName.get(name), podSets.find(({ instances }) => instances.includes(id))];
    return node && set && !allows(set.constraints.allowedNodes, node);
  };
  const staying = [...nodeOfPod].filter(
    ([id, name]) => !isBanned(later, id, name) || isBanned(today, id, name),
  );
  const isUnchanged = staying.length === (today.nodeOfPod?.size ?? 0);
  return {
    ...later,
    nodes: later.nodes ?? nodes,
    listedPods,
    sources,
    nodeOfPod: isUnchanged ? today.nodeOfPod : new Map(staying),
  };
}
