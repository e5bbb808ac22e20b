import { strict as assert } from 'node:assert';
import { describeCluster } from '#core/model/description/describe';
import type { InputFile } from '#core/workspace/files';
import { openWorkspace } from '#core/workspace/workspace';
import { size } from '../../lazy-size/command';

const gib = 1024 ** 3;

const topology = `server_configs: { pd: { replication.location-labels: [host] } }
pd_servers: [{ host: 10.0.2.1 }]
tidb_servers: [{ host: 10.0.3.1 }]
tikv_servers:
${[1, 2, 3, 4].map((n) => `  - { host: 10.0.1.${n}, config: { server.labels: { host: h${n} } } }\n`).join('')}`;

/** What PD counts on each of the four stores. */
interface Counted {
  readonly copies: number;
  readonly usedGib: number;
}

function stores({ copies, usedGib }: Counted): InputFile {
  const list = [1, 2, 3, 4].map((n) => ({
    store: {
      id: n,
      address: `10.0.1.${n}:20160`,
      labels: [{ key: 'host', value: `h${n}` }],
      state_name: 'Up',
    },
    status: {
      capacity: '1TiB',
      available: `${1024 - usedGib}GiB`,
      used_size: `${usedGib}GiB`,
      region_count: copies,
      region_size: copies * 100,
    },
  }));
  return { path: 'state/store.json', text: JSON.stringify({ count: 4, stores: list }), state: true };
}

const config = (replicas: number): InputFile => ({
  path: 'state/config.json',
  text: JSON.stringify({ replication: { 'max-replicas': replicas }, schedule: {} }),
  state: true,
});

const rules = (voters: number): InputFile => ({
  path: 'state/rules.json',
  text: JSON.stringify([
    { group_id: 'pd', id: 'default', start_key: '', end_key: '', role: 'voter', count: voters },
  ]),
  state: true,
});

const plan = (text: string): InputFile => ({ path: 'topology.plan.yaml', text });

describe('what PD counts', () => {
  const held: Counted = { copies: 3000, usedGib: 300 };
  /** Regions, and GiB on all disks. The stores hold 12,000 copies, by default three of each Region. */
  const rows: readonly (readonly [string, readonly InputFile[], number, number])[] = [
    ['two of each, as pd-ctl has set it', [stores(held), config(2)], 6000, 1200],
    ['four of each, by the placement rules', [stores(held), rules(4)], 3000, 1200],
    ['a plan that says another amount', [stores(held), plan('workload: { data: 9 TB }\n')], 4000, 1200],
    [
      'a plan that observed something else',
      [stores(held), plan('observed: { regions: 77, storeUsed: 1 GB }\n')],
      4000,
      1200,
    ],
    [
      'nothing counted yet: as the plan observed',
      [stores({ copies: 0, usedGib: 0 }), plan('observed: { regions: 4500, storeUsed: 200 GiB }\n')],
      4500,
      800,
    ],
  ];
  for (const [title, files, regions, usedGib] of rows) {
    it(`${title}: ${regions} Regions, ${usedGib} GiB`, () => {
      const all = [{ path: 'topology.yaml', text: topology }, ...files];
      const answer = size(all, { language: 'en' });
      assert.ok(answer.ok, JSON.stringify(answer));
      const value = (name: string) => answer.result.figures.find((figure) => figure.name === name)?.value;
      assert.equal(value('regions.count'), regions);
      assert.equal(value('storage.provisioned'), usedGib * gib);
      assert.equal(value('regions.count@textbook'), regions);
      const { clusters, plans } = openWorkspace(all, {});
      const [cluster] = clusters;
      assert.ok(cluster !== undefined);
      const { data } = describeCluster(cluster, plans.get(cluster));
      assert.equal(data.regions, regions, 'as a simulation has it');
    });
  }
});

describe('a disk that two stores share', () => {
  const shared = `${topology.slice(0, topology.indexOf('tikv_servers:'))}tikv_servers:
${[1, 2, 3]
  .flatMap((n) =>
    [0, 1].map(
      (port) =>
        `  - { host: 10.0.1.${n}, port: ${20160 + port}, status_port: ${20180 + port}, data_dir: /data/${port}, config: { server.labels: { host: h${n} } } }\n`,
    ),
  )
  .join('')}`;
  /** Two stores with 300 GiB each on a disk of 1 TiB: PD hears of the whole disk from both. */
  const dump = (): InputFile => {
    const list = [1, 2, 3].flatMap((n) =>
      [0, 1].map((port) => ({
        store: { id: n * 2 + port, address: `10.0.1.${n}:${20160 + port}`, state_name: 'Up' },
        status: {
          capacity: '1TiB',
          available: '424GiB',
          used_size: '300GiB',
          region_count: 1000,
          region_size: 900_000,
        },
      })),
    );
    return { path: 'state/store.json', text: JSON.stringify({ count: 6, stores: list }), state: true };
  };
  const rows: readonly (readonly [string, InputFile])[] = [
    [
      'by the plan',
      plan('hardware: { tikv: { disk: 1 TiB } }\nobserved: { regions: 2000, storeUsed: 300 GiB }\n'),
    ],
    ['by what the stores tell PD', dump()],
  ];
  for (const [title, file] of rows) {
    it(`counts once, ${title}`, () => {
      const answer = size([{ path: 'topology.yaml', text: shared }, file], { language: 'en' });
      assert.ok(answer.ok);
      const value = (name: string, scope: string) =>
        answer.result.figures.find((figure) => figure.name === name && figure.scope === scope)?.value;
      assert.equal(value('storage.capacity', 'cluster'), 3 * 1024 * gib);
      assert.equal(value('storage.capacity', '10.0.1.1:20161'), 512 * gib);
      // 600 of 1,024 GiB are 59 %; with a headroom of 20 % that is 73 %, or 79 % with the 6 % of ext4 and the placeholder file.
      assert.equal(value('tikv.diskUse', 'tikv')?.toFixed(2), title === 'by the plan' ? '0.79' : '0.73');
    });
  }
});
