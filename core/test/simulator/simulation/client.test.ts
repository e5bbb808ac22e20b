import { strict as assert } from 'node:assert';
import { play } from './play';

describe('what clients see', () => {
  it('2/9 of the requests fail if two of three TiDB each cannot reach a third of the leaders', () => {
    const { errors } = play(['0 s, fail: zone=z1, how: { partition: { to: zone=z2 } }']).client;
    assert.equal(errors.at(-1)?.share.toFixed(2), (2 / 9).toFixed(2));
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
