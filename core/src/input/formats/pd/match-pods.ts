/** Matches the addresses in a dump with the Pods of a manifest. */

import { groupBy } from '../../../base/collections/maps';
import type { Cluster, Instance } from '../../cluster/cluster';
import { mayBeSamePod, parsePodAddress, parsePodId, podIds } from '../operator/pod-address';

/** An entry of a dump, such as a store or a PD member. Its address may be only a Pod's name. */
interface DumpEntry {
  readonly address: string;
  /** Holds the namespace if kubectl lists the Pod only by its name. */
  readonly owner?: { readonly namespace: string };
}

/** Returns the dumped entry of each Pod. An entry in the cluster's namespace is preferred, and none is used twice. */
export function matchPods<T extends DumpEntry>(
  { kind, kubernetes }: Cluster,
  pods: readonly Instance[],
  dumped: readonly T[],
): Map<Instance, T> {
  const candidates = dumped.map((item) => ({
    item,
    ...(parsePodAddress(item.address) ?? {
      ...parsePodId(item.address),
      namespace: item.owner?.namespace ?? '',
      domain: '',
    }),
  }));
  const byName = groupBy(candidates, ({ pod }) => pod);
  const matched = new Map<Instance, T>();
  const usedEntries = new Set<T>();
  const assignBestCandidate = (instance: Instance, fittingCandidates: typeof candidates) => {
    const unused = fittingCandidates.filter(({ item }) => !usedEntries.has(item));
    const best = unused.find(({ namespace }) => namespace === kubernetes?.namespace) ?? unused[0];
    if (best === undefined) return;
    matched.set(instance, best.item);
    usedEntries.add(best.item);
  };
  for (const instance of pods) {
    const podAddress = parsePodId(
      (kind === 'operator-v2' && kubernetes?.listedPods?.get(instance.id)?.name) || instance.id,
    );
    const namesakes = byName.get(podAddress.pod) ?? [];
    // An id with a port belongs to an imported store outside Kubernetes, and must match the address exactly.
    const fits = (candidate: (typeof candidates)[number]) =>
      instance.id.includes(':')
        ? candidate.item.address === instance.id
        : mayBeSamePod(podAddress, candidate);
    assignBestCandidate(instance, namesakes.filter(fits));
  }
  if (kind !== 'operator-v2') return matched;
  // TiDB Operator v2 gives each Pod's name a random suffix. So the Pods that are still unmatched are matched in
  // order, by their names without that suffix.
  const byNameWithoutSuffix = groupBy(candidates, ({ pod }) => withoutSuffix(pod));
  for (const instance of pods) {
    if (!matched.has(instance))
      assignBestCandidate(instance, byNameWithoutSuffix.get(withoutSuffix(instance.id)) ?? []);
  }
  return matched;
}

function withoutSuffix(pod: string): string {
  return pod.slice(0, pod.lastIndexOf('-'));
}

/**
 * Returns the id for a Pod that only the dump lists. The id is unique within the dump. An address that is not a Pod's
 * is returned unchanged.
 */
export function dumpedPodId(address: string, dumped: readonly DumpEntry[]): string {
  const podAddress = parsePodAddress(address);
  return podAddress === undefined
    ? address
    : podIds(dumped.flatMap((one) => parsePodAddress(one.address) ?? []))(podAddress);
}
