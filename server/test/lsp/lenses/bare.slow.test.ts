import { strict as assert } from 'node:assert';
import type { CodeLens } from 'vscode-languageserver';
import type { ReportActionAnswer } from '#server/protocol/report-action';
import { type Bare, bareFilesOf, usualBare } from '../../../../core/test/answers/agreement/bare';
import { LanguageClient } from '../language-client';

describe('language server: the lenses of a cluster without a plan', () => {
  const files = new Map<string, string>();
  let client: LanguageClient;
  let folders = 0;

  before(async () => {
    client = await LanguageClient.ready({ files });
  });

  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  const open = (changes: Partial<Bare>, { plan = '', end = '' } = {}) => {
    const path = `file:///${folders++}/cluster`;
    if (plan !== '') files.set(`${path}.plan.yaml`, plan);
    return client.openAt(`${path}.yaml`, bareFilesOf({ ...usualBare, ...changes })[0]?.text + end);
  };
  const commandsOf = async (uri: string) => {
    const found = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
    const lenses = found.map((lens) =>
      lens.command ? lens : client.request<CodeLens>('codeLens/resolve', lens),
    );
    return (await Promise.all(lenses)).flatMap(({ command }) => command ?? []);
  };
  const titlesOf = async (uri: string) => (await commandsOf(uri)).map(({ title }) => title);
  const counts = { ...usualBare.counts, tiflash: 1 };

  for (const [changes, title, answer, effect] of [
    [{}, /each disk has 1.5 TB/, '3T', /^Room for 6.6 TB on disk \| Keep disks below 74\s%$/],
    [{}, /each has 16 cores/, '32', /^Serves about [\d,]+ QPS \(assumed\)$/],
    [{ counts }, /each disk has 2 TB/, '1 TB', /^Room for 1.8 TB of tables$/],
    [{ machines: 'shared' }, /^Serves .*, if /, '64', /^Serves about [\d,]+ QPS$/],
  ] as const)
    it(`asks one question for ${title}, and shows the effect of ${answer}`, async () => {
      const lens = (await commandsOf(open(changes))).find((command) => title.test(Object(command).tooltip));
      const [uri, key, cluster] = lens?.arguments ?? [];
      const ask = (text: string) =>
        client.request<ReportActionAnswer>('regionwise/reportAction', {
          uri,
          cluster,
          action: { kind: 'ask', keys: [key] },
          answers: { [key]: text },
        });
      const [accepted, refused] = [await ask(answer), await ask('plenty')];
      assert.ok('edit' in accepted && 'question' in refused && refused.question.problem);
      assert.match(accepted.words.note ?? '', effect);
    });

  it('shows no sizes for a file that opens with a syntax error', async () => {
    assert.doesNotMatch((await titlesOf(open({}, { end: '  - host: [\n' }))).join(), /Room|Serves|memory/i);
  });

  it('first gets the quick lenses of a very large cluster, and what it holds after a refresh', async () => {
    const editor = await LanguageClient.ready({
      capabilities: { workspace: { codeLens: { refreshSupport: true } } },
    });
    const refreshed = new Promise<void>((resolve) =>
      editor.connection.onRequest('workspace/codeLens/refresh', () => resolve()),
    );
    const uri = editor.open(
      bareFilesOf({ ...usualBare, counts: { ...counts, tikv: 210, tiflash: 0 } })[0]?.text ?? '',
    );
    const lenses = async () => JSON.stringify(await editor.ask('textDocument/codeLens', uri));
    assert.doesNotMatch(await lenses(), /Room for/);
    await refreshed;
    // 209 stores × 1.5 TB × 74 %.
    assert.match(await lenses(), /Room for.*231 TB on disk/);
    await editor.stop();
  });

  it('asks for larger disks as size does, in place of dozens of nodes', async () => {
    const titles = await titlesOf(
      open({ platform: 'kubernetes' }, { plan: 'workload: { data: 2 TB, qps: 5000 }' }),
    );
    assert.match(titles.join(), /,✕ Needs larger disks now,.*,✕ Needs [\d.]+ \w+ per disk,/);
  });

  it('names the loss of TiFlash once', async () => {
    const plan = `hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }
workload: { data: 1 TB, qps: 5000 }`;
    const [first = '', second] = await titlesOf(open({ counts }, { plan }));
    assert.match(first, /but TiFlash fails/);
    assert.equal(second, 'Capacity');
  });
});
