/** Reports configuration keys that TiDB Operator v2 sets itself. An instance whose configuration has one never starts. */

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
import { problem } from './problem';
import { dataVolume } from './resources';
import { itemsOf, textOf } from './validate/component';

const managed = tr(
  '“{key}” is TiDB Operator’s to set: it refuses a configuration that has it, and the instance never starts. Remove it.',
);

const removal = tr('Remove {key}');

/** Returns a finding for each managed key. `spec` is the spec of a group's template or of an instance. */
export function checkManagedKeys(kind: string, spec: MapNode, path: string): Finding[] {
  const component = kind.replace(/Group$/, '');
  const keys = managedKeys[component] ?? [];
  const isManaged = ({ key, pair }: ConfigEntry) =>
    keys.includes(key) || (component === 'TiFlash' && isOtherFolder(key, pair.value, spec));
  const refused = (field: string, test: (leaf: ConfigEntry) => boolean) => {
    const config = resolve(find(spec, field)?.value);
    return configLeaves(config)
      .filter((leaf) => test(leaf) && !isEmpty(leaf.pair.value))
      .map((leaf) => {
        const args = { key: leaf.key };
        const fixes = removalOf(leaf, config);
        return problem('operator/managed-key', leaf.pair.key, managed, args, `${path}.${field}`, fixes);
      });
  };
  const ofProxy = component === 'TiFlash' ? managedProxyKeys : [];
  return [...refused('config', isManaged), ...refused('proxyConfig', ({ key }) => ofProxy.includes(key))];
}

/** Returns a fix that removes the key from the TOML text or the YAML map, if that is possible. */
function removalOf({ key, map, pair }: ConfigEntry, config: YamlNode | undefined): Fix[] {
  const edits = config?.kind === 'scalar' ? removeTomlKey(config, key.split('.')) : removePair(map, pair);
  return edits.length === 0 ? [] : [{ title: message(removal, { key }), safe: true, edits }];
}

function isEmpty(node: YamlNode | undefined): boolean {
  const found = resolve(node);
  if (found?.kind === 'scalar') return found.text === '' || found.text === '0';
  return found === undefined || (found.kind === 'sequence' && found.items.length === 0);
}

function isOtherFolder(key: string, value: YamlNode | undefined, spec: MapNode): boolean {
  const folder = managedFolders[key];
  if (folder === undefined) return false;
  const mount = itemsOf(dataVolume(spec), 'mounts').findLast(({ map }) => textOf(map, 'type') === 'data');
  const written = textOf(mount?.map, 'mountPath') ?? tiflashDataPath;
  const items = asSequence(value)?.items.map((item) => asScalar(item)?.text) ?? [];
  return items.length !== 1 || items[0] !== `${written}/${folder}`;
}
