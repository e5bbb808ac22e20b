/** Computes the labels of a TidbCluster's Pods, and matches selectors against them. */

import type { MapNode } from '../../../base/text/tree/node';
import { asScalar, asSequence, entries, find, mapAt, textAt } from '../../../base/text/tree/walk';
import { itemsOf } from './validate/component';

export type PodLabels = ReadonlyMap<string, string>;

/**
 * Returns a Pod's labels. TiDB Operator's own labels override those of the cluster and the component
 * (pkg/apis/label/label.go; component_spec.go, Labels).
 */
export function podLabels(cluster: string, key: string, component: MapNode, spec: MapNode): PodLabels {
  const own = [spec, component].flatMap((map) => entries(mapAt(map, 'labels')));
  return new Map([
    ...own.map((pair): [string, string] => [pair.key.text, asScalar(pair.value)?.text ?? '']),
    ['app.kubernetes.io/name', 'tidb-cluster'],
    ['app.kubernetes.io/managed-by', 'tidb-operator'],
    ['app.kubernetes.io/instance', cluster],
    ['app.kubernetes.io/component', key],
  ]);
}

/** Matches the labels whose values differ from Pod to Pod. */
const ofSinglePods =
  /^(?:tidb\.pingcap\.com|apps\.kubernetes\.io|statefulset\.kubernetes\.io)\/|^controller-revision-hash$/;

/**
 * Returns whether a `labelSelector` matches these labels. A missing selector matches no Pod, an empty selector
 * matches all, and a template value is assumed to match.
 */
export function selects(selector: MapNode | undefined, labels: PodLabels): boolean {
  if (selector === undefined) return false;
  const equal = entries(mapAt(selector, 'matchLabels')).every(({ key, value }) => {
    const scalar = asScalar(value);
    return isOpen(key.text, scalar?.template) || labels.get(key.text) === scalar?.text;
  });
  return equal && itemsOf(selector, 'matchExpressions').every(({ map }) => holds(map, labels));
}

function holds(expression: MapNode, labels: PodLabels): boolean {
  const key = textAt(expression, 'key') ?? '';
  const values = asSequence(find(expression, 'values')?.value)?.items.map(asScalar) ?? [];
  const hasTemplate = values.some((value) => value?.template);
  if (isOpen(key, hasTemplate)) return true;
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

function isOpen(key: string, template: boolean | undefined): boolean {
  return template === true || ofSinglePods.test(key);
}
