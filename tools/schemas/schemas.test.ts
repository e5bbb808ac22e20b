import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseQuantity } from '#core/base/units/parse-quantity';
import { planKeys } from '#core/input/formats/plan/keys';
import { generatedPages } from './pages';
import { schemas } from './schemas';

describe('the generated pages', () => {
  for (const [path, text] of generatedPages()) {
    it(`${path} is what \`npm run schemas\` writes`, () => assert.equal(readFileSync(path, 'utf8'), text));
  }

  it('have an example of every value of a plan', () => {
    const bare = planKeys.filter(
      ({ type, example }) => type.kind !== 'map' && type.kind !== 'list' && example === undefined,
    );
    assert.deepEqual(bare, []);
  });
});

describe('the JSON Schemas', () => {
  for (const [dimension, text] of [
    ['rate', '40k'],
    ['rate', '1.5M/s'],
    ['rate', '4万'],
    ['rate', 'many'],
    ['growth', '每月１０％'],
    ['nodePrice', '$1,200/month'],
    ['count', '20亿'],
    ['bytes', '500M'],
  ] as const) {
    it(`agree with the reader on ${text} as ${dimension}`, () => {
      const { definitions } = JSON.parse(readFileSync('schemas/plan.schema.json', 'utf8'));
      assert.equal(
        new RegExp(definitions[dimension].anyOf[1].pattern, 'u').test(text),
        parseQuantity(text, dimension).ok,
      );
    });
  }

  for (const [name, text] of schemas()) {
    it(`${name} is what \`npm run schemas\` makes`, () => {
      assert.equal(readFileSync(join('schemas', name), 'utf8'), text);
    });
  }
});
