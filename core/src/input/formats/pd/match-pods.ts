/** Matches the addresses in a dump with the Pods of a manifest. */

import { groupBy } from '../../../base/collections/maps';
import type { Cluster, Instance } from '../../cluster/cluster';
import { mayBeSamePod, parsePodAddress, parsePodId, podIds } from '../operator/pod-address';

interface Addressed {
  readonly address: string;
  /** The namespace of a Pod that kubectl lists only by its name. */
  readonly owner?: { readonly namespace: string };
}

/** Returns the dumped entry of each Pod. An entry in the cluster's namespace is preferred, and none is used twice. */
export function matchPods<T extends Addressed>(
  { kind, kubernetes }: Cluster,
  pods: readonly Instance[],
  dumped: readonly T[],
): Map<Instance, T> {
  const all = dumped.map((item) => ({
    item,
    ...(parsePodAddress(item.address) ?? {
      ...parsePodId(item.address),
      namespace: item.owner?.namespace ?? '',
      domain: '',
    }),
  }));
  const byName = groupBy(all, ({ pod }) => pod);
  const matched = new Map<Instance, T>();
  const taken = new Set<T>();
  const give = (instance: Instance, fitting: typeof all) => {
    const free = fitting.filter(({ item }) => !taken.has(item));
    const best = free.find(({ namespace }) => namespace === kubernetes?.namespace) ?? free[0];
    if (best === undefined) return;
    matched.set(instance, best.item);
    taken.add(best.item);
  };
  for (const instance of pods) {
    const own = parsePodId(instance.id);
    const namesakes = byName.get(own.pod) ?? [];
    // An import lists a store outside Kubernetes under its address.
    const fits = (one: (typeof all)[number]) =>
      instance.id.includes(':') ? one.item.address === instance.id : mayBeSamePod(own, one);
    give(instance, namesakes.filter(fits));
  }
  if (kind !== 'operator-v2') return matched;
  // TiDB Operator 2 gives each Pod's name a random suffix, so a group's Pods are matched in order.
  const byGroup = groupBy(all, ({ pod }) => stemOf(pod));
  for (const instance of pods) {
    if (!matched.has(instance)) give(instance, byGroup.get(stemOf(instance.id)) ?? []);
  }
  return matched;
}

function stemOf(pod: string): string {
  return pod.slice(0, pod.lastIndexOf('-'));
}

/** Returns an id, unique within the dump, for a Pod that only the dump lists. Returns any other address unchanged. */
export function dumpedPodId(address: string, dumped: readonly Addressed[]): string {
  const own = parsePodAddress(address);
  return own === undefined
    ? address
    : podIds(dumped.flatMap((one) => parsePodAddress(one.address) ?? []))(own);
}
