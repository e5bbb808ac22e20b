import { strict as assert } from 'node:assert';
import { cached } from '#core/base/collections/maps';
import { check, compare, network, simulate } from '#core/index';
import { byZone, exampleTopology, grid, sections, serverAt, withConfig } from '../../examples/topology';
import { size } from '../../lazy-size/library';
import { stated } from '../../stated';

const gib = 2 ** 30;
const servers = (last: number, ...fields: string[]) =>
  [1, 2, 3].map((zone) => serverAt(`10.0.${zone}.${last}`, ...fields));

interface Parts {
  readonly tikvConfig?: readonly string[];
  readonly lists?: Readonly<Record<string, readonly string[]>>;
  readonly head?: string;
  readonly data?: string;
  readonly workload?: string;
  readonly plan?: string;
  readonly disk?: string;
  readonly sql?: string;
}

/** Returns six TiKV in three zones, and three TiDB that know their zones. Each machine has 16 cores and 64 GiB. */
function filesOf({
  tikvConfig = [],
  lists = {},
  head = '',
  data = '300 GB',
  workload = '',
  plan = '',
  disk = 'disk: 1 TB',
  sql,
}: Parts) {
  const tidb = [1, 2, 3].map((zone) => serverAt(`10.0.${zone}.20`, withConfig(`labels.zone: z${zone}`)));
  const parts = {
    version: 'v8.5.3',
    levels: 'zone',
    tikvConfig,
    pd: servers(10),
    tidb,
    tikv: grid(byZone, 3, 2),
  };
  return [
    { path: 'a.yaml', text: head + exampleTopology(parts) + sections(lists) },
    {
      path: 'a.plan.yaml',
      text: `workload: { data: ${data}, qps: 10k, reads: 70 %${workload} }\nhardware: { default: { cpu: 16, memory: 64 GiB, ${disk} } }\n${plan}\n`,
    },
    ...(sql === undefined ? [] : [{ path: 'variables.sql', text: `SET GLOBAL ${sql};\n` }]),
  ];
}

function resultOf<Result>(answer: { ok: true; result: Result } | { ok: false; problem: string }): Result {
  assert.ok(answer.ok, JSON.stringify(answer));
  return answer.result;
}

const sizes = new Map<string, ReturnType<typeof size>>();
const sized = (parts: Parts) => resultOf(cached(sizes, JSON.stringify(parts), () => size(filesOf(parts))));
const figureOf = (parts: Parts, wanted: string) =>
  sized(parts).figures.find(({ name }) => name === wanted)?.value ?? 0;
const useOf = (parts: Parts, component: string, resource: string) =>
  Math.max(
    ...sized(parts).uses.flatMap((one) =>
      one.component === component && one.resource === resource ? one.use : [],
    ),
  );
const findingsOf = (parts: Parts) =>
  resultOf(check(filesOf(parts))).files.flatMap(({ findings }) => findings);
const assertNear = (actual: number, expected: number, share = 0.01) =>
  assert.ok(Math.abs(actual - expected) <= share * expected, `${actual} is not ${expected}`);

const simulations = new Map<string, ReturnType<typeof simulate>>();
/** A simulation moves each Region, so it gets little data. */
const failed = (parts: Parts, how: 'crash' | 'power') =>
  resultOf(
    cached(simulations, JSON.stringify([parts, how]), () =>
      simulate(filesOf({ ...parts, data: '50 GB' }), { fail: 'store=10.0.1.1:20160', how }),
    ),
  );

describe('the capacities of TiFlash’s directories', () => {
  const twoDisks = 'disks: [{ path: /a, size: 1 TB }, { path: /b, size: 1 TB }]';
  const partsOf = (disk: string, ...settings: string[]): Parts => ({
    lists: { tiflash: servers(30, withConfig(...settings)) },
    workload: ', tables: [{ name: t, rows: 1e9, row: 250 B, tiflash: 2 }]',
    disk,
  });
  const main = (dirs: string, sizes: string) => [
    `storage.main.dir: [${dirs}]`,
    `storage.main.capacity: [${sizes}]`,
  ];
  const rows = [
    // disks, settings, GB of a store, tier
    ['disk: 1 TB', main('/a', '300000000000'), 300],
    ['disk: 1 TB', main('/a', '3000000000000'), 1000, ' @all'],
    ['disk: 1 TB', main('/a', '0'), 1000, ' @all'],
    ['disk: 1 TB', main('/a/x, /a/y', '300000000000, 200000000000'), 500, ' @all'],
    [twoDisks, main('/a/x, /b/x', '3000000000000, 200000000000'), 1200, ' @all'],
    [twoDisks, [...main('/b/x', '200000000000'), 'storage.latest.dir: [/a/x]'], 1200],
    ['disk: 1 TB', [...main('/a', '200000000000'), 'storage.latest.dir: [/a]'], 1000, ' @all'],
  ] as const;
  for (const [disk, settings, gigabytes, tag = ''] of rows)
    it(`leave ${gigabytes} GB with ${settings.join(', ')}${tag}`, () => {
      const need = sized(partsOf(disk, ...settings)).needs.find(({ component }) => component === 'tiflash');
      assert.equal(need?.each.diskBytes, gigabytes * 1e9);
    });

  it('are lifted before nodes are added', () => {
    const { remedies } = sized(partsOf('disk: 1 TB', ...main('/a', '80000000000')));
    assert.deepEqual(remedies.find(({ kind }) => kind === 'setting')?.changes, [
      { key: 'storage.main.capacity', value: 0, role: 'tiflash' },
    ]);
  });
});

describe('the connections of TiProxy', () => {
  // One of the proxies may fail, and the others may be 80 % full.
  for (const [limit, count, tag = ''] of [
    [0, 2],
    [500, 9],
    [1250, 4, ' @all'],
    [4000, 2, ' @all'],
  ] as const)
    it(`need ${count} proxies for 3,000 with a limit of ${limit}${tag}`, () => {
      const { needs } = sized({
        lists: { tiproxy: servers(40, withConfig(`proxy.max-connections: ${limit}`)).slice(0, 2) },
        workload: ', connections: 3000',
        plan: 'objectives: { survive: machine }',
      });
      assert.equal(needs.find(({ component }) => component === 'tiproxy')?.count.mid, count);
    });
});

describe('the quota of TiKV’s requests', () => {
  const quota = (millicores: number) => ({ tikvConfig: [`quota.foreground-cpu-time: ${millicores}`] });
  for (const [millicores, factor, tag = ''] of [
    [0, 1, ' @all'],
    [2000, 8],
    [8000, 2, ' @all'],
    [32_000, 1],
  ] as const)
    it(`raises the use of 16 cores ${factor} times at ${millicores}${tag}`, () =>
      assertNear(useOf(quota(millicores), 'tikv', 'cpu'), factor * useOf({}, 'tikv', 'cpu')));

  it('is lifted before nodes are added, and leaves the machines their cores @all', () => {
    const { remedies, needs } = sized(quota(1000));
    assert.equal(needs.find(({ component }) => component === 'tikv')?.each.cores, 16);
    assert.equal(
      remedies.find(({ kind }) => kind === 'setting')?.changes[0]?.key,
      'quota.foreground-cpu-time',
    );
  });

  it('is named, and not counted again, under a measured CPU @all', () => {
    const plan = 'observed: { tikvCpu: 40 % }';
    assert.equal(useOf({ ...quota(2000), plan }, 'tikv', 'cpu'), useOf({ plan }, 'tikv', 'cpu'));
    assert.match(stated(sized({ ...quota(2000), plan }), 'limit-quota.foreground-cpu-time'), /measured/);
  });
});

describe('the keepalive of TiKV', () => {
  const slow = { tikvConfig: ['server.grpc-keepalive-time: 60s', 'server.grpc-keepalive-timeout: 20s'] };

  it('leaves an idle Region without a leader for up to both times and an election of 20 s', () => {
    const longestMs = failed(slow, 'power').rtoMs?.max ?? 0;
    assert.ok(longestMs > 70_000 && longestMs <= 100_000, `${longestMs}`);
  });

  it('delays neither requests, which wake a Region, nor the elections after a crash @all', () => {
    assertNear(
      failed(slow, 'power').client?.longestMs ?? 0,
      failed({}, 'power').client?.longestMs ?? 0,
      0.05,
    );
    assert.deepEqual(failed(slow, 'crash').rtoMs, failed({}, 'crash').rtoMs);
  });
});

describe('the limits on a store’s writes', () => {
  it('let the one store that is left in the zone receive 5 MB a second under io_write_bandwidth_max', () => {
    const head = 'global:\n  resource_control: { io_write_bandwidth_max: /dev/sda 5M }\n';
    // The lower limit of RocksDB holds no snapshot back, and must not hide that of systemd.
    const { repair } = failed({ head, tikvConfig: ['rocksdb.rate-bytes-per-sec: 1MiB'] }, 'crash');
    assert.ok(repair);
    assertNear(((repair.endsMs ?? 0) - (repair.startsMs ?? 0)) / 1000, repair.bytes / 5e6, 0.1);
  });
});

describe('tidb_gc_life_time', () => {
  const oldVersions = (parts: Parts) =>
    figureOf(parts, 'storage.perStore') - figureOf({}, 'storage.perStore');

  it('takes as much space as the same formula, and at least 10 minutes @all', () => {
    const bytes = oldVersions({ sql: "tidb_gc_life_time = '72h'" });
    assert.ok(bytes > 0);
    assertNear(bytes, oldVersions({ plan: 'formulas: { gc_life_time: 72 h }' }));
    assertNear(bytes / oldVersions({ sql: "tidb_gc_life_time = '24h'" }), (72 * 60 - 10) / (24 * 60 - 10));
    assert.equal(oldVersions({ sql: "tidb_gc_life_time = '1m'" }), 0);
  });

  it('adds nothing to a measured size', () => {
    const plan = 'observed: { storeUsed: 200 GB }';
    assertNear(
      figureOf({ plan, sql: "tidb_gc_life_time = '72h'" }, 'storage.perStore'),
      figureOf({ plan }, 'storage.perStore'),
    );
  });

  it('is named before nodes are added for its versions', () => {
    const { statements } = sized({ sql: "tidb_gc_life_time = '2000h'" });
    assert.equal(statements?.find(({ id }) => id === 'limit-tidb_gc_life_time')?.part, 'also');
  });
});

describe('tidb_server_memory_limit', () => {
  const rows = [
    ["'32GB'", 32],
    ["'50%'", 32],
    ['0', 64, ' @all'],
    ["'1MB'", 0.5, ' @all'],
    ["'plenty'", 51.2, ' @all'],
    ["'8G'", 51.2],
    ["'1.5GB'", 51.2],
    ['0.8', 51.2],
  ] as const;
  for (const [value, gibibytes, tag = ''] of rows)
    it(`limits TiDB to ${gibibytes} of 64 GiB at ${value}${tag}`, () => {
      const { budgetsToday } = sized({ sql: `tidb_server_memory_limit = ${value}` });
      const budget = budgetsToday.find((one) => one.resource === 'memory' && one.components.includes('tidb'));
      assertNear(budget?.limitBytes ?? 0, gibibytes * gib);
    });

  it('is itself lowered to 80 % of the machine, because a cap would not lower it', () => {
    const parts = { sql: "tidb_server_memory_limit = '100GB'" };
    const finding = findingsOf(parts).find(({ code }) => code === 'resources/memory-on-machine');
    assert.match(finding?.message ?? '', /tidb_server_memory_limit.*\b51GB/);
    assert.match(JSON.stringify(finding?.fixes), /variables\.sql.*'51GB'/);
  });
});

describe('tidb_enable_prepared_plan_cache', () => {
  const sql = 'tidb_enable_prepared_plan_cache = OFF';
  const typical = ', costPerQuery: typical';

  it('makes a query heavy on TiDB alone if it is off', () => {
    assert.equal(
      useOf({ sql, workload: typical }, 'tidb', 'cpu'),
      useOf({ workload: ', costPerQuery: heavy' }, 'tidb', 'cpu'),
    );
    assert.equal(
      useOf({ sql, workload: typical }, 'tikv', 'cpu'),
      useOf({ workload: typical }, 'tikv', 'cpu'),
    );
  });

  it('changes no measured CPU @all', () => {
    const plan = 'observed: { tidbCpu: 40 % }';
    assert.equal(useOf({ sql, plan }, 'tidb', 'cpu'), useOf({ plan }, 'tidb', 'cpu'));
  });
});

describe('tidb_replica_read', () => {
  const sql = "tidb_replica_read = 'CLOSEST-REPLICAS'";
  const linksOf = (parts: Parts) => resultOf(network(filesOf(parts))).links;

  it('counts like workload.replicaRead, which outranks it', () => {
    assert.deepEqual(linksOf({ sql }), linksOf({ workload: ', replicaRead: closest-replicas' }));
    assert.notDeepEqual(linksOf({ sql }), linksOf({}));
    assert.deepEqual(linksOf({ sql, workload: ', replicaRead: leader' }), linksOf({}));
  });

  it('is not advised again if it is set @all', () => {
    const edits = ['set workload.replicaRead=closest-replicas'];
    const advises = (parts: Parts) =>
      JSON.stringify(resultOf(compare(filesOf(parts), [], { edits }))).includes(
        "tidb_replica_read = 'closest-replicas'",
      );
    assert.deepEqual([advises({}), advises({ sql })], [true, false]);
  });
});

describe('a plan file and a variable that state the same fact', () => {
  const rows: readonly (readonly [Parts, boolean])[] = [
    [{ sql: "tidb_replica_read = 'follower'", workload: ', replicaRead: leader' }, true],
    [{ sql: "tidb_replica_read = 'follower'", workload: ', replicaRead: follower' }, false],
    [{ sql: "tidb_gc_life_time = '72h'", plan: 'formulas: { gc_life_time: 1 h }' }, true],
    [{ sql: "tidb_gc_life_time = '72h'", plan: 'formulas: { gc_life_time: 4320 min }' }, false],
    [{ sql: "tidb_server_memory_limit = '50%'", plan: 'formulas: { tidb_memory_limit: 20 GiB }' }, true],
    [{ sql: "tidb_server_memory_limit = '32GB'", plan: 'formulas: { tidb_memory_limit: 32 GB }' }, false],
  ];
  for (const [parts, disagree] of rows)
    it(`${disagree ? 'disagree' : 'agree'} in ${Object.values(parts).join(' ')}`, () => {
      const isFound = findingsOf(parts).some(({ code }) => code === 'plan/variable-conflict');
      const isNamed = stated(sized(parts), 'outranked') !== '';
      assert.deepEqual([isFound, isNamed], [disagree, disagree]);
    });
});
