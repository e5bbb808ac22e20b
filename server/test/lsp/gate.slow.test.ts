import { strict as assert } from 'node:assert';
import { RelatedFileCache } from '#server/lsp/documents/related-files';
import { LanguageClient } from './language-client';
import { servedRequests } from './served-methods';
import { healthy } from './topologies';

describe('language server: a request right after a document is opened', () => {
  for (const slow of ['topology.plan.yaml', 'state/store.json']) {
    it(`is not answered before ${slow} has been read, whatever its method`, async () => {
      const methods = await servedRequests();
      assert.ok(methods.includes('regionwise/report') && methods.includes('regionwise/simulate'));
      let release = () => {};
      const held = new Promise<void>((resolve) => {
        release = resolve;
      });
      const client = await LanguageClient.ready({
        files: new Map([['file:///slow/topology.plan.yaml', 'workload: { data: 10 GB }\n']]),
        beforeRead: (uri) => (uri === `file:///slow/${slow}` ? held : undefined),
      });
      const other = client.openAt('file:///other/topology.yaml', healthy);
      const uri = client.openAt('file:///slow/topology.yaml', healthy);
      const answered: string[] = [];
      // Nearly every handler would answer these at once, most of them with an error or with nothing.
      const params = { uri, textDocument: { uri }, data: { uri }, position: { line: 0, character: 0 } };
      const requests = methods.map((method) =>
        client.request(method, params).finally(() => answered.push(method)),
      );
      // Another document does not wait, although its report takes far longer than most of those answers.
      await client.request('regionwise/report', { uri: other });
      assert.deepEqual(answered, []);
      release();
      await Promise.allSettled(requests);
      await client.stop();
    });
  }
});

describe('language server: the verdict in the status', () => {
  const folder = 'file:///slow/';
  const files = new Map([
    [`${folder}topology.yaml`, healthy],
    // Three TiDB cannot serve a million queries a second.
    [
      `${folder}topology.plan.yaml`,
      'workload: { data: 10 GB, qps: 1000k }\nhardware: { default: { cpu: 4 } }\n',
    ],
  ]);
  const rows = [
    ['topology.yaml', 'topology.plan.yaml'],
    ['topology.yaml', 'state/store.json'],
    ['topology.yaml', '.regionwise.yaml'],
    ['topology.plan.yaml', 'state/store.json'],
  ];
  for (const [opened, slow] of rows)
    it(`of ${opened} waits for ${slow}`, async () => {
      let release = () => {};
      const held = new Promise<void>((resolve) => {
        release = resolve;
      });
      const client = await LanguageClient.ready({
        files,
        initializationOptions: { showsVerdict: true },
        beforeRead: (uri) => (uri === folder + slow ? held : undefined),
      });
      const uri = client.openAt(folder + opened, files.get(folder + opened) ?? '');
      const headlinesOf = (of: string) =>
        client.status.flatMap((one) => (one.uri === of && one.headline) || []);
      // The verdict on a file that is opened later would come second, if the first did not wait.
      const other = client.openAt('file:///other/topology.yaml', healthy);
      await client.until(() => headlinesOf(other)[0]);
      await client.request('regionwise/report', { uri: other });
      assert.deepEqual(headlinesOf(uri), []);
      release();
      assert.match(await client.until(() => headlinesOf(uri)[0]), /^✕/);
      await client.stop();
    });
});

describe('a plan whose read takes too long', () => {
  it('counts as unreadable until it arrives', async () => {
    const timers: (() => void)[] = [];
    const host = {
      defer: () => {},
      after: (_: number, task: () => void) => void timers.push(task),
      nowMs: () => 0,
      today: () => '2027-01-01',
    };
    let arrive = (_: { text: string }) => {};
    const read = new Promise<{ text: string }>((resolve) => {
      arrive = resolve;
    });
    const companions = new RelatedFileCache(
      host,
      () => read,
      () => {},
    );
    const uri = 'file:///a.plan.yaml';
    companions.ensureRead({ uri, path: 'a.plan.yaml', named: false });
    for (const task of timers) task();
    await companions.waitFor(uri);
    assert.deepEqual(
      [companions.get(uri)?.unreadable?.args.reason, companions.waitFor(uri)],
      ['ETIMEDOUT', undefined],
    );
    arrive({ text: 'version: v8.5.0' });
    await new Promise(setImmediate);
    assert.deepEqual(
      [companions.get(uri)?.unreadable, companions.get(uri)?.getText()],
      [undefined, 'version: v8.5.0'],
    );
  });
});
