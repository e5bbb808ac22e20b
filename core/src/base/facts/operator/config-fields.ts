/**
 * What TiDB Operator v1 keeps of a configuration that is a map: the fields of structs from the time of TiDB v4. Source:
 * pingcap/tidb-operator release-1.6, pkg/apis/pingcap/v1alpha1/*_config_wraper.go, unmarshalJSON.
 */
import type { ConfigComponent } from '../config/catalogue';
import { configFieldsText } from './generated/config-fields';

/** The fields of a table; 1 for a value, below which anything may stand. */
export type ConfigFields = 1 | { readonly [name: string]: ConfigFields };

/** Nothing for components whose maps are taken as they are. */
export function configFieldsOf(component: ConfigComponent): ConfigFields | undefined {
  table ??= JSON.parse(configFieldsText) as Table; // Made by our own compiler.
  return table[component];
}

type Table = Readonly<Partial<Record<ConfigComponent, ConfigFields>>>;

let table: Table | undefined;
