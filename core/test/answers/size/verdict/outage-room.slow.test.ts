import { strict as assert } from 'node:assert';
import { simulate } from '#core/index';
import { someOf } from '../../../../../tools/mocha/runs';
import { size } from '../../../lazy-size/library';
import { assertNear } from '../../../simulator/writes/cluster';

const hourMs = 3_600_000;
const uncompressed = 'raft-engine.batch-compression-threshold: 0';
const random = '{ name: t, rows: 1500000000, row: 1 kB, primary: random, indexes: 0 }';
const rising = random.replace('random', 'auto_increment');

interface Setup {
  /** The number of stores in each zone. */
  readonly zones?: readonly number[];
  readonly tikv?: string;
  readonly pd?: string;
  readonly table?: string;
  readonly workload?: string;
  readonly observed?: string;
  readonly more?: string;
}

/** By default, three disks of 1 TB are 70 % full and take 5 MB/s. TiKV reserves 50 GB, so 250 GB are left. */
function filesOf({
  zones = [1, 1, 1],
  tikv = uncompressed,
  pd = '',
  table = random,
  workload = '',
  observed = 'storeUsed: 700 GB, ingest: 5 MB/s',
  more = '',
}: Setup) {
  const stores = zones.flatMap((count, zone) =>
    Array.from(
      { length: count },
      (_, at) => `{ host: 10.0.${zone}.${at + 1}, config: { server.labels: { zone: z${zone} } } }`,
    ),
  );
  const topology = `server_configs: { tikv: { ${tikv} }, pd: { replication.location-labels: [zone], ${pd} } }
pd_servers: [{ host: 10.0.5.1 }, { host: 10.0.5.2 }, { host: 10.0.5.3 }]
tidb_servers: [{ host: 10.0.6.1 }, { host: 10.0.6.2 }]
tikv_servers: [${stores.join(', ')}]
`;
  const plan = `version: v8.5.1
hardware: { default: { cpu: 32, memory: 64 GiB }, tikv: { cpu: 32, memory: 64 GiB, disk: 1000 GB } }
workload: { tables: [${table}], ${workload} }
observed: { ${observed}${observed && ', '}otherFiles: 0 }
${more}
`;
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: plan },
  ];
}

function roomOf(setup: Setup) {
  const answer = size(filesOf(setup));
  assert.ok(answer.ok);
  return answer.result.outageRoom;
}

function outageOf(setup: Setup, failed: string, ms: number) {
  const events = `[{ at: 0 s, fail: ${failed} }, { at: ${Math.round(ms / 1000)} s, heal: ${failed} }]`;
  const text = `topology: topology.yaml\nwrites: plan\nevents: ${events}\n`;
  const answer = simulate([...filesOf(setup), { path: 'a.scenario.yaml', text }], {
    scenario: 'a.scenario.yaml',
  });
  assert.ok(answer.ok && answer.result.writes);
  return { ...answer.result, writes: answer.result.writes };
}

const isolated = 'replication.isolation-level: zone';
const firstStore = 'store=10.0.0.1:20160';

describe('the outage that `size` finds room for', () => {
  // The hours follow from the room and the rate. They are left out where an estimate decides.
  type Row = readonly [title: string, setup: Setup, hours?: number, failed?: string];
  const rows: readonly Row[] = [
    ['160 GB at 20 MB/s', { observed: 'storeUsed: 790 GB, ingest: 20 MB/s' }, 2.2],
    ['250 GB at 5 MB/s', {}, 13.9],
    ['a reserve of 120 GB leaves 180', { tikv: `${uncompressed}, storage.reserve-space: 120000000000` }, 10],
    // Zstandard saves 1 - 690 / 1500 / 1.11 = 59 % of this data, and LZ4 three quarters of that.
    ['LZ4 shrinks the log to 56 %', { tikv: '' }, 24.7],
    ['the data grows too', { workload: 'growth: 100 GB/day' }],
    ['old versions of a day are in the measured size', { more: 'formulas: { gc_life_time: 24 h }' }, 13.9],
    [
      'the writes follow from the queries',
      { workload: 'qps: 9000, reads: 20 %', observed: 'storeUsed: 70 %' },
    ],
    ['the size on disk is estimated', { observed: 'ingest: 5 MB/s' }],
    // Each store has half of the Regions, and the absent store has half of those.
    [
      'PD waits for days',
      {
        zones: [2, 2, 2],
        pd: 'schedule.max-store-down-time: 96h',
        table: `${random}, ${random.replace('t,', 'u,')}`,
      },
      55.6,
    ],
    [
      'a zone may not be rebuilt elsewhere',
      { zones: [2, 2, 2], pd: isolated, more: 'objectives: { survive: zone }' },
      27.8,
      'zone=z0',
    ],
  ];
  for (const [title, setup, hours] of rows)
    it(`ends after ${hours ?? 'some'} hours: ${title}`, () => {
      const { fullMs } = roomOf(setup) ?? assert.fail();
      if (hours !== undefined) assertNear(fullMs, hours * hourMs, 0.02);
    });

  for (const [title, setup, , failed = firstStore] of someOf(rows, 2)) {
    it(`passes in a simulation, and a longer one fills a disk: ${title} @all`, () => {
      const { fullMs } = roomOf(setup) ?? assert.fail();
      const shorter = outageOf(setup, failed, 0.9 * fullMs);
      assert.deepEqual([shorter.writes.fullMs, shorter.verdict.ok], [null, true]);
      const longer = outageOf(setup, failed, 1.2 * fullMs);
      assert.deepEqual([longer.outcome.status, longer.writes.keptLog?.fillsDisk], ['failed', true]);
      assert.match(longer.outcome.headline, /\bRaft log\b/);
    });
  }

  it('is rounded down in its sentence', () => {
    assert.match(roomOf({})?.sentence ?? '', /one machine\D+ 13 h\.$/);
  });

  const silent: readonly (readonly [string, Setup])[] = [
    [
      '5,588 Regions keep 16 MiB each, or 94 GB',
      { tikv: `${uncompressed}, raftstore.raft-log-gc-size-limit: 16MB` },
    ],
    [
      'they keep 10,000 entries of 1 kB each, or 56 GB',
      { tikv: `${uncompressed}, raftstore.raft-log-gc-count-limit: 10000` },
    ],
    ['one Region takes all writes', { table: rising, more: 'formulas: { insert_share: 100 % }' }],
    ['PD rebuilds the replicas', { zones: [2, 2, 2], observed: 'storeUsed: 400 GB, ingest: 5 MB/s' }],
  ];
  for (const [title, setup] of silent)
    it(`has no end if ${title}`, () => assert.equal(roomOf(setup), undefined));

  for (const [title, setup] of someOf(silent, 2)) {
    it(`has no end in a simulation of three days either, if ${title} @all`, () => {
      assert.equal(outageOf(setup, firstStore, 72 * hourMs).writes.fullMs, null);
    });
  }

  it('is not given if the share of the writes is only assumed', () => {
    assert.equal(roomOf({ workload: 'qps: 90000', observed: 'storeUsed: 700 GB' }), undefined);
  });
});
