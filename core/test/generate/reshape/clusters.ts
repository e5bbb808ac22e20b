/** Writes small clusters for the tests of the edits, and makes edits on them. */

import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { groupBy } from '#core/base/collections/maps';
import { render } from '#core/base/messages/message';
import type { Result } from '#core/base/result';
import { filesToWrite } from '#core/commands/compare/files-to-write';
import { withEdits } from '#core/commands/compare/versions';
import { openToday } from '#core/commands/open-proposal';
import { type Description, describeCluster } from '#core/model/description/describe';
import type { InputFile } from '#core/workspace/files';
import type { OpenedCluster } from '#core/workspace/proposal/proposal';

const language = 'en';

export interface Shape {
  /** The TiKV machines of each zone. */
  readonly tikv: readonly number[];
  /** The location labels. Without `zone`, no file says that the zones differ. */
  readonly levels: readonly string[];
  readonly isolation?: string | undefined;
  readonly storesPerMachine?: number;
  /** True if PD and TiDB run on machines of TiKV. */
  readonly isShared?: boolean;
  readonly hasTiflash?: boolean;
  /** True if the stores state their folders, and PD its names. */
  readonly isExplicit?: boolean;
  /** The plan without `hosts`. Undefined for a cluster without a plan. */
  readonly plan?: string | undefined;
}

export const usualPlan = `workload: { data: 500 GB, qps: 5000, growth: 20 % }
hardware:
  default: { cpu: 32, memory: 128 GiB, disk: 2 TB }
`;

export const threeZones: Shape = {
  tikv: [2, 2, 2],
  levels: ['zone', 'host'],
  isolation: 'zone',
  plan: usualPlan,
};

/** Returns a TiUP topology and its plan. Zone z has the subnet 10.0.z. The zones z1 and z2 are in one region. */
export function filesOf(shape: Shape): InputFile[] {
  const { tikv, levels, storesPerMachine = 1, isShared, isExplicit } = shape;
  const labelsOf = (zone: number, number: number, wanted: readonly string[]) => {
    const values: Record<string, string> = {
      region: zone <= 2 ? 'near' : `far${zone}`,
      zone: `z${zone}`,
      rack: `r${number % 2}`,
      host: `h${zone}-${number}`,
    };
    return `{ ${wanted.map((level) => `${level}: ${values[level]}`).join(', ')} }`;
  };
  const labelLines = (key: string, zone: number, number: number) =>
    levels.length === 0 ? '' : `    ${key}:\n      server.labels: ${labelsOf(zone, number, levels)}\n`;
  const stores = tikv.flatMap((count, index) =>
    Array.from({ length: count * storesPerMachine }, (_, at) => {
      const [zone, number, port] = [index + 1, Math.floor(at / storesPerMachine) + 1, at % storesPerMachine];
      const ports =
        storesPerMachine > 1 ? `    port: ${20160 + port}\n    status_port: ${20180 + port}\n` : '';
      const folders = isExplicit
        ? `    deploy_dir: /deploy/tikv-${20160 + port}\n    data_dir: /nvme${port}/tikv\n`
        : '';
      return `  - host: 10.0.${zone}.${number}\n${ports}${folders}${labelLines('config', zone, number)}`;
    }),
  );
  // PD and TiDB go to the zones in turn.
  const three = (first: number) =>
    [0, 1, 2].map((at) => ({ zone: (at % tikv.length) + 1, number: first + Math.floor(at / tikv.length) }));
  const [members, servers] = isShared && tikv.length === 3 ? [three(1), three(1)] : [three(101), three(111)];
  const hostLine = ({ zone, number }: (typeof members)[number]) => `  - host: 10.0.${zone}.${number}\n`;
  const topology = `global:
  user: tidb
  data_dir: /data
server_configs:
  tikv:
    storage.block-cache.capacity: 16GiB
${levels.length > 0 ? `  pd:\n    replication.location-labels: [${levels.join(', ')}]\n` : ''}${shape.isolation ? `    replication.isolation-level: ${shape.isolation}\n` : ''}pd_servers:
${members.map((member, at) => hostLine(member) + (isExplicit ? `    name: pd-${at + 1}\n` : '')).join('')}tidb_servers:
${servers.map(hostLine).join('')}tikv_servers:
${stores.join('')}${shape.hasTiflash ? `tiflash_servers:\n${[1, tikv.length].map((zone, at) => hostLine({ zone, number: 121 + at }) + labelLines('learner_config', zone, 121 + at)).join('')}` : ''}monitoring_servers:
${hostLine({ zone: tikv.length, number: 131 })}`;
  const places = levels.filter((level) => level !== 'host');
  const hosts = [...members, ...servers, { zone: tikv.length, number: 131 }]
    .filter(({ number }) => number > 100 && places.length > 0)
    .map(({ zone, number }) => `  10.0.${zone}.${number}: { labels: ${labelsOf(zone, number, places)} }\n`);
  return [
    { path: 'topology.yaml', text: topology },
    ...(shape.plan === undefined
      ? []
      : [
          {
            path: 'topology.plan.yaml',
            text: shape.plan + (hosts.length > 0 ? `hosts:\n${hosts.join('')}` : ''),
          },
        ]),
  ];
}

/** Returns the nodes of a role in each zone, such as `z1:2 z2:2`. `?` stands for an unknown zone. */
export function spread(files: readonly InputFile[], role: string, level = 'zone'): string {
  const nodes = describedIn(files).nodes.filter((node) => node.role === role);
  return [...groupBy(nodes, ({ domains }) => domains.get(level) ?? '?')]
    .map(([name, members]) => `${name}:${members.length}`)
    .sort()
    .join(' ');
}

export function sample(folder: string): InputFile[] {
  return readdirSync(`samples/${folder}`)
    .filter((path) => /\.(yaml|json|sql)$/.test(path) && !path.includes('scenario'))
    .map((path) => ({ path, text: readFileSync(`samples/${folder}/${path}`, 'utf8') }));
}

export function opened(files: readonly InputFile[]): OpenedCluster {
  const today = openToday(files, { language });
  return today.ok ? today.result : assert.fail(render(today.problem, language));
}

export function describedIn(files: readonly InputFile[]): Description {
  const { cluster, plan } = opened(files);
  return describeCluster(cluster, plan);
}

/** Returns the files that `compare --output` writes for some edits. */
export function tryEdits(files: readonly InputFile[], edits: readonly string[]): Result<InputFile[]> {
  const today = openToday(files, { language });
  if (!today.ok) return today;
  const proposal = withEdits(today.result, edits, language);
  return proposal.ok ? { ok: true, result: filesToWrite(today.result, proposal.result, language) } : proposal;
}

export function edited(files: readonly InputFile[], ...edits: string[]): InputFile[] {
  const after = tryEdits(files, edits);
  return after.ok ? after.result : assert.fail(render(after.problem, language));
}
