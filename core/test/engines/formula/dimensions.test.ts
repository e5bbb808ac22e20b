import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { checkExpression } from '#core/engines/formula/check';
import { dimensionOf, unitText } from '#core/engines/formula/dimensions';
import { readExpression } from '#core/engines/formula/expression';
import { unitOf } from '#core/engines/formula/formula';

const units: Readonly<Record<string, string>> = {
  data: 'B',
  disk: 'B',
  cpu: 'cores',
  qps: '/s',
  stores: 'count',
  wait: 'ms',
  price: 'USD/h',
};
const scope = new Map(Object.entries(units).map(([name, unit]) => [name, unitOf(unit).exponents]));

function measure(text: string): string {
  const parsed = readExpression(text);
  assert.ok(parsed.ok, text);
  const measured = dimensionOf(parsed.expression, (name) => scope.get(name));
  return measured.ok ? unitText(measured.exponents) : render(measured.problem.message, 'en');
}

describe('dimensions of expressions', () => {
  const rows: readonly (readonly [string, string])[] = [
    ['data + disk', 'B'],
    ['data + cpu', 'B and cores cannot be combined by +'],
    ['data + 5', 'B and 1 cannot be combined by +'],
    ['data + 5 GiB', 'B'],
    ['data / disk', '1'],
    ['data * qps', 'B/s'],
    ['price * 730 h', 'USD'],
    ['price / data', 'USD/B/s'],
    ['max(data, stores)', 'B and 1 cannot be combined by max'],
    ['data > disk ? stores : 1', '1'],
    ['data > stores ? stores : 1', 'B and 1 cannot be combined by >'],
    ['data > disk ? data : 1', 'B and 1 cannot be combined by ? :'],
    ['data > disk', 'A comparison is not a value; use it before ? :'],
    ['data ? 1 : 2', 'A condition needs a comparison before ?'],
    ['data ^ 2', 'B^2'],
    ['sqrt(data ^ 2)', 'B'],
    ['sqrt(data)', 'There is no square root of B'],
    ['wait * qps', '1'],
    ['unknown * 2', 'There is no formula or input named unknown'],
  ];
  for (const [text, expected] of rows)
    it(`${text}: ${expected}`, () => assert.equal(measure(text), expected));

  it('names the nearest input, and the dimension that the formula has', () => {
    const near = checkExpression('dta * 2', 'disk', scope);
    assert.ok(!near.ok);
    assert.equal(
      render(near.problem.message, 'en'),
      'There is no formula or input named dta; did you mean data?',
    );
    assert.deepEqual([near.problem.from, near.problem.to], [0, 3]);
    const wrong = checkExpression('data * qps', 'disk', scope);
    assert.ok(!wrong.ok);
    assert.equal(render(wrong.problem.message, 'en'), 'The formula disk must be B, and this is B/s');
  });
});
