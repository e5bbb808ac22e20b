import { strict as assert } from 'node:assert';
import { CancellationTokenSource } from 'vscode-jsonrpc/node';
import { LanguageClient, mistakes } from './language-client';
import { servedRequests } from './served-methods';
import { healthy, misspelt } from './topologies';

const requestCancelled = -32800;

describe('language server: a request that is cancelled while its files are read', () => {
  it('ends as cancelled and logs no error, whatever its method', async () => {
    const methods = await servedRequests();
    let release = () => {};
    const held = new Promise<void>((resolve) => {
      release = resolve;
    });
    const client = await LanguageClient.ready({
      files: new Map([['file:///slow/topology.plan.yaml', 'workload: { data: 10 GB }\n']]),
      beforeRead: (uri) => (uri.startsWith('file:///slow/') ? held : undefined),
    });
    const other = client.openAt('file:///other/topology.yaml', healthy);
    // The server answers in order of arrival, so it has seen all earlier messages once this is answered.
    const roundTrip = () => client.ask('textDocument/documentSymbol', other);
    const uri = client.openAt('file:///slow/topology.yaml', healthy);
    const params = { uri, textDocument: { uri }, data: { uri } };
    const cancellation = new CancellationTokenSource();
    const codes = methods.map((method) =>
      client.request(method, params, cancellation.token).then(
        () => [method, 'answered'],
        ({ code }: { code: number }) => [method, code],
      ),
    );
    await roundTrip();
    cancellation.cancel();
    await roundTrip();
    release();
    assert.deepEqual(
      await Promise.all(codes),
      methods.map((method) => [method, requestCancelled]),
    );
    await roundTrip();
    assert.deepEqual(client.logged, []);
    await client.stop();
  });
});

describe('language server: a request that is cancelled before its progress begins', () => {
  it('ends as cancelled and logs no error', async () => {
    const client = await LanguageClient.ready({
      files: new Map([
        ['file:///closed/topology.yaml', healthy],
        [
          'file:///closed/zone.scenario.yaml',
          'topology: topology.yaml\nevents: [{ at: 1m, fail: zone=z1 }]\n',
        ],
      ]),
    });
    const cancellation = new CancellationTokenSource();
    // The server asks for the settings of a closed file before it begins the progress.
    client.connection.onRequest('workspace/configuration', async () => {
      cancellation.cancel();
      await client.request('regionwise/explain', { code: 'no/such-rule' });
      return [null];
    });
    const params = { uri: 'file:///closed/topology.yaml', scenario: 'file:///closed/zone.scenario.yaml' };
    await assert.rejects(client.request('regionwise/simulate', params, cancellation.token), {
      code: requestCancelled,
    });
    assert.deepEqual(client.logged, []);
    await client.stop();
  });
});

describe('language server: an editor that refuses the server’s own requests', () => {
  const refreshSupport = { refreshSupport: true };
  const dynamicRegistration = { dynamicRegistration: true };
  for (const method of [
    'client/registerCapability',
    'workspace/codeLens/refresh',
    'workspace/inlayHint/refresh',
    'workspace/diagnostic/refresh',
  ]) {
    it(`still gets diagnostics after it has refused ${method}${/inlayHint|diagnostic/.test(method) ? ' @all' : ''}`, async () => {
      const client = LanguageClient.spawn({
        pull: true,
        capabilities: {
          workspace: {
            codeLens: refreshSupport,
            inlayHint: refreshSupport,
            didChangeWatchedFiles: dynamicRegistration,
          },
        },
      });
      client.connection.onRequest(method, () => Promise.reject(new Error('refused')));
      await client.initialize();
      const uri = client.open(misspelt);
      await client.pull(uri);
      void client.connection.sendNotification('regionwise/trust');
      await client.until(() => client.logged.find((line) => line.includes('refused')));
      assert.deepEqual(mistakes((await client.pull(uri)).items), ['11:4-8 error tiup/unknown-field']);
      await client.stop();
    });
  }
});
