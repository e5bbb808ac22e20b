/**
 * Joins TidbClusters that share one PD, which TiDB Operator calls a heterogeneous cluster. A *part* is a TidbCluster
 * whose `spec.cluster` names another TidbCluster, its *base*.
 */
import type { Cluster } from '../../cluster/cluster';
import { podIds } from './pod-address';

/** Returns the base of `part` among `clusters`, if exactly one matches. */
export function baseOf(part: Cluster, clusters: readonly Cluster[]): Cluster | undefined {
  const baseReference = part.kubernetes?.joins;
  if (baseReference === undefined) return undefined;
  const candidates = clusters.filter(
    (cluster) =>
      cluster !== part &&
      cluster.name === baseReference.name.value &&
      cluster.kubernetes?.namespace === baseReference.namespace &&
      cluster.kubernetes.joins === undefined,
  );
  return candidates.length === 1 ? candidates[0] : undefined;
}

/** Returns the base with the Pods and the file sections of all its parts. PD's settings come from the base. */
export function joinParts(base: Cluster, parts: readonly Cluster[]): Cluster {
  const clusters = withUniqueIds([base, ...parts]);
  // Pods outside the base's namespace are marked with their own namespace.
  const instances = clusters.flatMap(({ instances: partInstances, kubernetes: { namespace = '' } = {} }) =>
    namespace === base.kubernetes?.namespace
      ? partInstances
      : partInstances.map((instance) => ({ ...instance, namespace })),
  );
  const hasStores = instances.some(({ role }) => role === 'tikv');
  const podSets = clusters.flatMap(({ kubernetes }) => kubernetes?.podSets ?? []);
  // `shown` is the state from pasted command output. Its `seenRoles` are the roles for which that output is complete.
  const seenRoles = new Set(clusters.flatMap(({ shown }) => [...(shown?.seenRoles ?? [])]));
  return {
    ...base,
    ...(base.shown && { shown: { ...base.shown, seenRoles } }),
    ...(base.kubernetes === undefined ? {} : { kubernetes: { ...base.kubernetes, podSets } }),
    instances,
    sections: [...base.sections, ...parts.flatMap((part) => part.sections)],
    parts: parts.map(({ root, path }) => ({ root, path })),
    // A base that is only a fragment becomes a whole cluster once the joined Pods include TiKV and PD.
    fragment: base.fragment && !(hasStores && instances.some(({ role }) => role === 'pd')),
    missing: hasStores ? [] : base.missing,
  };
}

/** Adds the namespace to Pod ids that would collide because TidbClusters in different namespaces have the same name. */
function withUniqueIds(clusters: readonly Cluster[]): readonly Cluster[] {
  if (new Set(clusters.map(({ name }) => name)).size === clusters.length) return clusters;
  const addressOf = (pod: string, { kubernetes }: Cluster) => ({
    pod,
    namespace: kubernetes?.namespace ?? '',
    domain: '',
  });
  const idOf = podIds(clusters.flatMap((part) => part.instances.map(({ id }) => addressOf(id, part))));
  return clusters.map((part) => {
    const { kubernetes } = part;
    if (kubernetes === undefined) return part;
    const uniqueIdOf = (pod: string) => idOf(addressOf(pod, part));
    const instances = part.instances.map((instance) => {
      const id = uniqueIdOf(instance.id);
      return { ...instance, id, ...(instance.name && { name: { ...instance.name, value: id } }) };
    });
    const podSets = kubernetes.podSets.map((set) => ({ ...set, instances: set.instances.map(uniqueIdOf) }));
    return { ...part, instances, kubernetes: { ...kubernetes, podSets } };
  });
}
