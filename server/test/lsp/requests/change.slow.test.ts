import { strict as assert } from 'node:assert';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { CodeLens } from 'vscode-languageserver';
import type { ChangeAnswer, Deployed, DeployedAnswer } from '#server/protocol/requests';
import { Desk } from '../../cli/command';
import { LanguageClient } from '../language-client';

const sample = (name: string) => readFileSync(`samples/changes/${name}.yaml`, 'utf8');
const meta = `user: tidb\ntidb_version: v7.5.6\ntopology:\n${sample('remove-stores')
  .replace(/^#.*\n/, '')
  .replace(/^(?=.)/gm, '  ')}`;

describe('language server: the deployed version', () => {
  const desk = new Desk();
  const uriOf = (path: string) => pathToFileURL(join(desk.folder, path)).href;
  const topology = 'my shop/topology.yaml';
  let client: LanguageClient;
  let uri: string;

  const open = (text: string, path = topology) => {
    uri = client.openAt(uriOf(path), text);
  };
  const plan = (deployed?: Deployed) => client.request<ChangeAnswer>('regionwise/change', { uri, deployed });
  const told = async (deployed?: Deployed) => {
    const answer = await plan(deployed);
    return 'problem' in answer ? answer.problem : answer.summary;
  };

  /** After the server has said that they changed: the first word of the line, and the lens. */
  async function nextLenses(): Promise<string[]> {
    const ask = async () =>
      (await client.ask<CodeLens[]>('textDocument/codeLens', uri)).flatMap(({ range, command }) =>
        command?.command === 'regionwise.compareDeployed'
          ? [`${client.text(uri).split('\n')[range.start.line]?.trim().split(' ')[0]} ${command.title}`]
          : [],
      );
    const before = await ask();
    return new Promise((resolve) => {
      const listener = client.connection.onRequest('workspace/codeLens/refresh', async () => {
        const now = await ask();
        if (now.join() === before.join()) return;
        listener.dispose();
        resolve(now);
      });
    });
  }

  before(async () => {
    desk.write({
      [topology]: sample('today'),
      'my shop/topology.plan.yaml': 'workload: { data: 20 GB }',
      'my shop/meta.yaml': meta,
    });
    for (const name of ['operator-v2', 'full-disk'])
      cpSync(`samples/${name}`, join(desk.folder, name), { recursive: true });
    desk.git('init');
    desk.git('add', '.');
    desk.git('commit', '-m', 'Deploy');
    client = await LanguageClient.ready({
      root: uriOf(''),
      capabilities: { workspace: { codeLens: { refreshSupport: true } } },
      initializationOptions: { untrusted: true },
    });
  });
  afterEach(() => client.close(uri));
  after(async () => {
    await client.stop();
    desk.clear();
    assert.deepEqual(client.logged, []);
  });

  it('is read from git only once the folder is trusted', async () => {
    open(sample('today'));
    const offered = async () =>
      (await client.request<DeployedAnswer>('regionwise/deployed', { uri })).choices.map(
        ({ label }) => label,
      );
    assert.deepEqual(await offered(), ['my shop/meta.yaml']);
    await client.connection.sendNotification('regionwise/trust');
    assert.deepEqual(await offered(), ['HEAD', 'my shop/meta.yaml']);
  });

  for (const [name, lenses] of [
    ['add-stores', ['- Δ HEAD: adds 1 TiDB', '- Δ HEAD: adds 3 TiKV in z1/z2/z3']],
    ['five-replicas', ['server_configs: Δ HEAD: changes replication.max-replicas of PD']],
    ['upgrade', ['global: Δ HEAD: goes from v7.5.6 to v8.5.2']],
    ['remove-tiflash', ['global: Δ HEAD: removes 2 TiFlash in z1/z2']],
  ] as const) {
    it(`${name} has its lenses, and the plan of the command line${name === 'add-stores' ? '' : ' @all'}`, async () => {
      open(sample(name));
      assert.deepEqual(await nextLenses(), lenses);
      const answer = await plan();
      assert.ok('markdown' in answer);
      const { out } = desk
        .write({ [topology]: sample(name) })
        .run([
          'change',
          `HEAD:${topology}`,
          topology,
          '--format',
          'markdown',
          '--link-base',
          `${uriOf('')}/`,
        ]);
      assert.deepEqual(answer.markdown.split('\n').slice(1), out.split('\n').slice(1));
      assert.equal(
        answer.html.match(/<input type="checkbox"/g)?.length,
        answer.markdown.match(/^- \[ \]/gm)?.length,
      );
    });
  }

  it('has the cost and the months in the lens of the stores', async () => {
    const text = sample('today');
    const plan = `workload: { data: 500 GB, growth: 50 %/year }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 1 TB } }
prices: { node: 1 USD/h }`;
    desk.write({ 'priced/topology.yaml': text, 'priced/topology.plan.yaml': plan });
    desk.git('add', 'priced');
    desk.git('commit', '-m', 'Price');
    open(sample('add-stores'), 'priced/topology.yaml');
    const [servers, stores = ''] = await nextLenses();
    assert.equal(servers, '- Δ HEAD: adds 1 TiDB');
    assert.match(stores, /^- Δ HEAD: \+3 TiKV.* \+2,920 USD.* \d+ months longer$/);
  });

  it('has all manifests of its cluster', async () => {
    open(
      readFileSync('samples/operator-v2/stores.yaml', 'utf8').replace('replicas: 7', 'replicas: 9'),
      'operator-v2/stores.yaml',
    );
    assert.match((await nextLenses()).join(), /^\S+ Δ HEAD: adds 2 TiKV in [^,]+$/);
  });

  it('may be a meta.yaml, which the lenses then follow', async () => {
    open(sample('today'));
    const lenses = nextLenses();
    assert.match(await told({ kind: 'file', at: uriOf('my shop/meta.yaml') }), /^1 step.* adds 3 TiKV/);
    assert.deepEqual(await lenses, ['- Δ meta.yaml: adds 3 TiKV in z1/z2/z3']);
  });

  it('may be dumps', async () => {
    const added = 'tikv_servers:\n  - { host: 10.9.9.9, config: { server.labels: { zone: z3, host: new } } }';
    open(
      readFileSync('samples/full-disk/topology.yaml', 'utf8').replace('tikv_servers:', added),
      'full-disk/topology.yaml',
    );
    assert.match(await told({ kind: 'dumps', at: uriOf('full-disk/state') }), /adds 1 TiKV/);
  });

  for (const [kind, at, problem] of [
    ['revision', 'nowhere', /^Git .* nowhere/],
    ['revision', '--help', /^Git .* --help/],
    ['file', 'gone.yaml', /^gone.yaml is missing/],
    ['file', 'full-disk/topology.yaml', /different clusters/],
    ['dumps', 'my shop', /pd-ctl store/],
  ] as const) {
    it(`is not the ${kind} ${at}`, async () => {
      open(sample('today'));
      assert.match(await told({ kind, at: kind === 'revision' ? at : uriOf(at) }), problem);
    });
  }

  it('follows a commit', async () => {
    open(sample('move-pd'));
    await nextLenses();
    desk.write({ [topology]: sample('move-pd') });
    desk.git('commit', '-am', 'Move PD');
    assert.deepEqual(await nextLenses(), []);
  });
});
