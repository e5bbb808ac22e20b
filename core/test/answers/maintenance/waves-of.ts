/** Plans waves for the tests of their commands. */

import { strict as assert } from 'node:assert';
import type { MaintenanceRequest } from '#core/answers/maintenance/maintenance';
import { render } from '#core/base/messages/message';
import { maintenance } from '#core/commands/maintenance';
import type { MaintenanceResult, Wave } from '#core/model/results/maintenance-result';
import { type Files, inputFiles } from '../change/written';

/** Returns a topology in which each machine runs PD, TiDB and TiKV. `settings` are further lines for PD. */
export function tiupCluster(hosts: readonly string[], settings = ''): string {
  const servers = hosts.map((host) => `  - { host: "${host}" }`).join('\n');
  return `# regionwise: version=v8.5.0
server_configs:
  pd:
    replication.location-labels: [host]
${settings}
pd_servers:
${servers}
tidb_servers:
${servers}
tikv_servers:
${hosts.map((host, at) => `  - { host: "${host}", config: { server.labels: { host: h${at} } } }`).join('\n')}
`;
}

type Request = Omit<MaintenanceRequest, 'language'>;

export function maintenanceOf(files: Files, { stop, down, forMs }: Request = {}): MaintenanceResult {
  const answer = maintenance(inputFiles(files), { language: 'en', stop, down, forMs });
  return answer.ok ? answer.result : assert.fail(render(answer.problem, 'en'));
}

export function wavesOf(files: Files, request: Request = {}): readonly Wave[] {
  const { waves, blocked } = maintenanceOf(files, request);
  assert.ok(waves.length > 0, JSON.stringify(blocked));
  return waves;
}

/** Returns the setup and the commands of each step as one text. */
export function scriptsOf(waves: readonly Wave[]): string[] {
  return waves.flatMap(({ steps }) =>
    steps.map(({ setup = [], commands }) => [...setup, ...commands].join('\n')),
  );
}
