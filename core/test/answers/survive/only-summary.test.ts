import { strict as assert } from 'node:assert';
import { surviveFor } from '#core/commands';
import { composeScreen, surviveSummary } from '#core/present';
import { filesOf } from '../../model/capacity/clusters';

describe('an answer of survive that is only for the summary', () => {
  // Two lost machines break a quorum of 3 replicas, but not of 5. The repair of the pair is then shown.
  // Unequal zones are judged one by one, and the summary stops at the first whose repair is blocked.
  for (const [replicas, tikv, survive] of [
    [3, [2, 2, 2], 'zone'],
    [5, [2, 2, 2], 'zone'],
    [3, [3, 2, 2, 1], 'host'],
  ] as const)
    it(`gives the same summary as the whole answer, with ${replicas} replicas on nearly full disks in zones of ${tikv}`, () => {
      const files = filesOf(
        { tikv, replicas },
        `observed: { regions: 300, storeUsed: ${survive === 'zone' ? 600 : 680} GB }\nobjectives: { survive: ${survive} }`,
      );
      const [short, withVerdict, whole] = (['summary', 'summary-and-verdict', 'everything'] as const).map(
        (shown) => {
          const answer = surviveFor(shown, files, {});
          assert.ok(answer.ok);
          const summary = composeScreen(surviveSummary(answer.result, { language: 'en' }), 'en', 'first');
          return { summary, verdict: answer.result.verdict };
        },
      );
      assert.deepEqual([short?.summary, withVerdict], [whole?.summary, whole]);
    });
});
