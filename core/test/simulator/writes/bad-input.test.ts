import { strict as assert } from 'node:assert';
import { refused } from './cluster';

const workload = '{ tables: [{ name: shop.orders, rows: 1000, row: 1 kB }] }';

describe('a scenario with writes is refused at its line', () => {
  const rows = [
    [
      'an unknown table',
      'events: [{ at: 0 s, do: drop, table: order }]',
      /no table order\. Use one of shop\.orders/,
    ],
    ['a rate without a unit', 'events: [{ at: 0 s, do: write, rate: 20, for: 1 h }]', /unit/],
    ['a load without an end', 'events: [{ at: 0 s, do: write, rate: 2 MB/s }]', /needs `for`/],
    ['a delete without a share', 'events: [{ at: 0 s, do: delete, table: orders }]', /needs `share`/],
    [
      'a table that was dropped',
      'events: [{ at: 0 s, do: drop, table: orders }, { at: 1 h, do: split, table: ORDERS, regions: 8 }]',
      /has been dropped/,
    ],
    [
      'a life time below the least',
      'events: [{ at: 0 s, do: set, config: { tidb_gc_life_time: 5m } }]',
      /at least 10m/,
    ],
    ['a plan without writes', 'writes: plan', /The plan file has no writes/],
    ['eleven years', 'until: 11 years\nevents: [{ at: 0 s, do: drop, table: orders }]', /10 years/],
    [
      'a year without writes',
      'until: 1 year\nevents: [{ at: 0 s, fail: machine=10.0.0.1 }]',
      /at most 30 days/,
    ],
  ] as const;
  for (const [what, scenario, wanted] of rows) {
    it(`for ${what}`, () => {
      const { problem, isChecked } = refused({ workload, scenario });
      assert.match(problem, /^a\.scenario\.yaml, line 2: /);
      assert.match(problem, wanted);
      assert.ok(isChecked);
    });
  }
});
