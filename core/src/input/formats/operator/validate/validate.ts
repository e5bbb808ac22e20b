/**
 * Models the validation of TiDB Operator v1 (pkg/apis/pingcap/v1alpha1/validation/validation.go,
 * ValidateTidbCluster). On a failure, TiDB Operator writes the event FailedValidation and leaves the cluster
 * unchanged. The paths in the findings use its spelling.
 */

import type { Finding } from '../../../../base/findings/finding';
import { replacement } from '../../../../base/findings/finding';
import { message, tr } from '../../../../base/messages/message';
import { parseJsonValue } from '../../../../base/text/json/value';
import type { MapNode } from '../../../../base/text/tree/node';
import { sourceOf } from '../../../../base/text/tree/place';
import { asScalar, entries, mapAt, scalarAt } from '../../../../base/text/tree/walk';
import { parseKubernetesQuantity } from '../../../../base/units/bytes';
import { problem } from '../problem';
import { type Component, componentOf, componentsOf, valuePlace } from './component';
import { checkContainers } from './containers';
import { checkClusterSettings, checkComponentSettings } from './settings';
import { checkStorage } from './storage';
import { checkTiFlashConfig } from './tiflash-config';

export function validateTidbCluster(root: MapNode): Finding[] {
  const spec = mapAt(root, 'spec');
  if (spec === undefined) return checkAnnotations(root);
  const components = componentsOf(spec).flatMap((component) => [
    ...checkContainers(component),
    ...checkStorage(component),
    ...checkRequests(component),
    ...checkComponentSettings(component),
    ...(component.name === 'tiflash' ? checkTiFlashConfig(component) : []),
  ]);
  const discovery = componentOf(spec, 'discovery');
  const containers = discovery === undefined ? [] : checkContainers(discovery);
  return [...checkAnnotations(root), ...components, ...containers, ...checkClusterSettings(spec)];
}

const slots = /^(?:pd|tidb|tikv|tiflash|tiproxy|ticdc)\.tidb\.pingcap\.com\/delete-slots$/;
/** Matches a qualified name of Kubernetes: an optional DNS prefix, then at most 63 characters. */
const qualified =
  /^(?:[a-zA-Z0-9](?:[-a-zA-Z0-9]*[a-zA-Z0-9])?(?:\.[a-zA-Z0-9](?:[-a-zA-Z0-9]*[a-zA-Z0-9])?)*\/)?[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;

const deleteSlots = tr(
  'The slots to delete are “{text}”, which is not a JSON list of ordinals, so TiDB Operator stops working on the cluster. Write them as "[1, 2]".',
);
const badKey = tr(
  '“{text}” is not a name that Kubernetes accepts for an annotation. Use letters, digits, “-”, “_” and “.”.',
);

/** Validates the names of annotations, and the `delete-slots` annotations, which list a StatefulSet's skipped ordinals. */
function checkAnnotations(root: MapNode): Finding[] {
  const annotations = mapAt(root, 'metadata', 'annotations');

  return entries(annotations).flatMap((pair) => {
    const key = pair.key.text;
    const path = `metadata.annotations.${key}`;
    if (pair.key.template) return [];
    if (!qualified.test(key)) {
      return [problem('operator/annotation', pair.key, badKey, { text: key }, 'metadata.annotations')];
    }
    const scalar = asScalar(pair.value);
    if (!slots.test(key) || scalar?.template || isOrdinals(scalar?.text ?? '')) return [];
    const args = { text: scalar?.text ?? '' };
    return [problem('operator/annotation', valuePlace(pair), deleteSlots, args, path)];
  });
}

/** Returns whether a text is a JSON list of 32-bit integers. Go reads `null` as the empty list. */
function isOrdinals(text: string): boolean {
  const value = parseJsonValue(text);
  return (
    value === null ||
    (Array.isArray(value) && value.every((item) => Number.isInteger(item) && (item | 0) === item))
  );
}

const messages = {
  above: tr('{path} is {request}, above the limit of {limit}. Kubernetes refuses these Pods.'),
  raise: tr('Raise the limit to {request}'),
  lower: tr('Lower the request to {limit}'),
};

/** Reports requests above their limits. `storage` is skipped, because it is a volume's size and not a container resource. */
function checkRequests(component: Component): Finding[] {
  return ['cpu', 'memory', 'ephemeral-storage'].flatMap((resource) => {
    const [request, limit] = ['requests', 'limits'].map((key) =>
      scalarAt(mapAt(component.map, key), resource),
    );
    if (request === undefined || limit === undefined) return [];
    const [wanted, most] = [request, limit].map(({ text }) => parseKubernetesQuantity(text));
    if (wanted === undefined || most === undefined || wanted <= most) return [];
    const args = { path: `${component.path}.requests.${resource}`, request: request.text, limit: limit.text };
    const fixes = [
      replacement(message(messages.raise, args), false, limit, sourceOf(request)),
      replacement(message(messages.lower, args), false, request, sourceOf(limit)),
    ];
    return [problem('operator/requests-above-limits', request, messages.above, args, args.path, fixes)];
  });
}
