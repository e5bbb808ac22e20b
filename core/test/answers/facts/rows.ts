/** For each key of a plan: an extreme value, and the answers that it must move. The directions follow from the key's meaning. */
import { type SizedRole, sizedRoles } from '#core/base/facts/hardware';
import { memoryRoles } from '#core/input/formats/plan/plan';
import type { Facts, Layout } from './cluster';
import type { Gauge } from './gauges';

export interface Row {
  /** The value before, if it is not that of `usualFacts`. */
  readonly from?: unknown;
  readonly to: unknown;
  /** The other facts that the key needs, before and after. */
  readonly beside?: Facts;
  /** The facts that must change together with the key. */
  readonly along?: Facts;
  readonly layout?: Layout;
  readonly up?: readonly Gauge[];
  readonly down?: readonly Gauge[];
  /** True if the key changes no answer about an existing cluster, and `check` must say so. */
  readonly idle?: true;
}

/** A key has several rows if one value cannot show all its effects: an overloaded cluster refuses a change, for example. */
type Rows = Readonly<Record<string, Row | readonly Row[]>>;

/** A shortage today shows in the answers that judge capacity. */
const shortage: Gauge[] = ['size.trouble', 'change.risks', 'check.findings'];
/** A new demand is no effect of a change. `change` names only an objective that is still missed at its end. */
const unmetDemand: Gauge[] = ['size.trouble', 'check.findings'];
const missedObjective: Gauge[] = [...unmetDemand, 'change.trouble'];
/** A shortage that stops queries or repairs also shows in the answers about failures. */
const overload: Gauge[] = [
  'size.trouble',
  'survive.trouble',
  'simulate.trouble',
  'change.trouble',
  'check.findings',
];
const copying: Gauge[] = ['simulate.repair', 'change.time'];
const moreData: Gauge[] = ['size.nodes:tikv', 'design.cost', ...overload];
const tikvCpu: Gauge[] = ['size.use:tikv/cpu', 'simulate.load:tikv/cpu', 'design.cost'];
const tiflashCpu: Gauge[] = ['size.nodes:tiflash', 'simulate.load:tiflash/cpu', 'design.cost', ...overload];
const tiflashDeadline: Gauge[] = ['size.nodes:tiflash', 'design.cost', ...unmetDemand];
const latency: Gauge[] = ['size.figure:latency.p99', 'simulate.downtime', 'design.cost', ...shortage];

/** All commands read one description of the cluster. So if another key's row follows a figure into all answers, `size` is enough. */
const ofSize = (gauges: readonly Gauge[]) => gauges.filter((gauge) => gauge.startsWith('size.'));
const moreStores = ofSize(moreData);

const noData = { 'workload.data': undefined };
const noQueries = { 'workload.qps': undefined };
const busy = { 'workload.qps': 200_000 };
const table = {
  ...noData,
  'workload.tables[].name': 'orders',
  'workload.tables[].rows': 2e10,
  'workload.tables[].row': '50 B',
  'workload.tables[].primary': 'auto_random',
};
const inTiflash = { ...table, 'workload.tables[].tiflash': 2 };
const analytics = { ...inTiflash, 'workload.analytics[].rows': 1e9, 'workload.analytics[].perHour': 100 };
const deadline = { ...analytics, 'workload.analytics[].within': '1 min' };
const p99 = { 'objectives.p99': '500 ms', 'objectives.survive': 'zone' };

/** Returns the row that turns all statements from one kind into another. */
const allInPlaceOf = (kind: string) => ({
  to: '100 %',
  beside: { ...busy, [`workload.statements.${kind}`]: '100 %' },
  along: { [`workload.statements.${kind}`]: undefined },
});

// biome-ignore format: One row a line is easier to check.
const workload: Rows = {
  data: [{ to: '30 TB', up: moreData }, { to: '20 GB', down: copying }],
  innodbSize: { from: '2 TB', to: '40 TB', beside: noData, up: moreStores },
  exportSize: { from: '1 TB', to: '30 TB', beside: noData, up: moreStores },
  sizeOnDisk: { from: '2 TB', to: '30 TB', beside: noData, up: [...moreStores, 'design.cost'] },
  hotData: { from: '1 %', to: '100 %', up: ['size.figure:memory.forHotData', 'size.figure:tikv.diskTraffic'], down: ['size.figure:memory.cacheShare'] },
  growth: { to: '2000 %/year', beside: { ...noQueries, 'workload.growth': '1 %/year' }, up: ['size.nodes:tikv', 'size.trouble', 'simulate.written', 'design.cost', 'check.findings'] },
  qps: { to: 600_000, up: ['size.nodes:tidb', 'simulate.written', ...tikvCpu, ...overload] },
  qpsGrowth: { to: '2000 %/year', up: ['size.nodes:tidb', 'size.trouble', 'design.cost', 'check.findings'] },
  connections: { to: 500_000, up: ['size.nodes:tidb', 'design.cost', ...overload] },
  tableCount: { to: 200_000, layout: 'no merges', up: ['size.memory:tidb', 'size.figure:regions.count'] },
  cdc: { to: 1e6, up: ['size.nodes:ticdc', 'design.cost', ...unmetDemand] },
  reads: { to: '0 %', beside: busy, up: [...tikvCpu, 'simulate.written'] },
  'statements.pointGet': { ...allInPlaceOf('write'), down: ['size.use:tikv/cpu', 'simulate.written'] },
  'statements.rangeScan': { ...allInPlaceOf('pointGet'), up: ofSize(tikvCpu) },
  'statements.write': { ...allInPlaceOf('pointGet'), up: [...tikvCpu, 'simulate.written'] },
  costPerQuery: { to: 'heavy', beside: busy, up: ['size.nodes:tidb', 'simulate.load:tidb/cpu', 'design.cost'] },
  autocommit: { to: '100 %', beside: busy, up: ofSize(tikvCpu) },
  // Reads in the own zone pay for no traffic between zones.
  replicaRead: { to: 'closest-replicas', beside: { ...p99, 'prices.traffic': '1 USD/GB' }, down: ['size.cost', 'design.cost'] },
  // One of the three TiDB servers gets all queries.
  zone: { to: 'z1', beside: { 'workload.qps': 50_000, 'objectives.survive': 'zone' }, up: ['size.use:tidb/cpu', 'design.cost', ...overload] },
  // The cluster's SQL file gives the table `archive` five replicas.
  'tables[].name': { to: 'archive', beside: table, layout: 'with a policy', up: ['size.figure:storage.replicated', 'simulate.copied'] },
  'tables[].rows': { to: 4e11, beside: table, up: moreData },
  'tables[].row': { to: '2 kB', beside: table, up: moreStores },
  'tables[].size': { to: '40 TB', beside: table, up: [...moreStores, 'design.cost'] },
  'tables[].indexes': { to: 40, beside: table, up: moreStores },
  'tables[].primary': { to: 'auto_increment', beside: table, up: ['size.figure:table.hotShare', 'simulate.hottest'] },
  'tables[].keyType': { to: 'other', beside: { ...table, 'workload.tables[].primary': 'auto_increment' }, down: ['simulate.autoRandom'] },
  'tables[].clustered': { to: false, beside: { ...table, 'workload.tables[].primary': 'random' }, up: ['size.figure:storage.logical', 'simulate.hottest'] },
  'tables[].partitions': { to: 8192, beside: table, up: ['size.figure:regions.count'] },
  'tables[].tiflash': { to: 8, beside: inTiflash, up: ['size.nodes:tiflash', 'design.cost', ...shortage] },
  'analytics[].rows': { to: 1e11, beside: analytics, up: tiflashCpu },
  'analytics[].perHour': { to: 10_000, beside: analytics, up: ofSize(tiflashCpu) },
  'analytics[].cpuTime': { from: '1 s', to: '2 h', beside: { ...analytics, 'workload.analytics[].rows': undefined }, up: ofSize(tiflashCpu) },
  'analytics[].costPerQuery': { from: 'simple', to: 'heavy', beside: { ...analytics, 'workload.analytics[].perHour': 400 }, up: ofSize(tiflashCpu) },
  'analytics[].atOnce': { to: 100, beside: deadline, up: ofSize(tiflashDeadline) },
  'analytics[].within': { to: '1 s', beside: deadline, up: tiflashDeadline },
};

// A design has other machines than those that were measured, so only the amounts of the workload carry over to it.
// biome-ignore format: One row a line is easier to check.
const observed: Rows = {
  regions: { to: 400_000, up: ['size.figure:regions.count', 'size.trouble', 'check.findings', ...copying] },
  storeUsed: { to: '1.9 TB', up: ['size.nodes:tikv', ...overload] },
  otherFiles: { to: '1.5 TB', beside: { 'observed.storeUsed': '400 GB' }, up: ['size.nodes:tikv', ...overload] },
  tiflashUsed: { from: '100 GB', to: '50 TB', beside: inTiflash, up: ['size.nodes:tiflash'] },
  ingest: { to: '500 MB/s', up: ['size.figure:tikv.diskTraffic', 'simulate.written'] },
  qps: { to: 1000, beside: { 'observed.tikvCpu': '20 %' }, up: ['size.nodes:tikv', 'size.trouble'] },
  cacheHitRate: { from: '99 %', to: '1 %', up: ['size.figure:tikv.diskTraffic'] },
  // The same hit rate on larger caches means more misses on today's.
  blockCaches: { from: '100 GiB', to: '10 TiB', beside: { 'observed.cacheHitRate': '99 %' }, up: ['size.figure:tikv.diskTraffic'] },
  tidbCpu: { to: '100 %', up: ['size.nodes:tidb', ...overload] },
  tikvCpu: { to: '100 %', up: ['size.nodes:tikv', ...overload] },
  tiflashCpu: { to: '100 %', beside: inTiflash, up: ['size.nodes:tiflash', ...overload] },
  tiflashDiskBandwidth: { to: '100 %', beside: inTiflash, up: ['size.nodes:tiflash', ...overload] },
  tiflashNetwork: { to: '100 %', beside: inTiflash, up: ['size.nodes:tiflash', ...overload] },
  // The same mean on more nodes or cores is a larger total. With fewer copies, the same bytes are more data.
  'cpuSkew.tikv': { from: 1, to: 6, beside: { 'observed.tikvCpu': '20 %' }, up: ['size.nodes:tikv', 'size.trouble'] },
  'cpuSkew.tidb': { from: 1, to: 3, beside: { 'observed.tidbCpu': '40 %' }, up: ['size.nodes:tidb', 'size.trouble'] },
  'nodes.tikv': { from: 6, to: 30, beside: { 'observed.storeUsed': '400 GB' }, up: ['size.nodes:tikv', 'size.trouble'] },
  'nodes.tidb': { from: 3, to: 30, beside: { 'observed.tidbCpu': '20 %' }, up: ['size.nodes:tidb', 'size.trouble'] },
  'nodes.tiflash': { from: 3, to: 30, beside: { ...inTiflash, 'observed.tiflashCpu': '20 %' }, up: ['size.nodes:tiflash', 'size.trouble'] },
  'cores.tikv': { from: 96, to: 960, beside: { 'observed.tikvCpu': '20 %' }, up: ['size.nodes:tikv', 'size.trouble'] },
  'cores.tidb': { from: 48, to: 480, beside: { 'observed.tidbCpu': '20 %' }, up: ['size.nodes:tidb', 'size.trouble'] },
  'cores.tiflash': { from: 48, to: 480, beside: { ...inTiflash, 'observed.tiflashCpu': '20 %' }, up: ['size.nodes:tiflash', 'size.trouble'] },
  replicas: { from: 3, to: 1, beside: { 'observed.storeUsed': '600 GB' }, up: ['size.nodes:tikv', 'size.trouble'] },
  ...Object.fromEntries(memoryRoles.map((role) => [`${role}Memory`, { to: '63.9 GiB', up: ['size.trouble', 'check.findings'] }])),
};

// biome-ignore format: One row a line is easier to check.
const goals: Rows = {
  // Before v8.4, a Region has 96 MiB and not 256, so more of them must pass the store limit.
  version: { to: 'v7.5.0', up: ['size.figure:regions.count', ...copying] },
  // The textbook knows no compression. It is a rule for buying, and does not change the bytes that a simulation copies.
  profile: { to: 'textbook', up: ['size.nodes:tikv', 'design.cost'] },
  'formulas.*': { to: 5, up: [...moreStores, 'design.cost'] },
  proxy: { to: 'tiproxy', layout: 'no TiProxy', up: ['size.nodes:tiproxy', 'design.cost', ...shortage] },
  // Two of the three PD are in z2.
  'objectives.survive': { to: 'zone', beside: { 'hosts.*.labels.*': 'z2' }, up: [...missedObjective, 'survive.trouble'] },
  'hosts.*.labels.*': { to: 'z2', beside: p99, up: [...shortage, 'survive.trouble'] },
  // Only a simulation knows times, and `size` and `survive` run none.
  'objectives.rto': { to: '1 s', up: ['design.cost', 'simulate.trouble', 'change.trouble', 'check.findings'] },
  'objectives.rpo': { to: '0', beside: { 'objectives.survive': undefined }, layout: 'one replica', up: [...missedObjective, 'simulate.trouble'] },
  'objectives.restore': { to: '10 min', up: ['size.nodes:tikv', 'design.cost', ...missedObjective] },
  'objectives.p99': { to: '0.1 ms', up: ['design.cost', ...missedObjective] },
  'objectives.headroom': { to: '90 %', up: ['size.nodes:tikv', 'design.cost', ...missedObjective] },
  // Six stores may be 37 % full for `in-place`, 61 % by default and 74 % for `replace`. These amounts fill about 50 and 70 %.
  'objectives.repair': [
    { to: 'in-place', beside: { 'workload.data': '4.5 TB' }, up: ['size.nodes:tikv'] },
    { to: 'replace', beside: { 'workload.data': '6.3 TB' }, down: ['size.nodes:tikv'] },
  ],
  // They may be 49 % full to rebuild a zone. 5.4 TB fill about 60 %.
  'objectives.rebuild': [
    { to: 'zone', beside: { 'workload.data': '5.4 TB' }, up: ['size.nodes:tikv'] },
    { to: 'none', beside: { 'workload.data': '6.3 TB' }, down: ['size.nodes:tikv'] },
  ],
  'objectives.budget': { to: '1 USD/month', idle: true, up: ['design.trouble'] },
  'backups.snapshots': { to: 1000, beside: { 'prices.s3': '1 USD/GB/month' }, up: ['size.cost', 'design.cost'] },
  'backups.log': { to: '1 year', beside: { 'prices.s3': '1 USD/GB/month', 'backups.snapshots': 1 }, up: ['size.cost', 'design.cost'] },
};

const link = { 'network.links[].between': ['z1', 'z2'] };
const schedule = { ...inTiflash, 'schedule.computeNodes': [{ hours: '0-1', replicas: 10 }] };

// biome-ignore format: One row a line is easier to check.
const surroundings: Rows = {
  'network.host': { to: '1 s', beside: p99, up: [...ofSize(latency), 'simulate.downtime'] },
  'network.zone': { to: '1 s', beside: p99, up: latency },
  'network.region': { to: '1 s', beside: { ...p99, 'objectives.survive': 'region' }, layout: 'in regions', up: [...ofSize(latency), 'simulate.downtime'] },
  'network.links[].between[]': { from: 'z9', to: 'z2', beside: { ...p99, 'network.links': [{ between: ['z9', 'z1'], roundTrip: '1 s' }] }, up: ['size.figure:latency.p99'] },
  'network.links[].roundTrip': { from: '1 ms', to: '1 s', beside: { ...p99, ...link }, up: ['size.figure:latency.p99', ...shortage] },
  'network.links[].bandwidth': { from: '100 Gbit/s', to: '1 Mbit/s', beside: link, up: ['size.trouble'] },
  'network.bandwidth': [
    { to: '10 Mbit/s', up: ['design.cost', ...overload], down: ['simulate.written'] },
    { to: '10 Mbit/s', beside: noQueries, up: ['size.figure:restore.time', ...copying] },
  ],
  'failures.repair': { from: '1 h', to: '100 days', beside: { 'failures.host': '1/year' }, up: ['size.figure:failures.overlapping', 'survive.outage'] },
  ...Object.fromEntries(['disk', 'host', 'rack', 'zone', 'region'].map((level): [string, Row] =>
    [`failures.${level}`, { to: '100/year', beside: { 'failures.repair': '4 h' }, layout: 'in regions', up: ['size.figure:failures.expected', 'survive.outage'] }])),
  // A design takes the prices of its machines from the catalogue.
  ...Object.fromEntries(['node', ...sizedRoles].map((role): [string, Row] =>
    [`prices.${role}`, { to: '1000 USD/h', beside: inTiflash, up: ['size.cost'] }])),
  'prices.list': { to: 'aws', beside: { 'prices.node': undefined }, up: ['size.cost'] },
  'prices.s3': { to: '10 USD/GB/month', beside: { 'prices.s3': '1 USD/GB/month', 'backups.snapshots': 1 }, up: ['size.cost', 'design.cost'] },
  'prices.traffic': { to: '1 USD/GB', beside: p99, up: ['size.cost', 'design.cost'] },
  'schedule.computeNodes[].hours': { to: '0-24', beside: schedule, layout: 'on S3', up: ['size.cost'] },
  'schedule.computeNodes[].replicas': { to: 1000, beside: schedule, layout: 'on S3', up: ['size.cost'] },
};

// biome-ignore format: One row a line is easier to check.
const onlyForDesign: Rows = {
  'catalogue[].name': { to: 'other', idle: true, up: ['design.nodes:other'] },
  'catalogue[].cpu': { to: 2, idle: true, up: ['design.cost'] },
  'catalogue[].memory': { to: '2 GiB', idle: true, up: ['design.cost'] },
  'catalogue[].disk': { to: '300 GB', idle: true, up: ['design.cost'] },
  'catalogue[].iops': { to: 500, idle: true, up: ['design.cost'] },
  'catalogue[].bandwidth': { to: '20 MB/s', idle: true, up: ['design.cost'] },
  'catalogue[].price': { to: '1000 USD/h', idle: true, up: ['design.cost'] },
  'catalogue[].for[]': { to: 'pd', idle: true, up: ['design.trouble'] },
  'catalogue[].available': { to: 1, idle: true, up: ['design.trouble'] },
  // Monitoring then shares a machine.
  environment: { to: 'test', beside: { catalogue: 'generic' }, idle: true, down: ['design.cost'] },
  'sharing[]': { to: 'pd', idle: true, down: ['design.cost'] },
  'sites[].zone': { to: 'east', beside: p99, up: ['design.nodes:east'] },
  // Two regions cannot keep a majority after the loss of either.
  'sites[].region': { to: 'r2', beside: { ...p99, 'objectives.survive': 'region' }, layout: 'in regions', up: ['design.trouble'] },
};

type Effect = Omit<Row, 'to'>;
const idle: Effect = { idle: true };
const slowTikv: Effect[] = [
  { up: overload, down: ['simulate.written'] },
  { beside: noQueries, up: ['size.figure:restore.time', ...copying] },
];

/** What too few cores, too small a disk and too slow a disk do to each role. A design reads the catalogue instead. */
// biome-ignore format: One row a line is easier to check.
const weakMachines: Readonly<Record<SizedRole, { cores: Effect; space: Effect; speed: Effect[] }>> = {
  tikv: { cores: { up: overload }, space: { up: overload }, speed: slowTikv },
  tiflash: { cores: { up: overload }, space: { up: overload }, speed: [{ up: ['simulate.tiflashRepair'] }] },
  tidb: { cores: { up: overload }, space: { up: shortage }, speed: [idle] },
  pd: { cores: { up: shortage }, space: { up: shortage }, speed: [idle] },
  tiproxy: { cores: { up: shortage }, space: idle, speed: [idle] },
  ticdc: { cores: { up: shortage }, space: { up: shortage }, speed: [idle] },
  monitoring: { cores: { up: shortage, down: ['size.cores:monitoring'] }, space: { up: shortage }, speed: [idle] },
};

const inSizeAlone = ({ up = [], down = [], ...effect }: Effect): Effect => ({
  ...effect,
  up: ofSize(up),
  down: ofSize(down),
});

/** Returns the rows for the machines of a role under `parent`. Only the role's own keys are followed into all answers. */
function machineRows(parent: string, role: SizedRole): Rows {
  const narrowed = (effect: Effect) => (parent === `hardware.${role}` ? effect : inSizeAlone(effect));
  const { cores, space, speed } = weakMachines[role];
  const beside = role === 'tiflash' ? analytics : role === 'ticdc' ? { 'workload.cdc': 20_000 } : {};
  const small = role === 'tikv' || role === 'tiflash' ? '100 GB' : '100 MB';
  const withDisks = (...disks: object[]) => ({
    ...beside,
    [`${parent}.disk`]: undefined,
    [`${parent}.disks`]: disks,
  });
  // One small disk stops only a repair that must stay in its zone.
  const inPlace = parent === 'hosts.*' && { 'objectives.repair': 'in-place' };
  const oneDisk = withDisks({ size: '2 TB' });
  const slow = (to: unknown) =>
    speed.map((effect) => ({ ...narrowed(effect), to, beside: { ...oneDisk, ...effect.beside } }));
  const pinned: Effect = role === 'monitoring' ? idle : { up: [`size.use:${role}/cpu`] };
  return under(parent, {
    cpu: { to: 0.1, beside, ...narrowed(cores) },
    // The type gives 2 cores and 1.8 GiB, unless figures beside it win.
    type: {
      from: 'n2-standard-16',
      to: 'n1-highcpu-2',
      beside: { ...beside, [`${parent}.cpu`]: undefined, [`${parent}.memory`]: undefined },
      up: ofSize(shortage),
    },
    numa: { to: 64, beside, layout: 'pinned to NUMA', ...pinned },
    memory: { to: '100 MB', beside, ...narrowed({ up: shortage }) },
    disk: { to: small, beside: { ...beside, ...inPlace }, ...narrowed(space) },
    'disks[].size': { to: small, beside: { ...oneDisk, ...inPlace }, ...inSizeAlone(space) },
    // The small disk is mounted at the topology's `global.data_dir`.
    'disks[].path': {
      to: '/data1',
      beside: { ...withDisks({ path: '/other', size: small }, { path: '/', size: '2 TB' }), ...inPlace },
      ...inSizeAlone(space),
    },
    'disks[].iops': slow(10),
    'disks[].bandwidth': slow('2 MB/s'),
  });
}

function under(parent: string, children: Rows): Rows {
  return Object.fromEntries(Object.entries(children).map(([key, row]) => [`${parent}.${key}`, row]));
}

const event = { asOf: '2027-01-01', 'workload.events[].from': '2027-06-01' };
const sale = { ...event, 'workload.events[].qps': 600_000 };
const laterSale = { ...sale, 'workload.events[].from': '2028-06-01' };
const load: Row = { from: '1 GB', to: '40 TB', beside: event, up: moreStores };
const moreTidb: Gauge[] = ['size.nodes:tidb', 'size.trouble', 'design.cost'];

// biome-ignore format: One row a line is easier to check.
const time: Rows = {
  asOf: { to: '2028-01-01', beside: laterSale, up: moreTidb },
  'workload.growthOnDisk': { to: '100 GB/day', up: ['size.nodes:tikv', 'size.trouble', 'design.cost', 'check.findings'] },
  'workload.events[].name': { to: 'Harvest', beside: sale, up: ['size.mentions:Harvest'] },
  'workload.events[].from': { to: '2027-06-01', beside: laterSale, up: ofSize(moreTidb) },
  // The bill is that of the last month, so it has the traffic of a sale only if that lasts.
  'workload.events[].until': { to: '2027-06-02', beside: { ...sale, 'prices.list': 'aws' }, down: ['size.cost'] },
  'workload.events[].qps': { from: 10, to: 600_000, beside: event, up: moreTidb },
  ...under('workload.events[]', { data: { ...load, up: [...moreStores, 'design.cost'] }, innodbSize: load, exportSize: load, sizeOnDisk: load }),
  'objectives.horizon': { to: '2 years', beside: laterSale, up: moreTidb },
  'objectives.leadTime': { to: '6 weeks', beside: sale, down: ['size.daysToOrder'] },
};

export const rows: Rows = {
  ...under('workload', workload),
  ...under('observed', observed),
  ...goals,
  ...surroundings,
  ...onlyForDesign,
  ...machineRows('hardware.default', 'tikv'),
  ...machineRows('hosts.*', 'tikv'),
  ...Object.fromEntries(sizedRoles.flatMap((role) => Object.entries(machineRows(`hardware.${role}`, role)))),
  ...time,
};

/** The keys whose rows a landing runs: cheap ones from each part of the plan, and those that an answer can easily ignore. */
export const landingKeys: readonly string[] = [
  'workload.hotData',
  'workload.tableCount',
  'workload.connections',
  'workload.autocommit',
  'workload.tables[].keyType',
  'workload.analytics[].perHour',
  'workload.events[].until',
  'observed.tiflashUsed',
  'observed.cpuSkew.tikv',
  'observed.nodes.tikv',
  'observed.cores.tidb',
  'observed.replicas',
  'objectives.rpo',
  'objectives.rebuild',
  'objectives.budget',
  'objectives.leadTime',
  'network.links[].bandwidth',
  'failures.repair',
  'prices.s3',
  'schedule.computeNodes[].hours',
  'catalogue[].iops',
  'hosts.*.numa',
  'hardware.pd.cpu',
  'hardware.pd.disk',
  'hardware.tidb.disk',
  'hardware.ticdc.disk',
  'hardware.monitoring.cpu',
  'hardware.monitoring.disk',
];
