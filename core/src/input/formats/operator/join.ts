/** Joins TidbClusters that share one PD. Each is a part of a heterogeneous cluster. */
import type { Cluster } from '../../cluster/cluster';
import { podIds } from './pod-address';

/** Returns the cluster among `clusters` that `part` joins through its `spec.cluster`, if exactly one matches. */
export function baseOf(part: Cluster, clusters: readonly Cluster[]): Cluster | undefined {
  const joins = part.kubernetes?.joins;
  if (joins === undefined) return undefined;
  const found = clusters.filter(
    (cluster) =>
      cluster !== part &&
      cluster.name === joins.name.value &&
      cluster.kubernetes?.namespace === joins.namespace &&
      cluster.kubernetes.joins === undefined,
  );
  return found.length === 1 ? found[0] : undefined;
}

/** Returns the base with the Pods and sections of all its parts. PD's settings come from the base. */
export function joinParts(base: Cluster, parts: readonly Cluster[]): Cluster {
  const all = withUniqueIds([base, ...parts]);
  const instances = all.flatMap(({ instances: own, kubernetes: { namespace = '' } = {} }) =>
    namespace === base.kubernetes?.namespace ? own : own.map((instance) => ({ ...instance, namespace })),
  );
  const hasStores = instances.some(({ role }) => role === 'tikv');
  const podSets = all.flatMap(({ kubernetes }) => kubernetes?.podSets ?? []);
  const seenRoles = new Set(all.flatMap(({ shown }) => [...(shown?.seenRoles ?? [])]));
  return {
    ...base,
    ...(base.shown && { shown: { ...base.shown, seenRoles } }),
    ...(base.kubernetes === undefined ? {} : { kubernetes: { ...base.kubernetes, podSets } }),
    instances,
    sections: [...base.sections, ...parts.flatMap((part) => part.sections)],
    parts: parts.map(({ root, path }) => ({ root, path })),
    fragment: base.fragment && !(hasStores && instances.some(({ role }) => role === 'pd')),
    missing: hasStores ? [] : base.missing,
  };
}

/** Adds the namespace to Pod ids that would collide, because their TidbClusters have one name in several namespaces. */
function withUniqueIds(all: readonly Cluster[]): readonly Cluster[] {
  if (new Set(all.map(({ name }) => name)).size === all.length) return all;
  const addressOf = (pod: string, { kubernetes }: Cluster) => ({
    pod,
    namespace: kubernetes?.namespace ?? '',
    domain: '',
  });
  const idOf = podIds(all.flatMap((part) => part.instances.map(({ id }) => addressOf(id, part))));
  return all.map((part) => {
    const { kubernetes } = part;
    if (kubernetes === undefined) return part;
    const renamed = (pod: string) => idOf(addressOf(pod, part));
    const instances = part.instances.map((instance) => {
      const id = renamed(instance.id);
      return { ...instance, id, ...(instance.name && { name: { ...instance.name, value: id } }) };
    });
    const podSets = kubernetes.podSets.map((set) => ({ ...set, instances: set.instances.map(renamed) }));
    return { ...part, instances, kubernetes: { ...kubernetes, podSets } };
  });
}
