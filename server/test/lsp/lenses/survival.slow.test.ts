import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import type { CodeLens, Hover } from 'vscode-languageserver';
import type { ReportAnswer, SimulateAnswer } from '../../../src/protocol/requests';
import { LanguageClient } from '../language-client';
import { foreign, healthy } from '../topologies';

describe('language server: survival', () => {
  let client: LanguageClient;

  before(async () => {
    client = await LanguageClient.ready();
  });

  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  /** Those whose text is made when they are seen; sizing brings its own. */
  const lenses = async (uri: string): Promise<CodeLens[]> =>
    (await client.ask<CodeLens[]>('textDocument/codeLens', uri)).filter(
      ({ command }) => command === undefined,
    );
  const resolve = (lens: CodeLens | undefined) => client.request<CodeLens>('codeLens/resolve', lens ?? {});

  it('appears as a lens on the first line, whose text is computed when it is resolved', async () => {
    const uri = client.open(healthy);
    const [lens, ...more] = await lenses(uri);
    assert.deepEqual(more, []);
    assert.equal(lens?.range.start.line, 0);
    assert.equal(lens?.command, undefined);
    const { command } = await resolve(lens);
    assert.equal(command?.title, '? Probably survives a zone');
    assert.equal(command?.command, 'regionwise.showReport');
    assert.deepEqual(command?.arguments, [uri, 'overview']);
    assert.match(
      await client.until(
        () => client.status.find((status) => status.uri === uri && status.sentence)?.sentence,
      ),
      /^Probably survives .{0,24}zone/,
    );
  });

  it('appears on the first line of a TidbCluster', async () => {
    const text = readFileSync('samples/kubernetes/tidb-cluster.yaml', 'utf8');
    const uri = client.open(text, 'tidb-cluster.yaml');
    const [lens, ...more] = await lenses(uri);
    assert.deepEqual(more, []);
    assert.equal(lens?.range.start.line, 0);
    assert.match((await resolve(lens)).command?.title ?? '', /^\? Probably survives a zone$/);
  });

  it('answers nothing for a template before it is filled in', async () => {
    const template = healthy.replace('10.1.1.11', '{{ host }}');
    const uri = client.open(template);
    const [lens] = await lenses(uri);
    assert.equal((await resolve(lens)).command?.title, '? Template is not filled in');
    const all = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
    assert.deepEqual(
      all.flatMap(({ command }) => command?.title ?? []),
      ['Simulate…', 'Report'],
    );
    const position = client.position(uri, 'server_configs');
    const hover = await client.ask<Hover>('textDocument/hover', uri, { position });
    assert.match(JSON.stringify(hover.contents), /is a template, and `\{\{ host \}\}` has no value/);
    const played = await client.request<SimulateAnswer>('regionwise/simulate', { uri, fail: 'zone=z1' });
    assert.match(played.problem ?? '', /is a template/);
    const page = await client.request<ReportAnswer>('regionwise/report', { uri });
    assert.match(page.html, /is a template/);
    client.edit(uri, '{{ host }}', '10.1.1.11');
    const [filled] = await lenses(uri);
    assert.match((await resolve(filled)).command?.title ?? '', /^\? Probably survives/);
  });

  it('also says in Chinese that a file is a template', async () => {
    const chinese = await LanguageClient.ready({ settingsOf: () => ({ language: 'zh-cn' }) });
    const uri = chinese.open(healthy.replace('10.1.1.11', '{{ host }}'));
    const found = await chinese.ask<CodeLens[]>('textDocument/codeLens', uri);
    const lens = found.find(({ command }) => command === undefined);
    const { command } = await chinese.request<CodeLens>('codeLens/resolve', lens ?? {});
    assert.equal(command?.title, '? 模板尚未渲染');
    await chinese.stop();
  });

  it('follows an edit', async () => {
    const uri = client.open(healthy);
    const before = await resolve((await lenses(uri))[0]);
    client.edit(uri, '  - host: 10.1.3.1\n', '');
    const after = await resolve((await lenses(uri))[0]);
    assert.match(before.command?.title ?? '', /^\? Probably survives/);
    assert.match(after.command?.title ?? '', /^✕/);
  });

  it('stays in place during a syntax error', async () => {
    const uri = client.open(healthy);
    const before = await resolve((await lenses(uri))[0]);
    client.edit(uri, 'server_configs:', '# a line more\nserver_configs: "');
    const broken = await lenses(uri);
    assert.deepEqual(
      broken.map(({ range }) => range.start.line),
      [0],
    );
    assert.equal((await resolve(broken[0])).command?.title, before.command?.title);
  });

  it('has the summary in a hover, or the calculation if one loss takes data offline', async () => {
    const uri = client.open(healthy);
    const position = client.position(uri, 'server_configs');
    const hover = await client.ask<Hover | null>('textDocument/hover', uri, { position });
    const text = JSON.stringify(hover?.contents ?? '');
    assert.match(text, /server_configs.*\*\*\? [^*]* zone\.\*\*/);
    assert.match(text, /\| one zone&emsp; \| \? probably stays up/);
    const unsafe = client.open(healthy.replace(/.*(?:isolation-level|location-labels).*\n/g, ''));
    const calculated = await client.ask<Hover>('textDocument/hover', unsafe, { position });
    assert.match(
      JSON.stringify(calculated.contents),
      /How it is calculated.*3 replicas of a Region on 6 stores/,
    );
  });

  it('answers other requests while a large cluster of unequal zones is computed', async () => {
    const stores = Array.from({ length: 300 }, (_, at) => {
      const zone = at % 2 === 0 ? 1 : 2 + (at % 3);
      return `  - { host: 10.2.${at >> 8}.${at & 255}, config: { server.labels: { zone: z${zone}, host: h${at} } } }`;
    });
    const head =
      'server_configs:\n  pd: { replication.location-labels: [zone, host] }\npd_servers:\n  - host: 10.2.9.1\ntikv_servers:\n';
    const uri = client.open(`${head}${stores.join('\n')}\n`);
    const [lens] = await lenses(uri);
    // By then the pause after the last key is over, and the engine begins at once.
    await new Promise((resume) => setTimeout(resume, 200));
    const answered: string[] = [];
    const slow = resolve(lens).then(({ command }) => answered.push(command?.title ?? ''));
    const position = client.position(uri, 'location-labels');
    const quick = client.ask('textDocument/hover', uri, { position }).then(() => answered.push('hover'));
    await Promise.all([slow, quick]);
    assert.equal(answered[0], 'hover');
    assert.match(answered[1] ?? '', /✕/);
  });

  it('has no lens without a cluster, or if lenses are turned off', async () => {
    assert.deepEqual(await lenses(client.open(foreign, 'build.yaml')), []);
    client.settings = { codeLens: { enabled: false } };
    const uri = client.open(healthy);
    await client.diagnostics(uri);
    assert.deepEqual(await lenses(uri), []);
    client.settings = null;
  });
});
