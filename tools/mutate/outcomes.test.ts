import { strict as assert } from 'node:assert';
import { type Result, scoreOf } from './outcomes.mjs';

type Outcome = Result['outcome'];

describe('the score of planted bugs', () => {
  /** The figures are: caught by the suite, planted, caught by the landing, its share, and undecided. */
  const rows: readonly [bugs: readonly (readonly [landing: Outcome, rest?: Outcome])[], figures: string][] = [
    [[['caught'], ['endless']], '2 2 2 100.0'],
    [[['caught'], ['survived', 'caught'], ['unreached', 'unreached']], '2 3 1 50.0'],
    [[['caught'], ['capped', 'endless']], '2 2 1 50.0'],
    [[['caught'], ['capped', 'survived'], ['survived', 'capped']], '1 3 1 100.0 2'],
    [[['survived', 'survived']], '0 1 0'],
  ];
  for (const [bugs, figures] of rows)
    it(`has the figures ${figures} for ${JSON.stringify(bugs)}`, () => {
      const results = bugs.map(([landing, rest]) => ({
        landing: { outcome: landing },
        ...(rest && { rest: { outcome: rest } }),
      }));
      assert.equal(
        scoreOf(results)
          .match(/\d+(?:\.\d)?/g)
          ?.join(' '),
        figures,
      );
    });
});
