/**
 * Builds a Pod as TiDB Operator creates it: its labels, its containers and its ports on the Node. Sources:
 * pingcap/tidb-operator v1.6.6, pkg/manager/member; v2.0.1, tasks/pod.go of each folder in pkg/controllers.
 */

import type { MapNode, ScalarNode } from '../../../../base/text/tree/node';
import { booleanOf } from '../../../../base/text/tree/scalar';
import { asScalar, entries, find, mapAt, scalarAt, textAt } from '../../../../base/text/tree/walk';
import type { KubernetesLabels } from '../../../../engines/scheduler/model';
import type { Container } from '../../../cluster/pod-set';
import { componentKey, groupKeys, instanceKey } from '../pod-labels';
import { itemsOf } from '../validate/component';
import { type PodContainer, podRequests } from './pod-requests';

/** The part of a manifest from which Pods are created. */
export interface PodOrigin {
  readonly operator: 'v1' | 'v2';
  /** The name of the server's container, such as `tikv`. It is also the value of the component's label. */
  readonly component: string;
  /** A component of a TidbCluster, or a group's `spec.template.spec`. */
  readonly pods: MapNode | undefined;
  /** The `spec` of the TidbCluster. */
  readonly spec?: MapNode | undefined;
  /** The value of the label `app.kubernetes.io/instance`. In v2, it is the name of the cluster. */
  readonly instance?: string;
  /** The name of the group. */
  readonly group?: string;
}

export interface CreatedPod {
  readonly labels: KubernetesLabels;
  /** The keys of further labels, for which no two Pods of a set have the same value. */
  readonly uniqueKeys: readonly string[];
  /** The container of the server. */
  readonly container: Container;
  /** What the whole Pod requests. */
  readonly cpuCores: number;
  readonly memoryBytes: number;
  /** Set if the Pod uses its Node's network. Pods with an equal `name` listen on the same ports. */
  readonly hostPorts: { readonly name: string; readonly at: ScalarNode } | undefined;
}

/** Returns the Pod that TiDB Operator creates for a component, a group or the discovery service. */
export function createdPod(origin: PodOrigin): CreatedPod {
  const { operator, component, pods, spec } = origin;
  const overlay = mapAt(pods, 'overlay', 'pod', 'spec');
  const { containers, initContainers } =
    operator === 'v1' ? componentContainers(origin) : groupContainers(origin, overlay);
  const hostNetwork =
    operator === 'v1'
      ? (scalarAt(pods, 'hostNetwork') ?? scalarAt(spec, 'hostNetwork'))
      : scalarAt(overlay, 'hostNetwork');
  // Only a group can choose its ports.
  const ports = entries(mapAt(pods, 'server', 'ports')).map(
    ({ key }) => `${key.text}=${textAt(mapAt(pods, 'server', 'ports', key.text), 'port')}`,
  );
  return {
    labels: operator === 'v1' ? componentLabels(origin) : groupLabels(origin),
    uniqueKeys:
      operator === 'v1'
        ? ['statefulset.kubernetes.io/pod-name', 'apps.kubernetes.io/pod-index']
        : ['pingcap.com/instance'],
    container: containers[0] ?? containerOf(component, undefined),
    ...podRequests({
      containers,
      initContainers,
      whole: containerOf('', mapAt(overlay, 'resources')),
      overhead: amountsOf(mapAt(overlay, 'overhead')),
    }),
    hostPorts:
      hostNetwork && isTrue(hostNetwork)
        ? { name: [component, ...ports.sort()].join(' '), at: hostNetwork }
        : undefined,
  };
}

const isTrue = (scalar: ScalarNode | undefined, byDefault = false) =>
  booleanOf(scalar?.text, 'kubernetes') ?? byDefault;

function labelsIn(map: MapNode | undefined): [string, string][] {
  return entries(mapAt(map, 'labels')).map(({ key, value }) => [key.text, asScalar(value)?.text ?? '']);
}

function standardLabels({ instance = '', component }: PodOrigin): [string, string][] {
  return [
    ['app.kubernetes.io/name', 'tidb-cluster'],
    ['app.kubernetes.io/managed-by', 'tidb-operator'],
    [instanceKey, instance],
    [componentKey, component],
  ];
}

/** In v1, TiDB Operator's own labels override those of the manifest (pkg/util/util.go, CombineStringMap). */
function componentLabels(origin: PodOrigin): KubernetesLabels {
  return new Map([...labelsIn(origin.spec), ...labelsIn(origin.pods), ...standardLabels(origin)]);
}

/**
 * In v2, the overlay overrides TiDB Operator's labels. Those in `spec.template.metadata` reach only the instance objects
 * (pkg/apiutil/core/v1alpha1/instance.go, PodLabels). PD's microservices lack the labels of v1.
 */
function groupLabels(origin: PodOrigin): KubernetesLabels {
  const { component, pods, instance = '', group = '' } = origin;
  return new Map([
    ...(['tso', 'scheduling', 'scheduler'].includes(component) ? [] : standardLabels(origin)),
    ['pingcap.com/managed-by', 'tidb-operator'],
    [groupKeys.cluster, instance],
    [groupKeys.component, component],
    [groupKeys.group, group],
    ...labelsIn(mapAt(pods, 'overlay', 'pod', 'metadata')),
  ]);
}

/** The sysctl container of v1 is left out, because it requests as much as the server, and ends before that starts. */
function componentContainers({ component, pods }: PodOrigin) {
  const tailer = (name: string, key = 'logTailer') => containerOf(name, mapAt(pods, key));
  const separates = (server: string, key: string, byDefault = false) =>
    component === server && isTrue(scalarAt(pods, key), byDefault);
  const own = [
    containerOf(component, pods),
    ...(separates('tikv', 'separateRocksDBLog') ? [tailer('rocksdblog')] : []),
    ...(separates('tikv', 'separateRaftLog') ? [tailer('raftlog')] : []),
    ...(separates('tidb', 'separateSlowLog', true) ? [tailer('slowlog', 'slowLogTailer')] : []),
    ...(component === 'tiflash' ? ['serverlog', 'errorlog', 'clusterlog'] : []).map((name) => tailer(name)),
  ];
  return {
    containers: patched(own, pods, 'additionalContainers'),
    initContainers: [containerOf('init', mapAt(pods, 'initializer')), ...patched([], pods, 'initContainers')],
  };
}

/** In v2, `resources` gives both the requests and the limits (pkg/utils/k8s/pod.go, GetResourceRequirements). */
function groupContainers({ component, pods }: PodOrigin, overlay: MapNode | undefined) {
  const sized = (name: string, owner: MapNode | undefined, isSidecar = false): PodContainer => {
    const amounts = amountsOf(mapAt(owner, 'resources'));
    return { name, requests: amounts, limits: amounts, isSidecar };
  };
  const slowLog = component === 'tidb' ? mapAt(pods, 'slowLog') : undefined;
  const tailers = component === 'tiflash' ? ['ti-serverlog', 'ti-errorlog'] : [];
  const sidecars = [
    ...(slowLog ? [sized('ti-slowlog', slowLog, true)] : []),
    ...tailers.map((name) => sized(name, mapAt(pods, 'logTailer'), true)),
  ];
  return {
    containers: patched([sized(component, pods)], overlay, 'containers'),
    initContainers: patched(sidecars, overlay, 'initContainers'),
  };
}

/** Merges a list of the manifest into the containers of the same names, and appends the rest (MergePatchContainers). */
function patched(own: readonly PodContainer[], owner: MapNode | undefined, key: string): PodContainer[] {
  const containers = [...own];
  for (const { map } of itemsOf(owner, key)) {
    const name = textAt(map, 'name') ?? '';
    const at = own.findIndex((one) => one.name === name);
    const [base, resources] = [own[at], mapAt(map, 'resources')];
    containers[base ? at : containers.length] = {
      name,
      requests: amountsOf(mapAt(resources, 'requests'), base?.requests),
      limits: amountsOf(mapAt(resources, 'limits'), base?.limits),
      isSidecar: base?.isSidecar || textAt(map, 'restartPolicy') === 'Always',
    };
  }
  return containers;
}

/** `resources` is a map with `requests` and `limits`. */
function containerOf(name: string, resources: MapNode | undefined): PodContainer {
  const [requests, limits] = [mapAt(resources, 'requests'), mapAt(resources, 'limits')];
  return { name, requests: amountsOf(requests), limits: amountsOf(limits), isSidecar: false };
}

function amountsOf(map: MapNode | undefined, base?: Container['requests']): Container['requests'] {
  const amount = (key: 'cpu' | 'memory') => (find(map, key) ? scalarAt(map, key) : base?.[key]);
  return { cpu: amount('cpu'), memory: amount('memory') };
}
