/** The files of an earlier import, read back as what its sources said. */

import { tr } from '../../base/messages/message';
import { asMap, textAt } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { Plan, Table } from '../../input/formats/plan/plan';
import type { ImportedDump, ImportedNode, Inventory, Labels } from '../../input/import/inventory';
import { readPasted } from '../../input/import/read';
import type { InputFile } from '../../workspace/files';
import { isDumpName, neighboursOf } from '../../workspace/neighbours';
import { planPath } from '../../workspace/plans';
import { openWorkspace } from '../../workspace/workspace';
import { dumpPath } from './from-dumps';
import { policiesPath } from './policies-file';

export interface EarlierImport {
  /** The name of its topology, which need not exist: `topology.yaml`. */
  readonly topology: string;
  /** By their paths in its folder: the topology, its plan, the policies and the dumps in `state`. */
  readonly files: readonly InputFile[];
}

export interface Earlier {
  readonly cluster: Cluster | undefined;
  /** Only who the nodes are, and their states. All else in the topology may be the user's own. */
  readonly nodes: Inventory;
  readonly dumps: readonly ImportedDump[];
  /** What the files say besides. It only decides what is still missing. */
  readonly rest: Inventory;
}

/** The paths that the files of an import can have, beside a topology of this name. */
export function importedPaths(topology: string): string[] {
  const dumps = neighboursOf(topology, []).flatMap(({ name }) => (isDumpName(name) ? name : []));
  return [topology, planPath(topology), policiesPath, dumpPath('regions'), ...dumps];
}

/** The cluster of a topology's text, without a plan or dumps. */
export function clusterOf(text: string | undefined): Cluster | undefined {
  return text === undefined ? undefined : openWorkspace([{ path: 'topology.yaml', text }]).clusters[0];
}

/** Dumps that cannot be read are left out, and so are the Regions, which name no node. */
export function readEarlier({ topology, files }: EarlierImport): Earlier {
  const cluster = clusterOf(files.find(({ path }) => path === topology)?.text);
  const plan = openWorkspace(files.filter(({ path }) => path === planPath(topology))).files[0]?.read.plan;
  const dumps = files.flatMap(({ path, text }) => {
    const read = path.startsWith('state/') && path !== dumpPath('regions') ? readPasted(text) : undefined;
    return read?.ok ? read.result.flatMap((part) => part.dumps ?? []) : [];
  });
  return { cluster, nodes: cluster ? nodesOf(cluster, plan) : {}, dumps, rest: restOf(cluster, plan) };
}

function nodesOf(cluster: Cluster, plan: Plan | undefined): Inventory {
  const { instances, kubernetes, name, tiupName, shown } = cluster;
  const machines = new Map<string, Labels>();
  const nodes = instances.map((instance): ImportedNode => {
    const { role, id, tiflashMode } = instance;
    const state = shown?.states.get(id)?.word ?? (shown?.seenRoles.has(role) ? 'Up' : undefined);
    const labels = kubernetes && plan?.hosts.get(id)?.labels;
    const place: Labels = Object.fromEntries(labels?.map(({ key, value }) => [key, value]) ?? []);
    const machine = place['kubernetes.io/hostname'] ?? place.host;
    if (machine !== undefined) machines.set(machine, place);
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
    ...(kubernetes && { name, namespace: kubernetes.namespace, machines }),
  };
}

/** PD and SQL know a TiFlash by its service port. */
function portsOf({ role, host, node }: Instance): Pick<ImportedNode, 'ports'> {
  if (role !== 'tiflash' || host === undefined) return {};
  return {
    ports: {
      flash_service_port: Number(textAt(asMap(node), 'flash_service_port') ?? 3930),
    },
  };
}

function restOf(cluster: Cluster | undefined, plan: Plan | undefined): Inventory {
  const version = plan?.version ?? (cluster?.version.origin === 'default' ? undefined : cluster?.version);
  const hosts = [plan?.hardware.get('tikv'), plan?.hardware.get('default'), ...(plan?.hosts.values() ?? [])];
  const known = {
    'hardware.tikv.cpu': hosts.some((one) => one?.cpu !== undefined),
    'workload.qps': (plan?.workload.qps ?? plan?.observed.qps) !== undefined,
  };
  const source = { template: tr(''), args: {} };
  return {
    ...(version && { version: version.value }),
    tables: plan?.workload.tables.flatMap(tableOf) ?? [],
    measured: Object.entries(known).flatMap(([key, isKnown]) => (isKnown ? { key, value: '1', source } : [])),
  };
}

function tableOf({ name, rows, row, primary, indexes }: Table) {
  if (name === undefined) return [];
  return {
    name: name.value,
    ...(rows && { rows: rows.value.mid }),
    ...(row && { rowBytes: row.value.mid }),
    // A plan leaves out `indexes: 0`.
    ...((primary ?? indexes) && { indexes: indexes?.value ?? 0 }),
  };
}
