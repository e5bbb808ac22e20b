import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import type { CodeLens } from 'vscode-languageserver';
import type { ClustersAnswer } from '../../../src/protocol/clusters';
import type { ReportAnswer } from '../../../src/protocol/requests';
import { LanguageClient } from '../language-client';

const uri = 'file:///orders/topology.yaml';
const sample = (name: string) => readFileSync(`samples/three-zones/${name}`, 'utf8');

/** Opens the sample with this objective. With `refreshSupport`, the server can tell the client to ask for lenses again. */
async function opened(rto: string, refreshSupport: boolean) {
  const plan = sample('topology.plan.yaml').replace(/rto: [^,}\n]*/, `rto: ${rto}`);
  const client = await LanguageClient.ready({
    // A verdict that an earlier test has left in a cache would need no refresh.
    alone: refreshSupport,
    files: new Map([[uri.replace('.yaml', '.plan.yaml'), plan]]),
    capabilities: { workspace: { codeLens: { refreshSupport } } },
  });
  const textDocument = { uri, languageId: 'yaml', version: 1, text: sample('topology.yaml') };
  await client.connection.sendNotification('textDocument/didOpen', { textDocument });
  const title = async () => {
    const lenses = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
    const lens = lenses.find(({ command }) => command === undefined) ?? {};
    return (await client.request<CodeLens>('codeLens/resolve', lens)).command?.title ?? '';
  };
  return { client, title };
}

describe('language server: the overall verdict', () => {
  it('says bad news in the lens, and does not repeat it after the first key', async () => {
    const client = await LanguageClient.ready({});
    client.openAt(
      uri,
      `# One store.\n${['pd', 'tidb', 'tikv'].map((role) => `${role}_servers: [{ host: a }]\n`).join('')}`,
    );
    const [lens = {}] = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
    const { command, data } = await client.request<CodeLens>('codeLens/resolve', lens);
    assert.match(command?.title ?? '', /^✕/);
    assert.equal(data.note, undefined);
    await client.stop();
  });

  for (const [what, tidbHosts, wanted] of [
    ['guessed zones', '{ host: 10.0.1.8 }, { host: 10.0.2.8 }', [['ok', 'Survives a host']]],
    ['only one TiDB', '{ host: 10.0.1.8 }', []],
  ] as const)
    it(`shows in the side bar what is certain with ${what}`, async () => {
      const each = (entry: string) => [1, 2, 3].map((zone) => entry.replaceAll('#', `${zone}`));
      const client = await LanguageClient.ready({});
      client.openAt(
        uri,
        `server_configs: { pd: { replication.location-labels: [zone, host] } }
pd_servers: [${each('{ host: 10.0.#.9 }')}]
tidb_servers: [${tidbHosts}]
tikv_servers: [${each('{ host: 10.0.#.1, config: { server.labels: { zone: z#, host: h# } } }')}]`,
      );
      const { clusters } = await client.request<ClustersAnswer>('regionwise/clusters', {
        uri,
        withTrees: true,
      });
      const rows = clusters[0]?.tree?.children.filter(({ tab }) => tab === 'failures');
      assert.deepEqual(
        rows?.map(({ status, label }) => [status, label]),
        wanted,
      );
      await client.stop();
    });

  for (const [patches, title] of [
    ['', /^✓ Base only: Survives/],
    ['patches: [{path: p.json, target: {kind: TidbCluster}}]', /^[✕?] The overlay cannot be built$/],
    ['patches: [{path: small.yaml}]', /^✕ .*stops service/],
  ] as const)
    it(`judges the manifest of a kustomization with ${patches || 'no patches'}`, async () => {
      const text = readFileSync('server/test/acceptance/survive/patch-forms-1/base/cluster.yaml', 'utf8');
      const files = new Map([['file:///base/kustomization.yaml', `resources: [db.yaml]\n${patches}`]]);
      if (patches.includes('small'))
        files.set('file:///base/small.yaml', text.replace(/spec:.*/s, 'spec: {pd: {replicas: 1}}'));
      const client = await LanguageClient.ready({ files });
      const manifest = client.openAt('file:///base/db.yaml', text);
      const [lens = {}] = await client.ask<CodeLens[]>('textDocument/codeLens', manifest);
      assert.match((await client.request<CodeLens>('codeLens/resolve', lens)).command?.title ?? '', title);
      await client.stop();
    });

  for (const path of ['db/app/flux.yaml', 'db/ks.yaml'])
    it(`names the overlay that has the patch of Flux in ${path}`, async () => {
      const read = (name: string) =>
        readFileSync(`server/test/acceptance/survive/gitops-patch-1/${name}`, 'utf8');
      const flux = read('fleet/live/ledger.yaml').replace('apps/ledger', 'db/app');
      const client = await LanguageClient.ready({ files: new Map([[`file:///${path}`, flux]]) });
      const manifest = client.openAt('file:///db/app/db.yaml', read('apps/ledger/cluster.yaml'));
      const [lens = {}] = await client.ask<CodeLens[]>('textDocument/codeLens', manifest);
      assert.match(
        (await client.request<CodeLens>('codeLens/resolve', lens)).command?.title ?? '',
        /^Base of ✕ \w+$/,
      );
      await client.stop();
    });

  const rows = [
    ['2 min', /^✓ Survives a zone$/],
    // This is more than an election and its retries take, so only a simulation shows that it is missed.
    ['33 s', /^✕ Recovery .* \d+ s$/],
  ] as const;
  const pairs = [
    ['data: 1 TB', /^✓ Survives a zone$/, /^Enough capacity$/, 'capacity', 'failures'],
    ['data: 6 TB', /^▲ Add \d+ TiKV (?:by|before) /, /^Survives a zone$/, 'failures', 'disks'],
  ] as const;
  for (const [data, worst, other, tab, place] of pairs)
    it(`${data}: the second lens and the side bar show survival or capacity, whichever the verdict does not`, async () => {
      const plan = sample('topology.plan.yaml').replace(/\bdata: [^,}\n]*/, data);
      const client = await LanguageClient.ready({
        files: new Map([[uri.replace('.yaml', '.plan.yaml'), plan]]),
      });
      client.openAt(uri, sample('topology.yaml'));
      const lenses = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
      const [first, second] = await Promise.all(
        lenses
          .slice(0, 2)
          .map(async (lens) => (await client.request<CodeLens>('codeLens/resolve', lens)).command),
      );
      assert.match(first?.title ?? '', worst);
      assert.match(second?.title ?? '', other);
      assert.deepEqual(first?.arguments, [uri, place]);
      assert.deepEqual(second?.arguments, [uri, tab]);
      const { clusters } = await client.request<ClustersAnswer>('regionwise/clusters', {
        uri,
        withTrees: true,
      });
      const row = clusters[0]?.tree?.children[0];
      assert.deepEqual([row?.kind, row?.status, row?.tab], ['verdict', 'ok', tab]);
      await client.stop();
    });
  for (const [rto, wanted] of rows) {
    it(`rto ${rto}: the lens, the side bar and the overview agree`, async () => {
      const { client, title } = await opened(rto, false);
      const lens = await title();
      assert.match(lens, wanted);
      const { clusters } = await client.request<ClustersAnswer>('regionwise/clusters', {
        uri,
        withTrees: true,
      });
      const { detail, verdict = '' } = clusters[0]?.tree ?? {};
      assert.equal(detail, lens.slice(2));
      const { html } = await client.request<ReportAnswer>('regionwise/report', { uri });
      const headline = /<h3 class="verdict">(.*?)<\/h3>/.exec(html)?.[1]?.replace(/<[^>]*>/g, '');
      assert.equal(headline?.replace(/\s/g, ' '), verdict);
      await client.stop();
    });

    it(`rto ${rto}: the lens has no ✓ before the simulation has ended${rto === '2 min' ? ' @all' : ''}`, async () => {
      const { client, title } = await opened(rto, true);
      const refreshed = new Promise<void>((resolve) =>
        client.connection.onRequest('workspace/codeLens/refresh', () => resolve()),
      );
      assert.equal(await title(), '… Survives a zone');
      await refreshed;
      await client.until(() => client.status.find(({ headline }) => headline));
      assert.match(await title(), wanted);
      await client.stop();
    });
  }
});
