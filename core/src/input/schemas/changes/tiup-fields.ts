/**
 * Lists how the fields of a TiUP topology can be changed in a running cluster. The answer for a field is called its
 * class.
 */

import type { TopologyField } from '../tiup/field';
import {
  type ChangeClass,
  type ChangeRows,
  findChangeClass,
  neverChanges,
  procedure,
  restart,
} from './change-class';

/**
 * How a field can be changed. `upgrade` needs `tiup cluster upgrade` to fetch other binaries. `redeploy` needs a
 * scale-in and a scale-out. `source` names the evidence.
 */
export type FieldClass = ChangeClass | { readonly how: 'upgrade' | 'redeploy'; readonly source: string };

const editConfigValidation = 'TiUP: ValidateSpecDiff';

/**
 * Returns the classes of the fields that `tiup cluster edit-config` may change. Each row has space-separated name
 * patterns.
 */
const editableRows = (): ChangeRows<FieldClass> => [
  ['ssh_port manage_host custom', { how: 'online', source: 'TiUP reads them itself' }],
  ['source', { how: 'upgrade', source: 'TiUP: Manager.Upgrade' }],
  ['pd_mode', neverChanges('peers', 'docs: pd-microservices')],
  ['commit_ts', neverChanges('bootstrap', 'docs: tiup-cluster-topology-reference')],
  // In agent mode, Prometheus stores no metrics and does not read its existing data, so a switch loses them.
  ['enable_prom_agent_mode', neverChanges('files', 'Prometheus: agent mode')],
  [
    `additional_* anonymous_enable config config_file dashboard_dir data_dir default_theme domain external_alertmanagers
    gc-ttl java_home learner_config listen_host ng_* numa_* org_* password prom_remote_write_to_vm pushgateway_addrs
    remote_config resource_control root_url rule_dir scrape_* spark_* storage_retention storage_retention_* tz
    use_vm_as_datasource username`,
    restart('TiUP: InitConfig writes the scripts and units anew at a reload'),
  ],
];

/**
 * Returns a field's class, or undefined for an editable field without a row. `section` is `global`, `tikv_servers`
 * and so on.
 */
export function fieldClass(section: string, { name, mutability }: TopologyField): FieldClass | undefined {
  if (section.startsWith('component_')) return { how: 'upgrade', source: 'TiUP: Manager.Upgrade' };
  if (name === 'enable_tls') return procedure('tls', 'TiUP: Manager.TLS');
  if (mutability !== 'immutable') return findChangeClass(editableRows(), name);
  // An instance can be replaced to change an immutable field, but a cluster-wide section cannot.
  return section.endsWith('_servers') || section.startsWith('tispark_')
    ? { how: 'redeploy', source: editConfigValidation }
    : neverChanges('files', editConfigValidation);
}
