import { strict as assert } from 'node:assert';
import { KeptAnswers } from '#server/lsp/requests/kept-answers';

describe('the kept answers of What if', () => {
  const versions = { a: {}, b: {} };
  // A request is a version of the files and a value. Its key `{"value":"1"}` has 13 characters and its answer 7, so two fit.
  for (const [what, requests, computed] of [
    ['answer a repeated value', 'a1 a2 a1 a2', 'a1 a2'],
    ['drop the least recently used value', 'a1 a2 a1 a3 a1 a2', 'a1 a2 a3 a2'],
    ['end with their files', 'a1 b1 a1', 'a1 b1 a1'],
    ['exclude a cancelled request', 'a0 a0', 'a0 a0'],
  ] as const)
    it(what, async () => {
      const kept = new KeptAnswers(40);
      const calls: string[] = [];
      for (const request of requests.split(' ')) {
        const expected = request.endsWith('0') ? undefined : { html: `page ${request}` };
        const files = request.startsWith('a') ? versions.a : versions.b;
        const answer = await kept.answer(files, { value: request.slice(1) }, async () => {
          calls.push(request);
          return expected;
        });
        assert.deepEqual(answer, expected);
      }
      assert.equal(calls.join(' '), computed);
    });
});
