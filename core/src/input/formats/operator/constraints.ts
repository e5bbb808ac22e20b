/** Reads the hard constraints of the Pods that TiDB Operator creates, in the form that the scheduler's engine takes. */

import { sum } from '../../../base/collections/sum';
import type { MapNode, ScalarNode } from '../../../base/text/tree/node';
import { asScalar, entries, find, itemsAt, mapAt, scalarAt, textAt } from '../../../base/text/tree/walk';
import { parseKubernetesQuantity } from '../../../base/units/bytes';
import type { Labels, Requirement } from '../../../engines/scheduler/model';
import type { Constraints, PodSet, Spread, Term } from '../../cluster/pod-set';
import { allowedNodesOf, requiredKey, requirementsOf } from './allowed-nodes';
import { integerAt } from './decode';
import { componentKey, instanceKey, isPerPodLabel } from './pod-labels';
import { itemsOf } from './validate/component';

export interface PodIdentity {
  readonly namespace: string;
  readonly labels: Labels;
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
export function readConstraints(
  set: Pick<PodSet, 'pods' | 'spec' | 'container'>,
  identity: PodIdentity,
): Constraints {
  const { pods, spec } = set;
  const own = mapAt(pods, 'overlay', 'pod', 'spec') ?? pods;
  const listAt = (key: string) => mapsAt(itemsAt(own, key).length > 0 ? own : spec, key);
  const affinity = mapAt(own, 'affinity') ?? mapAt(spec, 'affinity');
  const [attracting, repelling] = [mapAt(affinity, 'podAffinity'), mapAt(affinity, 'podAntiAffinity')];
  const termsOf = (maps: readonly MapNode[]) => maps.flatMap((map) => readTerm(map, identity) ?? []);
  const scheduler = scalarAt(own, 'schedulerName') ?? scalarAt(spec, 'schedulerName');
  const isStrict = (map: MapNode) =>
    identity.tidbCluster !== undefined || textAt(map, 'whenUnsatisfiable') !== 'ScheduleAnyway';
  const selectors = [find(own, 'nodeSelector'), find(affinity, 'nodeAffinity'), find(spec, 'nodeSelector')];
  return {
    namespace: identity.namespace,
    labels: identity.labels,
    allowedNodes: allowedNodesOf(set),
    allowedNodesAt: selectors.find((pair) => pair !== undefined)?.key,
    tolerations: listAt('tolerations').map((map) => {
      const text = (key: string) => textAt(map, key) ?? '';
      return { key: text('key'), value: text('value'), effect: text('effect'), operator: text('operator') };
    }),
    cpuCores: requestOf(set, own, identity, 'cpu'),
    memoryBytes: requestOf(set, own, identity, 'memory'),
    affinity: termsOf(mapsAt(attracting, requiredKey)),
    antiAffinity: termsOf(mapsAt(repelling, requiredKey)),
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

/** Returns what the server and its sidecars request. A limit without a request is the request too. */
function requestOf(
  { container }: Pick<PodSet, 'container'>,
  own: MapNode,
  { labels }: PodIdentity,
  resource: 'cpu' | 'memory',
): number {
  const amountOf = (scalar: ScalarNode | undefined) =>
    Math.max(0, parseKubernetesQuantity(scalar?.text ?? '') ?? 0);
  const sidecars = [...mapsAt(own, 'additionalContainers'), ...mapsAt(own, 'containers')]
    .filter((map) => textAt(map, 'name') !== labels.get(componentKey))
    .map((map) => mapAt(map, 'resources'));
  const requestIn = (map: MapNode | undefined) =>
    amountOf(scalarAt(mapAt(map, 'requests'), resource) ?? scalarAt(mapAt(map, 'limits'), resource));
  const running =
    amountOf(container.requests[resource] ?? container.limits[resource]) +
    sum([...sidecars, mapAt(own, 'slowLogTailer')].map(requestIn));
  // Init containers run one at a time, before the others.
  return Math.max(running, ...mapsAt(own, 'initContainers').map((map) => requestIn(mapAt(map, 'resources'))));
}

function readTerm(map: MapNode, { namespace, labels }: PodIdentity): Term | undefined {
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
  // A manifest without a namespace may be applied to any of the listed ones.
  const isAnyNamespace = namespaceSelector !== undefined || namespace === '';
  return {
    topologyKey: key.text,
    at: key,
    map,
    selector: requirements?.filter((one) => !isPerPodLabel(one.key)),
    namespaces: isAnyNamespace ? undefined : namespaces.length > 0 ? namespaces : [namespace],
    ...(isUndecided && { isUndecided }),
  };
}

function readSpread(map: MapNode, identity: PodIdentity): Spread | undefined {
  const { tidbCluster, labels } = identity;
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
