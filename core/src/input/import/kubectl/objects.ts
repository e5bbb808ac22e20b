/** Reads Pods and Nodes from Kubernetes objects, as `kubectl get -o json` and `-o yaml` print them. */

import { asArray, asObject, type Json, type JsonObject, valueAt } from '../../../base/text/json/value';
import { parseKubernetesQuantity } from '../../../base/units/bytes';
import type { ImportedLabels } from '../inventory';
import type { KubectlNode, KubectlPod, Listing } from './listing';

/** Returns the Pods and Nodes of a list or of one object, or undefined if it has only other kinds. */
export function listingOf(root: Json, line: number): Listing | undefined {
  const kind = textAt(root, 'kind');
  const items = Array.isArray(root) ? asArray(root) : valueAt(root, ['items']);
  const isList = Array.isArray(items) || kind.endsWith('List');
  const objects = isList ? asArray(items) : [root];
  // The items of the API's own NodeList and PodList have no kind.
  const ofKind = (wanted: string) =>
    objects.filter((item) => (textAt(item, 'kind') || kind.replace(/List$/, '')) === wanted);
  const [pods, nodes] = [ofKind('Pod').map(podOf), ofKind('Node').map(nodeOf)];
  const isEmptyList = objects.length === 0 && /^(?:Pod|Node)?List$/.test(kind);
  return pods.length + nodes.length > 0 || isEmptyList ? { line, pods, nodes, isList } : undefined;
}

/** Returns true for a Pod or a Node from an API server that ends before its state, which kubectl prints last. */
export function isCutOff(object: Json): boolean {
  const isStored = ['creationTimestamp', 'resourceVersion', 'uid'].some((key) =>
    textAt(object, 'metadata', key),
  );
  const kind = textAt(object, 'kind');
  // The name comes late in the metadata, and a written manifest has a name or a spec.
  if (!textAt(object, 'metadata', 'name') && !valueAt(object, ['spec']))
    return kind === 'Pod' || kind === 'Node';
  if (kind === 'Pod')
    return (
      isStored && !/^(?:Pending|Running|Succeeded|Failed|Unknown)$/.test(textAt(object, 'status', 'phase'))
    );
  return (
    isStored && kind === 'Node' && readyOf(object) === undefined && !valueAt(object, ['status', 'nodeInfo'])
  );
}

function nodeOf(item: Json): KubectlNode {
  const { spec, status } = asObject(item) ?? {};
  const { taints, unschedulable } = asObject(spec) ?? {};
  const { cpu, memory } = asObject(asObject(status)?.allocatable) ?? {};
  const cordoned = unschedulable === true ? 'cordoned' : undefined;
  return {
    name: textAt(item, 'metadata', 'name'),
    labels: new Map(Object.entries(labelsIn(item))),
    taints: asArray(taints).map((taint) => ({
      key: textAt(taint, 'key'),
      value: textAt(taint, 'value'),
      effect: textAt(taint, 'effect'),
    })),
    cpuCores: quantityOf(cpu),
    memoryBytes: quantityOf(memory),
    closed: readyOf(item) === false ? 'not-ready' : cordoned,
  };
}

function quantityOf(value: Json | undefined): number | undefined {
  if (typeof value === 'number') return value;
  return typeof value === 'string' ? parseKubernetesQuantity(value) : undefined;
}

/** Returns the condition Ready of a Pod or a Node, or undefined if it has none. */
function readyOf(object: Json): boolean | undefined {
  const ready = asArray(valueAt(object, ['status', 'conditions'])).find(
    (one) => asObject(one)?.type === 'Ready',
  );
  // A tool that rewrites YAML may drop the quotes around `True`.
  const status = asObject(ready)?.status;
  return ready === undefined ? undefined : status === 'True' || status === true;
}

/** Returns a Pod with the state that kubectl's table would show (Kubernetes, printers.go, printPod). */
function podOf(pod: Json): KubectlPod {
  const containers = asArray(valueAt(pod, ['status', 'containerStatuses']));
  // The first of these values that is set is the status.
  const [status] = [
    textAt(pod, 'metadata', 'deletionTimestamp') && 'Terminating',
    textAt(pod, 'status', 'reason'),
    ...containers.flatMap((container) =>
      ['waiting', 'terminated'].map((state) => textAt(container, 'state', state, 'reason')),
    ),
    textAt(pod, 'status', 'phase'),
  ].filter(Boolean);
  // The containers of a Pod on a lost Node stay ready, and only the Pod's condition changes.
  const isReady = readyOf(pod) !== false && containers.every((one) => valueAt(one, ['ready']) === true);
  const node = textAt(pod, 'spec', 'nodeName');
  return {
    name: textAt(pod, 'metadata', 'name'),
    namespace: textAt(pod, 'metadata', 'namespace'),
    ...(status && { state: status === 'Running' && !isReady ? 'NotReady' : status }),
    ...(node && { node }),
    labels: labelsIn(pod),
  };
}

function labelsIn(object: Json): ImportedLabels {
  const labels = asObject(valueAt(object, ['metadata', 'labels'])) ?? {};
  if (hasOnlyTexts(labels)) return labels;
  return Object.fromEntries(
    Object.entries(labels).filter((label): label is [string, string] => typeof label[1] === 'string'),
  );
}

function hasOnlyTexts(object: JsonObject): object is ImportedLabels {
  return Object.values(object).every((value) => typeof value === 'string');
}

function textAt(root: Json, ...path: readonly string[]): string {
  const value = valueAt(root, path);
  return typeof value === 'string' ? value : '';
}
