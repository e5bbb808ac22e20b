/** A cluster and a scenario for it, drawn from a seed. */

import { type RandomStream, randomStream } from '#core/base/random';
import type { InputFile } from '#core/workspace/files';
import { drawWrites } from './draw-writes';

export interface Drawn {
  readonly files: readonly InputFile[];
  readonly replicas: number;
  /** Only where data is written: when the events are, and the bytes on a disk for each byte of a copy. */
  readonly writes: { readonly eventsMs: readonly number[]; readonly diskPerByte: number } | undefined;
  /** Of all Regions together, at the start. */
  readonly peers: number;
  /** The highest store limit that is ever in force. */
  readonly peersPerMinute: number;
}

export const scenarioPath = 'drawn.scenario.yaml';

const kinds = [
  'crash',
  'crash',
  'power',
  'hang',
  'pause',
  'partition',
  'slowDisk',
  'fullDisk',
  '{ clock: { by: 1 min } }',
];
const settings = [
  'store-limit: 5',
  'store-limit: 60',
  'max-store-down-time: 12m',
  'max-store-down-time: 3h',
  'halt-scheduling: true',
  'halt-scheduling: false',
  'leader-schedule-limit: 0',
];

/** Every fourth seed writes data. */
export function drawScenario(seed: number): Drawn {
  const random = randomStream(seed, 'scenario');
  const zones = Array.from({ length: 3 + random.below(2) }, (_, at) => at + 1);
  const hosts = zones.flatMap((zone) =>
    Array.from({ length: 1 + random.below(3) }, (_, at) => `${zone}.${at + 1}`),
  );
  const replicas = hosts.length >= 6 && random.below(4) === 0 ? 5 : 3;
  const isolation = replicas === 3 && random.below(2) === 0 ? 'zone' : '""';
  const store = (host: string) =>
    `  - { host: 10.0.${host}, config: { server.labels: { zone: z${host[0]}, host: h${host} } } }`;
  const servers = [1, 2, 3].map((zone) => `  - host: 10.0.${zone}.1`);
  const regions = 100 + random.below(300);
  const writes = seed % 4 === 0 ? drawWrites(random, regions) : undefined;
  const events = drawEvents(random, hosts, writes?.event);
  const texts = {
    'topology.yaml': [
      `server_configs: { ${writes?.config ?? ''}pd: { replication: { location-labels: [zone, host], max-replicas: ${replicas}, isolation-level: ${isolation} } } }`,
      ...['pd_servers:', ...servers, 'tidb_servers:', ...servers, 'tikv_servers:', ...hosts.map(store)],
      ...(writes?.servers ?? []),
    ],
    'topology.plan.yaml': writes?.plan ?? ['hardware: { tikv: { disk: 50 GB } }'],
    'more.yaml': ['tikv_servers:', store(`${1 + random.below(5)}.9`)],
    [scenarioPath]: [
      'topology: topology.yaml',
      `seed: ${seed}`,
      ...(writes?.script ?? [`state: { fill: ${10 + random.below(35)} %, regions: ${regions} }`]),
      'events:',
      ...events,
    ],
  };
  return {
    files: Object.entries(texts).map(([path, lines]) => ({ path, text: `${lines.join('\n')}\n` })),
    replicas,
    writes: writes && {
      eventsMs: events.map((event) => 1000 * Number(/\d+/.exec(event)?.[0])),
      diskPerByte: writes.diskPerByte,
    },
    peers: regions * replicas,
    peersPerMinute: events.some((event) => event.includes('store-limit: 60')) ? 60 : 15,
  };
}

function drawEvents(random: RandomStream, hosts: readonly string[], dataEvent?: () => string): string[] {
  const pick = <T>(all: readonly T[]) => all[random.below(all.length)];
  let failed: string[] = [];
  let hasGrown = false;
  const fail = (domain: string, how = pick(kinds)) => {
    failed.push(domain);
    return `fail: ${domain}, how: ${how}`;
  };
  const draws: readonly (() => string | undefined)[] = [
    () => fail(`host=h${pick(hosts)}`),
    () => fail(`host=h${pick(hosts)}`),
    () => fail(`zone=z${1 + random.below(3)}`),
    () => fail('zone=z1', `{ partition: { to: zone=z2, oneWay: ${pick([true, false])} } }`),
    () => `do: ${pick(['scaleIn', 'scaleIn', 'evictLeader', 'restart'])}, store: "10.0.${pick(hosts)}:20160"`,
    () => `do: set, config: { ${pick(settings)} }`,
    () => 'do: restart',
    () => {
      const event = hasGrown ? undefined : 'do: scaleOut, topology: more.yaml';
      hasGrown = true;
      return event;
    },
  ];
  const recover = () => {
    const lost = hosts.filter(
      (host) => failed.includes(`host=h${host}`) || failed.includes(`zone=z${host[0]}`),
    );
    return `do: recover, store: "${(lost.length > 0 ? lost : [pick(hosts)]).map((host) => `10.0.${host}:20160`).join()}"`;
  };
  const all = dataEvent === undefined ? draws : [...draws, recover, ...draws.map(() => dataEvent)];
  let seconds = 0;
  return Array.from({ length: 1 + random.below(dataEvent === undefined ? 6 : 10) }, () => {
    const heals = failed.length > 0 && random.below(3) === 0;
    const event = heals ? `heal: "${failed.join()}"` : (pick(all)?.() ?? 'do: restart');
    if (heals) failed = [];
    const line = `  - { at: ${seconds} s, ${event} }`;
    seconds += pick([0, 5, 60, 400, 1900, 20_000]) ?? 0;
    return line;
  });
}
