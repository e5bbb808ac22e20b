/** Computes the Kubernetes labels of TiDB Operator's Pods. */

import type { MapNode } from '../../../base/text/tree/node';
import { asScalar, entries, mapAt } from '../../../base/text/tree/walk';
import type { Labels } from '../../../engines/scheduler/model';

export const instanceKey = 'app.kubernetes.io/instance';
export const componentKey = 'app.kubernetes.io/component';

/**
 * Returns the labels of a component's Pods. TiDB Operator's own labels override those that the manifest gives to the
 * cluster and the component (pkg/apis/label/label.go; component_spec.go, Labels).
 */
export function podLabels(
  instance: string,
  componentName: string,
  component: MapNode | undefined,
  clusterSpec: MapNode | undefined,
): Labels {
  const manifestLabels = [clusterSpec, component].flatMap((map) => entries(mapAt(map, 'labels')));
  return new Map([
    ...manifestLabels.map((pair): [string, string] => [pair.key.text, asScalar(pair.value)?.text ?? '']),
    ['app.kubernetes.io/name', 'tidb-cluster'],
    ['app.kubernetes.io/managed-by', 'tidb-operator'],
    [instanceKey, instance],
    [componentKey, componentName],
  ]);
}

/**
 * Returns the labels of the Pods of a group of TiDB Operator v2, which keeps those of v1 beside its own (v2.0.1,
 * pkg/controllers/tikv/tasks/pod.go). `template` is the group's `spec.template`.
 */
export function groupPodLabels(
  { cluster, name }: { readonly cluster: string; readonly name: string },
  component: string,
  template: MapNode | undefined,
): Labels {
  return new Map([
    ...podLabels(
      cluster,
      component,
      mapAt(template, 'spec', 'overlay', 'pod', 'metadata'),
      mapAt(template, 'metadata'),
    ),
    ['pingcap.com/managed-by', 'tidb-operator'],
    ['pingcap.com/cluster', cluster],
    ['pingcap.com/component', component],
    ['pingcap.com/group', name],
  ]);
}

/** Matches the labels whose values differ from Pod to Pod. */
const perPodLabelKeys =
  /^(?:tidb\.pingcap\.com|apps\.kubernetes\.io|statefulset\.kubernetes\.io)\/|^controller-revision-hash$/;

export function isPerPodLabel(key: string): boolean {
  return perPodLabelKeys.test(key);
}
