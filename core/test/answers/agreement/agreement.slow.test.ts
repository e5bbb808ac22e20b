import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { runs } from '../../../../tools/mocha/runs';
import { questions } from './drawn';
import { contradiction } from './stories';

describe('one cluster, one story', () => {
  it('simulate at its end, survive and why agree on what is unavailable and whether copies come back', () => {
    const seconds = process.env.AGREEMENT_SECONDS;
    const { numRuns } = runs(20);
    const result = fc.check(
      fc.property(questions, (question) => assert.equal(contradiction(question), undefined)),
      {
        numRuns,
        // To shrink a cluster takes minutes: its files say enough.
        endOnFailure: true,
        ...(seconds === undefined ? {} : { interruptAfterTimeLimit: Number(seconds) * 1000 }),
      },
    );
    if (result.failed) throw new Error(fc.defaultReportMessage(result), { cause: result.errorInstance });
    if (seconds !== undefined) process.stdout.write(`${result.numRuns} of ${numRuns} clusters were asked\n`);
    // Thousands take minutes.
  }).timeout(0);
});
