/** Clusters with all that decides where copies go, drawn for properties: small enough to be played Region by Region. */
import fc from 'fast-check';
import type { InputFile } from '#core/workspace/files';
import { bare, bareFailureOf, bareFilesOf } from './bare';
import { filesOf, nearLimit } from './realistic';

/** A cluster as its files, and a domain that fails. */
export interface Question {
  readonly files: readonly InputFile[];
  readonly fail: string;
}

/**
 * `shared`: two stores on each machine; `leaving`: a dump shows that a store is being scaled in; `kubernetes`: Pods whose
 * Nodes nobody knows.
 */
type Setup = 'plain' | 'shared' | 'leaving' | 'kubernetes';

export interface Drawn {
  readonly setup: Setup;
  /** Stores of each zone. */
  readonly zones: readonly number[];
  readonly replicas: 3 | 5;
  readonly isolation: boolean;
  readonly usedGb: number;
  readonly diskGb: readonly number[];
  /** Set if the plan states that the file system reserves nothing. */
  readonly hasNoReserve?: true;
  readonly lowSpaceRatio: number;
  readonly setting: string;
  readonly policy: 'none' | 'pinned' | 'primary';
  /** TiFlash nodes, one zone after the other, and the replicas of the table `orders` on them. */
  readonly tiflash: { readonly nodes: number; readonly replicas: number; readonly diskGb: number };
  readonly level: 'zone' | 'host';
  readonly at: number;
}

const drawn: fc.Arbitrary<Drawn> = fc.record({
  setup: fc.constantFrom('plain', 'plain', 'shared', 'leaving', 'kubernetes'),
  zones: fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 2, maxLength: 4 }),
  replicas: fc.constantFrom(3, 3, 3, 5),
  isolation: fc.boolean(),
  usedGb: fc.integer({ min: 100, max: 750 }),
  diskGb: fc.array(fc.constantFrom(1000, 1000, 1000, 2000), { minLength: 16, maxLength: 16 }),
  lowSpaceRatio: fc.constantFrom(0.8, 0.8, 0.75, 0.9),
  setting: fc.constantFrom(
    '',
    '',
    '',
    'schedule.halt-scheduling: true',
    'schedule.replica-schedule-limit: 0',
    'schedule.max-store-down-time: 2h',
  ),
  policy: fc.constantFrom('none', 'none', 'pinned', 'primary'),
  tiflash: fc.record({
    nodes: fc.constantFrom(0, 0, 0, 1, 2, 3, 4),
    replicas: fc.constantFrom(1, 2),
    diskGb: fc.constantFrom(100, 200, 4000),
  }),
  level: fc.constantFrom('zone', 'host'),
  at: fc.nat(),
});

export const regions = 600;

const bareQuestions = bare.map((cluster) => ({ files: bareFilesOf(cluster), fail: bareFailureOf(cluster) }));

/** A third of the questions are about a bare cluster. */
export const questions: fc.Arbitrary<Question> = fc.oneof(
  { arbitrary: drawn.map(questionOf), weight: 2 },
  { arbitrary: bareQuestions, weight: 1 },
);

/** The repair of this loss ends just below PD's limit of disk space. */
export const tightRepair: Question = { files: filesOf(nearLimit), fail: 'zone=z1/host=kv1-10' };

export function questionOf(cluster: Drawn): Question {
  const { setup, zones, level, at } = cluster;
  const machines = zones.flatMap((count, zone) =>
    Array.from({ length: count }, (_, host) => ({
      address: `10.0.${zone + 1}.${host + 1}`,
      zone: `z${zone + 1}`,
      host: `z${zone + 1}h${host + 1}`,
    })),
  );
  if (setup === 'kubernetes') {
    const pods = machines.length;
    return {
      files: [{ path: 'shop.yaml', text: manifestOf(cluster, pods) }],
      fail: 'machine=shop-tikv-0',
    };
  }
  const ports = setup === 'shared' ? [20160, 20161] : [20160];
  const stores = machines.flatMap((machine) => ports.map((port) => ({ ...machine, port })));
  const places = [...stores, ...tiflashOf(cluster)];
  const fails = places[at % places.length];
  const files = [
    { path: 'topology.yaml', text: topologyOf(cluster, stores) },
    { path: 'topology.plan.yaml', text: planOf(cluster, machines) },
    ...(setup === 'leaving' ? [dumpOf(cluster, stores)] : []),
    ...(cluster.policy === 'none' ? [] : [{ path: 'policies.sql', text: policies[cluster.policy] }]),
  ];
  return { files, fail: `zone=${fails?.zone}${level === 'zone' ? '' : `/host=${fails?.host}`}` };
}

interface Machine {
  readonly address: string;
  readonly zone: string;
  readonly host: string;
}

function tiflashOf({ tiflash, zones, setup }: Drawn): Machine[] {
  // The dump has only TiKV.
  return Array.from({ length: setup === 'leaving' ? 0 : tiflash.nodes }, (_, at) => ({
    address: `10.0.9.${at + 1}`,
    zone: `z${(at % zones.length) + 1}`,
    host: `f${at + 1}`,
  }));
}

interface Store extends Machine {
  readonly port: number;
}

/** Without the operator's own Pods for stores that stay away: whether a Node has room for them is in no file. */
function manifestOf({ replicas, isolation, setting }: Drawn, pods: number): string {
  const [key, value] = setting.replace('schedule.', '').split(': ');
  return [
    'apiVersion: pingcap.com/v1alpha1',
    'kind: TidbCluster',
    'metadata: { name: shop, namespace: shop }',
    'spec:',
    '  version: v8.5.1',
    '  pd:',
    '    replicas: 3',
    '    config: |',
    '      [replication]',
    '      location-labels = ["zone", "host"]',
    `      max-replicas = ${replicas}`,
    ...(isolation ? ['      isolation-level = "zone"'] : []),
    ...(setting === '' ? [] : ['      [schedule]', `      ${key} = ${value === '2h' ? '"2h"' : value}`]),
    `  tikv: { replicas: ${pods}, maxFailoverCount: 0 }`,
    '  tidb: { replicas: 2 }',
    '',
  ].join('\n');
}

/** The last store is Offline. */
function dumpOf({ replicas, usedGb, diskGb }: Drawn, stores: readonly Store[]): InputFile {
  const held = Math.round((regions * replicas) / stores.length);
  const items = stores.map(({ address, port, zone, host }, at) => {
    const disk = diskGb[at] ?? 1000;
    return {
      store: {
        id: at + 1,
        address: `${address}:${port}`,
        state_name: at === stores.length - 1 ? 'Offline' : 'Up',
        labels: Object.entries({ zone, host }).map(([key, value]) => ({ key, value })),
      },
      status: {
        capacity: `${disk}GiB`,
        available: `${disk - usedGb}GiB`,
        used_size: `${usedGb}GiB`,
        region_count: held,
        leader_count: Math.round(held / replicas),
        region_size: held * 96,
      },
    };
  });
  const text = JSON.stringify({ count: items.length, stores: items });
  return { path: 'state/store.json', text, state: true };
}

function topologyOf(cluster: Drawn, stores: readonly Store[]): string {
  const { replicas, isolation, lowSpaceRatio, setting } = cluster;
  const tiflash = tiflashOf(cluster).map(
    ({ address, zone, host }) =>
      `  - { host: ${address}, learner_config: { server.labels: { zone: ${zone}, host: ${host} } } }`,
  );
  return [
    'server_configs:',
    '  pd:',
    '    replication.location-labels: [zone, host]',
    `    replication.max-replicas: ${replicas}`,
    ...(isolation ? ['    replication.isolation-level: zone'] : []),
    `    schedule.low-space-ratio: ${lowSpaceRatio}`,
    ...(setting === '' ? [] : [`    ${setting}`]),
    // On machines of their own in a place that does not fail.
    'pd_servers: [{ host: 10.9.9.1 }, { host: 10.9.9.2 }, { host: 10.9.9.3 }]',
    'tidb_servers: [{ host: 10.9.9.4 }]',
    'tikv_servers:',
    ...stores.map(
      ({ address, port, zone, host }) =>
        `  - { host: ${address}, port: ${port}, status_port: ${port + 20}, config: { server.labels: { zone: ${zone}, host: ${host} } } }`,
    ),
    ...(tiflash.length === 0 ? [] : ['tiflash_servers:', ...tiflash]),
    '',
  ].join('\n');
}

function planOf(cluster: Drawn, machines: readonly Machine[]): string {
  const { usedGb, diskGb, tiflash } = cluster;
  const columns = tiflashOf(cluster).map(({ address }) => `  ${address}: { disk: ${tiflash.diskGb} GB }`);
  const replicas = Math.min(tiflash.replicas, columns.length);
  const rows = machines.map(({ address }, at) => `  ${address}: { disk: ${diskGb[at] ?? 1000} GB }`);
  const others = [1, 2, 3, 4].map((host) => `  10.9.9.${host}: { labels: { zone: office, host: o${host} } }`);
  return [
    'version: v8.5.1',
    'workload:',
    // The two tables are all of the data, however much the stores hold.
    '  data: 800 GB',
    '  tables:',
    `    - { name: orders, rows: 3000000000, row: 200 B, tiflash: ${replicas} }`,
    '    - { name: archive, rows: 1000000000, row: 200 B }',
    'observed:',
    `  regions: ${regions}`,
    `  storeUsed: ${usedGb} GB`,
    ...(cluster.hasNoReserve ? ['  otherFiles: 0'] : []),
    'hosts:',
    ...rows,
    ...columns,
    ...others,
    '',
  ].join('\n');
}

const policies = {
  pinned: `CREATE PLACEMENT POLICY own CONSTRAINTS="[+zone=z1]" FOLLOWERS=2;
CREATE TABLE archive (id BIGINT PRIMARY KEY) PLACEMENT POLICY=own;
`,
  primary: `CREATE PLACEMENT POLICY own LEADER_CONSTRAINTS="[+zone=z1]" FOLLOWER_CONSTRAINTS='{"+zone=z2": 2}';
CREATE TABLE archive (id BIGINT PRIMARY KEY) PLACEMENT POLICY=own;
`,
} as const;
