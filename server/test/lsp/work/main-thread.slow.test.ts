import { strict as assert } from 'node:assert';
import type { CodeAction, CodeLens } from 'vscode-languageserver';
import { countersOf } from '#core/answers/size/count-nodes';
import { sampledBytes, sampling } from '#core/engines/placement/settle/sample';
import { check } from '#core/index';
import { LanguageClient } from '../language-client';
import { CallCounter } from './call-counter';
import { nearlyFull } from './nearly-full';

describe('a nearly full cluster in the editor', () => {
  const texts = nearlyFull(10, 0.66);
  const folder = 'file:///nearly-full/';
  const [uri, planUri] = [`${folder}topology.yaml`, `${folder}topology.plan.yaml`];
  let client: LanguageClient;
  let counter: CallCounter;

  before(async () => {
    const files = new Map(Object.entries(texts).map(([path, text]) => [folder + path, text]));
    client = await LanguageClient.ready({ files, here: true });
    // Every search for a count starts with `countersOf`, and every sample with one of the other two.
    counter = await CallCounter.of([countersOf, sampling, sampledBytes]);
    client.openAt(uri, texts['topology.yaml']);
    client.openAt(planUri, texts['topology.plan.yaml']);
  });
  after(async () => {
    counter.stop();
    await client.stop();
  });

  /** Asks for all that an editor shows by itself. */
  async function look() {
    const { items } = await client.pull(planUri);
    await client.pull(uri);
    const lenses = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
    for (const lens of lenses) if (lens.command === undefined) await client.request('codeLens/resolve', lens);
    const range = { start: { line: 0, character: 0 }, end: { line: 999, character: 0 } };
    await client.ask('textDocument/inlayHint', uri, { range });
    return { missed: items.find(({ code }) => code === 'plan/objective-missed'), lenses };
  }

  async function apply(action: CodeAction | undefined) {
    assert.ok(action);
    client.apply(
      (action.edit ? action : await client.request<CodeAction>('codeAction/resolve', action)).edit,
    );
  }

  it('gets the finding of check, without a search or a sample on the main thread', async () => {
    const { missed } = await look();
    await client.ask('textDocument/hover', uri, { position: client.position(uri, 'tikv_servers') });
    const [remedy] = await client.actionsAt(uri, 'tikv_servers', ['quickfix']);
    assert.ok(remedy && (await client.request<CodeAction>('codeAction/resolve', remedy)).edit);
    const { main, worker } = counter.take();
    assert.deepEqual(main, []);
    assert.ok(worker.length > 0);

    const checked = check(Object.entries(texts).map(([path, text]) => ({ path, text })));
    assert.ok(checked.ok);
    const finding = checked.result.files
      .flatMap(({ findings }) => findings)
      .find(({ code }) => code === missed?.code);
    assert.ok(finding);
    assert.deepEqual(
      [missed?.message, missed?.data.fixes[0].title],
      [finding.message, finding.fixes[0]?.title],
    );
  });

  for (const [name, from, to] of [
    ['a comment', 'pd_servers:', '# The members\n\npd_servers:'],
    ['a log setting', '300', '3000'],
  ] as const)
    it(`recalculates nothing after ${name}, and moves what it shows`, async () => {
      counter.take();
      client.edit(uri, from, to);
      const { missed, lenses } = await look();
      assert.deepEqual(counter.take(), { main: [], worker: [] });
      const key = client.position(uri, 'tikv_servers');
      assert.deepEqual(missed?.relatedInformation?.at(-1)?.location.range.start, key);
      assert.equal(
        lenses.find(({ command }) => command?.title.includes('Disks '))?.range.start.line,
        key.line,
      );
    });

  it('offers a fix for the text after those edits', async () => {
    const actions = await client.actionsAt(planUri, 'rack', ['quickfix']);
    await apply(actions.find(({ title }) => /^Add \d+ TiKV/.test(title)));
    const lenses = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
    assert.match(client.text(uri), /host: h5-2 \}\n.*new-tikv-1/s);
    assert.ok(lenses.length > 0);
    assert.deepEqual(counter.take().main, []);
  });
});
