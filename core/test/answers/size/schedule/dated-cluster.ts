/** Builds the small cluster of the tests on dates: TiKV of 2 TB in three zones, with 3 TiDB of 16 cores and 3 PD. */

import { strict as assert } from 'node:assert';
import { addDays } from '#core/base/units/day';
import { type Description, describeCluster } from '#core/model/description/describe';
import type { PurchaseLine } from '#core/model/results/remedy';
import type { SizeResult } from '#core/model/results/size-result';
import type { InputFile } from '#core/workspace/files';
import { openWorkspace } from '#core/workspace/workspace';
import { size } from '../../../lazy-size/command';

export const asOf = '2027-01-01';

export interface Dated {
  readonly workload: string;
  /** Further lines of the plan file. */
  readonly more?: string;
  readonly stores?: number;
  /** False to leave the size of the disks unknown. */
  readonly hasDisks?: boolean;
}

/**
 * The file system reserves nothing. So N such stores have room for a repair up to 79 % × (N − 1) × 2 TB: 7.9 TB for 6,
 * 12.64 TB for 9, 17.38 TB for 12.
 */
export function filesOf({ workload, more = '', stores = 6, hasDisks = true }: Dated): InputFile[] {
  const zones = [1, 2, 3];
  const others = (last: number) => zones.map((zone) => `  - host: 10.1.${zone}.${last}`);
  const topology = [
    'server_configs: { pd: { replication.location-labels: [zone, host] } }',
    'pd_servers:',
    ...others(1),
    'tidb_servers:',
    ...others(6),
    'tikv_servers:',
    ...Array.from({ length: stores }, (_, index) => {
      const zone = (index % 3) + 1;
      return `  - { host: 10.1.${zone}.${11 + index}, config: { server.labels: { zone: z${zone}, host: h${index} } } }`;
    }),
  ];
  const plan = [
    `asOf: ${asOf}`,
    `workload: { ${workload} }`,
    'hardware:',
    `  tikv: { cpu: 16, memory: 64 GiB${hasDisks ? ', disk: 2 TB' : ''} }`,
    '  tidb: { cpu: 16, memory: 48 GiB }',
    'hosts:',
    ...zones.flatMap((zone) =>
      [1, 6].map((last) => `  10.1.${zone}.${last}: { labels: { zone: z${zone} } }`),
    ),
    ...(more.includes('observed:')
      ? [more.replace('observed: {', 'observed: { otherFiles: 0,')]
      : [more, 'observed: { otherFiles: 0 }']),
  ];
  return [
    { path: 'topology.yaml', text: `${topology.join('\n')}\n` },
    { path: 'topology.plan.yaml', text: `${plan.join('\n')}\n` },
  ];
}

/** The three TiDB use 19.2 cores at 20,000 QPS. Each gives 12.8, so N of them carry (N − 1) × 13,333 QPS after a loss. */
export const measuredCpu = 'observed: { qps: 20000, tidbCpu: 40 %, tikvCpu: 5 % }';

export function sized(cluster: Dated, today?: string, horizon?: number): SizeResult {
  const answer = size(filesOf(cluster), { language: 'en', today, horizon });
  assert.ok(answer.ok);
  return answer.result;
}

export function nodePurchases({ remedies }: SizeResult): readonly PurchaseLine[] {
  return remedies.find(({ kind }) => kind === 'nodes')?.purchases ?? [];
}

/** Returns the cluster as it is expected some days after its figures. */
export function onDay(dated: Dated, day: number): Description {
  const { clusters, plans } = openWorkspace(filesOf(dated), { today: addDays(asOf, day) });
  const [cluster] = clusters;
  assert.ok(cluster);
  return describeCluster(cluster, plans.get(cluster));
}
