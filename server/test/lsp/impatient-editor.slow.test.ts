import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import fc from 'fast-check';
import { CancellationTokenSource } from 'vscode-jsonrpc/node';
import { costlyRuns } from '../../../tools/mocha/runs';
import { LanguageClient } from './language-client';

const sample = (name: string) => readFileSync(`samples/three-zones/${name}`, 'utf8');
const [uri, planUri, scenarioUri] = ['topology', 'topology.plan', 'zone.scenario'].map(
  (name) => `file:///shop/${name}.yaml`,
) as [string, string, string];
const deployed = { kind: 'file', at: 'file:///deployed/topology.yaml' };
const files = new Map([
  [uri, sample('topology.yaml')],
  [planUri, sample('topology.plan.yaml')],
  [scenarioUri, 'topology: topology.yaml\nevents: [{ at: 0 s, fail: zone=z1 }]\n'],
  [deployed.at, sample('topology.yaml').replace('max-replicas: 3', 'max-replicas: 1')],
]);

const start = { line: 0, character: 0 };
const position = { line: 12, character: 6 };
const range = { start, end: { line: 40, character: 0 } };
const wanted = { tikv: 12 };

/** The requests with their parameters, besides the document. */
const requests: readonly (readonly [method: string, params?: object])[] = [
  ['textDocument/codeLens'],
  ['textDocument/diagnostic'],
  ['textDocument/hover', { position }],
  ['textDocument/completion', { position }],
  ['textDocument/inlayHint', { range }],
  ['textDocument/codeAction', { range, context: { diagnostics: [] } }],
  ['regionwise/report'],
  ['regionwise/clusters', { withTrees: true }],
  ['regionwise/overviewRows', {}],
  ['regionwise/domains'],
  ['regionwise/scenarios'],
  ['regionwise/lossVerdict', { fail: ['zone=z1'] }],
  ['regionwise/simulate', { fail: 'zone=z1' }],
  ['regionwise/simulate', { scenario: scenarioUri }],
  ['regionwise/change', { deployed }],
  ['regionwise/planForm'],
  ['regionwise/design', { onlyForm: true }],
  ['regionwise/whatIf', { wanted }],
  ['regionwise/whatIf', { wanted, stage: 'verdict', isForeseen: true }],
  ['regionwise/whatIf', { wanted: { edits: 'add 3 tikv' }, stage: 'drawing' }],
  ['regionwise/reportAction', { action: { kind: 'what-if', wanted } }],
];

const delayMs = fc.constantFrom(0, 0, 1, 5, 30, 200);
const act = fc.record({
  document: fc.constantFrom(uri, uri, planUri, scenarioUri),
  kind: fc.constantFrom('ask', 'ask', 'ask', 'type', 'break', 'reopen', 'close', 'change on disk'),
  request: fc.constantFrom(...requests),
  cancelAfterMs: fc.option(delayMs, { freq: 2 }),
  pauseMs: delayMs,
});

type Act = typeof act extends fc.Arbitrary<infer Drawn> ? Drawn : never;

/** Each kind of act interrupts a request, and every request is cancelled once. */
const hastyActs: Act[] = [
  ...(['type', 'break', 'break', 'change on disk', 'close', 'reopen'] as const).flatMap((kind) =>
    (['ask', kind] as const).map(
      (one): Act => ({
        document: uri,
        kind: one,
        request: ['textDocument/codeLens'],
        cancelAfterMs: null,
        pauseMs: 0,
      }),
    ),
  ),
  ...requests.map((request): Act => ({ document: uri, kind: 'ask', request, cancelAfterMs: 0, pauseMs: 1 })),
];

/** Sends a request as an editor does, which also resolves the lenses. A cancelled request counts as answered. */
async function ask(client: LanguageClient, method: string, params: object, cancelAfterMs: number | null) {
  const source = new CancellationTokenSource();
  const answer = client.request<unknown>(method, params, source.token);
  if (cancelAfterMs !== null) setTimeout(() => source.cancel(), cancelAfterMs);
  const result = await answer.catch((error: { code: number }) => assert.equal(error.code, -32800, method));
  if (method === 'textDocument/codeLens' && Array.isArray(result))
    await Promise.all(result.map((lens) => ask(client, 'codeLens/resolve', lens, cancelAfterMs)));
}

describe('language server: an impatient editor', () => {
  it('gets an answer to every request, in any order of edits, closes and cancellations', () =>
    fc.assert(
      fc.asyncProperty(fc.array(act, { minLength: 30, maxLength: 60 }), delayMs, async (acts, readMs) => {
        const client = await LanguageClient.ready({
          files,
          pull: true,
          // The law also holds when the server gives up waiting.
          delayOf: (delayMs) => delayMs,
          beforeRead: () => sleep(readMs),
          capabilities: {
            window: { workDoneProgress: true },
            workspace: { configuration: true, codeLens: { refreshSupport: true } },
          },
        });
        const open = new Set<string>();
        const answers: Promise<void>[] = [];
        try {
          for (const { document, kind, request, cancelAfterMs, pauseMs } of acts) {
            if ((kind === 'reopen' || kind === 'close') && open.delete(document)) client.close(document);
            if (kind !== 'close' && !open.has(document))
              open.add(client.openAt(document, files.get(document) ?? ''));
            if (kind === 'type') client.edit(document, { start, end: start }, '# A comment.\n');
            if (kind === 'break' && client.text(document).startsWith('[')) client.edit(document, '[', '');
            else if (kind === 'break') client.edit(document, { start, end: start }, '[');
            if (kind === 'change on disk')
              void client.connection.sendNotification('workspace/didChangeWatchedFiles', {
                changes: [{ uri: document, type: 2 }],
              });
            const [method, params] = request;
            const target = { uri: document, textDocument: { uri: document } };
            if (kind === 'ask') answers.push(ask(client, method, { ...target, ...params }, cancelAfterMs));
            if (pauseMs > 0) await sleep(pauseMs);
          }
          await Promise.all(answers);
          // The server also says why a report is missing, which is no error.
          assert.deepEqual(
            client.logged.filter((line) => !line.startsWith('There is no report')),
            [],
          );
        } finally {
          await client.stop();
        }
      }),
      { ...costlyRuns(20, 2), examples: [[hastyActs, 1]], endOnFailure: true },
    ));
});
