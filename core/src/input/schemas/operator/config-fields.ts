/**
 * A component's `config` in TiDB Operator v1 is a TOML text or a YAML map. If it is a map, TiDB Operator keeps only a
 * fixed set of fields and drops the rest. That set dates from TiDB v4, and this file looks it up. Source:
 * pingcap/tidb-operator release-1.6, pkg/apis/pingcap/v1alpha1/*_config_wraper.go, unmarshalJSON.
 */
import type { ConfigComponent } from '../config/catalogue';
import { configFieldsText } from './generated/config-fields';

/**
 * A tree of the kept fields. An object is a section with its fields. `1` is a field that is kept with any value. A
 * string is a kept field that the operator renames to that string.
 */
export type ConfigFields = 1 | string | { readonly [name: string]: ConfigFields };

/** Returns the kept fields of a component, or undefined if its map is passed on unchanged. */
export function configFieldsOf(component: ConfigComponent): ConfigFields | undefined {
  tableCache ??= JSON.parse(configFieldsText) as FieldsByComponent; // Our generator writes this text.
  return tableCache[component];
}

/** Returns whether a setting with this dotted key reaches the server under the same name. */
export function isKeptInMap(component: ConfigComponent, key: string): boolean {
  let fields = configFieldsOf(component) ?? 1;
  for (const name of key.split('.')) {
    if (typeof fields !== 'object') break;
    const child = Object.hasOwn(fields, name) ? fields[name] : undefined;
    if (child === undefined) return false;
    fields = child;
  }
  return typeof fields !== 'string';
}

type FieldsByComponent = Readonly<Partial<Record<ConfigComponent, ConfigFields>>>;

let tableCache: FieldsByComponent | undefined;
