import { strict as assert } from 'node:assert';
import { stratifiedStreams } from '#core/engines/elections/even-streams';

describe('stratified random streams', () => {
  it('cover each part of the range exactly once in each draw', () => {
    const streams = stratifiedStreams(1, 'test', 50);
    const parts = Array.from({ length: 50 }, (_, part) => part);
    for (let draw = 0; draw < 10; draw++) {
      const drawn = streams.map(({ below }) => below(50)).sort((one, other) => one - other);
      assert.deepEqual(drawn, parts);
    }
  });
});
