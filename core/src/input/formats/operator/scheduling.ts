/** Reads the scheduling constraints of a manifest: spread constraints, affinity and node selectors. */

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

const required = 'requiredDuringSchedulingIgnoredDuringExecution';
const preferred = 'preferredDuringSchedulingIgnoredDuringExecution';

/**
 * Returns the constraints of a TidbCluster's component. Its own spread constraints and affinity replace the
 * cluster's, but both node selectors apply (pkg/apis/pingcap/v1alpha1/component_spec.go).
 */
export function readScheduling(component: MapNode, spec: MapNode, labels: PodLabels): Scheduling {
  const hasSpread = itemsOf(component, 'topologySpreadConstraints').length > 0;
  const spread = spreadOf(hasSpread ? component : spec);
  const affinity = asMap((find(component, 'affinity') ?? find(spec, 'affinity'))?.value);
  const scheduler = textAt(component, 'schedulerName') ?? textAt(spec, 'schedulerName');
  const zones =
    selectedZone(component) ?? selectedZone(spec) ?? requiredZones(affinity, spread.some(isZoneSpread));
  const terms = antiAffinityTerms(affinity);
  const own = terms.filter(({ map }) => selects(mapAt(map, 'labelSelector'), labels));
  const apart = own.length > 0 || scheduler === 'tidb-scheduler';
  const stray = apart ? undefined : terms[0]?.map;
  const isWish = scheduler !== 'tidb-scheduler' && own.every(({ isRequired }) => !isRequired);
  const wish = isWish ? own[0]?.map : undefined;
  return {
    spread,
    apart,
    mustBeApart: own.some(({ isRequired }) => isRequired),
    avoided: own.flatMap(({ map }) => topologyKeyOf(map) ?? []),
    ...(wish === undefined ? {} : { wish: topologyKeyOf(wish)?.at ?? wish }),
    ...(stray === undefined ? {} : { stray: find(stray, 'labelSelector')?.key ?? stray }),
    ...(zones === undefined ? {} : { zones }),
  };
}

/** Returns the `topologySpreadConstraints` of a map. TiDB Operator v1 always makes them strict. */
export function spreadOf(map: MapNode | undefined): Spread[] {
  return itemsOf(map, 'topologySpreadConstraints').flatMap((item): Spread[] => {
    const key = topologyKeyOf(item.map);
    return key === undefined ? [] : [{ ...key, maxSkew: integerAt(item.map, 'maxSkew') ?? 1 }];
  });
}

function topologyKeyOf(map: MapNode): TopologyKey | undefined {
  const key = scalarAt(map, 'topologyKey');
  return key === undefined ? undefined : { topologyKey: key.text, at: key };
}

export function antiAffinityOf(affinity: MapNode | undefined): Pick<Scheduling, 'apart' | 'mustBeApart'> {
  const terms = antiAffinityTerms(affinity);
  return { apart: terms.length > 0, mustBeApart: terms.some(({ isRequired }) => isRequired) };
}

/** Returns the required and the preferred anti-affinity terms. A preferred term is nested one level deeper. */
function antiAffinityTerms(
  affinity: MapNode | undefined,
): readonly { readonly map: MapNode; readonly isRequired: boolean }[] {
  const against = mapAt(affinity, 'podAntiAffinity');
  const wished = itemsOf(against, preferred).flatMap(({ map }) => mapAt(map, 'podAffinityTerm') ?? []);
  return [
    ...itemsOf(against, required).map(({ map }) => ({ map, isRequired: true })),
    ...wished.map((map) => ({ map, isRequired: false })),
  ];
}

/** Returns whether a key is `zone`, with or without a prefix such as `topology.kubernetes.io/`. */
export function isZoneKey(key: string): boolean {
  return /(?:^|\/)zone$/.test(key);
}

export function isZoneSpread({ topologyKey }: Spread): boolean {
  return isZoneKey(topologyKey);
}

/** Returns the one zone that a `nodeSelector` names. */
export function selectedZone(map: MapNode | undefined): Zones | undefined {
  const at = zoneIn(mapAt(map, 'nodeSelector'));
  return at === undefined || at.template
    ? undefined
    : { at, values: [{ name: at.text, at, weight: 1 }], even: true };
}

/** Returns the value of the zone's label among the labels of a Node. */
export function zoneIn(labels: MapNode | undefined): ScalarNode | undefined {
  return asScalar(entries(labels).find(({ key }) => isZoneKey(key.text))?.value);
}

/**
 * Returns the zones of a required node affinity. Its terms are alternatives, so this is undefined unless there is one
 * term.
 */
export function requiredZones(affinity: MapNode | undefined, isSpread: boolean): Zones | undefined {
  const wanted = mapAt(affinity, 'nodeAffinity', required);
  const terms = itemsOf(wanted, 'nodeSelectorTerms');
  if (terms.length !== 1) return undefined;
  for (const { map } of itemsOf(terms[0]?.map, 'matchExpressions')) {
    const key = textAt(map, 'key') ?? '';
    const list = asSequence(find(map, 'values')?.value);
    if (!isZoneKey(key) || textAt(map, 'operator') !== 'In' || list === undefined) continue;
    const values = list.items.flatMap((item): Zone[] => {
      const scalar = asScalar(item);
      return scalar === undefined ? [] : [{ name: scalar.text, at: scalar, weight: 1 }];
    });
    const distinct = values.filter(
      (zone, index) => values.findIndex(({ name }) => name === zone.name) === index,
    );
    return { at: list, values: distinct, even: isSpread || distinct.length === 1 };
  }
  return undefined;
}
