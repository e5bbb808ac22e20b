/** The TiUP topology of an imported cluster. */

import { groupBy } from '../../base/collections/maps';
import type { Role } from '../../base/facts/roles';
import { type Language, tr, translate } from '../../base/messages/message';
import { type EditValue, flowText, pairLines } from '../../base/text/edit/render';
import type { ImportedNode, Ports } from '../../input/import/inventory';
import { sectionOfRole } from '../../input/schemas/tiup/topology';
import { hostLine, serverSection } from '../new/sections';
import { commentLine } from './comment';
import { type Found, hostAndPort, isGone } from './merge';
import { replicationOf } from './replication';
import { type Amounts, machineOf, shareOf } from './shares';
import { shownLines, stateComments } from './shown-comments';
import { withValidDirectories } from './tiup-directories';
import { writtenPorts } from './tiup-ports';

const about = tr(
  'Imported by Regionwise, to ask about the cluster. It lacks most settings, and some ports may be guessed: do not deploy it.',
);

/** In the order of their sections. */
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
  const hostOf = ({ address }: ImportedNode) => hostAndPort(address).host;
  const neighbours = groupBy(listed, hostOf);
  const shareOn = (node: ImportedNode) => shareOf(node, machineOf(neighbours.get(hostOf(node)) ?? []));
  const settings = Object.entries(replicationOf(found)).map(
    ([key, value]) => `    replication.${key}: ${flowText(value)}`,
  );
  const sections = roles.flatMap((role) => {
    const lines = (byRole.get(role) ?? []).flatMap((node) =>
      nodeLines(node, ofNode.get(node) ?? {}, shareOn(node)),
    );
    // With both sections, the file is a whole cluster and not a scale-out.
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
    [hostLine(hostAndPort(node.address).host), ...stateComments(node)].join(' '),
    ...Object.entries(fields).map(([key, value]) =>
      typeof value === 'object' ? `    ${key}: ${flowText(value)}` : `    ${pairLines(key, value, 4, '\n')}`,
    ),
  ];
}
