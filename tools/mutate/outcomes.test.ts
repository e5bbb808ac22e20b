import { strict as assert } from 'node:assert';
import { decisive, scoreOf } from './outcomes.mjs';

describe('the outcome of a planted bug', () => {
  for (const [quick, cases, outcome] of [
    ['survived', 'caught', 'caught'],
    ['capped', 'caught', 'caught'],
    ['capped', 'survived', 'capped'],
    ['survived', 'capped', 'capped'],
    ['survived', 'unreached', 'survived'],
    ['unreached', 'survived', 'survived'],
  ] as const)
    it(`is ${outcome} if it is ${quick} in the quick tests and ${cases} in the cases`, () =>
      assert.equal(decisive({ outcome: quick }, { outcome: cases }).outcome, outcome));

  it('counts neither as caught nor as missed if it is capped', () => {
    const outcomes = ['caught', 'endless', 'survived', 'unreached', 'capped'] as const;
    assert.match(scoreOf(outcomes.map((outcome) => ({ outcome }))), /caught 2 of 4 bugs\. For 1 more/);
  });
});
