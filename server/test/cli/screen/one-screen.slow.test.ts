import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import type { BaseLanguage } from '#core/base';
import { type InputFile, type Outcome, simulate, size, survive, why } from '#core/index';
import { simulateSummary } from '#core/present/summaries/simulate';
import { sizeSummary } from '#core/present/summaries/size';
import { surviveSummary } from '#core/present/summaries/survive';
import { whySummary } from '#core/present/summaries/why';
import type { Summary } from '#core/present/summary';
import { questions, tightRepair } from '../../../../core/test/answers/agreement/drawn';
import { eachValueOnce } from '../../../../tools/mocha/combinations';
import { runs } from '../../../../tools/mocha/runs';
import { assertFits } from './one-screen';

/** Asks all four commands. `fail`: by default the worst failure of the coarsest level. */
function assertAnswersFit(files: readonly InputFile[], language: BaseLanguage, fail?: string): void {
  const options = { language };
  const check = <Result>(
    answer: Outcome<Result>,
    summarize: (result: Result, given: typeof options) => Summary,
  ) => {
    assert.ok(answer.ok, answer.ok ? '' : answer.problem);
    assertFits(summarize(answer.result, options), language);
    return answer.result;
  };
  const { levels } = check(survive(files, options), surviveSummary);
  const domain = fail ?? levels[0]?.failures.find(({ domains }) => domains.length === 1)?.domains[0];
  check(size(files, options), sizeSummary);
  const { stores = [] } =
    domain === undefined ? {} : check(simulate(files, { language, fail: domain }), simulateSummary);
  check(why(files, { language, fail: domain }), whySummary);
  if (stores[0]) check(why(files, { language, store: stores[0].address }), whySummary);
}

describe('the answers for a cluster in the terminal', () => {
  const languages = ['en', 'zh-cn'] as const;
  const samples = readdirSync('samples').filter((name) => !/^(?:README\.md|changes|scenarios)$/.test(name));

  for (const [name, language] of eachValueOnce(samples, languages)) {
    it(`fit 100 columns: samples/${name}, in ${language}`, () => {
      const files = readdirSync(`samples/${name}`, { recursive: true, encoding: 'utf8' })
        .filter((file) => /\.(?:yaml|json|sql)$/.test(file) && !file.includes('scenario'))
        .map((file) => ({
          path: file.replaceAll('\\', '/'),
          text: readFileSync(`samples/${name}/${file}`, 'utf8'),
        }));
      assertAnswersFit(files, language);
    });
  }

  const written = readdirSync('samples/writes').filter((file) => file.endsWith('.yaml'));
  const scenarios = written.filter((file) => file.includes('.scenario.'));
  for (const [scenario, language] of eachValueOnce(scenarios, languages)) {
    it(`fit, and meet the expectations: samples/writes/${scenario}`, () => {
      const files = written.map((path) => ({ path, text: readFileSync(`samples/writes/${path}`, 'utf8') }));
      const answer = simulate(files, { scenario, language });
      assert.ok(answer.ok, answer.ok ? '' : answer.problem);
      assertFits(simulateSummary(answer.result, { language }), language);
      assert.deepEqual([...new Set(answer.result.expect.map(({ ok }) => ok))], [true]);
    });
  }

  it('fit 100 columns for random clusters', () => {
    fc.assert(
      fc.property(questions, fc.constantFrom(...languages), ({ files, fail }, language) =>
        assertAnswersFit(files, language, fail),
      ),
      { ...runs(6), endOnFailure: true, examples: [[tightRepair, 'zh-cn']] },
    );
  }).timeout(0);
});
