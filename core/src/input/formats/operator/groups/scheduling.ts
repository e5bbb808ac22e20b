/**
 * Reads the scheduling constraints of a TiDB Operator v2 group, such as a TiKVGroup. They have two sources:
 * - The group's `EvenlySpread` policy. Each of its topologies is a set of Node labels, and the Pods are spread over
 *   these topologies.
 * - The overlay, which is a patch of the Pod.
 */

import { groupBy } from '../../../../base/collections/maps';
import { sum } from '../../../../base/collections/sum';
import type { MapNode } from '../../../../base/text/tree/node';
import { entries, mapAt, textAt } from '../../../../base/text/tree/walk';
import type { Scheduling, Spread, Zone, Zones } from '../../../cluster/pod-set';
import { integerAt } from '../decode';
import type { PodLabels } from '../pod-labels';
import { antiAffinityOf, onePerZoneOf, requiredZones, selectedZone, spreadOf, zoneIn } from '../scheduling';
import { itemsOf } from '../validate/component';

/**
 * Returns a group's scheduling constraints. `spec` is the group's spec, `templateSpec` is its `spec.template.spec`,
 * and `labels` are those of its Pods.
 */
export function readGroupScheduling(spec: MapNode, templateSpec: MapNode, labels: PodLabels): Scheduling {
  const evenSpreadPolicy = itemsOf(spec, 'schedulePolicies').find(
    ({ map }) => textAt(map, 'type') === 'EvenlySpread',
  );
  const topologies = itemsOf(mapAt(evenSpreadPolicy?.map, 'evenlySpread'), 'topologies');
  const overlaySpec = mapAt(templateSpec, 'overlay', 'pod', 'spec');
  const affinity = mapAt(overlaySpec, 'affinity');
  const overlayConstraints = spreadOf(overlaySpec, isStrict);
  const spread = [...topologySpread(topologies.map(({ map }) => map)), ...overlayConstraints];
  const zones =
    evenZones(topologies.map(({ map }) => map)) ??
    selectedZone(overlaySpec) ??
    requiredZones(affinity, overlayConstraints.length > 0);
  return {
    spread,
    ...antiAffinityOf(affinity),
    ...onePerZoneOf(affinity, labels),
    ...(zones === undefined ? {} : { zones }),
  };
}

/** Returns whether a spread constraint is strict. With `ScheduleAnyway`, it is only a preference. */
function isStrict(constraint: MapNode): boolean {
  return textAt(constraint, 'whenUnsatisfiable') !== 'ScheduleAnyway';
}

/**
 * Returns an even spread constraint for each label of the topologies. TiDB Operator assigns a topology to each
 * instance when it creates the instance, and never changes it.
 */
function topologySpread(topologies: readonly MapNode[]): Spread[] {
  const [first] = topologies;
  if (topologies.length < 2 || first === undefined) return [];
  const labelPairs = entries(mapAt(first, 'topology') ?? first);
  return labelPairs.map(({ key }) => ({ topologyKey: key.text, maxSkew: 1, at: key }));
}

/** Returns the zones of the topologies with their total weights, or undefined unless every topology names a zone. */
function evenZones(topologies: readonly MapNode[]): Zones | undefined {
  const zones = topologies.flatMap((item): Zone[] => {
    const zoneScalar = zoneIn(mapAt(item, 'topology'))?.at;
    const weight = integerAt(item, 'weight') ?? 0;
    return zoneScalar === undefined
      ? []
      : [{ name: zoneScalar.text, at: zoneScalar, weight: weight > 0 ? weight : 1 }];
  });
  const [first] = zones;
  const key = zoneIn(mapAt(topologies[0], 'topology'))?.key;
  if (first === undefined || key === undefined || zones.length < topologies.length) return undefined;
  const distinctZones = [...groupBy(zones, ({ name }) => name).values()].map((sameZone) => ({
    ...sameZone[0],
    weight: sum(sameZone.map(({ weight }) => weight)),
  }));
  return { key, at: first.at, values: distinctZones, even: true };
}
