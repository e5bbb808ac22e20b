import { strict as assert } from 'node:assert';
import type { ReportPage } from '#server/protocol/report-page';
import type { ReportAnswer, SimulateAnswer } from '#server/protocol/requests';
import { LanguageClient } from '../language-client';
import { healthy, slip } from '../topologies';

const scenario = 'topology: topology.yaml\nevents:\n  - { at: 0 s, fail: zone=z1 }\n';

/** Each file has a mistake. */
const folder = {
  'topology.yaml': slip,
  'topology.plan.yaml': 'workload: { dta: 1 TB }\n',
  'policies.sql': 'CREATE PLACEMENT POLICY p CONSTRAINTS="[+zone=z9]";\n',
  'state/store.json': '{ "count": 6, "stores": [',
  'zone.scenario.yaml': scenario,
};

describe('language server: a report', () => {
  const files = new Map(Object.entries(folder).map(([name, text]) => [`file:///shop/${name}`, text]));
  for (const [uri, text] of [...files])
    if (!uri.includes('state')) files.set(uri.replace('shop/', 'shop/new/'), text);
  let client: LanguageClient;

  before(async () => {
    client = await LanguageClient.ready({ root: 'file:///shop', files });
  });
  after(() => client.stop());

  /** The files that the fold of the findings leads to. */
  const filesIn = (html: string) => {
    const tab = html.slice(
      html.indexOf('id="cluster-1-overview-findings"'),
      html.indexOf('id="cluster-1-failures"'),
    );
    return [...new Set([...tab.matchAll(/data-path="([^"]+)"/g)].map(([, path]) => path))].sort();
  };
  const all = ['policies.sql', 'state/store.json', 'topology.plan.yaml', 'topology.yaml'];

  it('has the findings of all files of the cluster, though only the topology is open', async () => {
    const uri = client.openAt('file:///shop/topology.yaml', slip);
    await client.ask('textDocument/codeLens', uri);
    assert.deepEqual(filesIn((await client.request<ReportAnswer>('regionwise/report', { uri })).html), all);
  });

  it('has them beside a scenario too', async () => {
    const asked = { uri: 'file:///shop/new/topology.yaml', scenario: 'file:///shop/new/zone.scenario.yaml' };
    const { html, problem } = await client.request<SimulateAnswer>('regionwise/simulate', asked);
    assert.equal(problem, undefined);
    assert.deepEqual(filesIn(html), ['new/policies.sql', 'new/topology.plan.yaml', 'new/topology.yaml']);
  });

  it('has none of another cluster in the folder', async () => {
    const uri = client.openAt('file:///shop/other.yaml', healthy.replaceAll('10.1.', '10.2.'));
    const { html } = await client.request<ReportAnswer>('regionwise/report', { uri });
    assert.deepEqual(
      filesIn(html).filter((path) => path?.startsWith('topology') || path === 'policies.sql'),
      [],
    );
  });

  it('names its files and a broken line, and follows each edit of the plan', async () => {
    const uri = client.open(healthy);
    const plan = client.openAt(uri.replace('.yaml', '.plan.yaml'), 'workload:\n  data: 10 GB\n');
    const ask = () => client.request<ReportPage>('regionwise/simulate', { uri, fail: 'zone=z1' });
    const first = await ask();
    assert.deepEqual([first.sources?.toSorted(), first.broken], [[plan, uri], undefined]);
    client.edit(plan, '10 GB', '"10 GB');
    const { broken, files: named } = await ask();
    assert.match(broken?.sentence ?? '', /topology\.plan\.yaml, line 2: /);
    assert.deepEqual([named?.[broken?.path ?? ''], broken?.line], [plan, 1]);
    client.edit(plan, '"10 GB', '20 GB');
    assert.notEqual((await ask()).html, first.html);
    client.edit(plan, 'workload', '@workload');
    assert.equal((await ask()).broken?.line, 0);
    client.edit(plan, '@', '');
    client.edit(plan, '20 GB', '10 GB');
    assert.equal((await ask()).html, first.html);
  });

  it('keeps markup in a label, a host and the name of a cluster as text', async () => {
    const markup = '<img src=x onerror=alert(1)>';
    const text = healthy.replace('host: h1', `host: "${markup}"`).replace('10.1.1.12', `"${markup}"`);
    const uri = client.open(text, `${markup}.yaml`);
    const { html } = await client.request<SimulateAnswer>('regionwise/simulate', { uri, fail: 'zone=z1' });
    assert.match(html, /&lt;img/);
    assert.doesNotMatch(html, /<img/);
  });
});
