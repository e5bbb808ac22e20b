/** Computes the Kubernetes labels of TiDB Operator's Pods, and matches label selectors against them. */

import type { MapNode } from '../../../base/text/tree/node';
import { asScalar, asSequence, entries, find, mapAt, textAt } from '../../../base/text/tree/walk';
import { itemsOf } from './validate/component';

export type PodLabels = ReadonlyMap<string, string>;

/**
 * Returns the labels of a component's Pods. TiDB Operator's own labels override those that the manifest gives to the
 * cluster and the component (pkg/apis/label/label.go; component_spec.go, Labels).
 */
export function podLabels(
  clusterName: string,
  componentName: string,
  component: MapNode | undefined,
  clusterSpec: MapNode | undefined,
): PodLabels {
  const manifestLabels = [clusterSpec, component].flatMap((map) => entries(mapAt(map, 'labels')));
  return new Map([
    ...manifestLabels.map((pair): [string, string] => [pair.key.text, asScalar(pair.value)?.text ?? '']),
    ['app.kubernetes.io/name', 'tidb-cluster'],
    ['app.kubernetes.io/managed-by', 'tidb-operator'],
    ['app.kubernetes.io/instance', clusterName],
    ['app.kubernetes.io/component', componentName],
  ]);
}

/**
 * Returns the labels of the Pods of a group of TiDB Operator v2, which keeps those of v1 beside its own (v2.0.1,
 * pkg/controllers/tikv/tasks/pod.go). `podSpec` is the group's `spec.template.spec`.
 */
export function groupPodLabels(
  { cluster, name }: { readonly cluster: string; readonly name: string },
  component: string,
  podSpec: MapNode,
): PodLabels {
  return new Map([
    ...podLabels(cluster, component, mapAt(podSpec, 'overlay', 'pod', 'metadata'), undefined),
    ['pingcap.com/managed-by', 'tidb-operator'],
    ['pingcap.com/cluster', cluster],
    ['pingcap.com/component', component],
    ['pingcap.com/group', name],
  ]);
}

/** Matches the labels whose values differ from Pod to Pod. */
const perPodLabelKeys =
  /^(?:tidb\.pingcap\.com|apps\.kubernetes\.io|statefulset\.kubernetes\.io)\/|^controller-revision-hash$/;

/**
 * Returns whether a `labelSelector` matches these labels. A missing selector matches no Pod, and an empty selector
 * matches all. A condition that cannot be decided from the manifest is assumed to match.
 */
export function selects(selector: MapNode | undefined, labels: PodLabels): boolean {
  if (selector === undefined) return false;
  const matchesLabels = entries(mapAt(selector, 'matchLabels')).every(({ key, value }) => {
    const scalar = asScalar(value);
    return isUndecidable(key.text, scalar?.template) || labels.get(key.text) === scalar?.text;
  });
  return (
    matchesLabels && itemsOf(selector, 'matchExpressions').every(({ map }) => matchesExpression(map, labels))
  );
}

function matchesExpression(expression: MapNode, labels: PodLabels): boolean {
  const key = textAt(expression, 'key') ?? '';
  const values = asSequence(find(expression, 'values')?.value)?.items.map(asScalar) ?? [];
  const hasTemplate = values.some((value) => value?.template);
  if (isUndecidable(key, hasTemplate)) return true;
  const value = labels.get(key);
  const isListed = value !== undefined && values.some((each) => each?.text === value);
  switch (textAt(expression, 'operator')) {
    case 'In':
      return isListed;
    case 'NotIn':
      return !isListed;
    case 'Exists':
      return value !== undefined;
    case 'DoesNotExist':
      return value === undefined;
    default:
      return true;
  }
}

/**
 * Returns whether a condition cannot be decided: its value is a template expression, or its label differs from Pod to
 * Pod.
 */
function isUndecidable(key: string, hasTemplate: boolean | undefined): boolean {
  return hasTemplate === true || perPodLabelKeys.test(key);
}
