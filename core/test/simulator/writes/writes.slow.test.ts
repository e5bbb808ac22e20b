import { strict as assert } from 'node:assert';
import { assertNear, simulated } from './cluster';

const [minute, hour, day] = [60_000, 3_600_000, 86_400_000];
const splitBytes = 256 * 1024 ** 2;

const table = (keys: string, rows = '50000000') =>
  `{ tables: [{ name: t, rows: ${rows}, row: 1 kB, ${keys} }] }`;
const load = (rate: string, time = '1 h', before = '') =>
  `events: [${before}{ at: 0 s, do: write, table: t, rate: ${rate}, for: 1 year }]\nuntil: ${time}`;

describe('where inserts go on 8 stores', () => {
  const rows = [
    {
      keys: 'primary: auto_increment',
      hottest: [1, 1],
      cure: /AUTO_RANDOM_BASE.*MAX.*PREPARE.*AUTO_RANDOM\(5\); EXECUTE/,
    },
    // TiDB refuses AUTO_RANDOM for the key of a partitioned table.
    { keys: 'primary: auto_increment, partitions: 2', hottest: [0.5, 0.5], cure: /^$/ },
    {
      keys: 'primary: auto_increment, keyType: bigint_unsigned',
      hottest: [1, 1],
      cure: /BIGINT UNSIGNED AUTO_RANDOM/,
    },
    { keys: 'primary: auto_increment, keyType: other', hottest: [1, 1], cure: /PARTITION BY KEY/ },
    { keys: 'primary: sequential', hottest: [1, 1], cure: /PARTITION BY KEY/ },
    // The rows are 1,000 of 1,117 bytes, and the same store leads up to an eighth of the primary index.
    { keys: 'primary: random, clustered: false', hottest: [0.89, 0.92], cure: /SHARD_ROW_ID_BITS/ },
    { keys: 'primary: random', hottest: [0.125, 0.16] },
    // Chance alone leaves a store with 7 of 32, or 4 of 16: the hot-region scheduler evens them out.
    { keys: 'primary: auto_random', hottest: [4 / 32, 5 / 32 + 0.001] },
    { keys: 'primary: shard_row_id', hottest: [0.12, 3 / 16 + 0.005] },
    { keys: 'primary: auto_increment, partitions: 16', hottest: [2 / 16, 3 / 16 + 0.001] },
  ];
  for (const {
    keys,
    hottest: [least = 0, most = 0],
    cure,
  } of rows) {
    it(`${keys}: the busiest leads ${least} to ${most}`, () => {
      const { series, writes, verdict } = simulated({
        stores: 8,
        workload: table(keys),
        scenario: load('10 MB/s'),
      });
      const hottest = series.at(-1)?.hottest ?? 0;
      assert.ok(hottest >= least && hottest <= most, `${hottest}`);
      assert.equal(writes.hot?.table, cure && 't');
      assert.match(verdict.next.flatMap(({ commands }) => commands).join(), cure ?? /^$/);
    });
  }
});

describe('what limits writes', () => {
  const rows = [
    { limit: null, keys: 'random', rate: '20 MB/s', written: 20e6 },
    { limit: 'hot-region', keys: 'auto_increment', rate: '60 MB/s', written: 25e6 },
    {
      limit: 'hot-region',
      keys: 'auto_increment',
      rate: '60 MB/s',
      written: 5e6,
      formulas: 'hot_region_rows: 5000/1 s',
    },
    // 4 stores of 32 cores, and 4 ms for each row.
    {
      limit: 'cpu',
      keys: 'random',
      rate: '60 MB/s',
      written: 32e6,
      formulas: 'tikv_key_cost: 4 ms, tikv_cpu_error: 1',
    },
    // 4 disks of 300 MB/s take 3 copies, and 40 bytes for each.
    {
      limit: 'disk-bandwidth',
      keys: 'random',
      rate: '20 MB/s',
      written: 10e6,
      formulas: 'disk_work: 40',
      disk: 'size: 4 TB, bandwidth: 300 MB/s',
    },
  ];
  for (const { limit, keys, rate, written, ...setup } of rows) {
    it(`${limit}: ${written / 1e6} MB/s of ${rate}`, () => {
      const result = simulated({
        ...setup,
        workload: table(`primary: ${keys}`),
        scenario: load(rate, '5 h'),
      });
      assert.equal(result.writes.limit, limit);
      assertNear(result.series.at(-1)?.written, written, 0.06);
      assert.equal(result.verdict.ok, limit === null);
    });
  }

  it('names the same gain for AUTO_RANDOM as a simulation with AUTO_RANDOM', () => {
    const { verdict } = simulated({ workload: table('primary: auto_increment'), scenario: load('50 MB/s') });
    assert.match(verdict.next[0]?.title ?? '', /accepts 1[78]\d GB of the writes instead of 90 GB/);
  });
});

describe('Regions', () => {
  it('split off a sequential key, one for each split size of data', () => {
    const { splits, series } = simulated({
      workload: table('primary: sequential'),
      scenario: load('2 MB/s', '10 h'),
    });
    assertNear(splits, 72e9 / splitBytes, 0.01);
    assert.equal((series.at(-1)?.regions ?? 0) - (series[0]?.regions ?? 0), splits);
  });

  it('spread a new table with random keys as they split', () => {
    const { series } = simulated({
      stores: 6,
      workload: table('primary: random', '10'),
      scenario: load('10 MB/s', '3 h'),
    });
    assert.equal(series[0]?.hottest, 1);
    assert.ok((series.at(-1)?.hottest ?? 1) < 0.3);
  });

  for (const [after, hottest] of [
    ['10 min', 0.25],
    ['5 h', 1],
  ] as const) {
    it(`of a split table take ${hottest} of the writes on one store after ${after}`, () => {
      const scenario = `events:
  - { at: 0 s, do: split, table: t, regions: 40 }
  - { at: ${after}, do: write, table: t, rate: 1 MB/s, for: 1 min }
expect: [{ hottest: "<= ${100 * hottest} %" }, { hottest: ">= ${100 * hottest} %" }]`;
      const { expect } = simulated({ workload: table('primary: random', '10'), scenario });
      assert.deepEqual(
        expect.map(({ got }) => got),
        [`${100 * hottest} %`, `${100 * hottest} %`],
      );
    });
  }
});

describe('disks that grow by 3.75 GB a day from 386 GB', () => {
  const workload = '{ data: 1 TB, growth: 10 GB/day }';
  // The start has 10 GiB of Raft log and a fifth of the reserve besides 375 GB of data. ext4 reserves 50 GB.
  const rows = [
    { reserve: '5GB', placeholder: 10e9, stops: 900e9 },
    { reserve: '300GB', placeholder: 64.4e9, stops: 628e9 },
    { reserve: '0MB', placeholder: 0, stops: 950e9 },
  ];
  for (const { reserve, placeholder, stops } of rows) {
    it(`refuse writes at ${stops / 1e9} GB with a reserve-space of ${reserve}`, () => {
      const { writes, outcome, verdict } = simulated({
        workload,
        tikv: `storage.reserve-space: ${reserve}`,
        scenario: 'writes: plan',
      });
      assertNear(writes.fullMs, ((stops - 385.7e9 - placeholder) / 3.75e9) * day, 0.02);
      assert.equal(outcome.status, 'failed');
      assert.deepEqual(
        verdict.next.flatMap(({ commands }) => commands),
        ['regionwise size topology.yaml --horizon 365d'],
      );
    });
  }
});

describe('space', () => {
  const workload =
    '{ tables: [{ name: t, rows: 100000000, row: 1 kB }, { name: u, rows: 100000000, row: 1 kB }] }';
  const longLife = '{ at: 0 s, do: set, config: { tidb_gc_life_time: 24h } }, ';
  const rows = [
    { events: '{ at: 0 s, do: drop, table: t }', until: '15 min', freed: 0 },
    { events: '{ at: 0 s, do: drop, table: t }', until: '25 min', freed: 150e9 },
    { events: `${longLife}{ at: 0 s, do: drop, table: t }`, until: '23 h', freed: 0 },
    { events: `${longLife}{ at: 0 s, do: drop, table: t }`, until: '25 h', freed: 150e9 },
    { events: '{ at: 0 s, do: delete, table: t, share: 60 % }', until: '15 min', freed: -2.7e9 },
    { events: '{ at: 0 s, do: delete, table: t, share: 60 % }', until: '5 h', freed: 90e9 },
    { events: '{ at: 0 s, do: delete, table: t, share: 10 % }', until: '5 h', freed: -0.45e9 },
  ];
  for (const { events, until, freed } of rows) {
    it(`of ${freed / 1e9} GB is back ${until} after ${events}`, () => {
      const { series } = simulated({ workload, scenario: `events: [${events}]\nuntil: ${until}` });
      assert.ok(Math.abs((series[0]?.usedBytes ?? 0) - (series.at(-1)?.usedBytes ?? 0) - freed) < 3e9);
    });
  }
});

describe('a store that returns after 20 minutes', () => {
  const rows = [
    { keys: 'random', byLog: 186, bySnapshot: 0 },
    // 6 GB at the end of the table are 22 Regions, and the last one.
    { keys: 'auto_increment', byLog: 0, bySnapshot: 23 },
  ];
  for (const { keys, byLog, bySnapshot } of rows) {
    it(`catches up ${byLog} Regions by log and ${bySnapshot} by snapshot with keys that are ${keys}`, () => {
      const away =
        '{ at: 0 s, fail: machine=10.0.0.1, how: power }, { at: 20 min, heal: machine=10.0.0.1 }, ';
      const { stores } = simulated({
        stores: 3,
        workload: table(`primary: ${keys}`),
        scenario: load('5 MB/s', '1 h', away),
      });
      const { endsMs = 0, ...counts } = stores[0]?.catchUp ?? {};
      assert.deepEqual(counts, { byLog, bySnapshot });
      assert.ok(endsMs > 20 * minute && endsMs < hour);
    });
  }
});
