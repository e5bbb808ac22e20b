import { strict as assert } from 'node:assert';
import { outageWords } from '#core/answers/judge/outage-first';
import { render } from '#core/base/messages/message';

describe('the headline of an outage', () => {
  const rows = [
    [{ basis: 'counted' }, '25 % of the data is offline', true],
    [{ basis: 'expected' }, 'About 25 % of the data is offline', true],
    [{ basis: 'expected', unavailable: 1 }, '100 % of the data is offline', true],
    [{ basis: 'possible' }, 'About 25 % of the data may be offline', false],
    [{ basis: 'possible', isUpperBound: true }, 'Up to 25 %', false],
    [{ basis: 'possible', lacksZones: true }, 'Cannot tell', false],
  ] as const;
  for (const [fields, start, isCertain] of rows)
    it(`begins with “${start}” for ${JSON.stringify(fields)}`, () => {
      const words = outageWords({
        unavailable: 0.25,
        lost: 0,
        stores: [],
        full: [],
        removed: [4, 5],
        members: [],
        ...fields,
      });
      assert.deepEqual(
        [render(words.headline, 'en').slice(0, start.length), words.isCertain],
        [start, isCertain],
      );
      assert.match(render(words.cause, 'en'), /^W[^.]*store 4.*store 5/);
    });
});
