import { strict as assert } from 'node:assert';
import { CancellationTokenSource, type CodeLens, type Hover } from 'vscode-languageserver';
import {
  type DesignAnswer,
  type DesignPage,
  designRequest,
  type WizardAnswer,
} from '#server/protocol/design';
import { newTopologyRequest } from '#server/protocol/requests';
import { LanguageClient, mistakes } from '../language-client';

const plan = 'workload:\n  data: 8 TB\n  qps: 40k\nobjectives:\n  survive: zone\n';

describe('language server: designs', () => {
  let client: LanguageClient;

  before(async () => {
    client = await LanguageClient.ready({
      capabilities: { workspace: { codeLens: { refreshSupport: true } } },
    });
    client.connection.onRequest('workspace/codeLens/refresh', () => null);
  });

  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  const ask = (answers: object, more = {}) =>
    client.request<WizardAnswer>(newTopologyRequest, { answers, design: true, ...more });

  it('asks only for the platform if there is a plan', async () => {
    const uri = 'file:///shop.plan.yaml';
    assert.deepEqual(await ask({ platform: 'kubernetes' }, { plan: uri }), {
      wish: { platform: 'kubernetes', uri },
    });
  });

  it('draws one design, gives each a button, has its files, and reports progress', async () => {
    const told: string[] = [];
    client.connection.onUnhandledProgress(({ value }) => told.push(Object(value).kind));
    const answer = await client.request<DesignAnswer>(designRequest, { plan, workDoneToken: 'search' });
    assert.ok('html' in answer && answer.designs.length > 1);
    assert.deepEqual([...new Set(told)], ['begin', 'report', 'end']);
    const [firstScreen = '', ...listed] = answer.html.split('<div class="listed">');
    assert.doesNotMatch(answer.html, /<input|<select|data-design="\d">/, 'a browser can use no control');
    assert.equal(listed.length, answer.designs.length);
    assert.ok(firstScreen.split('<section class="design"').length - 1 <= 2, 'one cheaper and one safer card');
    assert.equal(answer.html.match(/<circle/g)?.length, listed.length);
    assert.match(firstScreen, new RegExp(`Use ${firstScreen.match(/class="store tikv/g)?.length} TiKV`));
    for (const [at, { label, files }] of answer.designs.entries()) {
      assert.ok(listed[at]?.startsWith(`<h3>${label}</h3>`));
      assert.equal(answer.html.split(`data-design="${at}"`).length, 2, 'one button writes it');
      const uris = files.map(({ name, text }) => client.openAt(`file:///designs/${at}/${name}`, text));
      assert.deepEqual(mistakes(await client.diagnostics(uris[0] ?? '')), []);
    }
  });

  it('sends the recommended design early, for the changed answers and without files to write', async () => {
    const early: DesignPage[] = [];
    client.connection.onUnhandledProgress(
      ({ token, value }) => token === 'parts' && early.push(Object(value)),
    );
    const inputs = {
      'workload.data': '300 GB',
      'workload.qps': '4k',
      prices: 'on',
      platform: 'kubernetes',
    };
    const whole = await client.request<DesignPage>(designRequest, {
      plan,
      inputs,
      partialResultToken: 'parts',
    });
    const [first] = early;
    assert.match(first?.designs[0]?.label ?? '', /^Recommended/);
    assert.match(first?.html ?? '', /data-design="0" disabled/);
    assert.equal(first?.designs[0]?.detail, whole.designs[0]?.detail);
    assert.match(whole.designs[0]?.detail ?? '', /USD a month/);
    assert.match(JSON.stringify(whole.designs[0]?.files), /kind: TidbCluster.*data: 300 GB/);
  });

  it('keeps the form if the answers conflict', async () => {
    const budget = `${plan}  budget: 9000 USD/month\n`;
    const { html, designs } = await client.request<DesignPage>(designRequest, { plan: budget, inputs: {} });
    assert.deepEqual(designs, []);
    assert.match(html, /role="switch".*role="status".*budget .*prices/s);
  });

  it('ends a search that is cancelled', async () => {
    const source = new CancellationTokenSource();
    client.connection.onUnhandledProgress(() => source.cancel());
    // The search must outlast the cancellation's way to the server, also on a busy machine.
    const large = 'workload: { data: 1 PB, qps: 600k }\nobjectives: { survive: zone }\ncatalogue: aws\n';
    const answer = client.request(designRequest, { plan: large, workDoneToken: 'cancelled' }, source.token);
    await assert.rejects(answer, /cancelled/);
  });

  it('names the line of a mistake, and says what would help if nothing fits', async () => {
    const search = (text: string) =>
      client.request<DesignAnswer>(designRequest, { uri: client.open(text, 'shop.plan.yaml') });
    const wrong = await search(plan.replace('8 TB', 'much'));
    assert.match('problem' in wrong ? wrong.problem : '', /shop\.plan\.yaml:2:9: /);
    const none = await search(`${plan}sites: [{ zone: a }, { zone: b }]\n`);
    assert.ok('html' in none);
    assert.deepEqual(none.designs, []);
    assert.match(none.html, /No design.*three zones/s);
  });

  it('offers Design… in a plan without a topology at once, and the cost of an objective later', async () => {
    const uri = client.open(plan, 'shop.plan.yaml');
    const lenses = async () =>
      (await client.ask<CodeLens[]>('textDocument/codeLens', uri)).map(
        ({ range, command }) => `${range.start.line} ${command?.command} ${command?.title}`,
      );
    assert.deepEqual(await lenses(), ['0 regionwise.design Design…']);
    while ((await lenses()).length < 2)
      await new Promise((resume) =>
        client.connection.onRequest('workspace/codeLens/refresh', () => resume(null)),
      );
    const hover = await client.ask<Hover>('textDocument/hover', uri, {
      position: client.position(uri, 'survive'),
    });
    assert.match(JSON.stringify(hover.contents), /Surviving a zone: /);
    assert.match((await lenses())[1] ?? '', /^4 regionwise\.design Surviving a zone: .*\+\d+ %$/);
  });
});
