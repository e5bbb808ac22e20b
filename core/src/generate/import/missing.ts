/** Lists the facts that the imported files lack, and how to obtain them. */

import { statusCommand } from '../../answers/actions/measuring/status-command';
import { pdCtlOf } from '../../answers/actions/pd-ctl';
import type { Role } from '../../base/facts/roles';
import { type Template, tr, type Wording } from '../../base/messages/message';
import { factSources } from '../../model/description/facts';
import { hasSetting, isTombstoneNode, type MergedImport } from './merge';
import { missingPolicies } from './policies-file';

export interface Missing {
  /** The missing fact. */
  readonly what: Template;
  /** The advice on how to obtain it. */
  readonly how: Template;
  /** The command whose output has the missing fact. */
  readonly command: Wording;
}

const adviceToImport = (command: string): Omit<Missing, 'what'> => ({
  how: tr('Import the output of `{command}` too.', { command }),
  command,
});
const adviceToImportView = (name: string) => adviceToImport(`SELECT * FROM information_schema.${name}`);

const prometheusCommand = 'regionwise import --prometheus http://PROMETHEUS:9090 --output . --update';

const factsToReport = {
  nodes: {
    what: tr('The nodes of a cluster'),
    how: tr('`regionwise design` finds a cluster for the workload.'),
    command: 'regionwise design topology.plan.yaml',
  },
  servers: {
    what: tr('The full list of PD members and TiDB servers'),
    ...adviceToImportView('cluster_info'),
  },
  version: { what: tr('The version of TiDB'), ...adviceToImportView('cluster_info') },
  machines: {
    what: tr('The Nodes that the Pods run on'),
    ...adviceToImport('kubectl get pods -o wide'),
  },
  zones: {
    what: tr('The zones of the Nodes'),
    ...adviceToImport('kubectl get nodes --show-labels'),
  },
  stores: {
    what: tr('The labels, state and disk usage of the stores'),
    ...adviceToImport('pd-ctl store'),
  },
  config: {
    what: tr('PD’s location-labels and max-replicas'),
    ...adviceToImport('pd-ctl config show all'),
  },
  rules: {
    what: tr('The placement rules that give TiFlash its Regions'),
    ...adviceToImport(factSources.rules),
  },
  hardware: {
    what: tr('The cores and memory of the machines'),
    ...adviceToImportView('cluster_hardware'),
  },
  sizes: { what: tr('The rows and sizes of the tables'), ...adviceToImportView('tables') },
  keys: {
    what: tr('The keys and indexes of the tables'),
    ...adviceToImport('mysqldump --no-data'),
  },
  load: {
    what: tr('The peak load'),
    how: tr('Import two outputs of `SHOW GLOBAL STATUS`, taken some minutes apart in the busiest hour.'),
    command: statusCommand,
  },
  queries: {
    what: tr('The QPS and the growth'),
    how: tr('Set workload.qps and workload.growth in the plan file.'),
    command: prometheusCommand,
  },
  qps: {
    what: tr('The QPS'),
    how: tr('Set workload.qps in the plan file.'),
    command: prometheusCommand,
  },
  settings: {
    what: tr('TiKV’s settings, such as the size of its block cache'),
    how: tr('If you have changed any of them, copy them into the topology.'),
    command: "SHOW CONFIG WHERE type = 'tikv'",
  },
} satisfies Record<string, Missing>;

/** Returns true for a missing fact that tells only how large a cluster must be. */
export function isForSizing({ command }: Pick<Missing, 'command'>): boolean {
  const { hardware, sizes, keys, load, queries, settings } = factsToReport;
  return [hardware, sizes, keys, load, queries, settings].some((fact) => fact.command === command);
}

/** Returns the missing facts, most important first. `hasStatus` is true if the status of a MySQL was read. */
export function missingIn(merged: MergedImport, hasStatus: boolean, hasGrowth: boolean): Missing[] {
  const { nodes: allNodes, tables, dumps, measured, version, namespace, hasTiflashRules, schema } = merged;
  const nodes = allNodes.filter((node) => !isTombstoneNode(node));
  const hasNodes = nodes.length > 0;
  const hasRole = (role: Role) => nodes.some(({ component }) => component === role);
  const isMeasured = (key: RegExp) => measured.some((measurement) => key.test(measurement.key));
  const hasStores = dumps.some(({ kind }) => kind === 'stores');
  const pdAndTikvPods =
    namespace === undefined
      ? []
      : nodes.filter(({ component }) => component === 'pd' || component === 'tikv');
  const hasZone = ({ labels = {} }: (typeof nodes)[number]) =>
    Object.keys(labels).some((key) => /zone$/.test(key));
  const isMigration =
    hasStatus || (!hasNodes && tables.length > 0 && tables.every(({ countedBy }) => countedBy !== 'tidb'));
  const isMissingByFact: Record<keyof typeof factsToReport, boolean> = {
    nodes: !hasNodes,
    servers: hasNodes && !(hasRole('pd') && hasRole('tidb')),
    version: hasNodes && version === undefined,
    machines: pdAndTikvPods.some(({ machine }) => machine === undefined),
    zones: pdAndTikvPods.some((pod) => !hasZone(pod)),
    stores: hasNodes && !hasStores,
    config: hasNodes && !(hasSetting(merged, 'max-replicas') && hasSetting(merged, 'location-labels')),
    rules: hasTiflashRules && !dumps.some(({ kind }) => kind === 'rules'),
    hardware:
      nodes.some(({ component, cores }) => component === 'tikv' && cores === undefined) &&
      !isMeasured(/^hardware\.tikv\.cpu$/),
    sizes:
      (tables.length > 0 || (hasStatus && !hasNodes)) &&
      tables.every(({ rows, dataBytes }) => (rows ?? dataBytes) === undefined),
    keys: tables.length > 0 && tables.every(({ indexes }) => indexes === undefined),
    load: isMigration && !isMeasured(/qps$/),
    queries: !isMigration && !isMeasured(/qps$/) && !hasGrowth,
    qps: !isMigration && !isMeasured(/qps$/) && hasGrowth,
    settings: hasRole('tikv'),
  };
  const missingKeys = new Set(
    Object.entries(isMissingByFact).flatMap(([key, isMissing]) => (isMissing ? key : [])),
  );
  return [
    ...missingPolicies(schema, dumps),
    ...Object.entries(factsToReport).flatMap(([key, missing]) => (missingKeys.has(key) ? missing : [])),
  ].map((missing) => ({ ...missing, command: withPdAddress(missing.command, merged) }));
}

/**
 * Rewrites a pd-ctl command so that it reaches a PD of a TiUP cluster. Returns it unchanged unless the cluster's
 * name, its version and a running PD are known.
 */
function withPdAddress(
  command: Wording,
  { nodes, name, namespace, version, hasTls = false }: MergedImport,
): Wording {
  if (typeof command !== 'string') return command;
  const pd = nodes.find(
    ({ component, state = 'Up' }) => component === 'pd' && /^(?:Up|Healthy)/i.test(state),
  );
  if (!command.startsWith('pd-ctl ') || !pd || !version || !name || namespace !== undefined) return command;
  const pdCtl = pdCtlOf({ platform: 'tiup', cluster: name, version, pdAddress: pd.address, hasTls });
  return pdCtl(command.slice('pd-ctl '.length));
}
