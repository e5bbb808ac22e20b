import { strict as assert } from 'node:assert';
import { type Counts, compared } from './counts';

describe('the counts of calls', () => {
  const stored = { all: 1000, slipsIn: 0, describeAnew: 2 };
  const rows: readonly [change: Counts, faults: number, hasFallen: boolean][] = [
    [{}, 0, false],
    [{ all: 1050 }, 0, false],
    [{ all: 1051 }, 1, false],
    [{ all: 950 }, 0, false],
    [{ all: 949 }, 0, true],
    [{ slipsIn: 1 }, 1, false],
    [{ describeAnew: 1 }, 0, false],
    [{ all: 900, describeAnew: 3 }, 1, true],
    [{ all: 2000, newFunction: 1 }, 2, false],
  ];
  for (const [change, faults, hasFallen] of rows)
    it(`have ${faults} faults after ${JSON.stringify(change)}`, () => {
      const comparison = compared({ ...stored, ...change }, stored);
      assert.deepEqual([comparison.faults.length, comparison.hasFallen], [faults, hasFallen]);
    });

  it('fail a workload that has no stored counts', () => {
    assert.deepEqual(compared({ all: 1200 }).faults, ['The calls of all functions rose from 0 to 1,200.']);
  });
});
