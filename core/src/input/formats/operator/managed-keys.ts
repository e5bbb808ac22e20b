/**
 * Reports managed keys: configuration keys that TiDB Operator v2 sets itself. If the configuration of an instance
 * sets such a key, the instance never starts.
 */

import type { Finding, Fix } from '../../../base/findings/finding';
import { message, tr } from '../../../base/messages/message';
import { removePair } from '../../../base/text/edit/edit';
import { removeTomlKey } from '../../../base/text/edit/toml-edit';
import type { MapNode, YamlNode } from '../../../base/text/tree/node';
import { asScalar, asSequence, find, resolve } from '../../../base/text/tree/walk';
import {
  managedFolders,
  managedKeys,
  managedProxyKeys,
  tiflashDataPath,
} from '../../schemas/operator/managed-keys';
import type { ConfigEntry } from '../keys';
import { configLeaves } from './config/config';
import { manifestError } from './problem';
import { dataVolume } from './resources';
import { itemsOf, textOf } from './validate/component';

const managedKeyMessage = tr(
  '“{key}” is managed by TiDB Operator, which refuses a configuration that has it, and the instance never starts. Remove it.',
);

const removalTitle = tr('Remove {key}');

/**
 * Returns a finding for each managed key. `spec` describes the Pod: it is the template's spec for a group, such as a
 * TiKVGroup, or the spec of a single instance.
 */
export function checkManagedKeys(kind: string, spec: MapNode, path: string): Finding[] {
  const component = kind.replace(/Group$/, '');
  const componentKeys = managedKeys[component] ?? [];
  const isManaged = ({ key, pair }: ConfigEntry) =>
    componentKeys.includes(key) || (component === 'TiFlash' && overridesManagedFolder(key, pair.value, spec));
  const findingsIn = (field: string, isRefused: (setting: ConfigEntry) => boolean) => {
    const config = resolve(find(spec, field)?.value);
    return configLeaves(config)
      .filter((setting) => isRefused(setting) && !isEmpty(setting.pair.value))
      .map((setting) => {
        const args = { key: setting.key };
        const fixes = removalFixes(setting, config);
        return manifestError(
          'operator/managed-key',
          setting.pair.key,
          managedKeyMessage,
          args,
          `${path}.${field}`,
          fixes,
        );
      });
  };
  // `proxyConfig` configures the TiKV that TiFlash embeds.
  const proxyKeys = component === 'TiFlash' ? managedProxyKeys : [];
  return [
    ...findingsIn('config', isManaged),
    ...findingsIn('proxyConfig', ({ key }) => proxyKeys.includes(key)),
  ];
}

/** Returns a fix that removes the key from the TOML text or the YAML map, if that is possible. */
function removalFixes({ key, map, pair }: ConfigEntry, config: YamlNode | undefined): Fix[] {
  const edits = config?.kind === 'scalar' ? removeTomlKey(config, key.split('.')) : removePair(map, pair);
  return edits.length === 0 ? [] : [{ title: message(removalTitle, { key }), safe: true, edits }];
}

/** Returns whether a value is empty or zero, which TiDB Operator treats as not set. */
function isEmpty(node: YamlNode | undefined): boolean {
  const resolvedNode = resolve(node);
  if (resolvedNode?.kind === 'scalar') return resolvedNode.text === '' || resolvedNode.text === '0';
  return resolvedNode === undefined || (resolvedNode.kind === 'sequence' && resolvedNode.items.length === 0);
}

/**
 * Returns whether a directory list of TiFlash is anything but TiDB Operator's own choice: a single, fixed folder on the
 * data volume.
 */
function overridesManagedFolder(key: string, value: YamlNode | undefined, spec: MapNode): boolean {
  const folder = managedFolders[key];
  if (folder === undefined) return false;
  const mount = itemsOf(dataVolume(spec), 'mounts').findLast(({ map }) => textOf(map, 'type') === 'data');
  const dataPath = textOf(mount?.map, 'mountPath') ?? tiflashDataPath;
  const statedFolders = asSequence(value)?.items.map((item) => asScalar(item)?.text) ?? [];
  return statedFolders.length !== 1 || statedFolders[0] !== `${dataPath}/${folder}`;
}
