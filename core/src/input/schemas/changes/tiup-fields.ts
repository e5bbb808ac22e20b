/** Lists how the fields of a TiUP topology can be changed. */

import { newestLts } from '../../../base/facts/versions';
import { configKey } from '../config/catalogue';
import type { Field } from '../tiup/field';
import { type ChangeClass, lookUp, never, procedure, type Rows, restart } from './change-class';
import { changefeedRows } from './server-settings';
import { classInDirection, type Values } from './settings';

/**
 * A field's class. `upgrade` needs `tiup cluster upgrade` to fetch other binaries. `redeploy` needs a scale-in and a
 * scale-out.
 */
export type FieldClass = ChangeClass | { readonly how: 'upgrade' | 'redeploy'; readonly source: string };

const validation = 'TiUP: ValidateSpecDiff';

const editableRows = (): Rows<FieldClass> => [
  ['ssh_port manage_host custom', { how: 'online', source: 'TiUP reads them itself' }],
  ['source', { how: 'upgrade', source: 'TiUP: Manager.Upgrade' }],
  ['pd_mode', never('peers', 'docs: pd-microservices')],
  ['commit_ts', never('bootstrap', 'docs: tiup-cluster-topology-reference')],
  // In agent mode, Prometheus stores no metrics and does not read its existing data.
  ['enable_prom_agent_mode', never('files', 'Prometheus: agent mode')],
  [
    `additional_* anonymous_enable config config_file dashboard_dir data_dir default_theme domain external_alertmanagers
    gc-ttl java_home learner_config listen_host ng_* numa_* org_* password prom_remote_write_to_vm pushgateway_addrs
    remote_config resource_control root_url rule_dir scrape_* spark_* storage_retention storage_retention_* tz
    use_vm_as_datasource username`,
    restart('TiUP: InitConfig writes the scripts and units anew at a reload'),
  ],
];

/** Returns whether a restart applies this change of a field, but the change is not known to be safe. */
export function isDoubtfulField(section: string, name: string, values: Values): boolean {
  const found = section === 'cdc_servers' ? lookUp(changefeedRows(), name) : undefined;
  const usual = found && configKey('ticdc', name)?.fallback(newestLts)?.toString();
  return found !== undefined && classInDirection(found, values, usual) === undefined;
}

/**
 * Returns a field's class, or undefined for an editable field without a row. `section` is `global`, `tikv_servers`
 * and so on.
 */
export function fieldClass(section: string, { name, mutability }: Field): FieldClass | undefined {
  if (section.startsWith('component_')) return { how: 'upgrade', source: 'TiUP: Manager.Upgrade' };
  if (name === 'enable_tls') return procedure('tls', 'TiUP: Manager.TLS');
  if (mutability !== 'immutable') return lookUp(editableRows(), name);
  return section.endsWith('_servers') || section.startsWith('tispark_')
    ? { how: 'redeploy', source: validation }
    : never('files', validation);
}
