import type { InputFile } from '#core/workspace/files';

/** A TiUP cluster by its numbers. Each list has an entry for each zone. */
export interface Shape {
  /** Machines with TiKV. */
  readonly tikv: readonly number[];
  /** Further ones, labelled `disk: hdd`. */
  readonly cold?: readonly number[];
  readonly tidb?: readonly number[];
  readonly storesPerMachine?: number;
  readonly racks?: number;
  /** PD and TiDB run on the machines of TiKV, as far as there are some. */
  readonly isShared?: boolean;
  readonly isIsolated?: boolean;
  readonly replicas?: number;
  /** Fields of each TiKV, each after a comma. */
  readonly fields?: string;
  /** Hardware of the first TiKV machine, as fields of the plan. */
  readonly first?: string;
  readonly sql?: string;
  readonly rules?: readonly object[];
}

/** Machines have 10 cores and 1 TB for each store. */
export function filesOf(shape: Shape, plan: string): InputFile[] {
  const { tikv, cold = [], tidb = tikv.map(() => 1), storesPerMachine = 1, racks = 1, fields = '' } = shape;
  const range = (count: number) => Array.from({ length: count }, (_, at) => at);
  const machines = (counts: readonly number[], from: number) =>
    counts.flatMap((count, zone) =>
      range(count).map((at) => ({ zone: `z${zone + 1}`, at, host: `10.0.${zone + 1}.${from + at}` })),
    );
  const stores = (counts: readonly number[], from: number, disk: string) =>
    machines(counts, from).flatMap(({ zone, at, host }) =>
      range(storesPerMachine).map(
        (store) =>
          `  - { host: ${host}, port: ${20160 + store}, status_port: ${20180 + store}${fields}, config: { server.labels: { zone: ${zone}, rack: r${at % racks}, host: h${host}, disk: ${disk} } } }`,
      ),
    );
  const servers = machines(tidb, shape.isShared ? 1 : 101);
  const members = machines([1, 1, 1], shape.isShared ? 1 : 201);
  const hosts = new Map(
    [...servers, ...members].map(({ host, zone }) => [host, `labels: { zone: ${zone} }`]),
  );
  if (shape.first !== undefined) hosts.set('10.0.1.1', shape.first);
  const topology = [
    'server_configs:',
    '  tikv: { storage.block-cache.capacity: 8GiB }',
    '  pd:',
    '    replication.location-labels: [zone, rack, host, disk]',
    `    replication.max-replicas: ${shape.replicas ?? 3}`,
    ...(shape.isIsolated ? ['    replication.isolation-level: zone'] : []),
    'pd_servers:',
    ...members.map(({ host }) => `  - host: ${host}`),
    'tidb_servers:',
    ...servers.map(({ host }) => `  - host: ${host}`),
    'tikv_servers:',
    ...stores(tikv, 1, 'ssd'),
    ...stores(cold, 51, 'hdd'),
  ];
  const hardware = [
    `hardware: { default: { cpu: 10, memory: 256 GiB, disk: ${storesPerMachine} TB } }`,
    'hosts:',
    ...[...hosts].map(([host, own]) => `  ${host}: { ${own} }`),
  ];
  const rules = shape.rules?.map((rule) => ({
    group_id: 'pd',
    id: 'default',
    start_key: '',
    end_key: '',
    role: 'voter',
    location_labels: ['zone', 'rack', 'host'],
    ...rule,
  }));
  return [
    { path: 'topology.yaml', text: `${topology.join('\n')}\n` },
    { path: 'topology.plan.yaml', text: `${[plan, ...hardware].join('\n')}\n` },
    ...(shape.sql === undefined ? [] : [{ path: 'policies.sql', text: shape.sql }]),
    ...(rules === undefined ? [] : [{ path: 'rules.json', text: JSON.stringify(rules) }]),
  ];
}

/** Keeps the table `hot` on the stores with `disk: ssd`, and `cold` on the others. */
export const tiers = [
  ['hot', 'ssd'],
  ['cold', 'hdd'],
]
  .map(
    ([table, disk]) =>
      `CREATE PLACEMENT POLICY ${disk} CONSTRAINTS="[+disk=${disk}]" SURVIVAL_PREFERENCES="[zone, host]";\nALTER TABLE ${table} PLACEMENT POLICY=${disk};\n`,
  )
  .join('');

/** One copy in each of three zones, and the leaders in the first. */
export const leadersInFirstZone = ['z1', 'z2', 'z3'].map((zone, at) => ({
  id: at === 0 ? 'default' : zone,
  role: at === 0 ? 'leader' : 'voter',
  count: 1,
  label_constraints: [{ key: 'zone', op: 'in', values: [zone] }],
}));
