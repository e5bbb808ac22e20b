import { strict as assert } from 'node:assert';
import { mock } from 'node:test';
import { reviewSlot } from '../../../server/src/protocol/import';
import { lossVerdictRequest } from '../../../server/src/protocol/loss-verdict';
import type { FoldParams } from '../../../server/src/protocol/report-page';
import type { ShownSimulations } from '../../../server/src/protocol/requests';
import { failedParts } from '../../../server/src/protocol/run-name';
import { type Answer, ReportHost } from '../../webview/host';

const syntaxError = { sentence: 'line 3', path: 'a', line: 2 };

/** The callback of the host's pending debounce timer. */
let pendingTimer: (() => void) | undefined;

/** The possible replies of the fake server to the request for a page named `html`. */
const replies: Readonly<Record<string, (html: string) => Answer | null | Promise<never>>> = {
  page: (html) => ({ title: '', html }),
  steps: (html) => ({
    title: '',
    html,
    stepLines: ['up', 'down'].map((text) => [{ line: 0, text, hover: '', state: 'same' }]),
  }),
  slot: (html) => ({ title: '', html: html + reviewSlot }),
  broken: () => ({ title: '', html: 'half', broken: syntaxError }),
  gone: () => ({ title: '', html: '', problem: 'no z1' }),
  nothing: () => null,
  fault: () => Promise.reject('fault'),
};

/**
 * Opens the report of the file `a` and runs comma-separated steps, such as `fail z1, last page`. Returns what the page
 * shows in the end, and the number of page requests that the steps caused. A page's HTML is only a name: `a2+z1` is the
 * report of `a` after two edits, with `z1` down.
 */
async function run(steps: string): Promise<{ page: string; requests: number }> {
  const pendingRequests: { readonly html: string; readonly reply: (answer: unknown) => void }[] = [];
  const pendingVerdicts: (() => void)[] = [];
  // `requests` starts at -1, so that the request for the initial page is not counted.
  let [edits, requests, clicks, isVisible] = [0, -1, 0, true];
  let [html, marks] = ['', ['']];
  const host = new ReportHost(
    {
      request: <Reply>(method: string, params: { readonly uri: string } & ShownSimulations & FoldParams) =>
        new Promise<Reply>((resolve) => {
          const name = [params.uri + edits, ...failedParts(params), ...(params.folds ?? [])].join('+');
          if (method === lossVerdictRequest)
            return void pendingVerdicts.push(() => resolve({ headline: name } as Reply));
          requests += 1;
          pendingRequests.push({ html: name, reply: (answer) => resolve(answer as Reply) });
        }),
      load: (page) => {
        [html, marks, clicks] = [page, [], 0];
      },
      post: (update) => {
        if (!('clicks' in update) || update.clicks !== clicks) return;
        html = update.html ?? html;
        marks = [
          update.stale && 'stale',
          update.early?.headline,
          update.tab,
          update.notice?.sentence,
        ].flatMap((mark) => mark ?? []);
      },
      explainMissingReport: (error) => String(error ?? 'no cluster'),
      showNothing: (sentence) => {
        [html, marks] = ['', [sentence]];
      },
      draw: () => undefined,
      drawStep: (index) => marks.push(['up', 'down'][index] ?? ''),
      handleMessage: () => undefined,
      isVisible: () => isVisible,
    },
    { run: async () => ++edits > 0 },
  );
  const click = (add: string[], remove: string[]) => {
    clicks += 1;
    host.handleMessage({ type: 'down', cluster: 'c', isFirst: false, add, remove });
  };
  // The first word of a step selects one of these functions, and the second word is its argument.
  const gestures: Readonly<Record<string, (word: string) => unknown>> = {
    open: (uri) => void host.show(uri),
    lens: () => void host.show(host.uri, { shown: host.shown, tab: 'findings' }),
    history: (review) => void host.show(host.uri, { tab: 'capacity', review }),
    menu: (fail) => void host.simulate({ fail }),
    ready: (uri) => host.handleMessage({ type: 'ready', uri }),
    fail: (part) => click([part], []),
    back: (part) => click([], [part]),
    step: (index) => host.handleMessage({ type: 'step', index: Number(index) }),
    empty: (fold) => host.handleMessage({ type: 'folds', folds: [fold], lacksContent: true }),
    filled: (fold) => host.handleMessage({ type: 'folds', folds: [fold], lacksContent: false }),
    close: () => host.handleMessage({ type: 'folds', folds: [], lacksContent: false }),
    fix: () => host.handleMessage({ type: 'act', action: { kind: 'ask' } }),
    type: () => ++edits && host.edited(),
    retry: () => host.handleMessage({ type: 'retry' }),
    status: () => host.refreshSoon(),
    // The user pauses, so the debounce timer fires.
    pause: () => pendingTimer?.(),
    sight: (word) => {
      isVisible = word === 'on';
      host.refreshIfDue();
    },
    verdict: () => pendingVerdicts.shift()?.(),
    // The server answers the last or the first pending request with one of `replies`.
    last: (kind) => answer(pendingRequests.pop(), kind),
    first: (kind) => answer(pendingRequests.shift(), kind),
  };
  const answer = (asked: (typeof pendingRequests)[number] | undefined, kind: string) => {
    assert.ok(asked, 'no request is open');
    asked.reply(replies[kind]?.(asked.html));
  };
  for (const step of `open a, last page, ready a, ${steps}`.split(', ')) {
    const [name = '', word = ''] = step.split(' ');
    assert.ok(name in gestures, name);
    gestures[name]?.(word);
    await new Promise(setImmediate);
  }
  host.cancel();
  return { page: [html.replace(reviewSlot, ':'), ...marks].filter(Boolean).join(', '), requests };
}

describe('the host of a report', () => {
  before(() => {
    mock.method(globalThis, 'setTimeout', (end: () => void) => {
      pendingTimer = end;
    });
    mock.method(globalThis, 'clearTimeout', () => {
      pendingTimer = undefined;
    });
  });
  after(() => mock.restoreAll());

  const rows: readonly [steps: string, page: string, requests: number][] = [
    // Clicks.
    ['fail z1', 'a0, stale', 1],
    ['fail z1, last page', 'a0+z1', 1],
    ['fail z1, fail h7, first page', 'a0, stale', 2],
    ['fail z1, fail h7, last page, last page', 'a0+z1+h7', 2],
    ['fail z1, back z1, last page, last page', 'a0', 2],
    ['menu z2, last page', 'a0+z2, failures', 1],
    // The verdict is shown while the page is pending. It is dropped if it is outdated or arrives after the page.
    ['fail z1, verdict', 'a0, stale, a0+z1', 1],
    ['fail z1, fail h7, verdict', 'a0, stale', 2],
    ['fail z1, fail h7, verdict, verdict', 'a0, stale, a0+z1+h7', 2],
    ['fail z1, last page, verdict', 'a0+z1', 1],
    ['fail z1, type, verdict', 'a0, stale', 1],
    // Edits.
    ['type', 'a0, stale', 0],
    ['type, type, type, pause, last page', 'a3', 1],
    ['fail z1, type, last page', 'a0, stale', 1],
    ['type, fail z1, last page, pause', 'a1+z1', 1],
    ['fix, last page', 'a1', 1],
    ['status, pause', 'a0', 1],
    ['fail z1, status, pause', 'a0, stale', 1],
    ['fail z1, status, pause, last page', 'a0+z1', 2],
    ['sight off, type, pause', 'a0, stale', 0],
    ['sight off, type, pause, sight on, last page', 'a1', 1],
    // The marks follow the step without a request, and never come from a stale page.
    ['fail z1, last steps, step 1', 'a0+z1, down', 1],
    ['fail z1, last steps, step 0, fail z2, last steps', 'a0+z1+z2', 2],
    ['fail z1, last steps, step 9', 'a0+z1', 1],
    ['fail z1, last steps, type, step 1', 'a0+z1, stale', 1],
    ['fail z1, last steps, step 0, status, pause, last steps', 'a0+z1, up', 2],
    // Opening an empty fold asks for it, and later pages have it until it is closed.
    ['empty stores, last page', 'a0+stores', 1],
    ['filled stores', 'a0', 0],
    ['filled stores, fail z1, last page', 'a0+z1+stores', 1],
    ['empty stores, last page, close, fail z1, last page', 'a0+z1', 2],
    ['fail z1, empty stores, last page, last page', 'a0+z1+stores', 2],
    ['filled stores, open b, last page, ready b', 'b0', 1],
    // What a history says stays until a file changes.
    ['history $&held, last slot', 'a0:$&held, capacity', 1],
    ['history held, last slot, status, pause, last slot', 'a0:held', 2],
    ['history held, last slot, lens, last slot', 'a0:held, findings', 2],
    ['history held, last slot, history faster, last slot', 'a0:faster, capacity', 2],
    ['history held, last slot, type, pause, last slot', 'a1:', 2],
    ['history held, last slot, open b, last slot, ready b', 'b0:', 2],
    // No answer.
    ['type, pause, last broken', 'a0, stale, line 3', 1],
    ['type, pause, last broken, fail z1, last broken, type, pause, last page', 'a2+z1', 3],
    ['type, pause, last broken, lens, last broken', 'half, findings, line 3', 2],
    ['type, pause, last nothing', 'a0, stale, no cluster', 1],
    ['type, pause, last nothing, retry, last page', 'a1', 2],
    ['open b, last fault, retry, last page, ready b', 'b0', 2],
    ['fail z1, last fault', 'a0, stale, fault', 1],
    ['fail z1, last gone, last page', 'a0, no z1', 2],
    ['fail z1, last gone, last page, type, pause, last page', 'a1+z1', 3],
    // Another file.
    ['open b', 'a0, stale', 1],
    ['open b, fail z1, last page, ready b', 'b0', 1],
    ['fail z1, open b, last page, ready b, last page', 'b0', 2],
    ['open b, last page, type, ready b', 'b0, stale', 1],
    ['open b, last page, type, pause, last page, ready b', 'b1', 2],
    ['open b, last nothing', 'no cluster', 1],
    ['open b, last broken, ready b', 'half, line 3', 1],
  ];
  for (const [steps, page, requests] of rows)
    it(`${steps}: shows “${page}”`, async () => assert.deepEqual(await run(steps), { page, requests }));

  it('answers only the last of a hundred clicks, in whichever order the answers come', async () => {
    const clicks = Array.from({ length: 100 }, (_, at) => (at % 2 === 0 ? 'fail h1' : 'back h1'));
    for (const end of ['first', 'last']) {
      const { page } = await run([...clicks, 'fail z2', ...Array(101).fill(`${end} page`)].join(', '));
      assert.equal(page, 'a0+z2');
    }
  });
});
