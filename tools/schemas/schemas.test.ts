import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { planKeys } from '#core/input/formats/plan/keys';
import { planPage, withKeys } from './plan-page';
import { schemas } from './schemas';

describe('the page of the plan', () => {
  it('has the keys that `npm run schemas` writes', () => {
    const page = readFileSync(planPage, 'utf8');
    assert.equal(page, withKeys(page));
    assert.match(page, /`tables\[\]\.rows`/);
  });

  it('has an example of every value', () => {
    const bare = planKeys.filter(
      ({ type, example }) => type.kind !== 'map' && type.kind !== 'list' && example === undefined,
    );
    assert.deepEqual(bare, []);
  });
});

describe('the JSON Schemas', () => {
  for (const [name, text] of schemas()) {
    it(`${name} is what \`npm run schemas\` makes`, () => {
      assert.equal(readFileSync(join('schemas', name), 'utf8'), text);
    });
  }
});
