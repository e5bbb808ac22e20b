/** Small clusters of which every fact is in a file of its own, or under a key of its own, so that it can be hidden. */
import * as yaml from 'yaml';
import type { InputFile } from '#core/workspace/files';

export interface Shape {
  /** The zone, from 1, of each TiKV store, PD member, TiDB server and TiFlash node. Each has a machine of its own. */
  readonly tikv: readonly number[];
  readonly pd: readonly number[];
  readonly tidb: readonly number[];
  readonly tiflash?: readonly number[];
  /** Of TiKV. */
  readonly replicas?: number;
  readonly tiflashReplicas?: number;
  /** Indexes of a store and of a member that are down. */
  readonly downStore?: number | undefined;
  readonly downMember?: number | undefined;
  /** Per cent. */
  readonly tidbCpu?: number;
  readonly usedGb?: number;
}

/** Each fact, and the name by which a verdict must ask for it. */
export const hidable = {
  'states of stores': 'pd-ctl store',
  'states of members': 'pd-ctl health',
  'zones of PD': 'hosts',
  'zones of TiDB': 'hosts',
  load: 'observed.tidbCpu',
  'TiFlash replicas': 'workload.tables[].tiflash',
} as const;

export type Hidden = keyof typeof hidable;

const subnets = { tikv: 1, pd: 2, tidb: 3, tiflash: 4 } as const;

/** A topology, its plan and its dumps, without the hidden facts. */
export function filesOf(shape: Shape, ...hidden: Hidden[]): InputFile[] {
  const { replicas = 3, tiflashReplicas = 1, tidbCpu = 20, usedGb = 100 } = shape;
  const shown = <T>(fact: Hidden, items: readonly T[]) => (hidden.includes(fact) ? [] : items);
  const nodes = (role: keyof typeof subnets) =>
    (shape[role] ?? []).map((zone, at) => ({
      host: `10.0.${subnets[role]}.${at + 1}`,
      labels: { zone: `z${zone}`, host: `${role}${at + 1}` },
    }));
  const section = (role: keyof typeof subnets, config?: string) =>
    nodes(role).map(({ host, labels }) => ({
      host,
      ...(config && { [config]: { 'server.labels': labels } }),
    }));
  const topology = {
    server_configs: {
      pd: { 'replication.location-labels': ['zone', 'host'], 'replication.max-replicas': replicas },
    },
    pd_servers: section('pd'),
    tidb_servers: section('tidb'),
    tikv_servers: section('tikv', 'config'),
    ...(shape.tiflash?.length && { tiflash_servers: section('tiflash', 'learner_config') }),
  };
  const located = [...shown('zones of PD', nodes('pd')), ...shown('zones of TiDB', nodes('tidb'))];
  const tables = shape.tiflash?.length
    ? [{ name: 't', rows: 1e6, row: '1 kB', tiflash: tiflashReplicas }]
    : [];
  const plan = {
    version: 'v8.5.1',
    hardware: { default: { cpu: 16, memory: '64 GiB', disk: '1000 GiB' } },
    ...(shown('TiFlash replicas', tables).length > 0 && { workload: { tables } }),
    observed: {
      storeUsed: `${usedGb} GiB`,
      ...(shown('load', [0]).length > 0 && { tidbCpu: `${tidbCpu} %` }),
    },
    ...(located.length > 0 && {
      hosts: Object.fromEntries(located.map(({ host, labels }) => [host, { labels }])),
    }),
  };
  const store =
    (port: number, isDown: (at: number) => boolean, more = {}) =>
    ({ host, labels }: ReturnType<typeof nodes>[number], at: number) => ({
      store: {
        id: port + at,
        address: `${host}:${port}`,
        state_name: isDown(at) ? 'Disconnected' : 'Up',
        labels: Object.entries({ ...labels, ...more }).map(([key, value]) => ({ key, value })),
      },
      status: { capacity: '1000GiB', available: `${1000 - usedGb}GiB`, used_size: `${usedGb}GiB` },
    });
  const stores = [
    ...nodes('tikv').map(store(20160, (at) => at === shape.downStore)),
    ...nodes('tiflash').map(store(3930, () => false, { engine: 'tiflash' })),
  ];
  const health = nodes('pd').map(({ host }, at) => ({
    name: `pd-${host}-2379`,
    member_id: at + 1,
    client_urls: [`http://${host}:2379`],
    health: at !== shape.downMember,
  }));
  const dump = (name: string, value: object) => ({
    path: `state/${name}.json`,
    text: JSON.stringify(value),
    state: true as const,
  });
  return [
    { path: 'topology.yaml', text: yaml.stringify(topology) },
    { path: 'topology.plan.yaml', text: yaml.stringify(plan) },
    ...shown('states of stores', [dump('store', { count: stores.length, stores })]),
    ...shown('states of members', [dump('health', health)]),
  ];
}
