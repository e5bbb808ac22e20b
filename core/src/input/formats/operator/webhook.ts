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
import { problem } from './problem';
import { componentOf, textOf, valuePlace } from './validate/component';

const own = ['pd', 'tikv', 'tidb'] as const;

const empty = tr(
  '“{where}” is empty, so TiDB Operator’s webhook refuses a new cluster where it is on. Fill it in.',
);
const image = tr(
  '“{where}” is deprecated, and TiDB Operator’s webhook refuses a new cluster with it where it is on. Use “baseImage” and “version”.',
);
const kept = tr('“{where}” was set and is not any more, which TiDB Operator’s webhook refuses. Put it back.');
const inPd = tr(
  '[{section}] of PD’s configuration lives in PD once the cluster runs: the webhook refuses the change, and without the webhook it has no effect. Change it by pd-ctl.',
);
const oneName = tr('“cert-allowed-cn” takes one name, and TiDB Operator’s webhook refuses more.');
const bootstrap = tr(
  '“bootstrapSQLConfigMapName” is used only at the first start: it may be removed later, but neither added nor changed.',
);
const instance = tr(
  'The label app.kubernetes.io/instance tells TiDB Operator which objects are the cluster’s, so it must not change.',
);

/** Returns the webhook's errors for the creation of a cluster. */
export function refusedAtCreation(root: MapNode): Finding[] {
  const pair = find(root, 'spec');
  const spec = asMap(pair?.value);
  if (spec === undefined || pair === undefined) return [];
  const findings: Finding[] = [];
  const refuse = (at: Place, template: Template, where: string) =>
    findings.push(problem('operator/webhook', at, template, { where }, where));
  const version = find(spec, 'version');
  if (version === undefined || textOf(spec, 'version') === '') {
    refuse(version === undefined ? pair.key : valuePlace(version), empty, 'spec.version');
  }
  for (const name of own) {
    const component = componentOf(spec, name);
    // The schema has a default for a missing base image, so only an empty one is an error.
    const baseImage = find(component?.map, 'baseImage');
    if (baseImage !== undefined && textOf(component?.map, 'baseImage') === '') {
      refuse(valuePlace(baseImage), empty, `spec.${name}.baseImage`);
    }
    const legacy = find(component?.map, 'image');
    if (legacy !== undefined && (textOf(component?.map, 'image') ?? '') !== '') {
      refuse(legacy.key, image, `spec.${name}.image`);
    }
  }
  return findings;
}

/** Returns the webhook's errors for the update from `old` to `root`. */
export function refusedAtUpdate(root: MapNode, old: MapNode): Finding[] {
  const spec = mapAt(root, 'spec');
  const before = mapAt(old, 'spec');
  const head = find(root, 'spec')?.key ?? root;
  return [
    ...checkInstanceLabel(root, old),
    ...checkPdConfig(componentOf(spec, 'pd')?.map, componentOf(before, 'pd')?.map, head),
    ...checkBootstrap(componentOf(spec, 'tidb')?.map, componentOf(before, 'tidb')?.map),
    ...checkKept(spec, before, head),
  ];
}

function checkInstanceLabel(root: MapNode, old: MapNode): Finding[] {
  const labels = (map: MapNode) => mapAt(map, 'metadata', 'labels');
  const key = 'app.kubernetes.io/instance';
  // Without the label, the cluster's name is used.
  const nameOf = (map: MapNode) => textOf(labels(map), key) ?? textAt(mapAt(map, 'metadata'), 'name');
  if (nameOf(root) === nameOf(old)) return [];
  const pair = find(labels(root), key);
  const at = pair === undefined ? (find(root, 'metadata')?.key ?? root) : valuePlace(pair);
  return [problem('operator/update', at, instance, {}, 'labels')];
}

function checkPdConfig(pd: MapNode | undefined, old: MapNode | undefined, head: Place): Finding[] {
  if (pd === undefined || old === undefined) return [];
  const findings: Finding[] = [];
  const node = find(pd, 'config')?.value;
  // A first configuration has nothing to be compared with, and `checkKept` reports a removed configuration.
  if (node === undefined || find(old, 'config')?.value === undefined) return [];
  const [now, before] = [configValues(node), configValues(find(old, 'config')?.value)];
  for (const name of ['schedule', 'replication']) {
    const section = (values: typeof now) =>
      Object.fromEntries([...values].filter(([key]) => key.startsWith(`${name}.`)));
    if (sameJson(section(now), section(before))) continue;
    const at = find(configTree(node), name)?.key ?? find(pd, 'config')?.key ?? head;
    const args = { section: name };
    findings.push(problem('operator/update', at, inPd, args, `spec.pd.config.${name}`));
  }
  const key = 'security.cert-allowed-cn';
  const names = resolve(findPath(configTree(node), key)?.value);
  if (names !== undefined && !isOneName(names)) {
    findings.push(problem('operator/update', names, oneName, {}, `spec.pd.config.${key}`));
  }
  return findings;
}

/** Returns whether a node is a list of at most one string. */
function isOneName(names: YamlNode): boolean {
  if (names.kind !== 'sequence' || names.items.length > 1) return false;
  const name = asScalar(names.items[0]);
  return names.items.length === 0 || (name !== undefined && resolveScalar(name, 'yaml12').type === 'string');
}

function checkBootstrap(tidb: MapNode | undefined, old: MapNode | undefined): Finding[] {
  const key = 'bootstrapSQLConfigMapName';
  const scalar = scalarAt(tidb, key);
  if (scalar === undefined || old === undefined || textOf(old, key) === scalar.text) return [];
  return [problem('operator/update', scalar, bootstrap, {}, `spec.tidb.${key}`)];
}

/** Reports the removal of `version`, `baseImage` or `config`. Once set, these fields must stay. */
function checkKept(spec: MapNode | undefined, before: MapNode | undefined, head: Place): Finding[] {
  const findings: Finding[] = [];
  const filled = (map: MapNode | undefined, key: string) => (textOf(map, key) ?? '') !== '';
  const lost = (at: Place, where: string) =>
    findings.push(problem('operator/update', at, kept, { where }, where));
  if (filled(before, 'version') && !filled(spec, 'version')) {
    const version = find(spec, 'version');
    lost(version === undefined ? head : valuePlace(version), 'spec.version');
  }
  for (const name of own) {
    const [now, old] = [componentOf(spec, name), componentOf(before, name)];
    if (now === undefined || old === undefined) continue;
    const baseImage = find(now.map, 'baseImage');
    if (baseImage !== undefined && filled(old.map, 'baseImage') && !filled(now.map, 'baseImage')) {
      lost(valuePlace(baseImage), `spec.${name}.baseImage`);
    }
    const had = find(old.map, 'config') !== undefined;
    if (had && find(now.map, 'config') === undefined) lost(now.head, `spec.${name}.config`);
  }
  return findings;
}
