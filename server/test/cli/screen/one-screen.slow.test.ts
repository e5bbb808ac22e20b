import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { simulate } from '#core/index';
import { simulateSummary } from '#core/present/summaries/simulate';
import { questions, tightRepair } from '../../../../core/test/answers/agreement/drawn';
import { eachValueOnce } from '../../../../tools/mocha/combinations';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { answersOf, assertAnswersFit } from './answers';
import { assertFits } from './one-screen';

describe('the answers for a cluster in the terminal', () => {
  const languages = ['en', 'zh-cn'] as const;

  const written = readdirSync('samples/writes').filter((file) => file.endsWith('.yaml'));
  const scenarios = written.filter((file) => file.includes('.scenario.'));
  for (const [scenario, language] of eachValueOnce(scenarios, languages)) {
    it(`fit, and meet the expectations: samples/writes/${scenario} @all`, () => {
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
        assertAnswersFit(answersOf(files, language, fail)),
      ),
      { ...costlyRuns(6), endOnFailure: true, examples: [[tightRepair, 'zh-cn']] },
    );
  }).timeout(0);
});
