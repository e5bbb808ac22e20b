import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { CancellationTokenSource } from 'vscode-jsonrpc/node';
import { overview } from '#core/index';
import type { ClusterOverview, ClusterRow } from '#core/model';
import type { OverviewPage, OverviewPageParams, OverviewRowsAnswer } from '#server/protocol/clusters';
import { textOf } from '../../report/fixture';
import { LanguageClient } from '../language-client';
import { healthy, scaleOut } from '../topologies';

const sample = (path: string) => [`file:///${path}`, readFileSync(`samples/${path}`, 'utf8')] as const;
const manifest = (name: string) =>
  `apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: { name: ${name} }\nspec:\n  version: v8.5.0\n  pd: { replicas: 3, requests: { storage: 10Gi } }\n  tikv: { replicas: 3, requests: { storage: 100Gi } }\n  tidb: { replicas: 2 }\n`;
const files = new Map([
  ['file:///prod/shop/topology.yaml', healthy],
  ['file:///prod/shop/more.yaml', scaleOut],
  ['file:///test/shop/topology.yaml', healthy],
  ['file:///%3Cimg%20src=x%3E/topology.yaml', 'pd_servers:\n  - host: 10.0.0.1\ntikv_servers: [\n'],
  ['file:///both/clusters.yaml', `${manifest('first')}---\n${manifest('second')}`],
  sample('six-stores/topology.yaml'),
  sample('one-letter/topology.yaml'),
  sample('one-letter/topology.plan.yaml'),
  sample('operator-v2/cluster.yaml'),
  sample('operator-v2/stores.yaml'),
]);
const topologies = [...files.keys()].filter((uri) => !uri.endsWith('.plan.yaml'));

describe('the page of all clusters', () => {
  let client: LanguageClient;
  const rowsOf = (uri: string) => client.request<OverviewRowsAnswer>('regionwise/overviewRows', { uri });
  const parsed = ({ rows }: OverviewRowsAnswer) => rows.map((text): ClusterOverview => JSON.parse(text));
  const pageOf = async (uris: readonly string[], pending: readonly string[] = []) => {
    const ready = [];
    for (const uri of uris) ready.push({ uri, rows: (await rowsOf(uri)).rows });
    const params: OverviewPageParams = {
      name: '<i>infra',
      files: [...ready, ...pending.map((uri) => ({ uri }))],
    };
    return (await client.request<OverviewPage>('regionwise/overviewPage', params)).html;
  };
  const linksOf = (html: string) =>
    [...html.matchAll(/class="cluster-name" data-open="([^"]*)" data-cluster="([^"]*)"[^>]*>([^<]*)/g)].map(
      ([, uri = '', id, label]) => ({ uri, id, label }),
    );

  before(async () => {
    client = await LanguageClient.ready({ files });
  });

  after(async () => {
    await client.stop();
    assert.deepEqual(client.logged, []);
  });

  it('has the rows of the command, in its order and with its names, although each file is asked alone', async () => {
    const inputs = [...files].map(([uri, text]) => ({ path: decodeURIComponent(uri.slice(7)), text }));
    const whole = overview(inputs, {});
    assert.ok(whole.ok);
    const links = linksOf(await pageOf(topologies));
    const escaped = (name: string) => name.replace('<', '&lt;').replace('>', '&gt;');
    assert.deepEqual(
      links.map(({ uri, id, label }) => [decodeURIComponent(uri.slice(7)), id, label].join()),
      whole.result.clusters.map(({ path, id, label }) => [path, escaped(id), escaped(label)].join()),
    );
    assert.equal(links.length, 8);
    for (const uri of topologies)
      for (const { row } of parsed(await rowsOf(uri))) {
        const twin: ClusterRow | undefined = whole.result.clusters.find(
          ({ path, id }) => path === row.path && id === row.id,
        );
        for (const key of ['survives', 'diskUse', 'errors', 'warnings'] as const)
          assert.equal(row[key], twin?.[key], `${key} of ${row.path}`);
      }
  });

  it('names the cause in a broken cluster, and keeps names as text', async () => {
    const html = await pageOf(topologies);
    assert.match(textOf(html), /&lt;img src=x&gt;.*bracket is never closed/);
    assert.doesNotMatch(html, /<img|<i>infra/);
  });

  it('leads each action to a tab of its cluster, and shows no command', async () => {
    const html = await pageOf(topologies);
    assert.match(
      html,
      /class="act" data-open="file:\/\/\/six-stores\/topology.yaml"[^>]* data-place="findings"/,
    );
    assert.doesNotMatch(textOf(html), /regionwise (check|size|survive)/);
  });

  it('gives no verdict on all clusters while a file has no answer', async () => {
    const html = await pageOf(['file:///prod/shop/topology.yaml'], ['file:///six-stores/topology.yaml']);
    assert.match(textOf(html), /\? Not all clusters have been checked yet/);
    assert.equal(linksOf(html).length, 1);
  });

  it('follows a saved file, and names the files to watch', async () => {
    const [uri, text] = sample('one-letter/topology.yaml');
    const earlier = await rowsOf(uri);
    assert.ok(Object.values(earlier.files).includes('file:///one-letter/topology.plan.yaml'));
    files.set(uri, text.replace('location-label:', 'location-labels:'));
    const later = await rowsOf(uri);
    files.set(uri, text);
    assert.deepEqual(
      [earlier, later].map((answer) => parsed(answer)[0]?.row.survives === 'zone'),
      [false, true],
    );
    assert.deepEqual((await rowsOf('file:///gone.yaml')).rows, []);
  });

  it('keeps nothing of a cancelled request', async () => {
    const uri = 'file:///late/topology.yaml';
    files.set(uri, healthy);
    const source = new CancellationTokenSource();
    const answer = client.connection.sendRequest('regionwise/overviewRows', { uri }, source.token);
    source.cancel();
    assert.equal(await answer.catch(() => null), null);
    assert.equal((await rowsOf(uri)).rows.length, 1);
    files.delete(uri);
  });

  it('is also the first page in the report of a file with several clusters', async () => {
    const uri = client.openAt('file:///both/clusters.yaml', files.get('file:///both/clusters.yaml') ?? '');
    const { html } = await client.request<OverviewPage>('regionwise/report', { uri });
    assert.match(html, /class="cluster-name" href="#cluster-2-overview">second</);
    const [, second] = parsed(await rowsOf(uri));
    assert.ok(html.includes(`id="cluster-2" data-id="${second?.row.id}"`));
  });

  it('is drawn in the language of the settings', async () => {
    client.settings = { language: 'zh-cn' };
    await client.connection.sendNotification('workspace/didChangeConfiguration', { settings: null });
    const text = textOf(
      await pageOf(['file:///six-stores/topology.yaml', 'file:///prod/shop/topology.yaml']),
    );
    assert.match(text, /全部集群/);
  });
});
