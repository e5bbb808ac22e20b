/** A healthy TiUP cluster in three zones, for tests that vary its plan. */
import type { InputFile } from '#core/workspace/files';

const zones = [1, 2, 3];

/** Returns the topology, with one PD and one TiDB in each zone, and its plan. The plan's `hosts` give their zones. */
export function threeZones(plan: string, storesPerZone = 2): InputFile[] {
  const stores = zones.flatMap((zone) =>
    Array.from(
      { length: storesPerZone },
      (_, at) =>
        `  - host: 10.0.${zone}.${at + 11}\n    config:\n      server.labels: { zone: z${zone}, host: h${zone}-${at} }`,
    ),
  );
  const topology = [
    'server_configs:\n  pd:\n    replication.location-labels: [zone, host]',
    'pd_servers:',
    ...zones.map((zone) => `  - host: 10.0.${zone}.1`),
    'tidb_servers:',
    ...zones.map((zone) => `  - host: 10.0.${zone}.2`),
    'tikv_servers:',
    ...stores,
  ];
  const hosts = zones.flatMap((zone) =>
    [1, 2].map((last) => `  10.0.${zone}.${last}: { labels: { zone: z${zone} } }`),
  );
  return [
    { path: 'topology.yaml', text: `${topology.join('\n')}\n` },
    { path: 'topology.plan.yaml', text: `${[plan, 'hosts:', ...hosts].join('\n')}\n` },
  ];
}
