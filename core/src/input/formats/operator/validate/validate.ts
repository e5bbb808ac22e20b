/**
 * Models the validation of TiDB Operator v1 (pkg/apis/pingcap/v1alpha1/validation/validation.go,
 * ValidateTidbCluster). On a failure, TiDB Operator writes the event FailedValidation and leaves the cluster
 * unchanged. The findings spell the paths of fields as TiDB Operator does.
 */

import type { Finding } from '../../../../base/findings/finding';
import { replacement } from '../../../../base/findings/finding';
import { message, tr } from '../../../../base/messages/message';
import { parseJsonValue } from '../../../../base/text/json/value';
import type { MapNode } from '../../../../base/text/tree/node';
import { sourceOf } from '../../../../base/text/tree/place';
import { asScalar, entries, mapAt, scalarAt } from '../../../../base/text/tree/walk';
import { parseKubernetesQuantity } from '../../../../base/units/bytes';
import { manifestError } from '../problem';
import { componentOf, componentsOf, type ManifestComponent, valuePlace } from './component';
import { checkContainers } from './containers';
import { checkClusterSettings, checkComponentSettings } from './settings';
import { checkStorage } from './storage';
import { checkTiFlashConfig } from './tiflash-config';

export function validateTidbCluster(root: MapNode): Finding[] {
  const spec = mapAt(root, 'spec');
  if (spec === undefined) return checkAnnotations(root);
  const componentFindings = componentsOf(spec).flatMap((component) => [
    ...checkContainers(component),
    ...checkStorage(component),
    ...checkRequests(component),
    ...checkComponentSettings(component),
    ...(component.name === 'tiflash' ? checkTiFlashConfig(component) : []),
  ]);
  const discovery = componentOf(spec, 'discovery');
  // Of TiDB Operator's discovery service, only the containers are validated.
  const discoveryFindings = discovery === undefined ? [] : checkContainers(discovery);
  return [
    ...checkAnnotations(root),
    ...componentFindings,
    ...discoveryFindings,
    ...checkClusterSettings(spec),
  ];
}

const deleteSlotsKey = /^(?:pd|tidb|tikv|tiflash|tiproxy|ticdc)\.tidb\.pingcap\.com\/delete-slots$/;
/**
 * Matches the key of an annotation: an optional DNS prefix, then at most 63 characters. Kubernetes calls it a
 * qualified name.
 */
const qualifiedName =
  /^(?:[a-zA-Z0-9](?:[-a-zA-Z0-9]*[a-zA-Z0-9])?(?:\.[a-zA-Z0-9](?:[-a-zA-Z0-9]*[a-zA-Z0-9])?)*\/)?[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;

const badDeleteSlotsMessage = tr(
  'The slots to delete are “{text}”, which is not a JSON list of ordinals, so TiDB Operator stops working on the cluster. Write them as "[1, 2]".',
);
const badKeyMessage = tr(
  '“{text}” is not a name that Kubernetes accepts for an annotation. Use letters, digits, “-”, “_” and “.”.',
);

/** Validates the keys of annotations. Also validates each `delete-slots` value: the list of Pod ordinals to skip. */
function checkAnnotations(root: MapNode): Finding[] {
  const annotations = mapAt(root, 'metadata', 'annotations');

  return entries(annotations).flatMap((pair) => {
    const key = pair.key.text;
    const path = `metadata.annotations.${key}`;
    if (pair.key.template) return [];
    if (!qualifiedName.test(key)) {
      return [
        manifestError('operator/annotation', pair.key, badKeyMessage, { text: key }, 'metadata.annotations'),
      ];
    }
    const scalar = asScalar(pair.value);
    if (!deleteSlotsKey.test(key) || scalar?.template || isInt32List(scalar?.text ?? '')) return [];
    const args = { text: scalar?.text ?? '' };
    return [manifestError('operator/annotation', valuePlace(pair), badDeleteSlotsMessage, args, path)];
  });
}

/** Returns whether a text is a JSON list of 32-bit integers. Go reads `null` as the empty list. */
function isInt32List(text: string): boolean {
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

/** Reports each resource request that exceeds its limit. Skips `storage`, which sizes a volume and not a container. */
function checkRequests(component: ManifestComponent): Finding[] {
  return ['cpu', 'memory', 'ephemeral-storage'].flatMap((resource) => {
    const [request, limit] = ['requests', 'limits'].map((key) =>
      scalarAt(mapAt(component.map, key), resource),
    );
    if (request === undefined || limit === undefined) return [];
    const [requestAmount, limitAmount] = [request, limit].map(({ text }) => parseKubernetesQuantity(text));
    if (requestAmount === undefined || limitAmount === undefined || requestAmount <= limitAmount) return [];
    const args = { path: `${component.path}.requests.${resource}`, request: request.text, limit: limit.text };
    const fixes = [
      replacement(message(messages.raise, args), false, limit, sourceOf(request)),
      replacement(message(messages.lower, args), false, request, sourceOf(limit)),
    ];
    return [manifestError('operator/requests-above-limits', request, messages.above, args, args.path, fixes)];
  });
}
