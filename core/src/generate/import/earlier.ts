/**
 * Reads the files of an earlier import back into `Inventory` objects, the form in which `import` collects facts from
 * its sources.
 */

import { tr } from '../../base/messages/message';
import { asMap, textAt } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { Plan, PlannedTable } from '../../input/formats/plan/plan';
import { historyPath } from '../../input/import/history/history';
import type { ImportedDump, ImportedLabels, ImportedNode, Inventory } from '../../input/import/inventory';
import { kubectlFileNames } from '../../input/import/kubectl/file-names';
import type { KubectlNode } from '../../input/import/kubectl/listing';
import { readPasted } from '../../input/import/read';
import type { InputFile } from '../../workspace/files';
import { isDumpName, neighboursOf } from '../../workspace/neighbours';
import { isInState } from '../../workspace/paths';
import { planPath } from '../../workspace/plans';
import { openWorkspace } from '../../workspace/workspace';
import { dumpPath } from './from-dumps';
import { policiesPath } from './policies-file';

export interface EarlierImport {
  /** The file name of the topology, such as `topology.yaml`. The file need not exist. */
  readonly topology: string;
  /** The topology, its plan, the policies and the dumps in `state`, with paths relative to the import's folder. */
  readonly files: readonly InputFile[];
}

/** The facts that were read back from an `EarlierImport`. */
export interface EarlierFacts {
  readonly cluster: Cluster | undefined;
  readonly plan: Plan | undefined;
  /** Only the identities and states of the nodes. Everything else in the topology may have been written by the user. */
  readonly nodes: Inventory;
  readonly dumps: readonly ImportedDump[];
  /** The other facts in the files. They are used only to tell the user what is still missing. */
  readonly otherFacts: Inventory;
}

/** Returns the paths that the files of an import can have, beside a topology of this name. */
export function importedPaths(topology: string): string[] {
  const dumps = neighboursOf(topology, []).flatMap(({ name }) =>
    isDumpName(name) && !kubectlFileNames.some((one) => name.endsWith(one)) ? name : [],
  );
  return [topology, planPath(topology), policiesPath, historyPath, dumpPath('regions'), ...dumps];
}

/** Returns the cluster in a topology's text, without a plan or dumps. */
export function clusterOf(text: string | undefined): Cluster | undefined {
  return text === undefined ? undefined : openWorkspace([{ path: 'topology.yaml', text }]).clusters[0];
}

/** Reads an earlier import. Skips unreadable dumps, and the dump of the Regions, which names no node. */
export function readEarlier({ topology, files }: EarlierImport): EarlierFacts {
  const cluster = clusterOf(files.find(({ path }) => path === topology)?.text);
  const plan = openWorkspace(files.filter(({ path }) => path === planPath(topology))).files[0]?.read.plan;
  const dumps = files.flatMap(({ path, text }) => {
    const read = isInState(path) && path !== dumpPath('regions') ? readPasted(text) : undefined;
    return read?.ok ? read.result.flatMap((part) => part.dumps ?? []) : [];
  });
  return {
    cluster,
    plan,
    nodes: cluster ? nodesOf(cluster, plan) : {},
    dumps,
    otherFacts: otherFactsOf(cluster, plan),
  };
}

/** Returns the nodes of the topology. */
function nodesOf(cluster: Cluster, plan: Plan | undefined): Inventory {
  const { instances, kubernetes, name, tiupName, shown } = cluster;
  const machines = new Map<string, KubectlNode>();
  const nodes = instances.map((instance): ImportedNode => {
    const { role, id, tiflashMode } = instance;
    // `shown` holds the states that the earlier import recorded in comments. If that import saw the states of a whole
    // role, a node without a comment was up.
    const state = shown?.states.get(id)?.word ?? (shown?.seenRoles.has(role) ? 'Up' : undefined);
    // On Kubernetes, the plan's `hosts` hold the location of each Pod.
    const labels = kubernetes && plan?.hosts.get(id)?.labels;
    const location: ImportedLabels = Object.fromEntries(labels?.map(({ key, value }) => [key, value]) ?? []);
    const machine = location['kubernetes.io/hostname'] ?? location.host;
    if (machine !== undefined)
      machines.set(machine, { name: machine, labels: new Map(Object.entries(location)) });
    return {
      component: role,
      address: id,
      ...portsOf(instance),
      ...(state !== undefined && { state }),
      ...(id === shown?.pdLeader && { isLeader: true }),
      ...(machine !== undefined && { machine }),
      ...((tiflashMode === 'write' || tiflashMode === 'compute') && { tiflashMode }),
    };
  });
  return {
    nodes,
    ...(tiupName !== undefined && { name: tiupName }),
    ...(kubernetes && { name, namespace: kubernetes.namespace, kubernetesNodes: [...machines.values()] }),
  };
}

/** Returns the service port of a TiFlash, because PD and SQL identify the node by it. */
function portsOf({ role, host, node }: Instance): Pick<ImportedNode, 'ports'> {
  if (role !== 'tiflash' || host === undefined) return {};
  return {
    ports: {
      flash_service_port: Number(textAt(asMap(node), 'flash_service_port') ?? 3930),
    },
  };
}

function otherFactsOf(cluster: Cluster | undefined, plan: Plan | undefined): Inventory {
  const version = plan?.version ?? (cluster?.version.origin === 'default' ? undefined : cluster?.version);
  const hardwareEntries = [
    plan?.hardware.get('tikv'),
    plan?.hardware.get('default'),
    ...(plan?.hosts.values() ?? []),
  ];
  const isKnownByKey = {
    'hardware.tikv.cpu': hardwareEntries.some((hardware) => hardware?.cpu !== undefined),
    'workload.qps': (plan?.workload.qps ?? plan?.observed.qps) !== undefined,
  };
  // Only the presence of a measured key matters, so its value and its source are placeholders.
  const source = { template: tr(''), args: {} };
  return {
    ...(version && { version: version.value }),
    tables: plan?.workload.tables.flatMap(tableOf) ?? [],
    measured: Object.entries(isKnownByKey).flatMap(([key, isKnown]) =>
      isKnown ? { key, value: '1', source } : [],
    ),
  };
}

function tableOf({ name, rows, row, primary, indexes }: PlannedTable) {
  if (name === undefined) return [];
  return {
    name: name.value,
    ...(rows && { rows: rows.value.mid }),
    ...(row && { rowBytes: row.value.mid }),
    // A plan omits `indexes: 0`, so a table with a known primary key and no `indexes` has none.
    ...((primary ?? indexes) && { indexes: indexes?.value ?? 0 }),
  };
}
