/** Reads and edits the encryption settings of TiKV and TiFlash Pods in the objects of TiDB Operator. */

import { withTomlTable } from '../../../base/text/edit/toml-edit';
import type { Json } from '../../../base/text/json/value';
import { asObject, valueAt } from '../../../base/text/json/value';
import { parseTomlText } from '../../../base/text/toml/toml';
import { configValues } from '../../../input/formats/operator/config/config';
import { mergePatch, withValueAt } from '../../../model/difference/kubectl-objects';
import type { ClusterState } from '../action';
import type { KeyHolder } from './key-holder';
import { type Encryption, encryptionPrefix, entriesUnder, type MasterKey } from './master-key';

/**
 * Where TiDB Operator's objects describe the Pods that store data. The columns are:
 * - the kind of the object
 * - the path to the set of Pods, which has the field `replicas`
 * - the path from there to the Pod's fields
 * - the path from the Pod's fields to the configuration
 */
const podLayouts = [
  ['tidbcluster', ['spec', 'tikv'], [], ['config']],
  ['tidbcluster', ['spec', 'tiflash'], [], ['config', 'proxy']],
  ['tikvgroup', ['spec'], ['template', 'spec'], ['config']],
  ['tiflashgroup', ['spec'], ['template', 'spec'], ['proxyConfig']],
] as const;

/** The fields that give a Pod a key file or access to a KMS. */
const accessFields = [
  'additionalVolumes',
  'additionalVolumeMounts',
  'annotations',
  'env',
  'envFrom',
  'overlay',
  'serviceAccount',
];

/**
 * Returns one `KeyHolder` for each non-empty set of TiKV or TiFlash Pods. A holder has the encryption settings of these
 * Pods, and a function that writes a master key into the settings.
 */
export function podHolders({ objects }: ClusterState): KeyHolder[] {
  return [...objects].flatMap(([name, object]) =>
    podLayouts.flatMap(([kind, setPath, podPath, configPath]): KeyHolder[] => {
      if (!name.startsWith(`${kind} `) || !valueAt(object, [...setPath, 'replicas'])) return [];
      const path = [...setPath, ...podPath, ...configPath];
      const withKey: KeyHolder['withKey'] = (state, table, key, stateUsingKey) => {
        const oldObject = state.objects.get(name);
        const editedConfig = withTable(valueAt(oldObject, path), encryptionPrefix + table, key);
        if (editedConfig === undefined) return undefined;
        // `stateUsingKey` is a later state in which the servers use the key. Copy from it the fields that give the Pods
        // access to the key.
        const editedObject = accessFields.reduce(
          (partial, field) => {
            const value = valueAt(stateUsingKey.objects.get(name), [...setPath, ...podPath, field]);
            return value === undefined
              ? partial
              : withValueAt(partial, [...setPath, ...podPath, field], value);
          },
          withValueAt(oldObject, path, editedConfig),
        );
        return { ...state, objects: new Map(state.objects).set(name, asObject(editedObject) ?? {}) };
      };
      return [
        {
          id: [name, ...setPath.slice(1)].join(' > '),
          encryption: encryptionIn(valueAt(object, path)),
          withKey,
        },
      ];
    }),
  );
}

/** Returns the encryption settings of a configuration, which is a map or TOML text. */
function encryptionIn(config: Json | undefined): Encryption {
  if (typeof config !== 'string') return entriesUnder(leavesOf(config, ''), encryptionPrefix);
  const values = config.includes('encryption') ? configValues(parseTomlText(config).root) : [];
  return entriesUnder(
    [...values].map(([key, value]) => [key, String(value)]),
    encryptionPrefix,
  );
}

/** Returns the scalar values by their dotted paths. `path` is the prefix so far, with a trailing dot. */
function leavesOf(value: Json | undefined, path: string): (readonly [string, string])[] {
  const object = asObject(value);
  if (object === undefined) return [[path.slice(0, -1), String(value)]];
  return Object.entries(object).flatMap(([key, inner]) => leavesOf(inner, `${path}${key}.`));
}

/**
 * Writes a master key into `config`, which is a map or TOML text. The key's fields replace the table at the dotted path
 * `table`. Returns undefined if that table is nested in an inline TOML table, which cannot be edited.
 */
function withTable(config: Json | undefined, table: string, key: MasterKey): Json | undefined {
  // In a map, a merge patch with null removes the old table, and then the key's fields are set one by one.
  if (Object.keys(asObject(config) ?? {}).length > 0)
    return [...key].reduce(
      (partial, [field, value]) => withValueAt(partial, `${table}.${field}`.split('.'), value),
      mergePatch(config, withValueAt({}, table.split('.'), null)),
    );
  return withTomlTable(typeof config === 'string' ? config : '', table, key);
}
