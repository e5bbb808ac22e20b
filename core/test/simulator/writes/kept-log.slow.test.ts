import { strict as assert } from 'node:assert';
import { usualDowntimeMs } from '#core/model/results/simulation/downtime';
import { stated } from '../../stated';
import { assertNear, simulated } from './cluster';

const [mib, gb] = [1024 ** 2, 1e9];
const uncompressed = 'raft-engine.batch-compression-threshold: 0';
const tableOf = (primary: string) =>
  `{ tables: [{ name: t, rows: 268435456, row: 1 kB, primary: ${primary}, indexes: 0 }] }`;
const fail = (store: number) => `{ at: 0 s, fail: store=10.0.0.${store}:20160 }`;
const updates = (rate: string) => ({ workload: tableOf('random'), more: `observed: { ingest: ${rate} }` });
const scenarioOf = (until: string, ...events: string[]) =>
  `writes: plan\nevents: [${events.join(', ')}]\nuntil: ${until}`;

describe('the Raft log that is kept for an absent store, with 1,000 Regions of 256 MiB', () => {
  // The settings; the rate of the updates for 10,000 s; the log on each of the two other stores.
  const rows = [
    [uncompressed, '5 MB/s', 50 * gb],
    // Zstandard saves half of this data, and LZ4 three quarters of that.
    ['', '5 MB/s', 0.625 * 50 * gb],
    [`${uncompressed}, raft-engine.enable: false`, '5 MB/s', 0.625 * 50 * gb],
    [`${uncompressed}, raft-engine.purge-threshold: 1GB`, '5 MB/s', 50 * gb],
    [`${uncompressed}, raftstore.raft-log-gc-size-limit: 16MB`, '5 MB/s', 1000 * 16 * mib],
    [`${uncompressed}, raftstore.raft-log-gc-count-limit: 20000`, '5 MB/s', 1000 * 20_000 * 1000],
    // By default, the 196,608 entries of 1 kB are reached just before the 192 MiB.
    [uncompressed, '40 MB/s', 1000 * 196_608 * 1000],
  ] as const;
  for (const [tikv, rate, bytes] of rows) {
    it(`takes ${Math.round(bytes / gb)} GB at ${rate} with ${tikv || 'the defaults'}`, () => {
      const scenario = scenarioOf('10000 s', fail(3));
      const { writes, stores } = simulated({ stores: 3, tikv, ...updates(rate), scenario });
      assertNear(writes.keptLog?.bytes, bytes, 0.02);
      const [first = 0, second = 0, absent = 0] = stores.map(
        ({ before, after }) => after.usedBytes - before.usedBytes,
      );
      for (const grown of [first, second]) assertNear(grown - absent, bytes, 0.1);
    });
  }

  it('is that of one Region under rising keys, because a Region that splits off has an empty log', () => {
    const scenario = `events: [${fail(3)}, { at: 1 min, do: write, table: t, rate: 5 MB/s, for: 3 h }]`;
    const { writes } = simulated({
      stores: 3,
      tikv: uncompressed,
      workload: tableOf('auto_increment'),
      scenario,
    });
    assertNear(writes.keptLog?.bytes, 196_608 * 1000, 0.02);
  });

  it('follows Regions that grow and split', () => {
    const scenario = `events: [${fail(3)}, { at: 1 min, do: write, table: t, rate: 30 MB/s, for: 10000 s }]`;
    const { writes, splits } = simulated({
      stores: 3,
      tikv: uncompressed,
      workload: tableOf('random'),
      scenario,
    });
    assert.ok(splits >= 1000);
    assertNear(writes.keptLog?.bytes, 300 * gb, 0.02);
  });

  // What ends the absence; the number of stores; the events.
  const endings = [
    ['the store has caught up', 3, [fail(3), '{ at: 3 h, heal: store=10.0.0.3:20160 }']],
    ['PD has replaced its replicas', 4, [fail(4)]],
  ] as const;
  for (const [title, stores, events] of endings) {
    it(`is freed once ${title}`, () => {
      const scenario = scenarioOf('24 h', ...events);
      const {
        writes,
        stores: [first],
      } = simulated({ stores, tikv: uncompressed, ...updates('5 MB/s'), scenario });
      assert.ok((writes.keptLog?.bytes ?? 0) > 4 * gb);
      // The store ends with all data, the usual log of 10 GiB and the placeholder file.
      assertNear(first?.after.usedBytes, (134.2 + 10.7 + 10) * gb, 0.03);
    });
  }

  it('is not blamed for a disk that inserts fill after the outage', () => {
    const events = [
      fail(3),
      '{ at: 1 h, heal: store=10.0.0.3:20160 }',
      '{ at: 2 h, do: write, rate: 100 MB/s, for: 6 h }',
    ];
    const { writes } = simulated({ stores: 3, ...updates('5 MB/s'), scenario: scenarioOf('9 h', ...events) });
    assert.ok(writes.fullMs !== null);
    assert.equal(writes.keptLog?.fillsDisk, false);
  });

  // 1 TB less 145 GB in use, the placeholder and both reserves leave 745 GB, which take 5.2 h at 40 MB/s.
  const unlimited = {
    stores: 3,
    tikv: `${uncompressed}, raftstore.raft-log-gc-size-limit: 2GB, raftstore.raft-log-gc-count-limit: 9000000`,
    ...updates('40 MB/s'),
  };
  for (const until of ['12 h', '365 d']) {
    it(`fills a disk at the same time in a simulation of ${until}`, () => {
      const scenario = scenarioOf(until, fail(3), '{ at: 7 h, heal: store=10.0.0.3:20160 }');
      const { writes, client } = simulated({ ...unlimited, scenario });
      assertNear(writes.fullMs, 5.2 * 3_600_000, 0.05);
      // The election and the refused writes are two interruptions, so the time since the failure is no downtime.
      assert.equal(usualDowntimeMs({ client, writes }), undefined);
    });
  }

  it('gets a note on when it will fill a disk, if the simulation ends before that', () => {
    const result = simulated({ ...unlimited, scenario: scenarioOf('1 h', fail(3)) });
    assert.match(stated(result, 'log-later'), /fills a disk after about 5(?:\.[1-3])? h/);
  });
});
