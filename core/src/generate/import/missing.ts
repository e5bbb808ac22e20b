/** Lists the facts that the imported files lack, and how to obtain them. */

import { pdCtlOf } from '../../answers/actions/pd-ctl';
import type { Role } from '../../base/facts/roles';
import { type Template, tr } from '../../base/messages/message';
import { factSources } from '../../model/description/facts';
import { type Found, hasSetting, isGone } from './merge';
import { missingPolicies } from './policies-file';

export interface Missing {
  readonly what: Template;
  readonly how: Template;
  /** The command whose output has the missing fact. */
  readonly command: string;
}

const importing = (command: string): Omit<Missing, 'what'> => ({
  how: tr('Import the output of `{command}` too.', { command }),
  command,
});
const view = (name: string) => importing(`SELECT * FROM information_schema.${name}`);

const all = {
  nodes: {
    what: tr('The nodes of a cluster'),
    how: tr('`regionwise design` finds a cluster for the plan.'),
    command: 'regionwise design topology.plan.yaml',
  },
  servers: {
    what: tr('The PD members or the TiDB servers'),
    ...view('cluster_info'),
  },
  version: { what: tr('The version of TiDB'), ...view('cluster_info') },
  machines: {
    what: tr('The Nodes that the Pods run on'),
    ...importing('kubectl get pods -o wide'),
  },
  zones: {
    what: tr('The zones of the Nodes'),
    ...importing('kubectl get nodes --show-labels'),
  },
  stores: {
    what: tr('The labels, state and fill of the stores'),
    ...importing('pd-ctl store'),
  },
  config: {
    what: tr('PD’s location-labels and max-replicas'),
    ...importing('pd-ctl config show all'),
  },
  rules: {
    what: tr('The placement rules that give TiFlash its Regions'),
    ...importing(factSources.rules),
  },
  hardware: {
    what: tr('The cores and memory of the machines'),
    ...view('cluster_hardware'),
  },
  sizes: { what: tr('The rows and sizes of the tables'), ...view('tables') },
  keys: {
    what: tr('The keys and indexes of the tables'),
    ...importing('mysqldump --no-data'),
  },
  queries: {
    what: tr('The QPS and the growth'),
    how: tr('Set workload.qps and workload.growth in the plan.'),
    command: 'regionwise import --prometheus http://PROMETHEUS:9090 --output . --update',
  },
} satisfies Record<string, Missing>;

/** Returns the missing facts, most important first. */
export function missingIn(found: Found): Missing[] {
  const { nodes: listed, tables, dumps, measured, version, namespace, hasTiflashRules, schema } = found;
  const nodes = listed.filter((node) => !isGone(node));
  const hasNodes = nodes.length > 0;
  const has = (role: Role) => nodes.some(({ component }) => component === role);
  const isMeasured = (key: RegExp) => measured.some((one) => key.test(one.key));
  const hasStores = dumps.some(({ kind }) => kind === 'stores');
  const pods =
    namespace === undefined
      ? []
      : nodes.filter(({ component }) => component === 'pd' || component === 'tikv');
  const hasZone = ({ labels = {} }: (typeof nodes)[number]) =>
    Object.keys(labels).some((key) => /zone$/.test(key));
  const lacks: Record<keyof typeof all, boolean> = {
    nodes: !hasNodes,
    servers: hasNodes && !(has('pd') && has('tidb')),
    version: hasNodes && version === undefined,
    machines: pods.some(({ machine }) => machine === undefined),
    zones: pods.some((pod) => !hasZone(pod)),
    stores: hasNodes && !hasStores,
    config: hasNodes && !(hasSetting(found, 'max-replicas') && hasSetting(found, 'location-labels')),
    rules: hasTiflashRules && !dumps.some(({ kind }) => kind === 'rules'),
    hardware:
      nodes.some(({ component, cores }) => component === 'tikv' && cores === undefined) &&
      !isMeasured(/^hardware\.tikv\.cpu$/),
    sizes: tables.length > 0 && tables.every(({ rows, dataBytes }) => (rows ?? dataBytes) === undefined),
    keys: tables.length > 0 && tables.every(({ indexes }) => indexes === undefined),
    queries: !isMeasured(/qps$/),
  };
  const lacking = new Set(Object.entries(lacks).flatMap(([key, does]) => (does ? key : [])));
  return [
    ...missingPolicies(schema, dumps),
    ...Object.entries(all).flatMap(([key, missing]) => (lacking.has(key) ? missing : [])),
  ].map((one) => ({ ...one, command: withPdAddress(one.command, found) }));
}

/** Rewrites a pd-ctl command so that it reaches a PD of a TiUP cluster, if the address and version are known. */
function withPdAddress(command: string, { nodes, name, namespace, version, hasTls = false }: Found): string {
  const pd = nodes.find(
    ({ component, state = 'Up' }) => component === 'pd' && /^(?:Up|Healthy)/i.test(state),
  );
  if (!command.startsWith('pd-ctl ') || !pd || !version || !name || namespace !== undefined) return command;
  const pdCtl = pdCtlOf({ platform: 'tiup', cluster: name, version, pdAddress: pd.address, hasTls });
  return pdCtl(command.slice('pd-ctl '.length));
}
