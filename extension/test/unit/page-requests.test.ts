import { strict as assert } from 'node:assert';
import { PageRequests } from '../../webview/live/requests';
import type { PageUpdate } from '../../webview/messages';

type Page = { readonly html: string };

describe('the requests of a live page', () => {
  it('use only the last answer, and have no current answer while that request runs', async () => {
    const startedRequests: { part: (page: Page) => void; end: (page: Page) => void; signal: AbortSignal }[] =
      [];
    const posted: PageUpdate[] = [];
    const requests = new PageRequests<Page>(
      (_, part, signal) => new Promise((end) => startedRequests.push({ part, end, signal })),
      (update) => posted.push(update),
    );
    const [early, late] = [1, 2].map((serial) => requests.answer({ type: 'inputs', serial, inputs: {} }));
    const [first, second] = startedRequests;
    assert.deepEqual([first?.signal.aborted, second?.signal.aborted], [true, false]);
    second?.part({ html: 'part' });
    first?.part({ html: 'old part' });
    first?.end({ html: 'old' });
    await early;
    assert.deepEqual([requests.current], [undefined]);
    second?.end({ html: 'whole' });
    await late;
    assert.deepEqual(requests.current, { html: 'whole' });
    assert.deepEqual(posted, [
      { serial: 2, html: 'part' },
      { serial: 2, html: 'whole' },
    ]);
  });

  it('report a failure to the page', async () => {
    const posted: PageUpdate[] = [];
    const requests = new PageRequests<Page>(
      () => Promise.reject(new Error('The server ended.')),
      (update) => posted.push(update),
    );
    await requests.answer({ type: 'inputs', serial: 1, inputs: {} });
    assert.deepEqual(posted, [{ serial: 1, problem: 'The server ended.' }]);
  });
});
