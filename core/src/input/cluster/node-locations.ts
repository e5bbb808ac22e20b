/** Derives locations from the labels of the Kubernetes Nodes that kubectl lists. */

import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { hostnameKey, type KubernetesNode } from '../../engines/scheduler/model';
import type { Instance, KubernetesIdentity, Label } from './cluster';
import { isMachineLevel, levelNamed, rankOf } from './level-names';

/** The Node labels that TiDB Operator tries for a short level, if the Node lacks that name (pkg/manager/member/node.go). */
const standardKeys = new Map([
  ['region', ['topology.kubernetes.io/region', 'failure-domain.beta.kubernetes.io/region']],
  ['zone', ['topology.kubernetes.io/zone', 'failure-domain.beta.kubernetes.io/zone']],
  ['host', [hostnameKey]],
]);

/** Returns the value that TiDB Operator gives a store for a level. `labelOf` reads a label of the store's Node. */
export function sentValue(level: string, labelOf: (key: string) => string | undefined): string | undefined {
  return labelOf(level) || standardKeys.get(level)?.map(labelOf).find(Boolean);
}

const valuesByLevel = remembered((_: readonly KubernetesNode[]) => new Map<string, boolean>());

/** Returns true if the Nodes are listed, and none of them gives a store a label for this level. */
export function isOnNoNode(kubernetes: KubernetesIdentity | undefined, level: string): boolean {
  const nodes = kubernetes?.nodes;
  return (
    nodes !== undefined &&
    cached(
      valuesByLevel(nodes),
      level,
      () => !nodes.some(({ labels }) => sentValue(level, (key) => labels.get(key))),
    )
  );
}

/** Returns the region of each zone that has Nodes. */
export const regionsOfZones = remembered((nodes: readonly KubernetesNode[]): ReadonlyMap<string, string> => {
  const regions = new Map<string, string>();
  for (const { labels } of nodes) {
    const labelOf = (key: string) => labels.get(key);
    const zone = sentValue('zone', labelOf);
    const region = zone && !regions.has(zone) && sentValue('region', labelOf);
    if (region) regions.set(zone, region);
  }
  return regions;
});

export interface ObservedLocation {
  /** The labels that TiDB Operator sends to PD. */
  readonly sent: readonly Label[];
  /** What fails together with the Pod. It includes the zone and the Node even if PD knows neither. */
  readonly domains: readonly Label[];
  /** True if all labels of the Node are known, so that the store gets no others. */
  readonly isComplete: boolean;
}

/** Returns where kubectl shows a Pod, on PD's `levels`. It is undefined if the Pod's Node is unknown. */
export function observedLocation(
  kubernetes: KubernetesIdentity | undefined,
  { id, head }: Instance,
  levels: readonly string[],
): ObservedLocation | undefined {
  const node = kubernetes?.nodeOfPod?.get(id);
  if (kubernetes === undefined || node === undefined) return undefined;
  const labels = kubernetes.listedPods?.get(id)?.nodeLabels;
  const valueOn = (level: string) =>
    sentValue(level, (key) =>
      labels && Object.hasOwn(labels, key) ? labels[key] : key === hostnameKey ? node : undefined,
    );
  const labelsOf = (key: string, value: string | undefined): Label[] =>
    value ? [{ key, value, keyAt: head, valueAt: head, notString: false, where: 'kubectl' }] : [];
  const sent = levels.flatMap((level) => labelsOf(level, valueOn(level)));
  // A region that has all Nodes is no failure domain.
  const hasRegions = kubernetes.nodes && new Set(regionsOfZones(kubernetes.nodes).values()).size > 1;
  const unsent = [...(hasRegions ? ['region'] : []), 'zone', 'host']
    .filter((name) => !sent.some(({ key }) => rankOf(key) === rankOf(name)))
    .flatMap((name) =>
      labelsOf(levelNamed(levels, name) ?? name, isMachineLevel(name) ? node : valueOn(name)),
    );
  return {
    sent,
    domains: [...sent, ...unsent],
    isComplete: kubernetes.nodes !== undefined && labels !== undefined,
  };
}
