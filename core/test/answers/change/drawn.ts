/** Pairs of TiUP clusters for properties: a drawn one, and the same with some parts drawn again. */

import * as fc from 'fast-check';
import { bundle, configDump, healthDump, rule, storeDump } from './written';

/** Every secret begins with this. */
export const secret = 'hunter';

const hostNumbers = (least: number) => fc.subarray([1, 2, 3, 4], { minLength: least });
const usually = <T>(usual: T, ...others: T[]) => fc.constantFrom(usual, usual, ...others);

const parts = {
  version: usually('v8.5.1', 'v6.5.9', 'v7.5.1'),
  /** The machines of each zone. */
  stores: fc.tuple(hostNumbers(2), hostNumbers(2), hostNumbers(2)),
  pd: usually([1, 2, 3], [1, 2, 4], [1, 2, 3, 4, 5]),
  tidb: hostNumbers(1),
  tiflash: usually<number[]>([], [1, 2], [2, 3, 4]),
  cdc: usually<number[]>([], [1, 2]),
  password: usually('', `${secret}1`, `${secret}$2`),
  dataDir: usually('', '/disk two'),
  firstZone: usually('z1', 'east'),
  hostKey: usually('host', 'machine'),
  disk: usually('', 'ssd', 'nvme'),
  replicas: usually(3, 5),
  isolation: usually('', 'zone'),
  isStrict: usually(false, true),
  ratios: usually([0.7, 0.8], [0.85, 0.9], [0.5, 0.6]),
  leaderLimit: usually(4, 8, 16),
  metricsUser: usually('', `me:${secret}3`, `me:${secret}4`),
  cache: usually('', '4GB', '8GB'),
  grpcThreads: usually(0, 8),
  tokenLimit: usually(0, 2000),
  rules: usually<'none' | 'zones' | 'leader'>('none', 'zones', 'leader'),
  followers: usually(0, 2, 4),
};

type Drawn<Of> = { readonly [Key in keyof Of]: Of[Key] extends fc.Arbitrary<infer Value> ? Value : never };

/** What no change touches, and what the dumps of today show. */
const circumstances = {
  hasTls: fc.boolean(),
  isIpv6: usually(false, true),
  hasDumps: fc.boolean(),
  /** PD's `region-schedule-limit`, a label and a group of rules that no file has. */
  hasDrift: fc.boolean(),
  dead: usually<'' | 'store' | 'pd'>('', '', 'store', 'pd'),
};

export type Shape = Drawn<typeof parts> & Drawn<typeof circumstances>;

export const pairs: fc.Arbitrary<readonly [today: Shape, wanted: Shape]> = fc
  .tuple(
    fc.record({ ...parts, ...circumstances }),
    fc.record(parts),
    fc.subarray(Object.keys(parts), { minLength: 1, maxLength: 8 }),
  )
  .map(([today, other, keys]) => {
    const wanted = {
      ...today,
      ...Object.fromEntries(Object.entries(other).filter(([key]) => keys.includes(key))),
    };
    const [from = '', to = ''] = [today.version, wanted.version].sort();
    return [consistent({ ...today, version: from }), consistent({ ...wanted, version: to })];
  });

/** Without what no running cluster can have. */
function consistent(shape: Shape): Shape {
  return {
    ...shape,
    disk: shape.isStrict ? '' : shape.disk,
    isStrict: shape.isStrict && shape.tiflash.length === 0,
    isolation: shape.replicas === 3 ? shape.isolation : '',
    hasDrift: shape.hasDrift && shape.hasDumps,
    dead: shape.hasDumps ? shape.dead : '',
  };
}

function hostOf({ isIpv6 }: Shape, net: number, at: number): string {
  return isIpv6 ? `fd00::${net}:${at}` : `10.0.${net}.${at}`;
}

export function storesOf(shape: Shape) {
  return shape.stores.flatMap((own, zone) =>
    own.map((at) => ({
      host: hostOf(shape, zone + 1, at),
      labels: {
        zone: zone === 0 ? shape.firstZone : `z${zone + 1}`,
        [shape.hostKey]: `h${zone + 1}${at}`,
        ...(shape.disk === '' ? {} : { disk: shape.disk }),
      },
    })),
  );
}

export function rulesOf({ rules, firstZone }: Shape) {
  if (rules === 'none') return [];
  return rules === 'zones'
    ? [firstZone, 'z2', 'z3'].map((zone, at) => rule(`zone-${at}`, 1, [zone]))
    : [rule('lead', 1, [firstZone], 'leader'), rule('rest', 2, ['z2', 'z3'])];
}

/** Without the entries that are 0, false or empty. */
function given(values: object): object {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value));
}

export function topologyOf(shape: Shape) {
  const servers = (net: number, numbers: readonly number[]) =>
    numbers.map((at) => ({ host: hostOf(shape, net, at) }));
  const monitors = servers(9, shape.password === '' ? [] : [1]);
  return {
    global: { enable_tls: shape.hasTls },
    server_configs: {
      pd: given({
        'replication.location-labels': ['zone', shape.hostKey],
        'replication.max-replicas': shape.replicas,
        'replication.isolation-level': shape.isolation,
        'replication.strictly-match-label': shape.isStrict,
        'schedule.high-space-ratio': shape.ratios[0],
        'schedule.low-space-ratio': shape.ratios[1],
        'schedule.leader-schedule-limit': shape.leaderLimit,
        'pd-server.metric-storage': shape.metricsUser && `http://${shape.metricsUser}@10.0.9.9:9090`,
      }),
      tikv: given({
        'storage.block-cache.capacity': shape.cache,
        'server.grpc-concurrency': shape.grpcThreads,
      }),
      tidb: given({ 'token-limit': shape.tokenLimit }),
    },
    pd_servers: servers(5, shape.pd),
    tidb_servers: servers(6, shape.tidb),
    tikv_servers: storesOf(shape).map(({ host, labels }) => ({
      host,
      ...given({ data_dir: host === hostOf(shape, 2, 2) && shape.dataDir }),
      config: { 'server.labels': labels },
    })),
    tiflash_servers: servers(7, shape.tiflash),
    cdc_servers: servers(8, shape.cdc),
    monitoring_servers: monitors,
    grafana_servers: monitors.map((one) => ({ ...one, password: shape.password })),
  };
}

export function filesOf(shape: Shape, topology: object = topologyOf(shape)): Record<string, string> {
  const sections = Object.entries(topology).map(
    ([key, value]) => `${key}: ${JSON.stringify(value, null, 1).replace(/\s*\n\s*/g, ' ')}`,
  );
  const policy = `CREATE PLACEMENT POLICY p FOLLOWERS=${shape.followers};\nALTER TABLE d.t PLACEMENT POLICY = p;\n`;
  return {
    'topology.yaml': [`# regionwise: version=${shape.version}`, ...sections, ''].join('\n'),
    ...(shape.rules === 'none' ? {} : { 'rules.json': JSON.stringify([bundle(rulesOf(shape))]) }),
    ...(shape.followers === 0 ? {} : { 'policies.sql': policy }),
  };
}

/** The files of a cluster with its dumps, if it has any. The last store or member is the dead one. */
export function runningFilesOf(shape: Shape): Record<string, string> {
  if (!shape.hasDumps) return filesOf(shape);
  const { hasDrift, dead, replicas, isolation } = shape;
  const address = (host: string) => (shape.isIpv6 ? `[${host}]` : host);
  const { pd_servers, tiflash_servers } = topologyOf(shape);
  const members = pd_servers.map(({ host }) => address(host));
  const levels = ['zone', shape.hostKey];
  const own = { ...rule('default', replicas), location_labels: levels, isolation_level: isolation };
  return {
    ...filesOf(shape),
    'state/store.json': storeDump([
      ...storesOf(shape).map(({ host, labels }, at, all) => ({
        host: address(host),
        labels: hasDrift && !shape.isStrict ? { ...labels, owner: 'ops' } : labels,
        state: dead === 'store' && at === all.length - 1 ? 'Down' : 'Up',
      })),
      ...tiflash_servers.map(({ host }) => ({
        host: address(host),
        port: 3930,
        labels: { engine: 'tiflash' },
      })),
    ]),
    'state/health.json': healthDump(members, dead === 'pd' ? (members.at(-1) ?? '') : ''),
    'state/config.json': configDump(
      {
        'max-replicas': replicas,
        'location-labels': levels.join(),
        'isolation-level': isolation,
        'strictly-match-label': `${shape.isStrict}`,
      },
      {
        'high-space-ratio': shape.ratios[0],
        'low-space-ratio': shape.ratios[1],
        'leader-schedule-limit': shape.leaderLimit,
        'region-schedule-limit': hasDrift ? 77 : 2048,
      },
    ),
    'state/rules.json': JSON.stringify([
      bundle(shape.rules === 'none' ? [own] : rulesOf(shape)),
      ...(hasDrift ? [bundle([rule('copy', 1, [], 'learner', 'foreign')])] : []),
    ]),
  };
}
