import { strict as assert } from 'node:assert';
import { assertNear, simulated } from './cluster';

const mib = 1024 ** 2;
const workload = '{ tables: [{ name: t, rows: 1, row: 1 kB, primary: auto_increment }] }';
const write = (amountMib: number) => `{ at: 1 s, do: write, table: t, rate: 1 MiB/s, for: ${amountMib} s }`;

describe('the Raft log and the memtables of an empty store, on whose disk a byte takes half a byte', () => {
  // The settings; MiB written; MiB of the log, the memtables and the SST files at the end.
  const rows = [
    ['', 1, 256, 1, 0],
    ['', 200, 384, 200, 0, ' @all'],
    ['', 488, 640, 288, 100],
    ['coprocessor.region-split-size: 16MB', 200, 384, 200, 0, ' @all'],
    ['raft-engine.target-file-size: 32MB', 100, 160, 100, 0],
    ['raft-engine.purge-threshold: 256MB', 488, 384, 288, 100],
    ['rocksdb.defaultcf.write-buffer-size: 28MB', 488, 640, 188, 150],
    ['raft-engine.enable: false', 100, 100, 100, 0],
  ] as const;
  for (const [setting, written, log, memtables, tables, tag = ''] of rows) {
    it(`${setting || 'the defaults'}: ${written} MiB take ${log} + ${memtables} + ${tables} MiB${tag}`, () => {
      const tikv = `storage.reserve-space: 0MB, ${setting}`;
      const scenario = `events: [${write(written)}]\nuntil: 10 min`;
      const [store] = simulated({ stores: 3, workload, tikv, scenario }).stores;
      assertNear(store?.after.usedBytes, (log + memtables + tables) * mib, 0.01);
    });
  }

  // 800 MiB less a reserve of 100 and its placeholder of 20 leave 680. With 256 MiB written, the next file makes it 768.
  for (const until of ['10 min', '30 d']) {
    it(`fill a small disk with their next file, in a simulation of ${until}`, () => {
      const tikv = 'raftstore.capacity: 800MB, storage.reserve-space: 100MB';
      const { writes } = simulated({
        stores: 3,
        workload,
        tikv,
        scenario: `events: [${write(500)}]\nuntil: ${until}`,
      });
      assert.equal(writes.limit, 'disk-space');
      assertNear(writes.acceptedBytes, 256 * mib, 0.01);
    });
  }
});
