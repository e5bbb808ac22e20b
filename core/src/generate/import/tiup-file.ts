/** Writes the TiUP topology of an imported cluster. */

import { groupBy } from '../../base/collections/maps';
import type { Role } from '../../base/facts/roles';
import { type Language, tr, translate } from '../../base/messages/message';
import { commentLine, type EditValue, flowText, pairLines } from '../../base/text/edit/render';
import { isUnder } from '../../input/cluster/apply-plan';
import type { ImportedNode, Ports } from '../../input/import/inventory';
import { sectionOfRole } from '../../input/schemas/tiup/topology';
import { hostLine, serverSection } from '../new/sections';
import { hostOf, isTombstoneNode, type MergedImport, replicationOf } from './merge';
import { type CoresAndMemory, machineOf, processLimitsOf } from './shares';
import { sourceRecordLines, stateComments } from './shown-comments';
import { writtenPorts } from './tiup-ports';

const heading = tr(
  'Imported by Regionwise, to ask about the cluster. It lacks most settings, and some ports may be guessed: do not deploy it.',
);

/** The roles, in the order of their sections in the file. */
const roles: readonly Role[] = [
  ...(['pd', 'tso', 'scheduling', 'tidb', 'tiproxy', 'tikv', 'tiflash', 'ticdc'] as const),
  ...(['pump', 'drainer', 'monitoring', 'grafana', 'alertmanager'] as const),
];

export function tiupFile(merged: MergedImport, language: Language): string {
  const writtenNodes = withValidDirectories(
    merged.nodes.filter((node) => !isTombstoneNode(node) && node.component !== 'other'),
  );
  const byRole = groupBy(writtenNodes, ({ component }) => component);
  const { exporters, byNode: portsByNode } = writtenPorts(writtenNodes, merged.exporterPorts);

  const byHost = groupBy(writtenNodes, hostOf);
  const limitsOf = (node: ImportedNode) => processLimitsOf(node, machineOf(byHost.get(hostOf(node)) ?? []));
  const settings = Object.entries(replicationOf(merged)).map(
    ([key, value]) => `    replication.${key}: ${flowText(value)}`,
  );
  const sections = roles.flatMap((role) => {
    const lines = (byRole.get(role) ?? []).flatMap((node) =>
      nodeLines(node, portsByNode.get(node) ?? {}, limitsOf(node)),
    );
    // The sections of TiDB and TiKV are written even if empty. Otherwise Regionwise would read the file as a
    // scale-out fragment.
    return lines.length > 0 || role === 'tidb' || role === 'tikv' ? serverSection(role, lines) : [];
  });
  return [
    commentLine(translate(heading, language)),
    // The cluster's name is written only if TiUP allows all its characters.
    ...(/^[\w.-]+$/.test(merged.name ?? '') ? [`# regionwise: name=${merged.name}`] : []),
    ...sourceRecordLines(merged, language),
    'global:',
    '  user: tidb',
    ...(merged.hasTls === true ? ['  enable_tls: true'] : []),
    ...(Object.keys(exporters).length === 0 ? [] : [`monitored: ${flowText(exporters)}`]),
    ...(settings.length === 0 ? [] : ['server_configs:', '  pd:', ...settings]),
    ...sections,
    '',
  ].join('\n');
}

/** Returns the lines of one server. */
function nodeLines(node: ImportedNode, ports: Ports, processLimits: CoresAndMemory): string[] {
  const { component, name, dataDir, deployDir, labels = {}, tiflashMode } = node;
  const hasField = (key: string) => sectionOfRole(component)?.fields.some((field) => field.name === key);
  const hasLabels = Object.keys(labels).length > 0;
  const limits = {
    ...(processLimits.cores !== undefined && { cpu_quota: `${Math.round(100 * processLimits.cores)}%` }),
    ...(processLimits.memoryBytes !== undefined && {
      memory_limit: `${Math.round(processLimits.memoryBytes / 1024 ** 2)}M`,
    }),
  };
  const fields: Record<string, EditValue> = {
    ...(name !== undefined && hasField('name') && { name }),
    ...ports,
    ...(deployDir !== undefined && { deploy_dir: deployDir }),
    ...(dataDir !== undefined && hasField('data_dir') && { data_dir: dataDir }),
    ...(Object.keys(limits).length > 0 && hasField('resource_control') && { resource_control: limits }),
    ...(component === 'tikv' && hasLabels && { config: { 'server.labels': labels } }),
    ...(component === 'tiflash' &&
      tiflashMode !== undefined && { config: { 'flash.disaggregated_mode': `tiflash_${tiflashMode}` } }),
    ...(component === 'tiflash' && hasLabels && { learner_config: { 'server.labels': labels } }),
  };
  return [
    [hostLine(hostOf(node)), ...stateComments(node)].join(' '),
    ...Object.entries(fields).map(([key, value]) =>
      typeof value === 'object' ? `    ${key}: ${flowText(value)}` : `    ${pairLines(key, value, 4, '\n')}`,
    ),
  ];
}

/** The directory under which TiUP puts processes that name no directory, such as the exporters. */
const defaultRoot = '/home/tidb/deploy';

/**
 * Removes the directories that TiUP would refuse in a new file. A running cluster can have them: a cluster deployed
 * by TiDB Ansible has a single directory for all processes of a machine, and `tiup cluster display` may print
 * relative paths.
 */
function withValidDirectories(nodes: readonly ImportedNode[]): ImportedNode[] {
  const nodesByHost = groupBy(nodes, hostOf);
  return nodes.map((node) => {
    const { dataDir, deployDir, ...rest } = node;
    const others = (nodesByHost.get(hostOf(node)) ?? []).filter((other) => other !== node);
    const otherDataDirs = others.flatMap((other) => splitDirectories(other.dataDir));
    const dataDirs = splitDirectories(dataDir);
    const keepsDataDir =
      dataDirs.length > 0 && dataDirs.every((path) => isValidDirectory(path, otherDataDirs));
    // If the deploy directory conflicts with the data directory, only the data directory is kept, because it
    // identifies the disk.
    const keepsDeployDir =
      deployDir !== undefined &&
      isValidDirectory(deployDir, [
        ...otherDataDirs,
        ...others.flatMap((other) => splitDirectories(other.deployDir)),
      ]) &&
      !dataDirs.some((path) => overlap(path, `${deployDir}/log`));
    return { ...rest, ...(keepsDataDir && dataDir && { dataDir }), ...(keepsDeployDir && { deployDir }) };
  });
}

/** Splits a comma-separated list of directories. TiFlash may have several. */
function splitDirectories(directories: string | undefined): string[] {
  return directories?.split(',').map((path) => path.trim()) ?? [];
}

/** Returns true if a path is absolute, is neither `defaultRoot` nor above it, and overlaps none of the others. */
function isValidDirectory(path: string, others: readonly string[]): boolean {
  return path.startsWith('/') && !isUnder(defaultRoot, path) && !others.some((other) => overlap(path, other));
}

function overlap(one: string, other: string): boolean {
  return isUnder(one, other) || isUnder(other, one);
}
