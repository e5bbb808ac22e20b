import { strict as assert } from 'node:assert';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SimulateAnswer } from '#server/protocol/requests';
import { topology } from '../../../../tools/bench/topologies';
import { runInThread } from '../../cli/command';
import { type ClientOptions, LanguageClient } from '../language-client';
import { healthy } from '../topologies';

/** Long enough to be played for some seconds. */
const large = topology({ pd: 3, tidb: 2, tikv: 99 }, -1);

interface Progress {
  readonly kind: 'begin' | 'report' | 'end';
  readonly title?: string;
  readonly percentage?: number;
  readonly cancellable?: boolean;
}

/** A client that shows progress; `onProgress` gets what it is told. */
async function withProgress(
  onProgress: (token: string, value: Progress) => void,
  options: ClientOptions = { alone: true },
): Promise<LanguageClient> {
  const client = await LanguageClient.ready({
    ...options,
    capabilities: { window: { workDoneProgress: true } },
  });
  client.connection.onUnhandledProgress(({ token, value }) => onProgress(String(token), value as Progress));
  return client;
}

const simulate = (client: LanguageClient, uri: string, fail = 'zone=z1', more: object = {}) =>
  client.request<SimulateAnswer | null>('regionwise/simulate', { uri, fail, ...more });

describe('language server: long work', () => {
  it('does not block hovers, completions and edits, and reports the final line positions @all', async () => {
    const told: Progress[] = [];
    const client = await withProgress((_, value) => told.push(value));
    const uri = client.open(large);
    await client.diagnostics(uri);
    let answer: SimulateAnswer | null | undefined;
    // With a token, the progress begins at once, however soon the simulation ends.
    const played = simulate(client, uri, 'zone=z1', { workDoneToken: 'first' }).then((found) => {
      answer = found;
    });
    const position = client.position(uri, 'location-labels');
    let asked = 0;
    for (; answer === undefined && asked < 1000; asked++) {
      const hover = await client.ask<{ contents: object } | null>('textDocument/hover', uri, { position });
      assert.match(JSON.stringify(hover?.contents), /location-labels/);
      await client.ask('textDocument/completion', uri, { position });
      if (asked === 2) client.edit(uri, 'tikv_servers:', '# a line more\n# and another\ntikv_servers:');
    }
    await played;
    assert.ok(asked > 5, `only ${asked} questions were answered before the failure was played`);
    const lines = client.text(uri).split('\n');
    const failed = answer?.lines.filter(({ state }) => state === 'failed') ?? [];
    // 33 stores, and the PD and the TiDB that share their subnet.
    assert.equal(failed.length, 35);
    for (const { line } of failed) assert.match(lines[line] ?? '', /^ {2}- host: 10\.\d/);
    const percentages = told.flatMap(({ percentage }) => percentage ?? []);
    assert.match(told[0]?.title ?? '', /\bz1$/);
    assert.equal(told[0]?.cancellable, true);
    assert.equal(told.at(-1)?.kind, 'end');
    assert.ok(percentages.length > 3, `${percentages}`);
    assert.deepEqual(
      [...new Set(percentages)].sort((a, b) => a - b),
      percentages,
      'it only grows',
    );
    await client.stop();
  });

  it('stops when the user cancels its progress', async () => {
    let begun = 0;
    const cancelFirst = (token: string, { kind }: Progress) => {
      if (kind !== 'begin' || ++begun > 1) return;
      void client.connection.sendNotification('window/workDoneProgress/cancel', { token });
    };
    // A fast machine would end the simulation before the server begins a progress of its own.
    const delayOf = (delayMs: number) => (delayMs < 1000 ? 0 : undefined);
    const client: LanguageClient = await withProgress(cancelFirst, { here: true, delayOf });
    const uri = client.open(large);
    assert.equal(await simulate(client, uri), null);
    assert.match((await simulate(client, uri))?.sentence ?? '', /z1/);
    await client.stop();
  });

  it('reports progress with the client’s token', async () => {
    const told = new Set<string>();
    const client = await withProgress((token, { kind }) => told.add(`${token} ${kind}`), { here: true });
    // No other test has this seed, so the answer is in no cache.
    await simulate(client, client.open(healthy), 'zone=z1', { workDoneToken: 'mine', seed: 41 });
    told.delete('mine report');
    assert.deepEqual([...told], ['mine begin', 'mine end']);
    await client.stop();
  });

  it('cancels an older request when a newer one for the same document arrives', async () => {
    const client = await LanguageClient.ready();
    const uri = client.open(topology({ pd: 3, tidb: 2, tikv: 30 }, -1));
    const [older, newer] = await Promise.all([simulate(client, uri), simulate(client, uri, 'zone=z2')]);
    assert.equal(older, null);
    assert.match(newer?.sentence ?? '', /z2/);
    await client.stop();
  });

  it('gives the same simulation as the command line for the same seed @all', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'regionwise-'));
    try {
      writeFileSync(join(folder, 'topology.yaml'), healthy);
      const client = await LanguageClient.ready();
      const uri = client.open(healthy);
      for (const seed of [7, 1]) {
        const args = [
          'simulate',
          'topology.yaml',
          '--fail',
          'zone=z3',
          '--seed',
          `${seed}`,
          '--format',
          'json',
        ];
        const { verdict, curve } = JSON.parse(runInThread({ args, cwd: folder, env: {} }).out);
        const answer = await simulate(client, uri, 'zone=z3', { seed });
        assert.equal(answer?.sentence, verdict.sentence);
        assert.ok(curve.length > 0);
      }
      await client.stop();
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
