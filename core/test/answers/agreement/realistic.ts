/** Clusters as people run them, near their limits: with dumps, other data on the disks, dead stores, TiFlash and TiProxy. */

import fc from 'fast-check';
import type { InputFile } from '#core/workspace/files';

export interface Realistic {
  readonly platform: 'tiup' | 'kubernetes';
  /** The machines with TiKV in each zone. */
  readonly zones: readonly number[];
  readonly storesPerMachine: 1 | 2;
  readonly replicas: 3 | 5;
  readonly isolation: boolean;
  readonly setting: string;
  /** The share of a usual disk that TiKV's data takes. */
  readonly fill: number;
  /** The machine of this number has disks of twice the size. */
  readonly largeMachine: number | undefined;
  /** A dump of the stores, with the share of each disk that other data takes, and what is wrong with the last store. */
  readonly dump: { readonly other: number; readonly last: 'Up' | 'Down' | 'Offline' | 'full' } | undefined;
  /** Measured shares of the CPUs. */
  readonly cpu: { readonly tidb: number; readonly tikv: number };
  /** The zone of each node of a role, as an index. */
  readonly tidb: readonly number[];
  readonly tiflash: readonly number[];
  /** The cores that analytic queries keep busy in TiFlash. With 0 the plan has none. */
  readonly analyticCores: number;
  readonly tiproxy: readonly number[];
  readonly objective: 'host' | 'zone' | undefined;
  /** The rules or the policy of a TiUP cluster without a dump. */
  readonly placement: keyof typeof placements | undefined;
  /** Chooses the failure that is simulated. */
  readonly pick: number;
}

const policy = (options: string): InputFile => ({
  path: 'policies.sql',
  text: `CREATE PLACEMENT POLICY p ${options} SURVIVAL_PREFERENCES="[zone, host]";\nALTER TABLE users PLACEMENT POLICY=p;\n`,
});

const voters = { group_id: 'pd', id: 'default', role: 'voter', count: 3, location_labels: ['zone', 'host'] };
const inFirstZone = [{ key: 'zone', op: 'in', values: ['z1'] }];

const placements = {
  learner: {
    path: 'rules.json',
    text: JSON.stringify([
      voters,
      { ...voters, id: 'reads', role: 'learner', count: 1, label_constraints: inFirstZone },
    ]),
  },
  leader: policy('LEADER_CONSTRAINTS="[+zone=z1]" FOLLOWERS=2'),
  five: policy('FOLLOWERS=4'),
};

/** A cluster that tests vary by hand. */
export const usual: Realistic = {
  platform: 'tiup',
  zones: [2, 2, 2],
  storesPerMachine: 1,
  replicas: 3,
  isolation: false,
  setting: '',
  fill: 0.7,
  largeMachine: undefined,
  dump: undefined,
  cpu: { tidb: 0.2, tikv: 0.2 },
  tidb: [0, 1, 2],
  tiflash: [],
  analyticCores: 0,
  tiproxy: [],
  objective: 'zone',
  placement: undefined,
  pick: 0,
};

/** Five of its six stores would be 64 % × 6 ÷ 5 = 77 % full, which is just below PD's limit. */
export const nearLimit: Realistic = { ...usual, fill: 0.64, objective: 'host' };

const placed = (...layouts: number[][]) => fc.constantFrom(...layouts);

export const realistic: fc.Arbitrary<Realistic> = fc.record({
  platform: fc.constantFrom('tiup', 'tiup', 'tiup', 'kubernetes'),
  zones: placed(
    [1, 1, 1],
    [2, 2, 2],
    [2, 2, 2],
    [3, 3, 3],
    [4, 4, 4],
    [3, 2, 2],
    [4, 3, 2],
    [3, 1, 1],
    [2, 2, 1, 1],
    [3, 3],
  ),
  storesPerMachine: fc.constantFrom(1, 1, 1, 2),
  replicas: fc.constantFrom(3, 3, 3, 3, 5),
  isolation: fc.boolean(),
  setting: fc.constantFrom('', '', '', '', '', '', 'replica-schedule-limit: 0', 'low-space-ratio: 0.9'),
  fill: fc.integer({ min: 20, max: 75 }).map((percent) => percent / 100),
  largeMachine: fc.constantFrom(undefined, undefined, undefined, 0, 2),
  dump: fc.option(
    fc.record({
      other: fc.constantFrom(0.01, 0.05, 0.2),
      last: fc.constantFrom('Up', 'Up', 'Up', 'Down', 'Offline', 'full'),
    }),
    { nil: undefined, freq: 2 },
  ),
  cpu: fc.record({
    tidb: fc.constantFrom(0.2, 0.2, 0.5, 0.62, 0.75),
    tikv: fc.constantFrom(0.2, 0.2, 0.5, 0.62),
  }),
  tidb: placed([0, 1, 2], [0, 1, 2], [0, 0, 1, 1, 2, 2], [0, 1], [0, 0]),
  tiflash: placed([], [], [], [0, 1], [0, 0], [0, 1, 2]),
  analyticCores: fc.constantFrom(0, 10, 28, 45),
  tiproxy: placed([], [], [], [0, 1], [0, 0]),
  objective: fc.constantFrom(undefined, 'host', 'zone', 'zone'),
  pick: fc.nat(),
  placement: fc.constantFrom(undefined, undefined, undefined, 'learner', 'leader', 'five'),
});

const regions = 900;
const diskGib = 2000;

interface Place {
  readonly address: string;
  readonly zone: string;
  readonly host: string;
}

interface Store extends Place {
  readonly port: number;
  readonly diskGib: number;
}

/** Returns the files of a drawn cluster. On Kubernetes the zones are even, and each Pod has a Node of its own. */
export function filesOf(drawn: Realistic): InputFile[] {
  if (drawn.platform === 'kubernetes') return manifestFiles(drawn);
  const stores = drawn.zones
    .flatMap((count, zone) => Array.from({ length: count }, (_, at) => placeOf('kv', zone, 10 + at)))
    .flatMap((machine, at) =>
      [20160, 20161]
        .slice(0, drawn.storesPerMachine)
        .map((port) => ({ ...machine, port, diskGib: at === drawn.largeMachine ? 2 * diskGib : diskGib })),
    );
  const among = (name: string, first: number, zones: readonly number[]) =>
    zones.map((zone, at) => placeOf(name, zone % drawn.zones.length, first + at));
  const others = {
    pd: among('pd', 30, [0, 1, 2]),
    tidb: among('db', 40, drawn.tidb),
    tiproxy: among('px', 50, drawn.tiproxy),
    tiflash: among('fl', 60, drawn.tiflash),
  };
  return [
    { path: 'topology.yaml', text: topologyOf(drawn, stores, others) },
    { path: 'topology.plan.yaml', text: planOf(drawn, hostsOf(stores, Object.values(others).flat())) },
    ...(drawn.dump === undefined
      ? drawn.placement
        ? [placements[drawn.placement]]
        : []
      : [dumpOf(drawn, drawn.dump, stores, others.tiflash)]),
  ];
}

function placeOf(name: string, zone: number, last: number): Place {
  return { address: `10.0.${zone + 1}.${last}`, zone: `z${zone + 1}`, host: `${name}${zone + 1}-${last}` };
}

function topologyOf(
  { replicas, isolation, setting }: Realistic,
  stores: readonly Store[],
  others: Readonly<Record<string, readonly Place[]>>,
): string {
  const labels = ({ zone, host }: Place) => `{ server.labels: { zone: ${zone}, host: ${host} } }`;
  const sections = Object.entries(others).flatMap(([role, places]) =>
    places.length === 0
      ? []
      : [
          `${role}_servers:`,
          ...places.map(
            (one) =>
              `  - { host: ${one.address}${role === 'tiflash' ? `, learner_config: ${labels(one)}` : ''} }`,
          ),
        ],
  );
  return [
    'server_configs:',
    '  pd:',
    '    replication.location-labels: [zone, host]',
    `    replication.max-replicas: ${replicas}`,
    ...(isolation ? ['    replication.isolation-level: zone'] : []),
    ...(setting === '' ? [] : [`    schedule.${setting}`]),
    '  tikv: { storage.block-cache.capacity: 16GiB }',
    ...sections,
    'tikv_servers:',
    ...stores.map(
      (one) =>
        `  - { host: ${one.address}, port: ${one.port}, status_port: ${one.port + 20}, data_dir: /d${one.port}/kv, config: ${labels(one)} }`,
    ),
    '',
  ].join('\n');
}

function hostsOf(stores: readonly Store[], others: readonly Place[]): string[] {
  const machines = [...new Set(stores.map(({ address }) => address))].map((address) => {
    const disks = stores
      .filter((one) => one.address === address)
      .map((one) => `{ path: /d${one.port}, size: ${one.diskGib} GiB }`);
    return `  ${address}: { disks: [${disks.join(', ')}] }`;
  });
  return [
    'hardware: { default: { cpu: 32, memory: 128 GiB }, tiflash: { disk: 2000 GiB } }',
    'hosts:',
    ...machines,
    ...others.map(({ address, zone, host }) => `  ${address}: { labels: { zone: ${zone}, host: ${host} } }`),
  ];
}

function planOf(
  { fill, cpu, objective, tiflash, analyticCores, tiproxy }: Realistic,
  places: readonly string[],
): string {
  const queries = analyticCores === 0 ? '' : `, analytics: [{ cpuTime: ${analyticCores} s, perHour: 3600 }]`;
  return [
    'version: v8.5.1',
    `observed: { regions: ${regions}, storeUsed: ${Math.round(fill * diskGib)} GiB, qps: 20000, tidbCpu: ${cpu.tidb * 100} %, tikvCpu: ${cpu.tikv * 100} % }`,
    ...(tiflash.length === 0
      ? []
      : [
          `workload: { data: 3 TB, tables: [{ name: orders, rows: 1e9, row: 200 B, tiflash: 2 }]${queries} }`,
        ]),
    ...(tiproxy.length === 0 ? [] : ['proxy: tiproxy']),
    ...(objective === undefined ? [] : [`objectives: { survive: ${objective}, rebuild: ${objective} }`]),
    ...places,
    '',
  ].join('\n');
}

/** The data is spread as PD balances it: a zone that has a copy of every Region divides it among its stores. */
function dumpOf(
  drawn: Realistic,
  { other, last }: NonNullable<Realistic['dump']>,
  stores: readonly Store[],
  tiflash: readonly Place[],
): InputFile {
  const copies = Math.min(drawn.replicas, drawn.isolation ? drawn.zones.length : stores.length);
  const shareOf = ({ zone }: Store) =>
    copies === drawn.zones.length
      ? 1 / stores.filter((one) => one.zone === zone).length
      : copies / stores.length;
  const most = Math.max(...stores.map(shareOf));
  const item = (
    { address, zone, host }: Place,
    port: number,
    id: number,
    state: string,
    labels: object,
    status: object,
  ) => ({
    store: {
      id,
      address: `${address}:${port}`,
      state_name: state,
      labels: Object.entries({ zone, host, ...labels }).map(([key, value]) => ({ key, value })),
    },
    status,
  });
  const items = stores.map((one, at) => {
    const state = at === stores.length - 1 ? last : 'Up';
    const used = Math.round((drawn.fill * diskGib * shareOf(one)) / most);
    const free = state === 'full' ? 20 : Math.round(one.diskGib * (1 - other) - used);
    const held = Math.round(regions * shareOf(one));
    return item(
      one,
      one.port,
      at + 1,
      state === 'full' ? 'Up' : state,
      {},
      {
        capacity: `${one.diskGib}GiB`,
        available: `${Math.max(free, state === 'full' ? 0 : 120)}GiB`,
        used_size: `${used}GiB`,
        region_count: held,
        leader_count: state === 'Down' ? 0 : Math.round(held / copies),
        region_size: held * 96,
      },
    );
  });
  const columns = tiflash.map((one, at) =>
    item(
      one,
      3930,
      100 + at,
      'Up',
      { engine: 'tiflash' },
      { capacity: '2000GiB', available: '1900GiB', used_size: '80GiB', region_count: 60 },
    ),
  );
  const text = JSON.stringify({ count: items.length + columns.length, stores: [...items, ...columns] });
  return { path: 'state/store.json', text, state: true };
}

function manifestFiles(drawn: Realistic): InputFile[] {
  const { replicas, isolation, setting, tidb, tiproxy } = drawn;
  const pods = (role: string, count: number, storage: string) => `  ${role}:
    replicas: ${count}
    baseImage: pingcap/${role}
    maxFailoverCount: 0
    requests: { cpu: 16, memory: 64Gi${storage} }
    limits: { cpu: 16, memory: 64Gi }
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: { matchLabels: { app.kubernetes.io/instance: shop, app.kubernetes.io/component: ${role} } }
`;
  const text = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop, namespace: shop }
spec:
  version: v8.5.1
  topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }]
${pods('pd', 3, ', storage: 100Gi')}    config: |
      [replication]
      location-labels = ["zone", "host"]
      max-replicas = ${replicas}
      isolation-level = "${isolation ? 'zone' : ''}"
      [schedule]
      ${setting.replace(': ', ' = ')}
${pods('tikv', 3 * (drawn.zones[0] ?? 1), `, storage: ${diskGib}Gi`)}    config: ""
${pods('tidb', tidb.length, '')}    config: ""
${tiproxy.length === 0 ? '' : pods('tiproxy', tiproxy.length, '').replace(/ +maxFailoverCount.*\n/, '')}`;
  const sites = ['sites: [{ zone: z1 }, { zone: z2 }, { zone: z3 }]'];
  return [
    { path: 'shop.yaml', text },
    { path: 'shop.plan.yaml', text: planOf({ ...drawn, tiflash: [] }, sites) },
  ];
}
