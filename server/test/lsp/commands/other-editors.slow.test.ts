import { strict as assert } from 'node:assert';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { ResponseError } from 'vscode-jsonrpc/node';
import type { ClientCapabilities, CodeAction, MarkupContent, MarkupKind } from 'vscode-languageserver';
import { markupOf } from '../../../src/lsp/hover/markdown';
import { LanguageClient } from '../language-client';
import { healthy } from '../topologies';

const codeActionLiteralSupport = { codeActionKind: { valueSet: ['', 'quickfix', 'refactor', 'source'] } };

/** What Helix 25.07 (helix-lsp/src/client.rs) and Eglot 1.9 without markdown-mode send, as far as it matters here. */
const editors: Readonly<Record<'Helix' | 'Eglot', ClientCapabilities>> = {
  Helix: {
    workspace: { applyEdit: true, workspaceEdit: { documentChanges: true } },
    textDocument: {
      hover: { contentFormat: ['markdown'] },
      codeAction: {
        codeActionLiteralSupport,
        disabledSupport: true,
        resolveSupport: { properties: ['edit', 'command'] },
      },
    },
  },
  Eglot: {
    workspace: { applyEdit: true, workspaceEdit: { documentChanges: true } },
    textDocument: { hover: { contentFormat: ['plaintext'] }, codeAction: { codeActionLiteralSupport } },
  },
};

describe('language server: editors without our extension', () => {
  let client: LanguageClient;
  let told: string[];

  async function start(capabilities: ClientCapabilities, initializationOptions = {}): Promise<void> {
    told = [];
    client = await LanguageClient.ready({ capabilities, initializationOptions });
    client.connection.onNotification('window/showMessage', ({ message }: { message: string }) => {
      told.push(message);
    });
  }

  function invokedAt(uri: string, what: string): Promise<CodeAction[]> {
    const position = client.position(uri, what);
    const range = { start: position, end: position };
    return client.ask('textDocument/codeAction', uri, { range, context: { diagnostics: [] } });
  }

  afterEach(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  for (const [name, capabilities] of Object.entries(editors)) {
    const tag = name === 'Eglot' ? ' @all' : '';
    it(`${name} fails a machine or its zone from its line, and gets one message with the verdict first${tag}`, async () => {
      await start(capabilities);
      const uri = client.open(healthy);
      const actions = (await invokedAt(uri, '10.1.2.11')).filter(({ title }) => title.startsWith('Simulate'));
      assert.deepEqual(
        actions.map(({ title }) => title),
        ['Simulate a failure: h3 (10.1.2.11)', 'Simulate a failure: Zone z2'],
      );
      for (const { command } of actions) await client.request('workspace/executeCommand', { ...command });
      assert.equal(told.length, 2);
      assert.match(told[0] ?? '', /^✓ h3 is down: \d+ s of downtime, no data lost/);
      assert.match(told[1] ?? '', /^[✓?▲] z2 is down: .*(downtime|survives).* · Open /);
      const paths = told.map((message) => /Open (\S+) to read it\.$/.exec(message)?.[1] ?? '');
      assert.ok(paths.every(existsSync), told.join());
      for (const path of paths) rmSync(dirname(path), { recursive: true, force: true });
      // A cursor that only moves gets no light bulb.
      assert.deepEqual(await client.actionsAt(uri, '10.1.2.11'), []);
    });

    it(`${name} plans the maintenance of a machine from its line, and gets a page with the commands${tag}`, async () => {
      await start(capabilities);
      const actions = await invokedAt(client.open(healthy), '10.1.2.11');
      const { command } = actions.find(({ title }) => title === 'Plan maintenance: 10.1.2.11') ?? {};
      await client.request('workspace/executeCommand', { ...command });
      const [, path = ''] = /^✓ .*10\.1\.2\.11.* · Open (\S+) to read it\.$/.exec(told.join('\n')) ?? [];
      const page = readFileSync(path, 'utf8');
      rmSync(dirname(path), { recursive: true, force: true });
      assert.match(page, /Maintenance of h3 \(10\.1\.2\.11\) for 15 min.*cluster stop/s);
    });
  }

  it('Helix is told what to type, because it cannot show a question', async () => {
    await start(editors.Helix);
    client.connection.onRequest(
      'window/showMessageRequest',
      () => new ResponseError(-32601, 'Method not found'),
    );
    client.open(healthy);
    for (const command of ['regionwise.simulateFailure', 'regionwise.playScenario'])
      await client.request('workspace/executeCommand', { command });
    assert.match(told[0] ?? '', /^Type `regionwise.simulateFailure null "zone=z1"`/);
    assert.match(told[1] ?? '', /`regionwise --help`/);
  });

  const formats: readonly [keyof typeof editors, MarkupKind, hasMarks: boolean][] = [
    ['Helix', 'markdown', true],
    ['Eglot', 'plaintext', false],
  ];
  for (const [name, kind, hasMarks] of formats) {
    it(`${name} gets hovers as ${kind}`, async () => {
      await start(editors[name]);
      const uri = client.open(healthy);
      for (const what of ['tikv_servers', '10.1.2.11', 'replication.isolation-level']) {
        const position = client.position(uri, what);
        const { contents } = await client.ask<{ contents: MarkupContent }>('textDocument/hover', uri, {
          position,
        });
        assert.deepEqual(
          [contents.kind, /\*\*|&emsp;|`/.test(contents.value)],
          [kind, hasMarks],
          contents.value,
        );
      }
    });
  }

  it('only an editor that can ask gets the question for a location', async () => {
    const text = healthy.replace(/ {4}config:\n.*\n/g, '');
    const questions = async () =>
      (await client.actionsAt(client.open(text), 'zone, host')).flatMap(({ title, command }) =>
        command?.arguments?.[0]?.before ? [[title, command.arguments[0].before]] : [],
      );
    await start(editors.Helix);
    assert.deepEqual(await questions(), []);
    await client.stop();
    await start(editors.Helix, { asksEdits: true });
    assert.deepEqual(await questions(), [['Say where all machines are…', 'place all zone=']]);
  });
});

describe('Markdown as plain text', () => {
  const rows = [
    ['**a\\_b** is `*x*`  \nnext', 'a_b is *x*\nnext'],
    ['[About a\\_b](https://example.com/a)', 'About a_b (https://example.com/a)'],
    ['| Role&emsp; | Have |\n| :-- | --: |\n| a\\|b&emsp; | 12 |\n\nend', 'Role  Have\na|b   12\n\nend'],
    ['Run:\n\n```sh\n# a **b**\n```', 'Run:\n\n# a **b**'],
  ] as const;
  for (const [markdown, plain] of rows)
    it(JSON.stringify(markdown), () => assert.equal(markupOf(markdown, true).value, plain));
});
