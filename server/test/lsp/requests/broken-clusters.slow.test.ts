import { strict as assert } from 'node:assert';
import type { ClusterOverview } from '#core/model';
import type { ClustersAnswer, OverviewPage, OverviewRowsAnswer } from '#server/protocol/clusters';
import { textOf } from '../../report/fixture';
import { LanguageClient } from '../language-client';
import { healthy } from '../topologies';

const plan = 'workload: { data: 100 GB }\n';
const manifest = [
  'apiVersion: pingcap.com/v1alpha1',
  'kind: TidbCluster',
  'metadata:',
  '  name: shop',
  'spec:',
  '  version: v8.5.0',
  '  pd:',
  '    replicas: 3',
  '    requests: { storage: 10Gi }',
  '  tikv:',
  '    replicas: 3',
  '    requests: { storage: 100Gi }',
];
const withTab = (at: number) =>
  manifest.map((line, index) => (index === at ? `\t${line.trim()}` : line)).join('\n');

/** Stands for the text of a file that may not be read. */
const lock = 'locked';

type Row = readonly [title: string, topology: string, plan: string | undefined, status: string];

const rows: readonly Row[] = [
  ...manifest.map((line, at): Row => [`a tab before \`${line.trim()}\``, withTab(at), undefined, 'failed']),
  ['a plan file that breaks off', healthy, 'workload: [', 'failed'],
  ['misspelt sections', healthy.replaceAll('_servers', '_server'), undefined, 'failed'],
  ['sections that are spelt beyond recognition', healthy.replaceAll('_servers', '_srvers'), plan, 'failed'],
  ['an empty topology', '', plan, 'failed'],
  ['an error page', '<html><body>502 Bad Gateway</body></html>\n', plan, 'failed'],
  [
    'an error page with one of our words',
    '<html><body>Internal Server Error</body></html>\n',
    plan,
    'failed',
  ],
  ['conflict markers', healthy.replace('tikv_servers', '<<<<<<< HEAD\ntikv_servers'), plan, 'failed'],
  ['a locked topology', lock, plan, 'failed'],
  ['a locked plan file', healthy, lock, 'failed'],
  ['a key that TiUP refuses', `globals: {}\n${healthy}`, plan, 'failed'],
  ['a template', healthy.replace(/host: \S+/, 'host: {{ address }}'), plan, 'unknown'],
];

describe('a broken cluster in the side bar and on the page of all clusters', () => {
  const [files, locked] = [new Map<string, string>(), new Set<string>()];
  let client: LanguageClient;
  const sideBar = (uri: string) =>
    client.request<ClustersAnswer>('regionwise/clusters', { uri, withTrees: true });
  const rowsOf = async (uri: string) =>
    (await client.request<OverviewRowsAnswer>('regionwise/overviewRows', { uri })).rows;

  before(async () => {
    client = await LanguageClient.ready({ files, locked });
  });

  after(async () => {
    await client.stop();
    assert.deepEqual(client.logged, []);
  });

  for (const [index, [title, topology, planText, status]] of rows.entries())
    it(`keeps its row with ${title}, is ${status} and needs attention`, async () => {
      const [uri, planUri] = [`file:///${index}/prod.yaml`, `file:///${index}/prod.plan.yaml`];
      files.set(uri, topology);
      if (planText !== undefined) files.set(planUri, planText);
      for (const file of [uri, planUri]) if (files.get(file) === lock) locked.add(file);
      for (const isOpen of topology === lock ? [false] : [false, true]) {
        if (isOpen) client.openAt(uri, topology);
        const [{ clusters }, texts] = [await sideBar(uri), await rowsOf(uri)];
        const overviews = texts.map((text): ClusterOverview => JSON.parse(text));
        assert.deepEqual(
          [clusters.map(({ tree }) => tree?.status), overviews.map(({ row }) => row.outcome.status)],
          [[status], [status]],
        );
        const page = await client.request<OverviewPage>('regionwise/overviewPage', {
          files: [
            { uri, rows: texts },
            { uri, rows: texts },
          ],
        });
        assert.match(textOf(page.html), /Both clusters need attention/);
        assert.doesNotMatch(textOf(page.html), /✓/);
      }
      client.close(uri);
    });

  it('gives no row to a file of another tool, or to a plan file without a topology', async () => {
    files.set('file:///other/topology.yaml', 'nodes: [a, b]\n');
    files.set('file:///new/shop.plan.yaml', plan);
    for (const uri of ['file:///other/topology.yaml', 'file:///new/shop.yaml', 'file:///new/shop.plan.yaml'])
      assert.deepEqual([(await sideBar(uri)).clusters, await rowsOf(uri)], [[], []], uri);
  });
});
