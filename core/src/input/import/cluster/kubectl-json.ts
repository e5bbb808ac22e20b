/** Reads the output of `kubectl get pods -o json` and `kubectl get nodes -o json`. */

import { asArray, asObject, type Json, type JsonObject, valueAt } from '../../../base/text/json/value';
import { parseKubernetesQuantity } from '../../../base/units/bytes';
import type { KubernetesNode } from '../../../engines/scheduler/model';
import type { ImportResult, Labels } from '../inventory';
import { importedResult, type Row } from '../terminal/block';
import { readPods } from './pods';

/** Returns whether a JSON text, even a truncated one, begins like a list of Pods or Nodes. */
export function isKubectlList(text: string): boolean {
  return (
    /^\{\s*"(?:apiVersion|kind|items)"/.test(text) &&
    /"kind":\s*"(?:Pod|Node)(?:List)?"/.test(text) &&
    text.includes('"items"')
  );
}

/**
 * Reads a list of Pods and Kubernetes Nodes. `line` is where the list starts. Returns undefined if the list has neither
 * a Node nor a Pod of a TiDB cluster.
 */
export function readKubectlList(root: Json, line: number): ImportResult {
  // The items of the API's own NodeList and PodList have no kind.
  const listedKind = textAt(root, 'kind').replace(/List$/, '');
  const itemsOfKind = (kind: string) =>
    asArray(valueAt(root, ['items'])).filter((item) => (textAt(item, 'kind') || listedKind) === kind);
  const podRows = itemsOfKind('Pod').map((pod) => ({ cells: cellsOf(pod), line }));
  const podsResult = readPods({ columns: [], rows: podRows }, '');
  const machines = new Map<string, Labels>();
  const kubernetesNodes = itemsOfKind('Node').map((item) => {
    const labels = labelsIn(item);
    const node = nodeOf(item, labels);
    machines.set(node.name, labels);
    return node;
  });
  // The labels of the Nodes are added to the result for the Pods, unless reading the Pods failed.
  return machines.size === 0 || podsResult?.ok === false
    ? podsResult
    : importedResult(...(podsResult?.result ?? []), { machines, kubernetesNodes });
}

function nodeOf(item: Json, labels: Labels): KubernetesNode {
  const { spec, status } = asObject(item) ?? {};
  const { taints, unschedulable } = asObject(spec) ?? {};
  const { cpu, memory } = asObject(asObject(status)?.allocatable) ?? {};
  const cordoned = unschedulable === true ? 'cordoned' : undefined;
  return {
    name: textAt(item, 'metadata', 'name'),
    labels: new Map(Object.entries(labels)),
    taints: asArray(taints).map((taint) => ({
      key: textAt(taint, 'key'),
      value: textAt(taint, 'value'),
      effect: textAt(taint, 'effect'),
    })),
    cpuCores: quantityOf(cpu),
    memoryBytes: quantityOf(memory),
    closed: isNotReady(item) ? 'not-ready' : cordoned,
  };
}

function quantityOf(value: Json | undefined): number | undefined {
  if (typeof value === 'number') return value;
  return typeof value === 'string' ? parseKubernetesQuantity(value) : undefined;
}

function isNotReady(podOrNode: Json): boolean {
  return asArray(valueAt(podOrNode, ['status', 'conditions'])).some(
    (condition) => asObject(condition)?.type === 'Ready' && textAt(condition, 'status') !== 'True',
  );
}

/** Returns the cells that kubectl's table would show for a Pod (Kubernetes, printers.go, printPod). */
function cellsOf(pod: Json): Row {
  const containers = asArray(valueAt(pod, ['status', 'containerStatuses']));
  const readyContainers = containers.filter((container) => valueAt(container, ['ready']) === true);
  // The first of these values that is set is the status.
  const [status = ''] = [
    textAt(pod, 'metadata', 'deletionTimestamp') && 'Terminating',
    textAt(pod, 'status', 'reason'),
    ...containers.flatMap((container) =>
      ['waiting', 'terminated'].map((state) => textAt(container, 'state', state, 'reason')),
    ),
    textAt(pod, 'status', 'phase'),
  ].filter(Boolean);
  // The containers of a Pod on a lost Node stay ready, and only the Pod's Ready condition changes. Such a Pod is
  // shown with no ready container.
  const isUnready = isNotReady(pod);
  const labels = Object.entries(labelsIn(pod)).map(([key, value]) => `${key}=${value}`);
  return new Map([
    ['name', textAt(pod, 'metadata', 'name')],
    ['namespace', textAt(pod, 'metadata', 'namespace')],
    ['ready', `${isUnready ? 0 : readyContainers.length}/${Math.max(containers.length, isUnready ? 1 : 0)}`],
    ['status', status],
    ['node', textAt(pod, 'spec', 'nodeName') || '<none>'],
    ['labels', labels.join(',')],
  ]);
}

function labelsIn(object: Json): Labels {
  const labels = asObject(valueAt(object, ['metadata', 'labels'])) ?? {};
  if (hasOnlyTexts(labels)) return labels;
  return Object.fromEntries(
    Object.entries(labels).filter((label): label is [string, string] => typeof label[1] === 'string'),
  );
}

function hasOnlyTexts(object: JsonObject): object is Labels {
  return Object.values(object).every((value) => typeof value === 'string');
}

function textAt(root: Json, ...path: readonly string[]): string {
  const value = valueAt(root, path);
  return typeof value === 'string' ? value : '';
}
