import { strict as assert } from 'node:assert';
import type { Interval } from '#core/base/units/quantity';
import { describeCluster } from '#core/model/description/describe';
import { openWorkspace } from '#core/workspace/workspace';
import { zoned } from '../../cluster-of';

function sheetOf(workload: string, more = '') {
  const text = `workload: { qps: 10000, ${workload} }\nhardware: { default: { cpu: 16 } }\n${more}`;
  const { clusters, plans } = openWorkspace([
    { path: 'a.yaml', text: zoned(3, 2) },
    { path: 'a.plan.yaml', text },
  ]);
  const [cluster] = clusters;
  assert.ok(cluster);
  return describeCluster(cluster, plans.get(cluster)).demand.sheet;
}

/** µs of a core for a query, on nodes of 16 cores. */
function cost(role: 'tidb' | 'tikv', workload: string, more = ''): Interval {
  const cores = sheetOf(workload, more).value(`${role}_cores_needed`);
  assert.ok(cores);
  const micros = (needed: number) => Math.round((needed * 0.8 * 1e6) / 10_000);
  return { low: micros(cores.low), mid: micros(cores.mid), high: micros(cores.high) };
}

describe('the CPU time of a query', () => {
  // The bank of performance-tuning-practices. The updates filled 96 cores of TiKV at 58,856 a second.
  const published = [
    ['the bank, with cached prepared statements', 'tidb', 'reads: 90 %', 'costPerQuery: typical', 560],
    ['the bank, with cached prepared statements', 'tikv', 'reads: 90 %', 'costPerQuery: typical', 304],
    ['the bank, without prepared statements', 'tidb', 'reads: 90 %', 'costPerQuery: heavy', 1083],
    ['the bank, preparing each statement anew', 'tidb', 'reads: 90 %', 'costPerQuery: heavy', 1425],
    ['updates of an indexed column', 'tikv', 'reads: 0 %', 'autocommit: 100 %', 1631],
  ] as const;
  for (const [name, role, mix, key, measured] of published) {
    it(`holds ${name} on ${role}, and ${key} narrows the range`, () => {
      const [wide, narrow] = [cost(role, mix), cost(role, `${mix}, ${key}`)];
      for (const { low, high } of [wide, narrow])
        assert.ok(low <= measured && measured <= high, `${measured} is not within ${low}–${high}`);
      assert.ok(narrow.high / narrow.low < wide.high / wide.low);
    });
  }

  it('holds the bank with cached tables, which took 351 µs on TiDB, only as a benchmark', () => {
    assert.ok(cost('tidb', 'reads: 90 %, costPerQuery: simple').low <= 351);
    assert.ok(cost('tidb', 'reads: 90 %').low > 351);
  });

  it('follows a measurement, whatever the keys say', () => {
    const observed = 'observed: { tidbCpu: 30 %, tikvCpu: 20 % }';
    for (const role of ['tidb', 'tikv'] as const) {
      const measured = cost(role, 'costPerQuery: heavy, autocommit: 100 %', observed);
      assert.deepEqual(measured, cost(role, '', observed));
      assert.equal(measured.low, measured.high);
    }
  });
});

describe('the bytes that a query returns', () => {
  // TiProxy's performance test: 100 of sysbench's rows of 188 B are an answer of 15 kB, and one scan in four is a sum.
  for (const [mix, row, bytes] of [
    ['statements: { pointGet: 100 % }', '1 kB', 1000],
    ['statements: { rangeScan: 100 % }', '188 B', 11_500],
    ['statements: { rangeScan: 100 % }', '1 kB', 11_500],
    ['statements: { rangeScan: 100 % }', '50 B', 5000],
    ['statements: { rangeScan: 100 % }', '40 kB', 40_000],
    ['reads: 100 %', '1 kB', 4000],
  ] as const)
    it(`${mix}, rows of ${row}: ${bytes} B`, () => {
      const sheet = sheetOf(`${mix}, tables: [{ name: t, rows: 1e6, row: ${row} }]`);
      assert.equal(Math.round(sheet.value('query_bytes')?.mid ?? 0), bytes);
    });
});
