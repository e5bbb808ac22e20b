import { strict as assert } from 'node:assert';
import { setTimeout as pause } from 'node:timers/promises';
import type { CodeAction, MarkupContent } from 'vscode-languageserver';
import { LanguageClient } from '../language-client';
import { healthy } from '../topologies';

const right = healthy.replace(/.*isolation-level.*\n/, '');
const wrong = right.replace('location-labels', 'location-label');

describe('language server: the hover of a finding', () => {
  let client: LanguageClient;

  afterEach(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  const hover = async (uri: string, what = 'location-label') => {
    const position = client.position(uri, what);
    const answer = await client.ask<{ contents: MarkupContent }>('textDocument/hover', uri, { position });
    return answer.contents.value;
  };

  it('comes without its cost at first, and has a link that fixes only the text that it was made for', async () => {
    const initializationOptions = { runsCommands: true, followsCommandLinks: true, rulePages: 'rules:/' };
    client = await LanguageClient.ready({ initializationOptions });
    const uri = client.open(wrong);
    const words = async () => (await hover(uri)).replace(/\([^)]*\)/g, '');
    const rules = ['[About config/unknown-key]', '[About labels/missing-location-labels]'];
    assert.equal(await words(), `[Fix it] · ${rules.join('\n\n')}`);
    while (!(await words()).includes('✕')) await pause(20);
    assert.match(
      await words(),
      /^.*20\s%.*\n\[Fix it\] · \[Show what fails\] · \[About config\/unknown-key\]\n/,
    );
    assert.equal((await words()).split('[Show what fails]').length, 2);
    const [action] = JSON.parse(decodeURIComponent(/applyFix\?([^)]*)/.exec(await hover(uri))?.[1] ?? ''));
    client.apply((await client.request<CodeAction>('codeAction/resolve', action)).edit);
    assert.equal(client.text(uri), right);
    await assert.rejects(client.request('codeAction/resolve', action));
  });

  it('has at most four lines, also with the figures that explain a warning', async () => {
    const plan =
      'hardware: { default: { cpu: 16, memory: 16 GiB, disk: 1 TB } }\nobserved: { storeUsed: 90 % }';
    client = await LanguageClient.ready({ files: new Map([['file:///full/topology.plan.yaml', plan]]) });
    const text = right.replace('server_configs:', '$&\n  tikv: { storage.block-cache.capacity: 60GiB }');
    const uri = client.openAt('file:///full/topology.yaml', text);
    const serious = (await client.pull(uri)).items.filter(({ severity = 1 }) => severity <= 2);
    assert.ok(serious.some(({ code }) => String(code).startsWith('resources/')));
    for (const { range } of serious) {
      const { contents } = await client.ask<{ contents: MarkupContent }>('textDocument/hover', uri, {
        position: range.start,
      });
      assert.ok(contents.value.split(/\n+/).length <= 4, contents.value);
    }
  });

  it('has no link for a client that cannot follow it, and neither has that of a key', async () => {
    client = await LanguageClient.ready({
      initializationOptions: { runsCommands: true },
    });
    const uri = client.open(wrong);
    for (const what of ['location-label', 'server_configs', 'tikv_servers'])
      assert.doesNotMatch(await hover(uri, what), /\]\(|regionwise explain/);
    assert.match(
      await hover(client.open(right), 'tikv_servers'),
      /keeps 20\s%.*another 6\s%\. That leaves 74\s%/,
    );
  });
});
