import { strict as assert } from 'node:assert';
import { surviveFor } from '#core/commands';
import { surviveSummary } from '#core/present';
import { filesOf } from '../../model/capacity/clusters';

describe('an answer of survive that is only for the summary', () => {
  // Two lost machines break a quorum of 3 replicas, but not of 5. The repair of the pair is then shown.
  for (const replicas of [3, 5])
    it(`gives the same summary as the whole answer, with ${replicas} replicas on nearly full disks`, () => {
      const files = filesOf(
        { tikv: [2, 2, 2], replicas },
        'observed: { regions: 300, storeUsed: 600 GB }\nobjectives: { survive: zone }',
      );
      const [short, withVerdict, whole] = (['summary', 'summary-and-verdict', 'everything'] as const).map(
        (shown) => {
          const answer = surviveFor(shown, files, {});
          assert.ok(answer.ok);
          const summary = { ...surviveSummary(answer.result, { language: 'en' }), sections: [] };
          return { summary, verdict: answer.result.verdict };
        },
      );
      assert.deepEqual([short?.summary, withVerdict], [whole?.summary, whole]);
    });
});
