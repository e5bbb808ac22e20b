/** While a store is down, all answers give one share for the same further loss. */

import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { simulate, survive } from '#core/index';

describe('one more loss beside a store that is down', () => {
  it('takes the same share offline in survive and in simulate', () => {
    const files = ['topology.yaml', 'state/store.json', 'state/config.json'].map((path) => ({
      path,
      text: readFileSync(`samples/full-disk/${path}`, 'utf8'),
    }));
    const [general, named] = [survive(files), simulate(files, { fail: 'host=h1' })].map(
      (answer) => (answer.ok && /[\d.]+ %/.exec(answer.result.outcome.headline)?.[0]) || assert.fail(),
    );
    assert.equal(general, named);
  });
});
