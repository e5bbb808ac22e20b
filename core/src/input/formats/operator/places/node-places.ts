/** Names the places that fail with a Kubernetes Node, in the words of PD's levels. */

import { hostnameKey } from '../../../../engines/scheduler/model';
import type { Cluster, Instance, Label } from '../../../cluster/cluster';
import { isMachineLevel, levelNamed } from '../../../cluster/level-names';
import {
  type LabelOf,
  realValue,
  regionsOfZones,
  sentValue,
  standardValue,
} from '../../../cluster/node-locations';
import { mirroredNames, namesNoMachine } from './store-labels';

type NodePlace = Pick<Label, 'key' | 'value' | 'standardName'>;

/** Returns a place as a label of a Pod. No file spells it out, so it points at the Pod. */
export function asDomainOf({ head }: Instance, place: NodePlace, where: Label['where']): Label {
  return { ...place, keyAt: head, valueAt: head, notString: false, where };
}

/**
 * Returns the real region and zone of a Node, even if PD has no level for them, or is told something else. If PD only has
 * other names for the same places, those are used, as in placement rules.
 */
export function placesOnNode(cluster: Cluster, labelOf: LabelOf): NodePlace[] {
  const { kubernetes, replication, kind } = cluster;
  const levels = replication.locationLabels.value;
  return ['region', 'zone'].flatMap((name): NodePlace[] => {
    const value = realValue(name, labelOf);
    if (value === undefined) return [];
    const standardName = standardValue(name, labelOf);
    const keys = levels.filter((level) => level === name || level.endsWith(`/${name}`));
    const nameOn = (level: string) => (mirroredNames(cluster, name, level) || undefined)?.get(value) ?? value;
    if (keys.length > 0) return keys.map((key) => ({ key, value: nameOn(key), standardName }));
    // A region that has all Nodes is no failure domain.
    if (name === 'region' && new Set(regionsOfZones(kubernetes?.nodes ?? []).values()).size < 2) return [];
    // A level such as `az` stands for the zones, unless the Node has a value of its own for it.
    const synonym = levelNamed(levels, name);
    return [{ key: synonym && !sentValue(synonym, labelOf, kind) ? synonym : name, value, standardName }];
  });
}

export interface ObservedLocation {
  /** The labels that TiDB Operator sends to PD. */
  readonly sent: readonly Label[];
  /** What fails together with the Pod. It includes the zone and the Node even if PD knows neither. */
  readonly domains: readonly Label[];
  /** True if all labels of the Node are known, so that the store gets no others. */
  readonly isComplete: boolean;
}

/** Returns where kubectl shows a Pod, on PD's levels. It is undefined if the Pod's Node is unknown. */
export function observedLocation(cluster: Cluster, pod: Instance): ObservedLocation | undefined {
  const { id } = pod;
  const { kubernetes, replication, kind } = cluster;
  const node = kubernetes?.nodeOfPod?.get(id);
  if (kubernetes === undefined || node === undefined) return undefined;
  const levels = replication.locationLabels.value;
  const labels = kubernetes.listedPods?.get(id)?.nodeLabels;
  const labelOf: LabelOf = (key) =>
    labels && Object.hasOwn(labels, key) ? labels[key] : key === hostnameKey ? node : undefined;
  const sent = levels.flatMap((key): NodePlace[] => {
    const value = sentValue(key, labelOf, kind);
    return value ? [{ key, value }] : [];
  });
  const hosts = sent.filter(({ key }) => isMachineLevel(key));
  const real = [
    ...placesOnNode(cluster, labelOf),
    ...(hosts.length === 0 ? [{ key: levelNamed(levels, 'host') ?? 'host', value: node }] : []),
    ...hosts.flatMap(({ key, value }) =>
      namesNoMachine(cluster, key, value) ? { key, value: node, standardName: node } : [],
    ),
  ];
  const asLabel = (place: NodePlace) => asDomainOf(pod, place, 'kubectl');
  const domains = new Map([...sent, ...real].map((place) => [place.key, place]));
  return {
    sent: sent.map(asLabel),
    domains: [...domains.values()].map(asLabel),
    isComplete: kubernetes.nodes !== undefined && labels !== undefined,
  };
}
