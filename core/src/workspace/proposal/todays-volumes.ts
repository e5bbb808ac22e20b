/** Keeps the volumes of a proposal's Pods as they are today. */

import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { componentDisk } from '../../input/formats/operator/resources';
import { withState } from '../../input/formats/pd/apply';
import type { Plan } from '../../input/formats/plan/plan';
import { withDirCapacities } from '../../input/formats/tiflash-capacity';
import { differenceOf } from '../../model/difference/difference';
import { podMovesOf } from '../../model/difference/pod-moves';
import { withPlanApplied } from '../plans';

/**
 * Returns `later`, the cluster after a change, with the volumes that today's `status` shows. Its own `status` is
 * ignored, because a file cannot ask for one. A Pod that is new or replaced gets only what is requested.
 */
export function withTodaysVolumes(later: Cluster, today: Cluster, plan: Plan | undefined): Cluster {
  const { kubernetes, running } = later;
  const todaysSets = today.kubernetes?.podSets ?? [];
  if (kubernetes === undefined || ![...todaysSets, ...kubernetes.podSets].some(({ claims }) => claims))
    return later;
  if (running) return withState(withTodaysVolumes(running.written, today, plan), running.state);
  const todaysClaims = new Map(
    todaysSets.flatMap(({ instances, claims }) =>
      instances.map((id, index) => [id, claims?.[index]] as const),
    ),
  );
  const replaced = podMovesOf(differenceOf(today, later)).flatMap(({ set, isReplaced }) =>
    isReplaced ? set : [],
  );
  const podSets = kubernetes.podSets.map((set): PodSet => {
    const claims = replaced.includes(set) ? [] : set.instances.map((id) => todaysClaims.get(id));
    return set.claims || claims.some(Boolean) ? { ...set, claims } : set;
  });
  const resized = new Map<string, Instance>();
  for (const pod of later.instances) {
    const set = podSets.find(({ pods }) => pods === pod.node);
    const diskBytes =
      set?.claims && componentDisk(set.pods, pod.role, set.spec, set.claims[set.instances.indexOf(pod.id)]);
    if (diskBytes)
      resized.set(pod.id, {
        ...pod,
        resources: withDirCapacities(pod.role, pod.config, { ...pod.resources, diskBytes }),
      });
  }
  const instances = later.instances.map((pod) => resized.get(pod.id) ?? pod);
  // A smaller disk in the plan still limits a volume.
  const planned = plan ? withPlanApplied({ ...later, instances }, plan).instances : instances;
  return {
    ...later,
    kubernetes: { ...kubernetes, podSets },
    instances: instances.map((pod, index) => {
      const diskBytes = resized.has(pod.id) ? planned[index]?.resources.diskBytes : undefined;
      return diskBytes ? { ...pod, resources: { ...pod.resources, diskBytes } } : pod;
    }),
  };
}
