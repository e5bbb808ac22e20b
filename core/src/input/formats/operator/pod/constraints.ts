/** Reads the hard constraints of the Pods that TiDB Operator creates, in the form that the scheduler's engine takes. */

import type { MapNode } from '../../../../base/text/tree/node';
import { asScalar, entries, find, itemsAt, mapAt, scalarAt, textAt } from '../../../../base/text/tree/walk';
import { hostnameKey, type Requirement } from '../../../../engines/scheduler/model';
import type { AffinityTerm, Constraints, SpreadConstraint } from '../../../cluster/pod-set';
import { integerAt } from '../decode';
import { componentKey, instanceKey, isPerPodLabel } from '../pod-labels';
import { itemsOf } from '../validate/component';
import { allowedNodesOf, type PodMaps, requiredKey, requirementsOf } from './allowed-nodes';
import type { CreatedPod } from './created-pod';

export interface PodIdentity {
  readonly namespace: string;
  readonly pod: CreatedPod;
  /** The name of the TidbCluster. It is undefined in TiDB Operator v2, where a spread has its own selector. */
  readonly tidbCluster?: string;
}

const mapsAt = (map: MapNode | undefined, key: string) => itemsOf(map, key).map((item) => item.map);
const textsAt = (map: MapNode, key: string) =>
  itemsAt(map, key).flatMap((item) => asScalar(item)?.text ?? []);
const equalTo = (key: string, value: string): Requirement => ({ key, operator: 'In', values: [value] });

/**
 * Returns the constraints of a set of Pods. A component's spread, tolerations and affinity replace the cluster's.
 * Source: pingcap/tidb-operator v1.6.6, pkg/apis/pingcap/v1alpha1/component_spec.go.
 */
export function readConstraints(set: PodMaps, identity: PodIdentity): Constraints {
  const { pods, spec } = set;
  const { labels, cpuCores, memoryBytes, hostPorts } = identity.pod;
  const own = mapAt(pods, 'overlay', 'pod', 'spec') ?? pods;
  const listAt = (key: string) => mapsAt(itemsAt(own, key).length > 0 ? own : spec, key);
  const affinity = mapAt(own, 'affinity') ?? mapAt(spec, 'affinity');
  const [attracting, repelling] = [mapAt(affinity, 'podAffinity'), mapAt(affinity, 'podAntiAffinity')];
  const termsOf = (maps: readonly MapNode[]) => maps.flatMap((map) => readTerm(map, identity) ?? []);
  const scheduler = scalarAt(own, 'schedulerName') ?? scalarAt(spec, 'schedulerName');
  const isStrict = (map: MapNode) =>
    identity.tidbCluster !== undefined || textAt(map, 'whenUnsatisfiable') !== 'ScheduleAnyway';
  const selectors = [find(own, 'nodeSelector'), find(affinity, 'nodeAffinity'), find(spec, 'nodeSelector')];
  // Pods with the same ports on the host cannot share a Node. A label and an anti-affinity to it have the same effect.
  const portsKey = `host ports of ${hostPorts?.name}`;
  const byPorts: AffinityTerm | undefined = hostPorts && {
    topologyKey: hostnameKey,
    selector: [equalTo(portsKey, '')],
    namespaces: undefined,
    at: hostPorts.at,
    map: own ?? spec,
    isOfPorts: true,
  };
  return {
    namespace: identity.namespace,
    labels: byPorts ? new Map(labels).set(portsKey, '') : labels,
    allowedNodes: allowedNodesOf(set),
    allowedNodesAt: selectors.find((pair) => pair !== undefined)?.key,
    tolerations: listAt('tolerations').map((map) => {
      const text = (key: string) => textAt(map, key) ?? '';
      return { key: text('key'), value: text('value'), effect: text('effect'), operator: text('operator') };
    }),
    cpuCores,
    memoryBytes,
    affinity: termsOf(mapsAt(attracting, requiredKey)),
    antiAffinity: [...termsOf(mapsAt(repelling, requiredKey)), ...(byPorts ? [byPorts] : [])],
    preferredAntiAffinity: termsOf(
      mapsAt(repelling, 'preferredDuringSchedulingIgnoredDuringExecution').flatMap(
        (map) => mapAt(map, 'podAffinityTerm') ?? [],
      ),
    ),
    spread: listAt('topologySpreadConstraints')
      .filter(isStrict)
      .flatMap((map) => readSpread(map, identity) ?? []),
    scheduler: scheduler && !['', 'default-scheduler'].includes(scheduler.text) ? scheduler : undefined,
  };
}

function readTerm(
  map: MapNode,
  { namespace, pod: { labels, uniqueKeys } }: PodIdentity,
): AffinityTerm | undefined {
  const key = scalarAt(map, 'topologyKey');
  if (key === undefined) return undefined;
  const [selector, namespaceSelector] = [mapAt(map, 'labelSelector'), mapAt(map, 'namespaceSelector')];
  const namespaces = textsAt(map, 'namespaces');
  const likeOwn = (field: string, operator: string) =>
    textsAt(map, field).flatMap((name) =>
      labels.has(name) ? { ...equalTo(name, labels.get(name) ?? ''), operator } : [],
    );
  const requirements = selector && [
    ...requirementsOf(selector),
    ...likeOwn('matchLabelKeys', 'In'),
    ...likeOwn('mismatchLabelKeys', 'NotIn'),
  ];
  const isUndecided =
    entries(namespaceSelector).length > 0 || requirements?.some((one) => isPerPodLabel(one.key));
  const uniqueKey = textsAt(map, 'matchLabelKeys').find((name) => uniqueKeys.includes(name));
  // A manifest without a namespace may be applied to one of the listed ones, or to another.
  const needsNamespace = namespace === '' && namespaceSelector === undefined && namespaces.length > 0;
  const isAnyNamespace = namespaceSelector !== undefined || namespace === '';
  return {
    topologyKey: key.text,
    at: key,
    map,
    // No other Pod has the same value of a unique label.
    selector: uniqueKey ? undefined : requirements?.filter((one) => !isPerPodLabel(one.key)),
    namespaces: isAnyNamespace ? undefined : namespaces.length > 0 ? namespaces : [namespace],
    ...(isUndecided && { isUndecided }),
    ...(uniqueKey && { uniqueKey }),
    ...(needsNamespace && { onlyIn: namespaces }),
  };
}

function readSpread(map: MapNode, identity: PodIdentity): SpreadConstraint | undefined {
  const {
    tidbCluster,
    pod: { labels },
  } = identity;
  const term = readTerm(map, identity);
  const selecting = (key: string, usual = '') => {
    const stated = scalarAt(mapAt(map, 'matchLabels'), key);
    return equalTo(key, (stated?.template ? labels.get(key) : stated?.text) ?? usual);
  };
  return (
    term && {
      ...term,
      // Version 1 selects by the TidbCluster's name, even if the Pods have another instance label.
      ...(tidbCluster !== undefined && {
        selector: [selecting(instanceKey, tidbCluster), selecting(componentKey, labels.get(componentKey))],
      }),
      maxSkew: Math.max(1, integerAt(map, 'maxSkew') ?? 1),
      minDomains: integerAt(map, 'minDomains'),
      ignoresNodeAffinity: textAt(map, 'nodeAffinityPolicy') === 'Ignore',
      honorsTaints: tidbCluster === undefined && textAt(map, 'nodeTaintsPolicy') === 'Honor',
    }
  );
}
