/** Reads the output of `kubectl get pods -o json` and `kubectl get nodes -o json`. */

import { asArray, asObject, type Json, valueAt } from '../../../base/text/json/value';
import type { Labels, Read } from '../inventory';
import { found, type Row } from '../terminal/block';
import { readPods } from './pods';

/** Returns whether a JSON text, even a truncated one, begins like a list of Pods or Nodes. */
export function isKubectlList(text: string): boolean {
  return (
    /^\{\s*"(?:apiVersion|kind)"/.test(text) &&
    /"kind":\s*"(?:Pod|Node)"/.test(text) &&
    text.includes('"items"')
  );
}

/** Reads a list of Pods and Nodes. Returns undefined if it has neither a Node nor a Pod of a TiDB cluster. */
export function readKubectlList(root: Json, line: number): Read {
  const ofKind = (kind: string) =>
    asArray(valueAt(root, ['items'])).filter((item) => textAt(item, 'kind') === kind);
  const rows = ofKind('Pod').map((pod) => ({ cells: cellsOf(pod), line }));
  const pods = readPods({ columns: [], rows }, '');
  const machines = new Map(ofKind('Node').map((node) => [textAt(node, 'metadata', 'name'), labelsIn(node)]));
  return machines.size === 0 || pods?.ok === false ? pods : found(...(pods?.result ?? []), { machines });
}

/** Returns the cells that kubectl's table would show for a Pod (Kubernetes, printers.go, printPod). */
function cellsOf(pod: Json): Row {
  const containers = asArray(valueAt(pod, ['status', 'containerStatuses']));
  const ready = containers.filter((container) => valueAt(container, ['ready']) === true);
  const [status = ''] = [
    textAt(pod, 'metadata', 'deletionTimestamp') && 'Terminating',
    textAt(pod, 'status', 'reason'),
    ...containers.flatMap((one) =>
      ['waiting', 'terminated'].map((state) => textAt(one, 'state', state, 'reason')),
    ),
    textAt(pod, 'status', 'phase'),
  ].filter(Boolean);
  // The containers of a Pod on a lost Node stay ready. Only the Pod's condition changes.
  const isUnready = asArray(valueAt(pod, ['status', 'conditions'])).some(
    (condition) => textAt(condition, 'type') === 'Ready' && textAt(condition, 'status') !== 'True',
  );
  const labels = Object.entries(labelsIn(pod)).map(([key, value]) => `${key}=${value}`);
  return new Map([
    ['name', textAt(pod, 'metadata', 'name')],
    ['namespace', textAt(pod, 'metadata', 'namespace')],
    ['ready', `${isUnready ? 0 : ready.length}/${Math.max(containers.length, isUnready ? 1 : 0)}`],
    ['status', status],
    ['node', textAt(pod, 'spec', 'nodeName') || '<none>'],
    ['labels', labels.join(',')],
  ]);
}

function labelsIn(object: Json): Labels {
  const labels = Object.entries(asObject(valueAt(object, ['metadata', 'labels'])) ?? {});
  return Object.fromEntries(
    labels.filter((label): label is [string, string] => typeof label[1] === 'string'),
  );
}

function textAt(root: Json, ...path: readonly string[]): string {
  const value = valueAt(root, path);
  return typeof value === 'string' ? value : '';
}
