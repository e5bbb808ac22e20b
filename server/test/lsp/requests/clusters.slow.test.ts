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
    assert.match(tree?.detail ?? '', /^Machine loss takes 20 % offline/);
  });

  it('shows that the cluster of a closed file cannot start, also when it is asked again', async () => {
    const clash = 'file:///clash/topology.yaml';
    // Only a rule finds this error: TiDB takes the port of the PD on its machine.
    const text = healthy.replace('host: 10.1.1.2\n', 'host: 10.1.1.1\n    port: 2379\n');
    files.set(clash, text);
    for (const tree of [await treeOf({ uri: clash }), await treeOf({ uri: clash })]) {
      assert.equal(tree?.status, 'failed');
      assert.match(tree?.detail ?? '', /1 error/);
    }
    files.delete(clash);
  });

  it('leads to the scenarios of a cluster', async () => {
    const answer = await ask({ uri, withTrees: true });
    const [scenario] = answer.clusters[0]?.tree?.children.at(-1)?.children ?? [];
    assert.equal(answer.files[scenario?.at?.path ?? ''], 'file:///shop/outage.scenario.yaml');
  });

  it('judges scenarios only when asked, and takes earlier verdicts as they are', async () => {
    const detail = ({ clusters }: ClustersAnswer) => clusters[0]?.tree?.children.at(-1)?.detail;
    const before = await ask({ uri, withTrees: true });
    const after = await ask({ uri, withTrees: true, judgesScenarios: true });
    const failed = Object.entries(after.judged ?? {}).map(([path, one]) => [path, { ...one, passes: false }]);
    const kept = await ask({
      uri,
      withTrees: true,
      judgesScenarios: true,
      judged: Object.fromEntries(failed),
    });
    assert.deepEqual([before, after, kept].map(detail), ['1', '1 without expectations', '1 of 1 fails']);
    assert.deepEqual([before.hasUnjudged, after.hasUnjudged], [true, false]);
  });

  it('says on the row of a machine whether it can be taken down, counting what a simulation took down', async () => {
    const rowWith = async (fail: string[]) =>
      (await treeOf({ uri, simulated: [{ uri, down: [], fail }] }))?.children
        .find(({ label }) => label.includes('z2'))
        ?.children.find(({ detail }) => detail.includes('TiKV'));
    const [alone, beside] = [await rowWith([]), await rowWith(['zone=z1'])];
    assert.match(alone?.verdict ?? '', /^[^?]*\? ✓ /);
    assert.match(beside?.verdict ?? '', /^[^?]*\? ✕ /);
    assert.deepEqual(
      [alone, beside].map((row) => row?.detail.startsWith('do not take down')),
      [false, true],
    );
  });

  it('gives a cluster the verdict of the simulation that is shown', async () => {
    client.openAt(uri, healthy);
    const { caption } = await client.request<SimulateAnswer>('regionwise/simulate', {
      uri,
      fail: ['zone=z1', 'zone=z2'],
      withoutReport: true,
    });
    const tree = await treeOf({ uri, simulated: [{ uri, down: [], caption }] });
    assert.deepEqual(
      [tree?.status, tree?.detail],
      ['failed', 'Simulated: z1 and z2 down · all of the data is offline'],
    );
  });

  for (const run of [{ fail: 'zone=z1' }, { operation: 'maintenance' }])
    it(`answers both the user and a rerun of ${JSON.stringify(run)} that overlaps it`, async () => {
      const answers = await Promise.all(
        [false, true].map((isRerun) =>
          client.request<SimulateAnswer | null>('regionwise/simulate', { uri, ...run, isRerun }),
        ),
      );
      assert.deepEqual(
        answers.map((answer) => answer?.story !== undefined),
        [true, true],
      );
    });

  it('marks what a simulation of this cluster took down, and of no other', async () => {
    const { lines } = await client.request<SimulateAnswer>('regionwise/simulate', { uri, fail: 'zone=z2' });
    const down = lines.flatMap((line) => line.down ?? []);
    const marked = async (simulatedIn: string) => {
      const tree = await treeOf({ uri, simulated: [{ uri: simulatedIn, down }] });
      return tree?.children.filter(({ status }) => status === 'failed').map(({ label }) => label);
    };
    assert.deepEqual([await marked(uri), await marked('file:///copy/topology.yaml')], [['z2'], []]);
  });

  it('gives a ✕ and no parts while the text is broken', async () => {
    const tree = await treeOf({ uri: client.open(`${healthy}global: [\n`) });
    assert.deepEqual(
      [tree?.status, tree?.detail, tree?.children],
      ['failed', 'The files cannot be used', []],
    );
  });
});
