import { strict as assert } from 'node:assert';
import type { CodeAction, CodeLens } from 'vscode-languageserver';
import type { DomainsAnswer, SimulateAnswer } from '#server/protocol/requests';
import { LanguageClient, mistakes } from './language-client';
import { healthy, slip } from './topologies';

const without = (text: string, section: string) =>
  text.replace(new RegExp(`^${section}:\\n(?: .*\\n)+`, 'm'), '');
const withoutPd = without(slip, 'pd_servers');
const stores = without(withoutPd, 'tidb_servers');

describe('language server: a file without PD', () => {
  let client: LanguageClient;

  before(async () => {
    client = await LanguageClient.ready();
  });
  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  const codes = async (uri: string) =>
    mistakes(await client.diagnostics(uri)).map((line) => line.split(' ').at(-1));
  const simulate = (uri: string) =>
    client.request<SimulateAnswer>('regionwise/simulate', { uri, fail: 'zone=z1' });
  const domains = (uri: string) => client.request<DomainsAnswer>('regionwise/domains', { uri });

  for (const [what, name, text, isCluster] of [
    ['location labels and six stores', 'topology.yaml', stores, true],
    ['TiDB too', 'topology.yaml', withoutPd, true],
    [
      'labels in a nested map',
      'a.yaml',
      stores.replace(/ {4}replication\.(?=loc)/, '    replication:\n      '),
      true,
    ],
    ['no settings', 'more.yaml', without(stores, 'server_configs'), false],
    ['fewer stores than replicas', 'more.yaml', stores.replace('max-replicas: 3', 'max-replicas: 7'), false],
    ['the name of a scale-out file', 'scale-out.yaml', stores, false],
    ['a base', 'more.yaml', `# regionwise: base=elsewhere.yaml\n${stores}`, false],
  ] as const) {
    it(`with ${what} is ${isCluster ? 'a cluster' : 'a part of one, and says so'}`, async () => {
      const uri = client.open(text, name);
      const lenses = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
      assert.equal(lenses.length > 0, isCluster);
      assert.equal((await codes(uri)).includes('tiup/no-pd'), isCluster);
      const [answer, choices] = [await simulate(uri), await domains(uri)];
      assert.equal(choices.problem, answer.problem);
      // Two stores fail, and so does the TiDB of their subnet.
      const failed = () => answer.lines.filter(({ state }) => state === 'failed').length;
      if (isCluster) assert.equal(failed(), text === withoutPd ? 3 : 2);
      else assert.match(answer.problem ?? '', /base=FILE/);
    });
  }

  it('has its labels checked, and gets no ✓', async () => {
    const uri = client.open(stores);
    assert.deepEqual(await codes(uri), ['tiup/no-pd', 'labels/value-slip']);
    assert.match((await simulate(uri)).summary ?? '', /^[?▲]/);
    const actions = await client.actionsAt(uri, 'server_configs');
    assert.deepEqual(
      actions.filter(({ title }) => /Remove/.test(title)),
      [],
    );
  });

  for (const [title, text, added] of [
    ['Add PD and TiDB', stores, ['pd_servers', 'tidb_servers']],
    ['Add PD', withoutPd, ['pd_servers']],
  ] as const) {
    it(`offers “${title}”, in different zones`, async () => {
      const uri = client.open(text);
      const action = (await client.actionsAt(uri, 'tikv_servers')).find((one) => one.title === title);
      assert.ok(action !== undefined);
      client.apply(
        (action.edit ? action : await client.request<CodeAction>('codeAction/resolve', action)).edit,
      );
      const hosts = (section: string) =>
        (section === 'pd_servers' ? [1, 2, 3] : [1, 2]).map((zone) => `  - host: 10.1.${zone}.11\n`).join('');
      assert.equal(
        client.text(uri),
        text + added.map((section) => `${section}:\n${hosts(section)}`).join(''),
      );
      assert.ok(!(await codes(uri)).includes('tiup/no-pd'));
    });
  }

  it('is not the base of a scale-out file if the folder has a whole topology', async () => {
    client.openAt('file:///both/topology.yaml', healthy);
    client.openAt('file:///both/example.yaml', stores.replaceAll('10.1.', '10.2.'));
    const more = 'tikv_servers: [{ host: 10.1.1.13, config: { server.labels: { zone: z1, host: h7 } } }]\n';
    const { domains: all, problem } = await domains(client.openAt('file:///both/more.yaml', more));
    assert.equal(problem, undefined);
    assert.ok(all.some(({ path }) => path === 'machine=10.1.3.1'));
  });
});
