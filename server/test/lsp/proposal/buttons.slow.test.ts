import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { CancellationTokenSource } from 'vscode-jsonrpc/node';
import type { WorkspaceEdit } from 'vscode-languageserver';
import type { ReportActionAnswer } from '#server/protocol/report-action';
import { LanguageClient } from '../language-client';

const topology = readFileSync('samples/three-zones/topology.yaml', 'utf8');

describe('a slow button of the proposal', () => {
  let client: LanguageClient;
  before(async () => {
    client = await LanguageClient.ready({ alone: true, files: new Map() });
  });
  after(() => client.stop());

  /** Presses a button, and returns once the server has begun its work. */
  async function press(kind: string, uri: string) {
    await client.diagnostics(uri);
    const cancellation = new CancellationTokenSource();
    const begun = new Promise<void>((resolve) =>
      client.connection.onUnhandledProgress(() => {
        resolve();
      }),
    );
    const params = { uri, action: { kind, wanted: { edits: 'add 3 tikv' } }, workDoneToken: uri };
    const answer = client.request<ReportActionAnswer>('regionwise/reportAction', params, cancellation.token);
    await begun;
    return { answer, cancellation };
  }

  it('makes its edit for the text that was typed while it worked', async () => {
    const uri = client.open(topology);
    const { answer } = await press('what-if', uri);
    client.edit(uri, 'global:', '# One\n# Two\nglobal:');
    const made = await answer;
    assert.ok('edit' in made, JSON.stringify(made));
    client.apply(made.edit as WorkspaceEdit);
    assert.equal(client.text(uri), made.rollout?.edited[0]?.after);
    assert.match(client.text(uri), /# One\n# Two\n/);
  });

  it('stops when it is cancelled', async () => {
    const { answer, cancellation } = await press('page', client.open(topology));
    cancellation.cancel();
    const ended = await answer.catch((error: unknown) => ({ message: String(error) }));
    assert.match('message' in ended ? ended.message : '', /cancelled/i);
  });
});
