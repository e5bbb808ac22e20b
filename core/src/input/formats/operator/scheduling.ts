/** Reads the Kubernetes scheduling constraints of a manifest: spread constraints, affinity and node selectors. */

import type { MapNode, ScalarNode } from '../../../base/text/tree/node';
import {
  asMap,
  asScalar,
  asSequence,
  entries,
  find,
  mapAt,
  scalarAt,
  textAt,
} from '../../../base/text/tree/walk';
import type { Scheduling, Spread, TopologyKey, Zone, Zones } from '../../cluster/pod-set';
import { integerAt } from './decode';
import { type PodLabels, selects } from './pod-labels';
import { itemsOf } from './validate/component';

const requiredKey = 'requiredDuringSchedulingIgnoredDuringExecution';
const preferredKey = 'preferredDuringSchedulingIgnoredDuringExecution';

/**
 * Returns the constraints of a TidbCluster's component, whose Pods have `labels`. The component's spread constraints
 * and affinity replace the cluster's, but the node selectors of both apply
 * (pkg/apis/pingcap/v1alpha1/component_spec.go).
 */
export function readScheduling(component: MapNode, clusterSpec: MapNode, labels: PodLabels): Scheduling {
  const hasSpread = itemsOf(component, 'topologySpreadConstraints').length > 0;
  const spread = spreadOf(hasSpread ? component : clusterSpec);
  const affinity = asMap((find(component, 'affinity') ?? find(clusterSpec, 'affinity'))?.value);
  const scheduler = textAt(component, 'schedulerName') ?? textAt(clusterSpec, 'schedulerName');
  const zones =
    selectedZone(component) ??
    selectedZone(clusterSpec) ??
    requiredZones(affinity, spread.some(isZoneSpread));
  const terms = antiAffinityTerms(affinity);
  const selfSelectingTerms = terms.filter(({ map }) => selects(mapAt(map, 'labelSelector'), labels));
  // TiDB Operator's own scheduler also keeps the Pods on different Nodes.
  const apart = selfSelectingTerms.length > 0 || scheduler === 'tidb-scheduler';
  // If no term selects these Pods, the anti-affinity does not keep them apart.
  const ineffectiveTerm = apart ? undefined : terms[0]?.map;
  const isOnlyPreferred =
    scheduler !== 'tidb-scheduler' && selfSelectingTerms.every(({ isRequired }) => !isRequired);
  // Pods that only prefer to be apart may still share a Node.
  const preferredTerm = isOnlyPreferred ? selfSelectingTerms[0]?.map : undefined;
  return {
    spread,
    apart,
    mustBeApart: selfSelectingTerms.some(({ isRequired }) => isRequired),
    ...onePerZoneOf(affinity, labels),
    // The topology keys, such as the host name, in which the Pods avoid each other.
    avoided: selfSelectingTerms.flatMap(({ map }) => topologyKeyOf(map) ?? []),
    ...(preferredTerm === undefined
      ? {}
      : { preferredAntiAffinity: topologyKeyOf(preferredTerm)?.at ?? preferredTerm }),
    ...(ineffectiveTerm === undefined
      ? {}
      : { ineffectiveAntiAffinity: find(ineffectiveTerm, 'labelSelector')?.key ?? ineffectiveTerm }),
    ...(zones === undefined ? {} : { zones }),
  };
}

/**
 * Returns the strict ones among the `topologySpreadConstraints` of a map. By default all are strict, because TiDB
 * Operator v1 makes them so.
 */
export function spreadOf(map: MapNode | undefined, isStrict = (_constraint: MapNode) => true): Spread[] {
  return itemsOf(map, 'topologySpreadConstraints').flatMap((item): Spread[] => {
    const key = topologyKeyOf(item.map);
    return key === undefined || !isStrict(item.map)
      ? []
      : [{ ...key, maxSkew: integerAt(item.map, 'maxSkew') ?? 1 }];
  });
}

function topologyKeyOf(map: MapNode): TopologyKey | undefined {
  const key = scalarAt(map, 'topologyKey');
  return key === undefined ? undefined : { topologyKey: key.text, at: key };
}

/** Returns whether Pods prefer or require to run apart. Every term is assumed to select these Pods. */
export function antiAffinityOf(affinity: MapNode | undefined): Pick<Scheduling, 'apart' | 'mustBeApart'> {
  const terms = antiAffinityTerms(affinity);
  return { apart: terms.length > 0, mustBeApart: terms.some(({ isRequired }) => isRequired) };
}

/** Returns `onePerZone` if a required anti-affinity keeps the Pods with these labels in different zones. */
export function onePerZoneOf(
  affinity: MapNode | undefined,
  labels: PodLabels,
): Pick<Scheduling, 'onePerZone'> {
  const onePerZone = antiAffinityTerms(affinity)
    .filter(({ map, isRequired }) => isRequired && selects(mapAt(map, 'labelSelector'), labels))
    .map(({ map }) => topologyKeyOf(map))
    .find((key) => key !== undefined && isZoneKey(key.topologyKey));
  return onePerZone === undefined ? {} : { onePerZone };
}

/** Returns the required and the preferred anti-affinity terms. A preferred term is nested one level deeper. */
function antiAffinityTerms(
  affinity: MapNode | undefined,
): readonly { readonly map: MapNode; readonly isRequired: boolean }[] {
  const antiAffinity = mapAt(affinity, 'podAntiAffinity');
  const preferredTerms = itemsOf(antiAffinity, preferredKey).flatMap(
    ({ map }) => mapAt(map, 'podAffinityTerm') ?? [],
  );
  return [
    ...itemsOf(antiAffinity, requiredKey).map(({ map }) => ({ map, isRequired: true })),
    ...preferredTerms.map((map) => ({ map, isRequired: false })),
  ];
}

/** Returns whether a key is `zone`, with or without a prefix such as `topology.kubernetes.io/`. */
export function isZoneKey(key: string): boolean {
  return /(?:^|\/)zone$/.test(key);
}

export function isZoneSpread({ topologyKey }: Spread): boolean {
  return isZoneKey(topologyKey);
}

/** Returns the one zone that a `nodeSelector` names. A template expression counts as no zone. */
export function selectedZone(map: MapNode | undefined): Zones | undefined {
  const zone = zoneIn(mapAt(map, 'nodeSelector'));
  return zone === undefined || zone.at.template
    ? undefined
    : { ...zone, values: [{ name: zone.at.text, at: zone.at, weight: 1 }], even: true };
}

/** Returns the key and the value of the zone's label among the labels of a Node. */
export function zoneIn(labels: MapNode | undefined): { key: string; at: ScalarNode } | undefined {
  const pair = entries(labels).find(({ key }) => isZoneKey(key.text));
  const at = asScalar(pair?.value);
  return pair && at && { key: pair.key.text, at };
}

/**
 * Returns the zones that a required node affinity allows. An affinity with several terms yields undefined, because the
 * terms are alternatives. `isSpread` says whether a constraint spreads the Pods evenly over the zones.
 */
export function requiredZones(affinity: MapNode | undefined, isSpread: boolean): Zones | undefined {
  const requiredAffinity = mapAt(affinity, 'nodeAffinity', requiredKey);
  const terms = itemsOf(requiredAffinity, 'nodeSelectorTerms');
  if (terms.length !== 1) return undefined;
  for (const { map } of itemsOf(terms[0]?.map, 'matchExpressions')) {
    const key = textAt(map, 'key') ?? '';
    const list = asSequence(find(map, 'values')?.value);
    if (!isZoneKey(key) || textAt(map, 'operator') !== 'In' || list === undefined) continue;
    const zones = list.items.flatMap((item): Zone[] => {
      const scalar = asScalar(item);
      return scalar === undefined ? [] : [{ name: scalar.text, at: scalar, weight: 1 }];
    });
    const distinctZones = zones.filter(
      (zone, index) => zones.findIndex(({ name }) => name === zone.name) === index,
    );
    return { key, at: list, values: distinctZones, even: isSpread || distinctZones.length === 1 };
  }
  return undefined;
}
