import { strict as assert } from 'node:assert';
import { LanguageClient } from '../language-client';
import { healthy } from '../topologies';

/** What the editor's status says of a file. */
describe('language server: status', () => {
  it('lists the files that are read with a topology', async () => {
    const uri = 'file:///clusters/a/topology.yaml';
    const plan = 'file:///clusters/a/topology.plan.yaml';
    const client = await LanguageClient.ready({ files: new Map([[plan, 'workload:\n  data: 1 TB\n']]) });
    client.openAt(uri, healthy);
    const found = await client.until(() => client.status.find((status) => status.plan !== undefined));
    assert.deepEqual([found.kind, found.clusters, found.plan], ['tiup', 1, 'topology.plan.yaml']);
    assert.equal(found.stores, healthy.split('server.labels').length - 1);
    await client.stop();
  });

  for (const name of ['topology.yaml', 'topology.plan.yaml'])
    it(`has a line for the status bar in ${name}, although no lens is requested`, async () => {
      const folder = 'file:///clusters/shop/';
      const files = new Map([
        [`${folder}topology.yaml`, healthy],
        [`${folder}topology.plan.yaml`, 'hardware: { tikv: { disk: 2 TB } }\n'],
      ]);
      const client = await LanguageClient.ready({ files, initializationOptions: { showsVerdict: true } });
      client.openAt(folder + name, files.get(folder + name) ?? '');
      await client.until(() =>
        client.status.find(({ summary = '' }) =>
          /^shop [✓▲?] .* · Room for [\d.]+ TB on disk$/.test(summary),
        ),
      );
      await client.stop();
    });

  it('renews the verdict after an edit, although no lens is requested', async () => {
    const client = await LanguageClient.ready();
    const uri = client.open(healthy);
    const [verdictLens = {}] = await client.ask<object[]>('textDocument/codeLens', uri);
    await client.request('codeLens/resolve', verdictLens);
    const before = await client.until(() => client.status.find(({ sentence }) => sentence !== ''));
    client.edit(uri, '  - host: 10.1.2.1\n  - host: 10.1.3.1\n', '');
    const after = await client.until(() =>
      client.status.find(({ sentence }) => /PD/.test(sentence) && sentence !== before.sentence),
    );
    assert.notEqual(after.headline, before.headline);
    await client.stop();
  });

  it('names a server’s TOML file, which is checked with PD’s file beside it', async () => {
    const pd = '[replication]\nlocation-labels = ["zone", "host"]\n';
    const client = await LanguageClient.ready({ files: new Map([['file:///conf/pd.toml', pd]]) });
    const uri = client.openAt('file:///conf/tikv.toml', '[server]\nlabels = { zone = "z1", hots = "h1" }\n');
    const { kind } = await client.until(() =>
      client.status.find(({ errors, warnings }) => errors + warnings > 0),
    );
    const [fix] = await client.actionsAt(uri, 'hots', ['quickfix']);
    client.apply(fix?.edit);
    assert.deepEqual([kind, client.text(uri).includes('host = "h1"')], ['server-config', true]);
    await client.stop();
  });

  const unread: readonly (readonly [text: string, name: string, why: RegExp | undefined])[] = [
    ['tikv_servers:\n', 'db.yaml', /no section lists/],
    ['tikv_servers:\n  hosts:\n    a: 1\n', 'inventory.yaml', /no section lists/],
    ['master_servers:\n  - host: a\nworker_servers:\n  - host: b\n', 'dm.yaml', /Data Migration/],
    ['nodes:\n  - a\n', 'tidb-topology.yaml', /no section such as/],
    ['nodes:\n  - a\n', 'nodes.yaml', undefined],
    ['', 'topology.yaml', undefined],
  ];
  for (const [text, name, why] of unread) {
    it(`${why === undefined ? 'says nothing about' : 'says why it does not read'} ${JSON.stringify(text)} in ${name}`, async () => {
      const client = await LanguageClient.ready();
      const uri = client.open(text, name);
      // Messages come in their order: the status of the second file is behind that of the first.
      const second = client.open(healthy);
      await client.until(() => client.status.find((status) => status.uri === second));
      const found = client.status.find((status) => status.uri === uri)?.unread;
      if (why === undefined) assert.equal(found, undefined);
      else assert.match(found ?? '', why);
      await client.stop();
    });
  }
});
