/** Reads and edits the encryption settings of TiKV and TiFlash Pods in the objects of TiDB Operator. */

import { withTomlTable } from '../../../base/text/edit/toml-edit';
import type { Json } from '../../../base/text/json/value';
import { asObject, valueAt } from '../../../base/text/json/value';
import { parseTomlText } from '../../../base/text/toml/toml';
import { configValues } from '../../../input/formats/operator/config/config';
import type { ClusterState } from '../action';
import { mergePatch, withValue } from '../kubectl-objects';
import type { KeyHolder } from './key-holder';
import { below, type Encryption, encryptionPrefix, type MasterKey } from './master-key';

/** Each row has an object's kind, the path of the map with `replicas`, and the nested paths of the Pod and its config. */
const places = [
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

export function podHolders({ objects }: ClusterState): KeyHolder[] {
  return [...objects].flatMap(([name, object]) =>
    places.flatMap(([kind, set, pod, config]): KeyHolder[] => {
      if (!name.startsWith(`${kind} `) || !valueAt(object, [...set, 'replicas'])) return [];
      const path = [...set, ...pod, ...config];
      const withKey: KeyHolder['withKey'] = (state, table, key, reached) => {
        const old = state.objects.get(name);
        const edited = withTable(valueAt(old, path), encryptionPrefix + table, key);
        if (edited === undefined) return undefined;
        const kept = accessFields.reduce(
          (all, field) => {
            const value = valueAt(reached.objects.get(name), [...set, ...pod, field]);
            return value === undefined ? all : withValue(all, [...set, ...pod, field], value);
          },
          withValue(old, path, edited),
        );
        return { ...state, objects: new Map(state.objects).set(name, asObject(kept) ?? {}) };
      };
      return [
        { id: [name, ...set.slice(1)].join(' > '), encryption: encryptionIn(valueAt(object, path)), withKey },
      ];
    }),
  );
}

function encryptionIn(config: Json | undefined): Encryption {
  if (typeof config !== 'string') return below(leavesOf(config, ''), encryptionPrefix);
  const values = config.includes('encryption') ? configValues(parseTomlText(config).root) : [];
  return below(
    [...values].map(([key, value]) => [key, String(value)]),
    encryptionPrefix,
  );
}

function leavesOf(value: Json | undefined, path: string): (readonly [string, string])[] {
  const object = asObject(value);
  if (object === undefined) return [[path.slice(0, -1), String(value)]];
  return Object.entries(object).flatMap(([key, inner]) => leavesOf(inner, `${path}${key}.`));
}

/** Returns `config` with `table` replaced by `key`. Returns undefined for TOML that has the table in an inline table. */
function withTable(config: Json | undefined, table: string, key: MasterKey): Json | undefined {
  if (Object.keys(asObject(config) ?? {}).length > 0)
    return [...key].reduce(
      (all, [field, value]) => withValue(all, `${table}.${field}`.split('.'), value),
      mergePatch(config, withValue({}, table.split('.'), null)),
    );
  return withTomlTable(typeof config === 'string' ? config : '', table, key);
}
