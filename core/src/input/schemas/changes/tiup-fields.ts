/** How the fields of a TiUP topology change. */

import { newestLts } from '../../../base/facts/versions';
import { configKey } from '../config/catalogue';
import type { Field } from '../tiup/field';
import { type ChangeClass, lookUp, never, procedure, type Rows, restart } from './change-class';
import { changefeedRows } from './server-settings';
import { classInDirection, type Values } from './settings';

/** `upgrade`: only `tiup cluster upgrade` fetches other programs. `redeploy`: the instance is scaled in and out. */
export type FieldClass = ChangeClass | { readonly how: 'upgrade' | 'redeploy'; readonly source: string };

const validation = 'TiUP: ValidateSpecDiff';

const editableRows = (): Rows<FieldClass> => [
  ['ssh_port manage_host custom', { how: 'online', source: 'TiUP reads them itself' }],
  ['source', { how: 'upgrade', source: 'TiUP: Manager.Upgrade' }],
  ['pd_mode', never('peers', 'docs: pd-microservices')],
  ['commit_ts', never('bootstrap', 'docs: tiup-cluster-topology-reference')],
  // An agent keeps no metrics, and does not read those that are there.
  ['enable_prom_agent_mode', never('files', 'Prometheus: agent mode')],
  [
    `additional_* anonymous_enable config config_file dashboard_dir data_dir default_theme domain external_alertmanagers
    gc-ttl java_home learner_config listen_host ng_* numa_* org_* password prom_remote_write_to_vm pushgateway_addrs
    remote_config resource_control root_url rule_dir scrape_* spark_* storage_retention storage_retention_* tz
    use_vm_as_datasource username`,
    restart('TiUP: InitConfig writes the scripts and units anew at a reload'),
  ],
];

/** Whether a restart applies this change of a field, and it is still unknown whether it does harm. */
export function isDoubtfulField(section: string, name: string, values: Values): boolean {
  const found = section === 'cdc_servers' ? lookUp(changefeedRows(), name) : undefined;
  const usual = found && configKey('ticdc', name)?.fallback(newestLts)?.toString();
  return found !== undefined && classInDirection(found, values, usual) === undefined;
}

/** `section`: `global`, `monitored` or a list such as `tikv_servers`. Undefined for an editable field that no row has. */
export function fieldClass(section: string, { name, mutability }: Field): FieldClass | undefined {
  if (section.startsWith('component_')) return { how: 'upgrade', source: 'TiUP: Manager.Upgrade' };
  if (name === 'enable_tls') return procedure('tls', 'TiUP: Manager.TLS');
  if (mutability !== 'immutable') return lookUp(editableRows(), name);
  return section.endsWith('_servers') || section.startsWith('tispark_')
    ? { how: 'redeploy', source: validation }
    : never('files', validation);
}
