/** Changes with several parts at once: the drawn pairs of both deployers, with settings from the whole catalogue. */

import * as fc from 'fast-check';
import type { Json } from '#core/base/text/json/value';
import { allowedWords, type ConfigKey, configKeys } from '#core/input/schemas/config/catalogue';
import { filesOf, pairs, runningFilesOf, type Shape, topologyOf } from '../drawn';
import { type Generation, type Manifests, objectsOf, v1, v2, yamlOf } from '../manifest-pairs';
import { storeDump } from '../written';

export type Texts = Readonly<Record<string, string>>;

export interface DrawnChange {
  readonly today: Texts;
  readonly wanted: Texts;
}

const components = ['tikv', 'tidb', 'pd'] as const;

type Value = string | number | boolean;
type Setting = readonly [component: (typeof components)[number], key: string, value: Value];

/** Another value than the default, of the key's type. */
function otherValue(key: ConfigKey): Value | undefined {
  const usual = key.defaultIn('v8.5.1');
  if (key.type === 'bool') return usual !== true;
  if (key.type === 'enum') return allowedWords(key, 'v8.5.1')?.find((word) => word !== usual);
  if (key.type === 'int') return Number(usual) + 1 || 1;
  if (key.type === 'float') return Number(usual) * 0.9 || 0.5;
  if (key.type === 'string') return `${usual ?? ''}x`;
  if (key.type !== 'size' && key.type !== 'duration') return undefined;
  const more = `${usual}`.replace(/^\d+(?=[a-z])/i, (count) => `${Number(count) + 1}`);
  return more !== `${usual}` ? more : key.type === 'size' ? '64MiB' : '1m';
}

/** Settings of today, and those that the change leaves, adds or takes out. */
function settingPairs(): fc.Arbitrary<readonly [Setting[], Setting[]]> {
  const all = components.flatMap((component) =>
    [...new Set(configKeys(component).values())].flatMap((key): Setting[] => {
      const value = otherValue(key);
      return value === undefined || key.key.includes('*') ? [] : [[component, key.key, value]];
    }),
  );
  const setting = fc.noBias(fc.nat(all.length - 1)).map((at) => all.slice(at, at + 1));
  const some = (maxLength: number) => fc.array(setting, { maxLength }).map((drawn) => drawn.flat());
  return fc.tuple(some(1), some(1), some(2)).map(([both, old, now]) => [
    [...both, ...old],
    [...both, ...now],
  ]);
}

function settingsOf(settings: readonly Setting[], component: string): Record<string, Value> {
  return Object.fromEntries(
    settings.flatMap(([own, key, value]) => (own === component ? [[key, value]] : [])),
  );
}

/** Small machines, so that two block caches may not fit. PD and TiDB stand in the zones by the end of their address. */
export function planOf(servers: readonly string[], firstZone: string): string {
  const zoneOf = (host: string) => [firstZone, 'z2', 'z3', 'z3', 'z2'][Number(host.at(-1)) - 1];
  const hosts = Object.fromEntries(servers.map((host) => [host, { labels: { zone: zoneOf(host) } }]));
  return [
    'workload: { data: 20 GB }',
    'hardware: { default: { cpu: 16, memory: 28 GiB, disk: 1 TB } }',
    `hosts: ${JSON.stringify(hosts, null, 1).replace(/\s+/g, ' ')}`,
    '',
  ].join('\n');
}

/** `hasTwin`: the first machine has a second store. */
function tiupFiles(shape: Shape, settings: readonly Setting[], hasTwin: boolean): Texts {
  const drawn = topologyOf(shape);
  const twins = drawn.tikv_servers
    .slice(0, hasTwin && !shape.hasDumps ? 1 : 0)
    .map((one) => ({ ...one, port: 20161, status_port: 20181 }));
  const servers = [...drawn.pd_servers, ...drawn.tidb_servers].map(({ host }) => host);
  return {
    ...filesOf(shape, {
      ...drawn,
      server_configs: Object.fromEntries(
        components.map((name) => [name, { ...settingsOf(settings, name), ...drawn.server_configs[name] }]),
      ),
      tikv_servers: [...drawn.tikv_servers, ...twins],
    }),
    'topology.plan.yaml': planOf(servers, shape.firstZone),
  };
}

// biome-ignore format: a table
const smallShape: Shape = {
  version: 'v8.5.1', stores: [[1, 2], [1, 2], [1, 2]], pd: [1, 2, 3], tidb: [1, 2], tiflash: [], cdc: [],
  password: '', dataDir: '', firstZone: 'z1', hostKey: 'host', disk: '', metricsUser: '', cache: '',
  replicas: 3, isolation: '', isStrict: false, ratios: [0.7, 0.8], leaderLimit: 4, rules: 'none', followers: 0,
  grpcThreads: 0, tokenLimit: 0, hasTls: false, isIpv6: false, hasDumps: false, hasDrift: false, dead: '',
};

/** A PD member is replaced, and a setting of TiKV changes. */
export const tiupExample: DrawnChange = {
  today: tiupFiles(smallShape, [], false),
  wanted: tiupFiles({ ...smallShape, pd: [1, 2, 4], grpcThreads: 8 }, [], false),
};

export function tiupChanges(): fc.Arbitrary<DrawnChange> {
  return fc
    .tuple(pairs, settingPairs(), fc.boolean(), fc.boolean())
    .map(([[today, wanted], [old, now], hadTwin, hasTwin]) => ({
      today: { ...runningFilesOf(today), ...tiupFiles(today, old, hadTwin) },
      wanted: tiupFiles(wanted, now, hasTwin),
    }));
}

/** Adds the settings to each configuration that lacks their section. Operator v1 reads no dotted keys. */
function withSettings(object: Json, settings: readonly Setting[]): Json {
  const kind = /"kind":"(\w+)Group"/.exec(JSON.stringify(object))?.[1]?.toLowerCase();
  return JSON.parse(JSON.stringify(object), (name, value) => {
    if (typeof value?.config !== 'string' || name === 'updateStrategy') return value;
    const config = Object.entries(settingsOf(settings, kind ?? name)).reduce((text: string, [key, one]) => {
      const path = key.split('.');
      if (text.includes(path[0] ?? '')) return text;
      const line = `${path.pop()} = ${JSON.stringify(one)}\n`;
      return path.length === 0 ? line + text : `${text}[${path.join('.')}]\n${line}`;
    }, value.config);
    return { ...value, config };
  });
}

/** The stores of the TidbCluster that every drawn side has. */
export function podDump(count: number, isDead: (pod: string) => boolean): string {
  return storeDump(
    Array.from({ length: count }, (_, at) => ({
      host: `orders-tikv-${at}.orders-tikv-peer.shop.svc`,
      labels: { 'topology.kubernetes.io/zone': `z${at % 3}`, 'kubernetes.io/hostname': `n${at}` },
      state: isDead(`orders-tikv-${at}`) ? 'Down' : 'Up',
    })),
  );
}

function manifestFiles(base: Manifests, edits: readonly Manifests[], settings: readonly Setting[]): Texts {
  return {
    'topology.yaml': yamlOf(objectsOf(base, edits).map((object) => withSettings(object, settings))),
    'topology.plan.yaml': 'workload: { data: 5 GB }\n',
  };
}

/** Two PD members join, and a TiKV leaves. */
export const kubernetesExample: DrawnChange = {
  today: manifestFiles(v1.base, [], []),
  wanted: manifestFiles(
    v1.base,
    [{ 'TidbCluster orders': { spec: { pd: { replicas: 5 }, tikv: { replicas: 5 } } } }],
    [],
  ),
};

function changesOf({ base, planned }: Generation, hasDeadPod: boolean): fc.Arbitrary<DrawnChange> {
  const edits = fc.subarray(Object.values(planned), { maxLength: 3 });
  return fc.tuple(edits, edits, settingPairs()).map(([from, to, [old, now]]) => ({
    today: hasDeadPod
      ? { ...manifestFiles(base, [], old), 'state/store.json': podDump(6, (pod) => pod.endsWith('5')) }
      : manifestFiles(base, from, old),
    wanted: manifestFiles(base, to, now),
  }));
}

export function kubernetesChanges(): fc.Arbitrary<DrawnChange> {
  return fc.oneof(
    { weight: 2, arbitrary: changesOf(v1, false) },
    { weight: 1, arbitrary: changesOf(v1, true) },
    { weight: 2, arbitrary: changesOf(v2, false) },
  );
}
