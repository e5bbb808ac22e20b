import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { layingOut } from '#core/simulator/pd/layout/regions';
import { World } from '#core/simulator/pd/world';
import { Pieces } from '#core/simulator/writes/pieces';
import { describedBy, zoned } from '../../cluster-of';
import { assertNear, simulated } from './cluster';

/** A table of 1 GB. */
const table = (keys: string) => `{ tables: [{ name: t, rows: 1000000, row: 1 kB, ${keys} }] }`;
const writing = (rate: string, time: string, events = '') =>
  `events: [{ at: 0 s, do: write, table: t, rate: ${rate}, for: ${time} }, ${events}]\nuntil: ${time}`;
const usedGrowth = ({ series }: ReturnType<typeof simulated>) =>
  (series.at(-1)?.usedBytes ?? 0) - (series[0]?.usedBytes ?? 0);

describe('writes to a table', () => {
  it('get half of the leader’s network, because it sends them to two followers', () => {
    const { writes } = simulated({
      workload: table('primary: sequential'),
      scenario: writing('8 MB/s', '10 s'),
      more: 'network: { bandwidth: 10 MB/s }',
    });
    assert.equal(writes.limit, 'network');
    assertNear(writes.acceptedBytes, 10 * 5e6, 0.01);
  });

  it('are divided among the rows and an index, and take 3 × half their bytes', () => {
    const result = simulated({
      workload: table('primary: random, indexes: 1'),
      scenario: writing('1 MB/s', '100 s'),
      formulas: 'raft_log: 0 B',
    });
    assertNear(usedGrowth(result), 100e6 * 1.5, 0.02);
  });

  // TiKV truncates a Region's log at three quarters of the split size, which is 192 MiB.
  for (const [rate, needsSnapshot] of [
    ['100 kB/s', false],
    ['5 MB/s', true],
  ] as const)
    it(`at ${rate} reach a store by ${needsSnapshot ? 'snapshot' : 'the log'} after it was down for 2 min`, () => {
      const store = '"store=10.0.0.1:20160"';
      const { stores } = simulated({
        stores: 3,
        workload: table('primary: sequential'),
        scenario: writing(rate, '3 min', `{ at: 0 s, fail: ${store} }, { at: 2 min, heal: ${store} }`),
      });
      const catchUp = stores[0]?.catchUp;
      assert.ok(catchUp && catchUp.byLog + catchUp.bySnapshot > 0);
      assert.equal(catchUp.bySnapshot > 0, needsSnapshot);
    });

  it('are spread by the hot-region scheduler, until none of 8 stores leads more than 5 of 32 shards', () => {
    const { series } = simulated({
      stores: 8,
      workload: '{ tables: [{ name: t, rows: 50000000, row: 1 kB, primary: auto_random }] }',
      scenario: writing('4 MB/s', '12 min'),
    });
    const led = series.flatMap(({ written, hottest }) => (written > 0 ? Math.round(32 * hottest) : []));
    assert.deepEqual(
      [led[0], led.at(-1)].map((count = 0) => count > 5),
      [true, false],
    );
  });

  // A Region is hot if it takes more than an even share of the stores that have data.
  for (const [leaving, isHot] of [
    [[], true],
    [[4, 5], false],
  ] as const)
    it(`in 4 partitions are ${isHot ? '' : 'not '}hot on ${5 - leaving.length} of 5 stores`, () => {
      const scaleIns = leaving
        .map((host) => `{ at: 0 s, do: scaleIn, store: "10.0.0.${host}:20160" }, `)
        .join('');
      const { writes } = simulated({
        stores: 5,
        workload: table('primary: auto_increment, partitions: 4'),
        scenario: `events: [${scaleIns}{ at: 10 min, do: write, table: t, rate: 4 MB/s, for: 10 s }]`,
      });
      assert.equal(writes.hot !== null, isHot);
    });

  it('fill each of three disks to 75 % at half their rate', () => {
    const { series, writes } = simulated({
      stores: 3,
      disk: 'size: 100 GB, bandwidth: 2 GB/s',
      workload: '{ tables: [{ name: t, rows: 140000000, row: 1 kB, primary: random }] }',
      scenario: 'events: [{ at: 0 s, do: write, table: t, rate: 2 MB/s, for: 3 h }]\nuntil: 240 h',
      formulas: 'raft_log: 0 B',
    });
    const roomBytes = (0.75 - (series[0]?.fullest ?? 0)) * 100e9;
    // The shortest step fills 0.1 % of a disk.
    assertNear(writes.lowSpaceMs, (1000 * roomBytes) / 1e6, 0.1e9 / roomBytes);
  });
});

describe('garbage', () => {
  // The life time is 10 min, and a round runs every 10 min. The first round after the life time is at 20 min.
  for (const [until, freedGb] of [
    ['19 min', 0],
    ['21 min', 1.5],
  ] as const)
    it(`of ${freedGb} GB is freed ${until} after a drop`, () => {
      const result = simulated({
        workload: table('primary: random'),
        scenario: `events: [{ at: 0 s, do: drop, table: t }]\nuntil: ${until}`,
      });
      assert.ok(Math.abs(usedGrowth(result) / 1e9 + freedGb) < 0.1, `${usedGrowth(result)}`);
    });

  it('adds its share to all pieces, unless that changes by less than 0.01 %', () => {
    const described = describedBy(zoned(3, 1));
    const part = {
      table: 't',
      isRows: true,
      dataClass: 0,
      entryBytes: 1,
      entries: 1,
      tails: 0,
      partitions: 1,
      bytes: 1e6,
      regions: 1,
    };
    const world = new World(described, toEnd(layingOut(described, 1)));
    const pieces = new Pieces(world, [part], described.view.config.regionLimits, {
      diskPerByte: 1,
      copyBytes: 1e6,
    });
    for (const range of pieces.ranges) pieces.put(range, 1, { bytes: 1e6, regions: 1, share: 1, tails: 0 });
    const sizes = [500_000, 500_050, 250_000].map((bytes) => {
      pieces.setGarbage(bytes);
      return pieces.onDisk(100);
    });
    assert.deepEqual(sizes, [150, 150, 125]);
  });
});
