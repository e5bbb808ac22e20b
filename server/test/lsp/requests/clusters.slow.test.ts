import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import type { ClustersAnswer, ClustersParams } from '#server/protocol/clusters';
import type { SimulateAnswer } from '#server/protocol/requests';
import { LanguageClient } from '../language-client';
import { healthy, scaleOut } from '../topologies';

const uri = 'file:///shop/topology.yaml';
const sample = (path: string) => [`file:///${path}`, readFileSync(`samples/${path}`, 'utf8')] as const;
const files = new Map([
  [uri, healthy],
  ['file:///shop/more.yaml', scaleOut],
  ['file:///shop/outage.scenario.yaml', 'topology: topology.yaml\nevents: [{ at: 0 s, fail: host=h1 }]\n'],
  sample('six-stores/topology.yaml'),
  sample('operator-v2/cluster.yaml'),
  sample('operator-v2/stores.yaml'),
]);

describe('regionwise/clusters', () => {
  let client: LanguageClient;
  const ask = (params: ClustersParams) => client.request<ClustersAnswer>('regionwise/clusters', params);
  const treeOf = async (params: ClustersParams) =>
    (await ask({ ...params, withTrees: true })).clusters[0]?.tree;

  before(async () => {
    client = await LanguageClient.ready({ files });
  });

  after(async () => {
    await client.stop();
    assert.deepEqual(client.logged, []);
  });

  it('lists each whole cluster once, and nothing for other files', async () => {
    const listing: string[] = [];
    for (const file of [...files.keys(), 'file:///gone.yaml'])
      listing.push(...(await ask({ uri: file })).clusters.map((cluster) => cluster.uri));
    assert.deepEqual(listing, [uri, 'file:///six-stores/topology.yaml', 'file:///operator-v2/cluster.yaml']);
  });

  it('gives a closed file the verdict of its lens', async () => {
    const tree = await treeOf({ uri: 'file:///six-stores/topology.yaml' });
    assert.equal(tree?.status, 'failed');
    assert.match(tree?.detail ?? '', /^Machine loss: 20 % offline/);
  });

  it('leads to the scenarios of a cluster', async () => {
    const answer = await ask({ uri, withTrees: true });
    const [scenario] = answer.clusters[0]?.tree?.children.at(-1)?.children ?? [];
    assert.equal(answer.files[scenario?.at?.path ?? ''], 'file:///shop/outage.scenario.yaml');
  });

  it('marks what a simulation of this cluster took down, and of no other', async () => {
    client.openAt(uri, healthy);
    const { lines } = await client.request<SimulateAnswer>('regionwise/simulate', { uri, fail: 'zone=z2' });
    const down = lines.flatMap((line) => line.down ?? []);
    const marked = async (simulatedIn: string) => {
      const tree = await treeOf({ uri, simulated: [{ uri: simulatedIn, down }] });
      return tree?.children.filter(({ status }) => status === 'failed').map(({ label }) => label);
    };
    assert.deepEqual([await marked(uri), await marked('file:///copy/topology.yaml')], [['z2'], []]);
  });

  it('gives no verdict while the text is broken', async () => {
    const tree = await treeOf({ uri: client.open(`${healthy}global: [\n`) });
    assert.deepEqual([tree?.status, tree?.detail], ['unknown', 'The file has a syntax error']);
  });
});
