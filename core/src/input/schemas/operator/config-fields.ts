/**
 * Lists the fields that TiDB Operator v1 keeps of a configuration that is a map. They date from TiDB v4. Source:
 * pingcap/tidb-operator release-1.6, pkg/apis/pingcap/v1alpha1/*_config_wraper.go, unmarshalJSON.
 */
import type { ConfigComponent } from '../config/catalogue';
import { configFieldsText } from './generated/config-fields';

/**
 * The fields of a table, or a leaf that accepts any value. A leaf is 1, or the server's name for the key if that
 * differs.
 */
export type ConfigFields = 1 | string | { readonly [name: string]: ConfigFields };

/** Returns the kept fields of a component, or undefined if its map is passed on unchanged. */
export function configFieldsOf(component: ConfigComponent): ConfigFields | undefined {
  table ??= JSON.parse(configFieldsText) as Table; // Our generator writes this text.
  return table[component];
}

/** Returns whether a setting with this dotted key reaches the server under the same name. */
export function isKeptInMap(component: ConfigComponent, key: string): boolean {
  let fields = configFieldsOf(component) ?? 1;
  for (const name of key.split('.')) {
    if (typeof fields !== 'object') break;
    const below = Object.hasOwn(fields, name) ? fields[name] : undefined;
    if (below === undefined) return false;
    fields = below;
  }
  return typeof fields !== 'string';
}

type Table = Readonly<Partial<Record<ConfigComponent, ConfigFields>>>;

let table: Table | undefined;
