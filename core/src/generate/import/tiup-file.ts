/** Writes the TiUP topology of an imported cluster. */

import { groupBy } from '../../base/collections/maps';
import type { Role } from '../../base/facts/roles';
import { type Language, tr, translate } from '../../base/messages/message';
import { commentLine, type EditValue, flowText, pairLines } from '../../base/text/edit/render';
import { isUnder } from '../../input/cluster/apply-plan';
import type { ImportedNode, Ports } from '../../input/import/inventory';
import { sectionOfRole } from '../../input/schemas/tiup/topology';
import { hostLine, serverSection } from '../new/sections';
import { type Found, hostOf, isGone, replicationOf } from './merge';
import { type Amounts, machineOf, shareOf } from './shares';
import { shownLines, stateComments } from './shown-comments';
import { writtenPorts } from './tiup-ports';

const about = tr(
  'Imported by Regionwise, to ask about the cluster. It lacks most settings, and some ports may be guessed: do not deploy it.',
);

/** The roles, in the order of their sections in the file. */
const roles: readonly Role[] = [
  ...(['pd', 'tso', 'scheduling', 'tidb', 'tiproxy', 'tikv', 'tiflash', 'ticdc'] as const),
  ...(['pump', 'drainer', 'monitoring', 'grafana', 'alertmanager'] as const),
];

export function tiupFile(found: Found, language: Language): string {
  const listed = withValidDirectories(
    found.nodes.filter((node) => !isGone(node) && node.component !== 'other'),
  );
  const byRole = groupBy(listed, ({ component }) => component);
  const { exporters, ofNode } = writtenPorts(listed, found.exporterPorts);

  const byHost = groupBy(listed, hostOf);
  const shareOn = (node: ImportedNode) => shareOf(node, machineOf(byHost.get(hostOf(node)) ?? []));
  const settings = Object.entries(replicationOf(found)).map(
    ([key, value]) => `    replication.${key}: ${flowText(value)}`,
  );
  const sections = roles.flatMap((role) => {
    const lines = (byRole.get(role) ?? []).flatMap((node) =>
      nodeLines(node, ofNode.get(node) ?? {}, shareOn(node)),
    );
    // With both sections, the file is read as a whole cluster and not as a scale-out.
    return lines.length > 0 || role === 'tidb' || role === 'tikv' ? serverSection(role, lines) : [];
  });
  return [
    commentLine(translate(about, language)),
    // TiUP allows no other characters in a name.
    ...(/^[\w.-]+$/.test(found.name ?? '') ? [`# regionwise: name=${found.name}`] : []),
    ...shownLines(found, language),
    'global:',
    '  user: tidb',
    ...(found.hasTls === true ? ['  enable_tls: true'] : []),
    ...(Object.keys(exporters).length === 0 ? [] : [`monitored: ${flowText(exporters)}`]),
    ...(settings.length === 0 ? [] : ['server_configs:', '  pd:', ...settings]),
    ...sections,
    '',
  ].join('\n');
}

function nodeLines(node: ImportedNode, ports: Ports, share: Amounts): string[] {
  const { component, name, dataDir, deployDir, labels = {}, tiflashMode } = node;
  const hasField = (key: string) => sectionOfRole(component)?.fields.some((field) => field.name === key);
  const hasLabels = Object.keys(labels).length > 0;
  const limits = {
    ...(share.cores !== undefined && { cpu_quota: `${Math.round(100 * share.cores)}%` }),
    ...(share.memoryBytes !== undefined && { memory_limit: `${Math.round(share.memoryBytes / 1024 ** 2)}M` }),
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
 * Removes the directories that TiUP would refuse in a new file. A running cluster can have them: one from TiDB
 * Ansible has a single directory for all processes of a machine, and `display` may print relative paths.
 */
function withValidDirectories(nodes: readonly ImportedNode[]): ImportedNode[] {
  const machines = groupBy(nodes, hostOf);
  return nodes.map((node) => {
    const { dataDir, deployDir, ...rest } = node;
    const others = (machines.get(hostOf(node)) ?? []).filter((other) => other !== node);
    const theirData = others.flatMap((other) => listOf(other.dataDir));
    const data = listOf(dataDir);
    const hasData = data.length > 0 && data.every((path) => isApart(path, theirData));
    // The data directory takes priority, because it identifies the disk.
    const hasDeploy =
      deployDir !== undefined &&
      isApart(deployDir, [...theirData, ...others.flatMap((other) => listOf(other.deployDir))]) &&
      !data.some((path) => overlap(path, `${deployDir}/log`));
    return { ...rest, ...(hasData && dataDir && { dataDir }), ...(hasDeploy && { deployDir }) };
  });
}

/** Splits a comma-separated list of directories. TiFlash may have several. */
function listOf(directories: string | undefined): string[] {
  return directories?.split(',').map((path) => path.trim()) ?? [];
}

function isApart(path: string, others: readonly string[]): boolean {
  return path.startsWith('/') && !isUnder(defaultRoot, path) && !others.some((other) => overlap(path, other));
}

function overlap(one: string, other: string): boolean {
  return isUnder(one, other) || isUnder(other, one);
}
