/** The files that give a drawn cluster: its own, and those that `import` writes from what the programs print. */

import { render } from '#core/base/messages/message';
import { wholeFiles } from '#core/commands/library/pasted';
import { importFiles } from '#core/generate/import/import';
import type { InputFile } from '#core/workspace/files';
import { withDumps } from '../../../dumps';
import { type Drawn, type DrawnRole, labelsOf, ofRole, portsOf, version } from './drawn';
import { printers, type Source } from './printers';

/** The topology that the cluster's owner would write. */
export function topologyOf(drawn: Drawn): string {
  const cluster: Drawn = { ...drawn, platform: 'tiup' };
  const section = (role: DrawnRole) => {
    const items = ofRole(cluster, role).map((node) => {
      const labels = { 'server.labels': labelsOf(cluster, node) };
      const hasLabels = cluster.levels.length > 0;
      const item = JSON.stringify({
        host: node.machine.address,
        ...(role === 'pd' && { name: `pd-${node.index}` }),
        ...portsOf(cluster, node),
        ...(role === 'tikv' && hasLabels && { config: labels }),
        ...(role === 'tiflash' && hasLabels && { learner_config: labels }),
      });
      // No dump shows that a TiDB is down.
      return role === 'tidb' && node.isDown ? `${item} # regionwise: state=Down` : item;
    });
    return items.length === 0 ? [] : [`${role}_servers:`, ...items.map((item) => `  - ${item}`)];
  };
  return [
    `# regionwise: version=${version}`,
    // Only TiUP requires labels of stores that share a machine.
    ...(drawn.platform === 'tiup' ? [] : ['# regionwise-disable-file labels/shared-machine']),
    'server_configs:',
    '  pd:',
    `    replication.max-replicas: ${cluster.replicas}`,
    `    replication.location-labels: ${JSON.stringify(cluster.levels)}`,
    ...(['pd', 'tidb', 'tikv', 'tiflash'] as const).flatMap(section),
    '',
  ].join('\n');
}

/**
 * All that can be known, without an import: the topology, a plan with the zone of each machine, and PD's dumps. Pods become
 * processes on their Nodes.
 */
export function originalOf(drawn: Drawn): readonly InputFile[] {
  const cluster: Drawn = { ...drawn, platform: 'tiup' };
  const machines = new Map(
    cluster.nodes.map((node) => [node.machine.address, { labels: labelsOf(cluster, node) }]),
  );
  const plan = `version: ${version}\nhosts: ${JSON.stringify(Object.fromEntries(machines))}\n`;
  const dump = (name: string, source: Source) => ({
    path: `state/${name}.json`,
    text: printers[source](cluster),
  });
  return withDumps([
    { path: 'topology.yaml', text: topologyOf(drawn) },
    { path: 'topology.plan.yaml', text: plan },
    dump('store', 'pd-ctl store'),
    dump('config', 'pd-ctl config show replication'),
    dump('health', 'pd-ctl health'),
    dump('rules', 'pd-ctl config placement-rules show'),
  ]);
}

/** What `import` writes for the output of these programs, in this order; or why it refuses. */
export function importedFrom(cluster: Drawn, sources: readonly Source[]): readonly InputFile[] | string {
  const pasted = sources.map((source, at) => ({ path: `${at}.txt`, text: printers[source](cluster) }));
  const answer = importFiles(pasted, { language: 'en' });
  return answer.ok ? withDumps(wholeFiles(answer.result)) : render(answer.problem, 'en');
}
