import { strict as assert } from 'node:assert';
import type { SimulateAnswer } from '#server/protocol/requests';
import { topology } from '../../../../tools/bench/topologies';
import { LanguageClient } from '../language-client';

// Such servers share the worker's caches, in which a job waits for another one that computes the same answer.
describe('a language server inside a test that ends during a job', () => {
  it('does not keep the next server from answering the same question @all', async () => {
    const text = topology({ pd: 3, tidb: 2, tikv: 90 }, -1);
    const simulate = (client: LanguageClient) =>
      client.request<SimulateAnswer | null>('regionwise/simulate', {
        uri: client.open(text),
        fail: 'zone=z1',
        workDoneToken: 'mine',
      });
    const first = await LanguageClient.ready({ here: true });
    const abandoned = simulate(first).catch(() => null);
    await new Promise<void>((resolve) =>
      first.connection.onUnhandledProgress(({ value }) => Object(value).kind !== 'begin' && resolve()),
    );
    await first.stop();
    await abandoned;
    const second = await LanguageClient.ready({ here: true });
    assert.match((await simulate(second))?.sentence ?? '', /z1/);
    await second.stop();
  });
});
