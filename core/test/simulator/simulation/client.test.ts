import { strict as assert } from 'node:assert';
import { play } from './play';

describe('what clients see', () => {
  it('the mean share of failing requests behind a cut is that over the places of PD’s leader', () => {
    const { errors } = play(['0 s, fail: zone=z1, how: { partition: { to: zone=z2 } }']).client;
    // A TiDB at an end loses a third of the leaders. In a third of the cases it also loses the schema, and with it the
    // other writes. In a third of the cases it loses PD's leader, and with it everything.
    const withPd = 1 / 3 + (1 / 3) * 0.2 * (2 / 3);
    assert.equal(errors.at(-1)?.share.toFixed(2), ((2 / 3) * (1 / 3 + (2 / 3) * withPd)).toFixed(2));
  });

  const rows = [
    ['slowDisk', 'wait'],
    ['fullDisk', 'fail'],
  ] as const;
  for (const [how, effect] of rows)
    it(`writes ${effect} during 5 s of ${how}`, () => {
      const store = '"store=10.0.1.1:20160"';
      const { client } = play([`0 s, fail: ${store}, how: ${how}`, `5 s, heal: ${store}`]);
      assert.deepEqual([client.isWaiting ? 'wait' : 'fail', client.recoveredMs?.mid], [effect, 5000]);
    });
});
