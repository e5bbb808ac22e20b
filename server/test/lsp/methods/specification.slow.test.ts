import { strict as assert } from 'node:assert';
import type { ClientCapabilities, CodeAction, Command, WorkspaceEdit } from 'vscode-languageserver';
import { LanguageClient } from '../language-client';
import { healthy, misspelt } from '../topologies';

describe('language server: what LSP 3.17 asks for', () => {
  let client: LanguageClient;
  afterEach(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  /** Starts a client that takes no action literals. Returns the edits that the server asks it to apply. */
  async function withCommands(applyEdit: boolean): Promise<WorkspaceEdit[]> {
    const capabilities: ClientCapabilities = {
      workspace: { applyEdit, workspaceEdit: { documentChanges: true, resourceOperations: ['create'] } },
      textDocument: { codeAction: {} },
    };
    client = await LanguageClient.ready({ capabilities });
    const edits: WorkspaceEdit[] = [];
    client.connection.onRequest('workspace/applyEdit', ({ edit }: { edit: WorkspaceEdit }) => ({
      applied: edits.push(edit) > 0,
    }));
    return edits;
  }
  const actionsAt = <Action>(uri: string, start: object, context: object) =>
    client.ask<Action[]>('textDocument/codeAction', uri, {
      range: { start, end: start },
      context: { diagnostics: [], ...context },
    });

  it('refuses to resolve an action after an edit, with ContentModified', async () => {
    client = await LanguageClient.ready();
    const uri = client.open(misspelt);
    const [action] = await client.actionsAt(uri, 'pd_servers', ['source.fixAll']);
    client.edit(uri, 'pd_servers', '\npd_servers');
    await assert.rejects(client.request('codeAction/resolve', { ...action }), { code: -32801 });
  });

  it('gives commands to a client without literals, and makes their edits', async () => {
    const edits = await withCommands(true);
    const uri = client.open(healthy.replace('tidb_servers', 'tidb_server'));
    const commands = await actionsAt<Command>(uri, client.position(uri, 'tidb_server'), {
      only: ['quickfix'],
    });
    assert.ok(commands.every(({ command }) => typeof command === 'string'));
    await client.request('workspace/executeCommand', { ...commands[0] });
    client.apply(edits[0]);
    assert.equal(client.text(uri), healthy);
  });

  for (const applyEdit of [true, false])
    it(`sends workspace/applyEdit only if the client allows it: ${applyEdit}`, async () => {
      const edits = await withCommands(applyEdit);
      const params = { command: 'regionwise.createPlan', arguments: [client.open(healthy)] };
      await client.request('workspace/executeCommand', params);
      assert.equal(edits.length, Number(applyEdit));
    });

  it('reports the same diagnostics for a closed file as for an open one', async () => {
    const uri = 'file:///closed/topology.yaml';
    client = await LanguageClient.ready({ pull: true, files: new Map([[uri, misspelt]]) });
    const closed = await client.pull(uri);
    assert.ok(closed.items.some(({ code }) => code === 'tiup/unknown-field'));
    assert.deepEqual(closed, await client.pull(client.openAt(uri, misspelt)));
    assert.deepEqual((await client.pull('file:///closed/missing.yaml')).items, []);
  });

  it('offers refactorings unless the client says that only the cursor moved', async () => {
    client = await LanguageClient.ready();
    const uri = client.open(healthy);
    const removes = async (context: object) =>
      (await actionsAt<CodeAction>(uri, client.position(uri, '10.1.1.1\n'), context)).some(({ title }) =>
        title.startsWith('Remove'),
      );
    assert.deepEqual([await removes({}), await removes({ triggerKind: 2 })], [true, false]);
  });
});
