import { strict as assert } from 'node:assert';
import { play } from './play';

describe('a wrong clock on PD that is corrected after a minute', () => {
  // Timestamps follow a clock forwards at once, and never go back.
  for (const [by, expected] of [
    ['1 h', ['moves', 'freezes']],
    ['-1 h', ['freezes', 'moves']],
  ] as const)
    it(`${expected.join(' and then ')} the timestamps, if it is off by ${by}`, () => {
      const { events } = play([`0 s, fail: zone=z1, how: { clock: { by: ${by} } }`, '1 min, heal: zone=z1']);
      assert.deepEqual(JSON.stringify(events).match(/moves(?= its timestamps)|freezes/g), expected);
    });
});

describe('the eviction of leaders', () => {
  it('takes 10 × 30 ms for 10 leaders, one at a time', () => {
    const eviction = play([
      '0 s, do: set, config: { leader-schedule-limit: 1 }',
      '1 min, do: evictLeader, store: "10.0.1.1:20160"',
    ]).operations.at(-1);
    assert.deepEqual([eviction?.leaders, eviction?.endsMs], [10, 60_000 + 10 * 30]);
  });
});
