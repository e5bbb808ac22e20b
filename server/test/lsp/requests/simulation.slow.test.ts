import { strict as assert } from 'node:assert';
import { CancellationTokenSource } from 'vscode-jsonrpc/node';
import type { DomainsAnswer, SimulateAnswer } from '#server/protocol/requests';
import { LanguageClient } from '../language-client';
import { foreign, healthy } from '../topologies';

describe('language server: simulation', () => {
  let client: LanguageClient;

  before(async () => {
    client = await LanguageClient.ready();
  });

  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  const simulate = (uri: string, fail: string) =>
    client.request<SimulateAnswer | null>('regionwise/simulate', { uri, fail });

  it('suggests a similar name for an unknown domain, and simulates nothing', async () => {
    const answer = await simulate(client.open(healthy), 'zone=z9');
    assert.match(answer?.problem ?? '', /z9/);
    assert.deepEqual(answer?.lines, []);
    assert.equal(answer?.html, '');
  });

  it('has no domains for an unrelated file, or for a file that is not open', async () => {
    const domains = (uri: string) => client.request<DomainsAnswer>('regionwise/domains', { uri });
    const uri = client.open(foreign, 'build.yaml');
    assert.deepEqual(await domains(uri), { domains: [] });
    assert.equal(await simulate(uri, 'zone=z1'), null);
    assert.deepEqual(await domains('file:///not/open.yaml'), { domains: [] });
    assert.equal(await simulate('file:///not/open.yaml', 'zone=z1'), null);
  });

  it('marks the lines at their current positions', async () => {
    const uri = client.open(healthy);
    client.edit(uri, 'server_configs:', '# a line more\nserver_configs:');
    const answer = await simulate(uri, 'zone=z3');
    const failed = answer?.lines.filter(({ state }) => state === 'failed').map(({ line }) => line);
    assert.deepEqual(failed, [9, 26, 29]);
    client.edit(uri, 'server_configs:', '# and another\nserver_configs:');
    const later = await simulate(uri, 'zone=z3');
    assert.deepEqual(
      later?.lines.filter(({ state }) => state === 'failed').map(({ line }) => line),
      [10, 27, 30],
    );
  });

  it('simulates the intended cluster if two have the same name', async () => {
    const manifest = (namespace: string) =>
      [
        'apiVersion: pingcap.com/v1alpha1',
        'kind: TidbCluster',
        `metadata: { name: shop, namespace: ${namespace} }`,
        'spec: { version: v8.5.0, pd: { replicas: 3 }, tikv: { replicas: 4 }, tidb: { replicas: 2 } }',
      ].join('\n');
    const uri = client.open(`${manifest('test')}\n---\n${manifest('live')}\n`, 'clusters.yaml');
    const { domains } = await client.request<DomainsAnswer>('regionwise/domains', { uri });
    assert.deepEqual([...new Set(domains.map(({ cluster }) => cluster))], ['test/shop', 'live/shop']);
    for (const [cluster, line] of [
      ['test/shop', 3],
      ['live/shop', 8],
    ] as const) {
      const answer = await client.request<SimulateAnswer>('regionwise/simulate', {
        uri,
        fail: 'store=shop-tikv-0',
        cluster,
      });
      assert.deepEqual([...new Set(answer.lines.map((each) => each.line))], [line]);
      assert.equal(answer.html.split('data-failure=').length - 1, 1);
      assert.ok(answer.html.includes(`data-failure="store=shop-tikv-0" data-cluster="${cluster}"`), cluster);
    }
  });

  it('stops when the client cancels, and answers the next request', async () => {
    const uri = client.open(healthy);
    const source = new CancellationTokenSource();
    const given = client.request('regionwise/simulate', { uri, fail: 'zone=z1' }, source.token);
    source.cancel();
    await assert.rejects(given, { code: -32800 });
    assert.match((await simulate(uri, 'zone=z1'))?.sentence ?? '', /z1/);
  });
});

describe('language server: someone who never stops typing', () => {
  for (const method of ['regionwise/simulate', 'regionwise/report']) {
    it(`gets the answer to ${method}`, async () => {
      const client = await LanguageClient.ready();
      const uri = client.open(`#\n${healthy}`);
      const typing = setInterval(() => client.edit(uri, '#', '#'), 2);
      try {
        const { html } = await client.request<{ html: string }>(method, { uri, fail: 'zone=z1' });
        assert.match(html, /class="topology"/);
      } finally {
        clearInterval(typing);
        await client.stop();
      }
    });
  }
});
