import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { survey } from './survey';

describe('the survey of a property', () => {
  const check = (value: number) => {
    assert.ok(value < 7, `${value} is too large`);
    assert.ok(value !== 2, 'it is two');
  };
  const options = {
    plugins: [survey],
    numRuns: 2,
    examples: [1, 2, 7, 8, 3].map((value): [number] => [value]),
  };
  const report = /2 of 7: N is too large\nThe first is \[7\].*1 of 7: it is two/s;

  it('lists all failures by kind, the most frequent first', () =>
    assert.throws(() => fc.assert(fc.property(fc.nat(1), check), options), report));

  it('does the same for an asynchronous property', () =>
    assert.rejects(
      fc.assert(
        fc.asyncProperty(fc.nat(1), async (value) => check(value)),
        options,
      ),
      report,
    ));

  it('passes a property that holds', () =>
    assert.doesNotThrow(() => fc.assert(fc.property(fc.nat(1), check), { plugins: [survey] })));
});
