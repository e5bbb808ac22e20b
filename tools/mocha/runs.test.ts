import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { examplesSuffice, runs, someOf } from './runs';

describe('the inputs of a property', () => {
  /** Examples are negative, and drawn inputs are not. */
  const examplesOf = (count: number) => Array.from({ length: count }, (_, at): [number] => [-1 - at]);
  const kindsOf = (seen: readonly number[]) => seen.map((value) => (value < 0 ? 'e' : 'd')).join('');

  for (const [examples, numRuns, expected] of [
    [0, 2, 'dd'],
    [1, 2, 'edd'],
    [3, 2, 'eeedd'],
    [2, 4, 'eedddd'],
  ] as const)
    it(`are ${numRuns} drawn ones after ${examples} examples, also if it is asynchronous`, async () => {
      const seen: number[] = [];
      const note = (value: number) => void seen.push(value);
      const options = { numRuns, examples: examplesOf(examples) };
      fc.assert(fc.property(fc.nat(), note), options);
      await fc.assert(
        fc.asyncProperty(fc.nat(), async (value) => note(value)),
        options,
      );
      assert.equal(kindsOf(seen), expected + expected);
    });

  for (const [examples, expected] of [
    [0, 'd'],
    [1, 'e'],
    [3, 'eee'],
  ] as const)
    it(`are ${expected} at a landing, if it is costly and has ${examples} examples`, async () => {
      const seen: number[] = [];
      const note = (value: number) => void seen.push(value);
      const options = { numRuns: 1, plugins: [examplesSuffice], examples: examplesOf(examples) };
      fc.assert(fc.property(fc.nat(), note), options);
      await fc.assert(
        fc.asyncProperty(fc.nat(), async (value) => note(value)),
        options,
      );
      assert.equal(kindsOf(seen), expected + expected);
    });

  it('fail a costly property at a landing if its last example breaks the law', () => {
    const options = { numRuns: 1, plugins: [examplesSuffice], examples: examplesOf(2) };
    const law = fc.property(fc.nat(), (value) => value !== -2);
    assert.throws(() => fc.assert(law, options), /Counterexample: \[-2\]/);
  });

  it('are at least two, whatever the count says', () => {
    for (const { numRuns } of [runs(1), runs(4), runs(40, 1), runs(40, 0)]) assert.ok(numRuns >= 2);
  });

  it('do not count if a precondition rejects them', () => {
    let tried = 0;
    fc.assert(
      fc.property(fc.nat(), () => fc.pre(++tried > 3)),
      { numRuns: 2 },
    );
    assert.equal(tried, 3 + 2);
  });

  const failures: readonly [string, (value: number) => void, number, RegExp][] = [
    ['only one is drawn', () => undefined, 1, /at least 2 inputs/],
    ['none is drawn', () => undefined, 0, /at least 2 inputs|too many pre-condition/],
    ['an example breaks the law', (value) => assert.ok(value !== -2), 2, /Counterexample: \[-2\]/],
    ['a drawn one breaks the law', (value) => assert.ok(value < 0), 2, /Counterexample: \[0\]/],
    ['a precondition rejects an example', (value) => fc.pre(value !== -2), 2, /rejects the example \[-2\]/],
    ['a precondition rejects all drawn ones', (value) => fc.pre(value < 0), 2, /too many pre-condition/],
  ];
  for (const [when, law, numRuns, message] of failures)
    it(`fail it if ${when}`, () =>
      assert.throws(
        () => fc.assert(fc.property(fc.nat(), law), { numRuns, examples: examplesOf(2) }),
        message,
      ));
});

describe('the rows of a sweep', () => {
  const rows = [0, 1, 2, 3, 4, 5, 6, 7];
  for (const [count, expected] of [
    [2, [0, 4]],
    [3, [0, 3, 6]],
    [8, rows],
    [20, rows],
  ] as const)
    it(`are ${expected} if ${count} are wanted, and all in a deep run`, () =>
      assert.deepEqual(someOf(rows, count), process.env.PROPERTY_FACTOR ? rows : expected));
});
