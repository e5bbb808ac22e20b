import { strict as assert } from 'node:assert';
import { once } from '#core/base/collections/remembered';
import type { SizeResult } from '#core/model/results/size-result';
import { steadyLsm } from '#core/model/sizing/lsm/steady';
import { fillLsm } from '../../../../tools/conformance/lsm-filling';
import { size } from '../../lazy-size/command';

const [mib, gib] = [2 ** 20, 2 ** 30];

function sized(plan: string, configs = '', more = 'tidb_servers: [{ host: 10.0.3.1 }]'): SizeResult {
  const text = `server_configs: { ${configs} }
pd_servers: [{ host: 10.0.2.1 }]
tikv_servers: [{ host: 10.0.1.1 }, { host: 10.0.1.2 }, { host: 10.0.1.3 }]
${more}\n`;
  const answer = size(
    [
      { path: 'a.yaml', text },
      { path: 'a.plan.yaml', text: plan },
    ],
    { language: 'en' },
  );
  assert.ok(answer.ok);
  return answer.result;
}

const value = ({ figures }: SizeResult, name: string) =>
  figures.find((one) => one.name === name)?.value ?? Number.NaN;

function near(got: number | undefined, wanted: number, share = 0.02): void {
  assert.ok(Math.abs((got ?? Number.NaN) - wanted) <= wanted * share, `${got} is not near ${wanted}`);
}

describe('the model of RocksDB', () => {
  const settings = {
    writeBufferBytes: 2 * mib,
    l0Trigger: 4,
    levelBaseBytes: 8 * mib,
    multiplier: 10,
    targetFileBytes: mib,
    levels: 7,
    dynamicLevelBytes: true,
  };
  const entries = { keys: 600_000, bytes: 420, storedBytes: 429 };

  it('is within 5 % of a run of db_bench', () => {
    const [fill, over] = fillLsm(settings, entries, [600_000, 1_200_000]);
    near(fill?.write, 5.37, 0.05);
    near(over?.write, 7.29, 0.05);
    near(over?.space, 1.121, 0.05);
  });

  for (const other of [{}, { multiplier: 4 }, { l0Trigger: 8 }, { dynamicLevelBytes: false }]) {
    it(`settles to the steady state with ${JSON.stringify(other)}`, () => {
      const [, late] = fillLsm({ ...settings, ...other }, entries, [6e6, 6e6]);
      const steady = steadyLsm({ ...settings, ...other }, 600_000 * 429, {
        byLevel: [1],
        bottommost: undefined,
      });
      near(late?.write, steady.compaction, 0.06);
      near(late?.space, steady.space, 0.06);
    });
  }
});

describe('the settings of TiKV', () => {
  const plan = `workload: { qps: 100, tables: [{ rows: 5e8, row: 4 kB }] }
hardware: { tikv: { disks: [{ size: 4 TB, bandwidth: 1 GB/s }] } }`;
  const rows: readonly (readonly [setting: string, space: number, work: 'more' | 'less'])[] = [
    ['rocksdb.defaultcf.bottommost-level-compression: "no"', 1 / 0.4, 'more'],
    ['rocksdb.defaultcf.bottommost-level-compression: lz4', 0.55 / 0.4, 'more'],
    ['rocksdb.defaultcf.max-bytes-for-level-multiplier: 50', 1.02 / 1.11, 'more'],
    ['rocksdb.defaultcf.write-buffer-size: 1GiB', 1, 'less'],
    ['rocksdb.defaultcf.titan.min-blob-size: 1KiB', 1.39 / 1.11, 'less'],
    ['raft-engine.enable: false', 1, 'more'],
  ];
  const withDefaults = once(() => sized(plan));
  for (const [setting, space, work] of rows) {
    it(`${setting}: ${space.toFixed(2)} times the space, ${work} disk traffic`, () => {
      const [usual, set] = [withDefaults(), sized(plan, `tikv: { ${setting} }`)];
      near(value(set, 'storage.perStore') / value(usual, 'storage.perStore'), space);
      assert.equal(
        Math.sign(value(set, 'tikv.diskWork') - value(usual, 'tikv.diskWork')),
        work === 'more' ? 1 : -1,
      );
    });
  }

  it('give the rate of writes at which the disks are fully used', () => {
    const writes = Math.round(value(sized(plan), 'tikv.writeLimit'));
    const { uses } = sized(plan.replace('qps: 100', `qps: ${writes}, reads: 0 %`));
    near(uses.find(({ resource }) => resource === 'disk-bandwidth')?.use, 1);
  });
});

describe('a table of a billion rows of 1 kB under 1,000 writes a second', () => {
  // 1 TB are 3,726 Regions of 256 MiB. An index takes 117 GB, or 436 Regions.
  const rows: readonly (readonly [keys: string, regions: number, hotWrites: number])[] = [
    ['primary: auto_random', 3726, 0],
    ['primary: auto_increment', 3726, 1000],
    ['primary: random, indexes: 2', 3726 + 2 * 436, 0],
    ['primary: random, clustered: false', 3726 + 436, 1000],
    ['primary: shard_row_id', 3726 + 436, 0],
  ];
  for (const [keys, regions, hotWrites] of rows) {
    it(`with ${keys} has ${regions} Regions and ${hotWrites} writes to the last`, () => {
      const result = sized(
        `workload: { qps: 1000, reads: 0 %, tables: [{ rows: 1e9, row: 1 kB, ${keys} }] }`,
      );
      near(value(result, 'regions.count'), regions, 0.001);
      assert.equal(value(result, 'table.rowRegions'), 3726);
      assert.equal(value(result, 'tikv.hotWrites'), hotWrites);
    });
  }
});

describe('a machine of 100 GiB with a TiKV', () => {
  const limit = 'profiles.default.max_memory_usage_for_all_queries';
  const rows: readonly (readonly [role: string, version: string, configs: string, gibs: number])[] = [
    ['tidb', 'v8.5.0', '', 75 + 80],
    ['tidb', 'v6.1.0', '', 75 + 100],
    ['tidb', 'v8.5.0', 'tikv: { storage.engine: partitioned-raft-kv }', 50 + 80],
    ['tiflash', 'v6.5.0', '', 75 + 100],
    ['tiflash', 'v8.5.0', '', 75 + 80],
    ['tiflash', 'v8.5.0', `tiflash: { ${limit}: 0.3 }`, 75 + 30],
    ['tiflash', 'v8.5.0', `tiflash: { ${limit}: ${20 * gib} }`, 75 + 20],
  ];
  for (const [role, version, configs, gibs] of rows) {
    it(`and ${role} ${version} ${configs} may take ${gibs} GiB`, () => {
      const plan = `version: ${version}\nhardware: { default: { memory: 100 GiB } }`;
      const result = sized(plan, configs, `${role}_servers: [{ host: 10.0.1.1 }]`);
      near(value(result, 'memory.machineUse'), gibs / 100, 0.001);
      assert.equal(result.bottleneck?.resource === 'memory', gibs > 100);
    });
  }
});

describe('TiFlash', () => {
  const plan = 'workload: { tables: [{ rows: 1e9, row: 1 kB, tiflash: 3 }] }';

  it('needs a node for each replica', () => {
    assert.equal(sized(plan).needs.find(({ component }) => component === 'tiflash')?.count.mid, 3);
  });

  it('has the same size whatever TiKV’s compression is', () => {
    near(
      value(
        sized(plan, 'tikv: { rocksdb.defaultcf.bottommost-level-compression: "no" }'),
        'tiflash.perReplica',
      ),
      444e9,
    );
  });

  for (const [first, usable] of [
    [1000, 5000],
    [200, 2000],
  ] as const) {
    it(`uses ${usable} GB of a first disk of ${first} GB and another of 4 TB`, () => {
      const disks = `hardware: { tiflash: { disks: [{ path: /a, size: ${first} GB }, { path: /b, size: 4 TB }] } }`;
      const { needs } = sized(disks, '', 'tiflash_servers: [{ host: 10.0.4.1, data_dir: "/a/f,/b/f" }]');
      assert.equal(needs.find(({ component }) => component === 'tiflash')?.each.diskBytes, usable * 1e9);
    });
  }

  it('caches 80 of the 444 GB of a replica on a Compute Node with 100 GB', () => {
    const node =
      '{ host: 10.0.4.1, config: { flash.disaggregated_mode: tiflash_compute, storage.remote.cache.capacity: 100000000000 } }';
    near(value(sized(plan, '', `tiflash_servers: [${node}]`), 'tiflash.cacheShare'), 80 / 444);
  });
});

describe('the padding of TiKV’s keys', () => {
  for (const [workload, regionBytes, payload] of [
    ['innodbSize: 1 TB', 1420e9, '850 GB'],
    ['tables: [{ rows: 1e9, row: 200 B, indexes: 2 }]', (200 + 2 * 117) * 1e9, `${200 + 2 * 45} GB`],
  ] as const)
    it(`fills Regions but no disk with ${workload}`, () => {
      const [result, plain] = [sized(`workload: { ${workload} }`), sized(`workload: { data: ${payload} }`)];
      near(value(result, 'regions.count'), regionBytes / 2 ** 28, 0.002);
      near(value(result, 'storage.perStore'), value(plain, 'storage.perStore'), 0.002);
    });
});
