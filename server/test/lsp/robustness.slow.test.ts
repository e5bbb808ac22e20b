import { strict as assert } from 'node:assert';
import { LanguageClient, mistakes } from './language-client';
import { healthy, misspelt } from './topologies';

/** Texts that no topology should be, and that are typed all the same. */
const garbage: Readonly<Record<string, string>> = {
  empty: '',
  blank: '\n\n   \n',
  'a lone colon': ':',
  'binary bytes': `tikv_servers:\n  - host: \0\x01\x02\uFFFD`,
  'a byte order mark': `\uFEFF${misspelt}`,
  'carriage returns': misspelt.replaceAll('\n', '\r'),
  tabs: misspelt.replaceAll('  ', '\t'),
  'full-width colons': misspelt.replaceAll(':', '：'),
  'null items': 'tikv_servers:\n  -\n  - ~\n  - []\n  - {}\n',
  'wrong types': 'tikv_servers: 7\nserver_configs: [1]\npd_servers: {a: b}\n',
  'deep nesting': `tikv_servers: ${'['.repeat(5000)}`,
  'deep blocks': Array.from({ length: 2000 }, (_, depth) => `${' '.repeat(depth)}tikv_servers:`).join('\n'),
  'an alias bomb': [
    'tikv_servers: &a0 [{host: x}]',
    ...Array.from({ length: 20 }, (_, n) => `k${n}: &a${n + 1} [${`*a${n}, `.repeat(10)}]`),
  ].join('\n'),
  'an alias to itself': 'tikv_servers: &a [*a]\n<<: *a\n',
  'a template': 'tikv_servers:\n{{- range .Hosts }}\n  - host: {{ . }}\n{{- end }}\n',
  'conflict markers': `<<<<<<< HEAD\n${healthy}=======\n${misspelt}>>>>>>> b\n`,
  'open quotes': `${healthy}tidb_servers: "`,
  'lone surrogates': 'tikv_servers:\n  - host: \uD800\n',
  'not a TidbCluster': 'kind: TidbCluster\nspec: 3\n',
  'a TidbCluster of nulls':
    'apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata:\nspec:\n  tikv:\n  pd:\n',
};

/** What an editor asks for by itself, whatever is open. */
const questions: readonly [string, object][] = [
  ['textDocument/codeLens', {}],
  ['textDocument/documentSymbol', {}],
  ['textDocument/hover', { position: { line: 0, character: 3 } }],
  ['textDocument/hover', { position: { line: 5000, character: 5000 } }],
  [
    'textDocument/codeAction',
    {
      range: { start: { line: 0, character: 0 }, end: { line: 9999, character: 0 } },
      context: { diagnostics: [] },
    },
  ],
];

describe('language server: robustness', () => {
  let client: LanguageClient;

  before(async () => {
    client = await LanguageClient.ready();
  });

  after(async () => {
    assert.deepEqual(
      client.logged.filter((line) => !line.endsWith('the document is not open.')),
      [],
      'no handler failed',
    );
    await client.stop();
  });

  for (const [what, text] of Object.entries(garbage)) {
    it(`bears ${what}${['an alias bomb', 'conflict markers'].includes(what) ? ' @all' : ''}`, async () => {
      const uri = client.open(text, `${what}.yaml`);
      for (const [method, more] of questions) await client.ask(method, uri, more);
      client.edit(uri, { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } }, '# x\n');
      for (const [method, more] of questions) await client.ask(method, uri, more);
      client.close(uri);
    });
  }

  it('tolerates edits and requests for documents that are not open', async () => {
    const textDocument = { uri: 'file:///nowhere.yaml', version: 3 };
    void client.connection.sendNotification('textDocument/didChange', { textDocument, contentChanges: [] });
    void client.connection.sendNotification('textDocument/didClose', { textDocument });
    for (const [method, more] of questions) await client.ask(method, textDocument.uri, more);
    assert.equal(await client.request('regionwise/report', { uri: textDocument.uri }), null);
    assert.equal(await client.request('regionwise/explain', { code: 'no/such-rule' }), null);
    await client.request('codeLens/resolve', {
      range: { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } },
    });
    await client.request('codeAction/resolve', { title: 'x', data: 7 });
  });

  it('still works afterwards', async () => {
    const uri = client.open(misspelt);
    assert.deepEqual(mistakes(await client.diagnostics(uri, 1)), ['11:4-8 error tiup/unknown-field']);
  });
});

describe('language server: an editor out of order', () => {
  const hover = { textDocument: { uri: 'file:///a.yaml' }, position: { line: 0, character: 0 } };
  /** The code of the error that a request gets; nothing where it is answered. */
  const errorOf = (client: LanguageClient, method: string, params: object = hover) =>
    client.request(method, params).then(
      () => undefined,
      ({ code }: { code: number }) => code,
    );

  it('gets the protocol’s errors before initialize, for a second initialize, and after shutdown', async () => {
    const client = LanguageClient.spawn();
    void client.connection.sendNotification('textDocument/didOpen', {});
    for (const method of ['textDocument/hover', 'no/such', 'shutdown'])
      assert.equal(await errorOf(client, method), -32002, method);
    await client.initialize();
    assert.equal(await errorOf(client, 'initialize', { capabilities: {} }), -32600);
    assert.equal(await errorOf(client, 'textDocument/hover'), undefined);
    assert.equal(await errorOf(client, 'no/such'), -32601);
    assert.equal(await errorOf(client, 'shutdown', {}), undefined);
    for (const method of ['textDocument/hover', 'no/such', 'shutdown', 'initialize'])
      assert.equal(await errorOf(client, method), -32600, method);
    void client.connection.sendNotification('exit');
    assert.equal(await client.exit, 0);
  });

  const whole = { start: { line: 0, character: 0 }, end: { line: 9999, character: 0 } };
  const changes: Readonly<Record<string, object>> = {
    'the whole text': { text: healthy },
    'the whole text, with a range of null': { range: null, text: healthy },
    'a range': { range: whole, text: healthy },
  };
  for (const pull of [false, true]) {
    for (const [what, change] of Object.entries(changes)) {
      it(`sees the findings of the text: ${what}, in a version that was there${pull ? ', asked for' : ''}`, async () => {
        const client = await LanguageClient.ready({ pull });
        const uri = client.open(misspelt);
        const found = async (count: number) =>
          pull
            ? mistakes((await client.pull(uri)).items).length === count
            : client.until(() => {
                const last = client.published.findLast((one) => one.uri === uri);
                return last !== undefined && mistakes(last.diagnostics).length === count ? true : undefined;
              });
        assert.ok(await found(1));
        const textDocument = { uri, version: 1 };
        const params = { textDocument, contentChanges: [change] };
        void client.connection.sendNotification('textDocument/didChange', params);
        assert.ok(await found(0));
        assert.deepEqual(client.logged, []);
        await client.stop();
      });
    }
  }
});

describe('language server: its end', () => {
  it('is an error if exit comes without shutdown', async () => {
    const client = await LanguageClient.ready({ alone: true });
    void client.connection.sendNotification('exit');
    assert.equal(await client.exit, 1);
  });

  it('follows when its client is gone', async () => {
    const client = await LanguageClient.ready({ alone: true });
    client.hangUp();
    assert.equal(await client.exit, 1);
  });
});
