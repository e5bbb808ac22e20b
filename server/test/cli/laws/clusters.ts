/** Small clusters in which one file besides the topology decides the answer, and the questions that every law asks. */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Desk, type Outcome } from '../command';

export type Files = Readonly<Record<string, string>>;

const zones = [1, 2, 3];

export const topology = [
  '# regionwise: version=v8.5.1',
  'server_configs:\n  pd:\n    replication.location-labels: [zone, host]',
  'pd_servers:',
  ...zones.map((zone) => `  - host: 10.0.${zone}.1`),
  'tidb_servers:',
  ...zones.map((zone) => `  - host: 10.0.${zone}.2\n    config: { labels: { zone: z${zone} } }`),
  'tikv_servers:',
  ...zones.map(
    (zone) => `  - host: 10.0.${zone}.1\n    config: { server.labels: { zone: z${zone}, host: h${zone} } }`,
  ),
  '',
].join('\n');

/** Returns the output of `pd-ctl store`, with the given state of the store in zone z2. */
export function storeList(state: 'Up' | 'Down', subnet = '10.0'): string {
  const stores = zones.map((zone) => ({
    store: {
      id: zone,
      address: `${subnet}.${zone}.1:20160`,
      labels: [
        { key: 'zone', value: `z${zone}` },
        { key: 'host', value: `h${zone}` },
      ],
      state_name: zone === 2 ? state : 'Up',
    },
    status: { capacity: '1TiB', available: '900GiB', used_size: '100GiB', leader_count: 1, region_count: 3 },
  }));
  return JSON.stringify({ count: 3, stores }, undefined, 2);
}

const peers = zones.map((zone) => ({ id: 10 + zone, store_id: zone }));
const region = { id: 7, start_key: '', end_key: '', peers, leader: peers[0], approximate_size: 90 };

/** The output of `pd-ctl region`, in which the peer in zone z2 is down. */
export const regionList = JSON.stringify({
  count: 1,
  regions: [{ ...region, down_peers: [{ peer: peers[1], down_seconds: 900 }], pending_peers: [peers[1]] }],
});

/** Each file makes the loss of zone z1 an outage. Two TiDB would need 3 × 80 % ÷ 2, and two voters need both. */
export const decidingFiles: readonly (readonly [path: string, text: string, beside?: Files])[] = [
  ['topology.plan.yaml', 'observed:\n  tidbCpu: 80 %\n'],
  ['rules.json', '[{ "group_id": "pd", "id": "default", "role": "voter", "count": 2 }]\n'],
  [
    'policies.sql',
    'CREATE PLACEMENT POLICY pinned CONSTRAINTS="[+zone=z1]" FOLLOWERS=2;\nALTER TABLE shop.orders PLACEMENT POLICY=pinned;\n',
  ],
  ['state/store.json', storeList('Down')],
  ['store.json', storeList('Down')],
  ['state/region.json', regionList, { 'state/store.json': storeList('Up') }],
];

/** Every command that answers about a cluster, with its flags. `PATH` stands for the operands. */
export const questions = [
  'check PATH',
  'overview PATH --fail-on failed',
  'survive PATH --require zone',
  'simulate PATH --fail zone=z1 --until 1min',
  'maintenance PATH --stop zone=z1',
  'why PATH --fail zone=z1',
  'size PATH',
  'network PATH',
  'alerts PATH',
  'compare PATH',
  'change PATH PATH',
] as const;

export interface Answer extends Outcome {
  /** The mark of the headline, if the command prints one. */
  readonly mark: string | undefined;
  readonly headline: string | undefined;
}

/** Asks a question about some operands, and reads the headline as a user does. */
export function ask(desk: Desk, question: string, ...operands: string[]): Answer {
  const args = question.split(' ').flatMap((word) => (word === 'PATH' ? operands : word));
  const done = desk.run(args);
  const [headline, mark] = /^([✓▲✕?]) .*/m.exec(done.out) ?? [];
  return { ...done, mark, headline };
}

/** Runs `use` in a folder with these files. */
export function withDesk<T>(files: Files, use: (desk: Desk) => T): T {
  const desk = new Desk().write(files);
  try {
    return use(desk);
  } finally {
    desk.clear();
  }
}

/** Returns the files of a sample, without its README and its scenarios. */
export function sampleFiles(name: string): Files {
  const folder = join('samples', name);
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (path) => statSync(join(folder, path)).isFile() && !/README|\.scenario\./.test(path),
  );
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')]));
}
