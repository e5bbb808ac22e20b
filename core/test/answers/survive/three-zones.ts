import { strict as assert } from 'node:assert';
import type { Result } from '#core/base/result';
import type { InputFile } from '#core/workspace/files';

const zones = [1, 2, 3];

/** In each zone a PD at .1, a TiDB at .2 and two TiKV at .3 and .4. Only a plan can place PD and TiDB. */
export function threeZones(plan: string): InputFile[] {
  const servers = (last: number) => `[${zones.map((zone) => `{ host: 10.0.${zone}.${last} }`).join(', ')}]`;
  const store = (zone: number, last: number) =>
    `  - { host: 10.0.${zone}.${last}, config: { server.labels: { zone: z${zone}, host: h${zone}${last} } } }`;
  const text = `server_configs:
  pd: { replication.location-labels: [zone, host] }
  tidb: { instance.max_connections: 1000 }
pd_servers: ${servers(1)}
tidb_servers: ${servers(2)}
tikv_servers:
${zones.flatMap((zone) => [store(zone, 3), store(zone, 4)]).join('\n')}
`;
  return [
    { path: 'topology.yaml', text },
    { path: 'topology.plan.yaml', text: `version: v8.5.0\n${plan}\n` },
  ];
}

export const placed = `hosts:\n${zones
  .flatMap((zone) => [1, 2].map((last) => `  10.0.${zone}.${last}: { labels: { zone: z${zone} } }\n`))
  .join('')}`;

export function resultOf<T>(answer: Result<T>): T {
  assert.ok(answer.ok);
  return answer.result;
}
