import { strict as assert } from 'node:assert';
import { defaultSampling } from '#core/engines/formula/sampling';
import { Sheet } from '#core/engines/formula/sheet';

const words = { en: '' };
const row = { unit: 'factor', title: words, explanation: words, source: '' };
const range = { low: '1', mid: '2', high: '4' };

function sheetOf(expression: string, sampling = defaultSampling): Sheet {
  const formulas = Object.entries({ a: range, b: range, result: expression }).map(([name, expression]) => ({
    ...row,
    name,
    expression,
  }));
  return new Sheet(formulas, new Map(), new Map(), [], sampling);
}

describe('ranges by sampling', () => {
  const rows: readonly (readonly [string, readonly number[] | undefined])[] = [
    ['3 * a', [3, 6, 12]],
    ['8 / a', [2, 4, 8]],
    ['a - a', [0, 0, 0]],
    ['a * a', [1, 4, 16]],
    ['a > 3 ? 10 : 1', [1, 1, 10]],
    ['a > 0 ? a : nobody', [1, 2, 4]],
    ['a + nobody', undefined],
    ['nobody > 0 ? 1 : 2', undefined],
    ['min(1, a / 0)', undefined],
    ['result + 1', undefined],
  ];
  for (const [text, expected] of rows) {
    it(`${text}, with a from 1 over 2 to 4: ${expected ?? 'no value'}`, () => {
      const value = sheetOf(text).value('result');
      assert.deepEqual(value && [value.low, value.mid, value.high], expected);
    });
  }

  it('adds independent errors in quadrature', () => {
    const high = sheetOf('a * b', { ...defaultSampling, samples: 40_000 }).value('result')?.high ?? 0;
    assert.ok(Math.abs(high / (4 * 2 ** Math.SQRT2) - 1) < 0.06, `${high}`);
  });

  it('gives nearly the same range with other seeds', () => {
    const highs = [1, 2, 3, 4, 5].map(
      (seed) => sheetOf('a + b', { ...defaultSampling, seed }).value('result')?.high ?? 0,
    );
    assert.ok(Math.max(...highs) / Math.min(...highs) < 1.02, `${highs}`);
  });

  it('keeps a measured value at its middle', () => {
    const sheet = sheetOf('a * b', { ...defaultSampling, pinned: new Set(['b']) });
    assert.deepEqual([sheet.value('result')?.low, sheet.value('result')?.high], [2, 8]);
    assert.deepEqual(sheet.uncertaintiesOf('result'), ['a', 'b']);
  });
});
