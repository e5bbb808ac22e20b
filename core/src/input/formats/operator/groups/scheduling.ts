/** Reads the scheduling constraints of a TiDB Operator v2 group, from its policies and its Pod overlay. */

import { groupBy } from '../../../../base/collections/maps';
import { sum } from '../../../../base/collections/sum';
import type { MapNode } from '../../../../base/text/tree/node';
import { entries, mapAt, textAt } from '../../../../base/text/tree/walk';
import type { Scheduling, Spread, Zone, Zones } from '../../../cluster/pod-set';
import { integerAt } from '../decode';
import { antiAffinityOf, requiredZones, selectedZone, spreadOf, zoneIn } from '../scheduling';
import { itemsOf } from '../validate/component';

/** Returns a group's scheduling constraints. `spec` is the group's spec, and `pods` is its template's spec. */
export function readGroupScheduling(spec: MapNode, pods: MapNode): Scheduling {
  const evenly = itemsOf(spec, 'schedulePolicies').find(({ map }) => textAt(map, 'type') === 'EvenlySpread');
  const topologies = itemsOf(mapAt(evenly?.map, 'evenlySpread'), 'topologies');
  const pod = mapAt(pods, 'overlay', 'pod', 'spec');
  const affinity = mapAt(pod, 'affinity');
  const written = spreadOf(pod).filter((_, index) => isStrict(pod, index));
  const spread = [...topologySpread(topologies.map(({ map }) => map)), ...written];
  const zones =
    evenZones(topologies.map(({ map }) => map)) ??
    selectedZone(pod) ??
    requiredZones(affinity, written.length > 0);
  return { spread, ...antiAffinityOf(affinity), ...(zones === undefined ? {} : { zones }) };
}

/** Returns whether a spread constraint is strict. In the overlay, a constraint may be `ScheduleAnyway`. */
function isStrict(pod: MapNode | undefined, index: number): boolean {
  const item = itemsOf(pod, 'topologySpreadConstraints')[index];
  return textAt(item?.map, 'whenUnsatisfiable') !== 'ScheduleAnyway';
}

/** Returns one constraint for each topology key. An instance is assigned a topology at creation and keeps it. */
function topologySpread(topologies: readonly MapNode[]): Spread[] {
  const [first] = topologies;
  if (topologies.length < 2 || first === undefined) return [];
  const keys = entries(mapAt(first, 'topology') ?? first);
  return keys.map(({ key }) => ({ topologyKey: key.text, maxSkew: 1, at: key }));
}

function evenZones(topologies: readonly MapNode[]): Zones | undefined {
  const found = topologies.flatMap((item): Zone[] => {
    const at = zoneIn(mapAt(item, 'topology'));
    const weight = integerAt(item, 'weight') ?? 0;
    return at === undefined ? [] : [{ name: at.text, at, weight: weight > 0 ? weight : 1 }];
  });
  const [first] = found;
  if (first === undefined || found.length < topologies.length) return undefined;
  const values = [...groupBy(found, ({ name }) => name).values()].map((same) => ({
    ...same[0],
    weight: sum(same.map(({ weight }) => weight)),
  }));
  return { at: first.at, values, even: true };
}
