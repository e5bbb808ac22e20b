import { strict as assert } from 'node:assert';
import { survive } from '#core/commands/survive';
import { describeCluster } from '#core/model/description/describe';
import type { InputFile } from '#core/workspace/files';
import { openWorkspace } from '#core/workspace/workspace';
import { size } from '../../lazy-size/command';

const options = { language: 'en' } as const;

const topology = `pd_servers: [{ host: 10.0.9.1 }, { host: 10.0.9.2 }, { host: 10.0.9.3 }]
tidb_servers: [{ host: 10.0.8.1 }, { host: 10.0.8.2 }]
tikv_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]
tiflash_servers: [{ host: 10.0.1.1 }, { host: 10.0.1.2 }, { host: 10.0.1.3 }]
`;

/** The plan lists one table of 100 GB with two TiFlash replicas. */
function filesOf(observed: string, ...dumps: InputFile[]): InputFile[] {
  const plan = `workload: { tables: [{ name: orders, rows: 1e9, row: 100 B, tiflash: 2 }] }
observed: { ${observed} }
hardware: { tikv: { disk: 2 TB }, tiflash: { disk: 1 TB } }
`;
  return [{ path: 'topology.yaml', text: topology }, { path: 'topology.plan.yaml', text: plan }, ...dumps];
}

/** Each TiKV holds one copy of 1,000 GB in 444 GB. Each TiFlash holds `tiflashGb` on a disk of 1 TB. */
function dumpOf(tiflashGb: number): InputFile {
  const store = (id: number, address: string, usedGb: number, regions: number, labels: object[]) => ({
    store: { id, address, labels, state_name: 'Up' },
    status: {
      capacity: '1000GB',
      available: `${1000 - usedGb}GB`,
      used_size: `${usedGb}GB`,
      region_count: regions,
      region_size: Math.round((regions * 2.5e8) / 2 ** 20),
    },
  });
  const stores = [1, 2, 3].flatMap((at) => [
    store(at, `10.0.0.${at}:20160`, 444, 4000, []),
    store(at + 3, `10.0.1.${at}:3930`, tiflashGb, tiflashGb && 300, [{ key: 'engine', value: 'tiflash' }]),
  ]);
  const text = JSON.stringify({ count: 6, stores }).replace(
    /"(\d+)GB"/g,
    (_, gb) => `"${(gb * 1e9) / 2 ** 30}GiB"`,
  );
  return { path: 'state/store.json', text, state: true };
}

/** Returns gigabytes of all data and of TiFlash's replicas, and the table's percentage of the Regions. */
function figuresOf(files: readonly InputFile[]): number[] {
  const { clusters, plans } = openWorkspace(files);
  const [cluster] = clusters;
  assert.ok(cluster !== undefined);
  const { demand, classes, data } = describeCluster(cluster, plans.get(cluster));
  const [all = 0, inTiflash = 0] = ['data', 'tiflash_storage'].map((name) => demand.sheet.value(name)?.mid);
  const share = classes[1]?.share ?? 0;
  assert.ok(Math.abs((data.regions * share * 2 * (data.tiflashCopyBytes ?? 0)) / inTiflash - 1) < 0.01);
  return [all / 1e9, inTiflash / 1e9, share * 100].map(Math.round);
}

describe('the tables of a plan beside a measurement', () => {
  const rows: readonly [title: string, files: InputFile[], figures: number[]][] = [
    ['are all data where nothing is measured', filesOf(''), [100, 89, 100]],
    ['are all data where they explain the stores', filesOf('storeUsed: 60 GB'), [100, 120, 100]],
    ['are all data where they may not compress', filesOf('storeUsed: 100 GB'), [100, 200, 100]],
    ['are a part where the stores hold more', filesOf('storeUsed: 444 GB'), [1000, 89, 10]],
    ['are a part whatever the Regions number', filesOf('storeUsed: 444 GB, regions: 90000'), [1000, 89, 10]],
    ['are a part of what PD counts', filesOf('', dumpOf(0)), [1000, 89, 10]],
    ['yield to what TiFlash reports', filesOf('', dumpOf(200)), [1000, 600, 10]],
  ];
  for (const [title, files, figures] of rows) it(title, () => assert.deepEqual(figuresOf(files), figures));

  // The two remaining nodes take half as much again.
  for (const [tiflashGb, repair, count] of [
    [400, 'ok', 2],
    [600, 'warning', 4],
  ] as const) {
    it(`give size and survive one answer for TiFlash disks with ${tiflashGb} of 1,000 GB`, () => {
      const files = filesOf('', dumpOf(tiflashGb));
      const [sized, survived] = [size(files, options), survive(files, options)];
      assert.ok(sized.ok && survived.ok);
      assert.equal(sized.result.needs.find(({ component }) => component === 'tiflash')?.count.mid, count);
      assert.equal(survived.result.outcome.conditions.find(({ what }) => what === 'repair')?.status, repair);
    });
  }
});
