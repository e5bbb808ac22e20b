/**
 * Models the checks that the admission webhook of TiDB Operator v1 adds to the controller's validation. The webhook
 * is off unless the chart sets `admissionWebhook.create` and `admissionWebhook.validation.pingcapResources`.
 */

import type { Finding } from '../../../base/findings/finding';
import { type Template, tr } from '../../../base/messages/message';
import { sameJson } from '../../../base/text/json/value';
import type { MapNode, Place, YamlNode } from '../../../base/text/tree/node';
import { resolveScalar } from '../../../base/text/tree/scalar';
import { asMap, asScalar, find, mapAt, resolve, scalarAt, textAt } from '../../../base/text/tree/walk';
import { findPath } from '../keys';
import { configTree, configValues } from './config/config';
import { manifestError } from './problem';
import { componentOf, textOf, valuePlace } from './validate/component';

/** The components whose images and configuration the webhook checks. */
const checkedComponents = ['pd', 'tikv', 'tidb'] as const;

const emptyFieldMessage = tr(
  '“{where}” is empty. If TiDB Operator’s webhook is enabled, it refuses to create the cluster. Fill it in.',
);
const deprecatedImageMessage = tr(
  '“{where}” is deprecated. If TiDB Operator’s webhook is enabled, it refuses to create the cluster. Use “baseImage” and “version”.',
);
const removedFieldMessage = tr(
  '“{where}” was set and is not any more, which TiDB Operator’s webhook refuses. Put it back.',
);
const storedByPdMessage = tr(
  '[{section}] of PD’s configuration lives in PD once the cluster runs: the webhook refuses the change, and without the webhook it has no effect. Change it by pd-ctl.',
);
const tooManyNamesMessage = tr('“cert-allowed-cn” takes one name, and TiDB Operator’s webhook refuses more.');
const bootstrapSqlMessage = tr(
  '“bootstrapSQLConfigMapName” is used only at the first start: it may be removed later, but neither added nor changed.',
);
const instanceLabelMessage = tr(
  'The label app.kubernetes.io/instance tells TiDB Operator which objects are the cluster’s, so it must not change.',
);

/** Returns the webhook's errors for the creation of a cluster. */
export function refusedAtCreation(root: MapNode): Finding[] {
  const pair = find(root, 'spec');
  const spec = asMap(pair?.value);
  if (spec === undefined || pair === undefined) return [];
  const findings: Finding[] = [];
  const refuse = (place: Place, template: Template, fieldPath: string) =>
    findings.push(manifestError('operator/webhook', place, template, { where: fieldPath }, fieldPath));
  const version = find(spec, 'version');
  if (version === undefined || textOf(spec, 'version') === '') {
    refuse(version === undefined ? pair.key : valuePlace(version), emptyFieldMessage, 'spec.version');
  }
  for (const name of checkedComponents) {
    const component = componentOf(spec, name);
    // The schema has a default for a missing base image, so only an empty one is an error.
    const baseImage = find(component?.map, 'baseImage');
    if (baseImage !== undefined && textOf(component?.map, 'baseImage') === '') {
      refuse(valuePlace(baseImage), emptyFieldMessage, `spec.${name}.baseImage`);
    }
    const imagePair = find(component?.map, 'image');
    if (imagePair !== undefined && (textOf(component?.map, 'image') ?? '') !== '') {
      refuse(imagePair.key, deprecatedImageMessage, `spec.${name}.image`);
    }
  }
  return findings;
}

/** Returns the webhook's errors for the update from `old` to `root`. */
export function refusedAtUpdate(root: MapNode, old: MapNode): Finding[] {
  const spec = mapAt(root, 'spec');
  const oldSpec = mapAt(old, 'spec');
  const specPlace = find(root, 'spec')?.key ?? root;
  return [
    ...checkInstanceLabel(root, old),
    ...checkPdConfig(componentOf(spec, 'pd')?.map, componentOf(oldSpec, 'pd')?.map, specPlace),
    ...checkBootstrap(componentOf(spec, 'tidb')?.map, componentOf(oldSpec, 'tidb')?.map),
    ...checkRemovedFields(spec, oldSpec, specPlace),
  ];
}

function checkInstanceLabel(root: MapNode, old: MapNode): Finding[] {
  const labels = (map: MapNode) => mapAt(map, 'metadata', 'labels');
  const key = 'app.kubernetes.io/instance';
  // Without the label, the cluster's name is used.
  const nameOf = (map: MapNode) => textOf(labels(map), key) ?? textAt(mapAt(map, 'metadata'), 'name');
  if (nameOf(root) === nameOf(old)) return [];
  const pair = find(labels(root), key);
  const place = pair === undefined ? (find(root, 'metadata')?.key ?? root) : valuePlace(pair);
  return [manifestError('operator/update', place, instanceLabelMessage, {}, 'labels')];
}

/** Reports changes in the sections that PD stores itself, and a `cert-allowed-cn` with more than one name. */
function checkPdConfig(pd: MapNode | undefined, oldPd: MapNode | undefined, specPlace: Place): Finding[] {
  if (pd === undefined || oldPd === undefined) return [];
  const findings: Finding[] = [];
  const configNode = find(pd, 'config')?.value;
  // Compare only if both versions have a `config`. `checkRemovedFields` reports its removal.
  if (configNode === undefined || find(oldPd, 'config')?.value === undefined) return [];
  const [newSettings, oldSettings] = [configValues(configNode), configValues(find(oldPd, 'config')?.value)];
  for (const name of ['schedule', 'replication']) {
    const sectionOf = (values: typeof newSettings) =>
      Object.fromEntries([...values].filter(([key]) => key.startsWith(`${name}.`)));
    if (sameJson(sectionOf(newSettings), sectionOf(oldSettings))) continue;
    const place = find(configTree(configNode), name)?.key ?? find(pd, 'config')?.key ?? specPlace;
    const args = { section: name };
    findings.push(manifestError('operator/update', place, storedByPdMessage, args, `spec.pd.config.${name}`));
  }
  const key = 'security.cert-allowed-cn';
  const names = resolve(findPath(configTree(configNode), key)?.value);
  if (names !== undefined && !hasAtMostOneName(names)) {
    findings.push(manifestError('operator/update', names, tooManyNamesMessage, {}, `spec.pd.config.${key}`));
  }
  return findings;
}

/** Returns whether a YAML node is a list of at most one string. */
function hasAtMostOneName(names: YamlNode): boolean {
  if (names.kind !== 'sequence' || names.items.length > 1) return false;
  const name = asScalar(names.items[0]);
  return names.items.length === 0 || (name !== undefined && resolveScalar(name, 'yaml12').type === 'string');
}

/** Reports a `bootstrapSQLConfigMapName` that is added or changed. */
function checkBootstrap(tidb: MapNode | undefined, oldTidb: MapNode | undefined): Finding[] {
  const key = 'bootstrapSQLConfigMapName';
  const scalar = scalarAt(tidb, key);
  if (scalar === undefined || oldTidb === undefined || textOf(oldTidb, key) === scalar.text) return [];
  return [manifestError('operator/update', scalar, bootstrapSqlMessage, {}, `spec.tidb.${key}`)];
}

/** Reports the removal of `version`, `baseImage` or `config`. Once set, these fields must stay. */
function checkRemovedFields(
  spec: MapNode | undefined,
  oldSpec: MapNode | undefined,
  specPlace: Place,
): Finding[] {
  const findings: Finding[] = [];
  const isFilled = (map: MapNode | undefined, key: string) => (textOf(map, key) ?? '') !== '';
  const reportRemoved = (place: Place, fieldPath: string) =>
    findings.push(
      manifestError('operator/update', place, removedFieldMessage, { where: fieldPath }, fieldPath),
    );
  if (isFilled(oldSpec, 'version') && !isFilled(spec, 'version')) {
    const version = find(spec, 'version');
    reportRemoved(version === undefined ? specPlace : valuePlace(version), 'spec.version');
  }
  for (const name of checkedComponents) {
    const [newComponent, oldComponent] = [componentOf(spec, name), componentOf(oldSpec, name)];
    if (newComponent === undefined || oldComponent === undefined) continue;
    const baseImage = find(newComponent.map, 'baseImage');
    if (
      baseImage !== undefined &&
      isFilled(oldComponent.map, 'baseImage') &&
      !isFilled(newComponent.map, 'baseImage')
    ) {
      reportRemoved(valuePlace(baseImage), `spec.${name}.baseImage`);
    }
    const hadConfig = find(oldComponent.map, 'config') !== undefined;
    if (hadConfig && find(newComponent.map, 'config') === undefined)
      reportRemoved(newComponent.head, `spec.${name}.config`);
  }
  return findings;
}
