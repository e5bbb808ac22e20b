import { strict as assert } from 'node:assert';
import { PageRequests } from '../../webview/live/requests';
import type { PageUpdate } from '../../webview/messages';

type Page = { readonly html: string };

describe('the requests of a live page', () => {
  it('let the last one win, and have no current answer while it is under way', async () => {
    const drawing: { part: (page: Page) => void; end: (page: Page) => void; signal: AbortSignal }[] = [];
    const posted: PageUpdate[] = [];
    const requests = new PageRequests<Page>(
      (_, part, signal) => new Promise((end) => drawing.push({ part, end, signal })),
      (update) => posted.push(update),
    );
    const [early, late] = [1, 2].map((serial) => requests.answer({ type: 'inputs', serial, inputs: {} }));
    const [first, second] = drawing;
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

  it('follow a drag with one in flight and the newest next, until an edit cancels them', async () => {
    const ends: ((page: Page) => void)[] = [];
    const asked: number[] = [];
    const posted: number[] = [];
    const requests = new PageRequests<Page>(
      ({ serial }) => new Promise((end) => [asked.push(serial), ends.push(end)]),
      ({ serial }) => posted.push(serial),
    );
    const move = (...serials: number[]) => {
      for (const serial of serials) void requests.follow({ type: 'inputs', serial, inputs: {} });
    };
    const answer = () => {
      ends.shift()?.({ html: '' });
      return new Promise(setImmediate);
    };
    move(1, 2, 3);
    await answer();
    move(4, 5);
    await answer();
    move(6);
    requests.cancel();
    await answer();
    move(7);
    await answer();
    assert.deepEqual({ asked, posted }, { asked: [1, 3, 5, 7], posted: [1, 3, 7] });
  });

  it('tell the page of a failure', async () => {
    const posted: PageUpdate[] = [];
    const requests = new PageRequests<Page>(
      () => Promise.reject(new Error('The server ended.')),
      (update) => posted.push(update),
    );
    await requests.answer({ type: 'inputs', serial: 1, inputs: {} });
    assert.deepEqual(posted, [{ serial: 1, problem: 'The server ended.' }]);
  });
});
