import { strict as assert } from 'node:assert';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { CodeAction, CodeLens, RegistrationParams, WorkspaceEdit } from 'vscode-languageserver';
import { TextDocument } from 'vscode-languageserver-textdocument';
import type { ClustersAnswer } from '#server/protocol/clusters';
import type { ReportActionAnswer } from '#server/protocol/report-action';
import { Desk } from '../../cli/command';
import { chinese, dump, encodings, plan, unreadableFiles } from '../../unreadable-files';
import { LanguageClient } from '../language-client';
import { healthy } from '../topologies';

const planText = `# ${chinese}
workload:
  data: 1 TB
  qps: 1000
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }
objectives: { survive: zone }
hosts:
  10.1.1.1: { labels: { zone: z1 } }
  10.1.2.1: { labels: { zone: z2 } }
  10.1.3.1: { labels: { zone: z3 } }
  10.1.1.2: { labels: { zone: z1 } }
  10.1.2.2: { labels: { zone: z2 } }
`;

const askQps = { action: { kind: 'ask', keys: ['workload.qps'] }, answers: { 'workload.qps': '7000' } };

let client: LanguageClient;

async function lensTitles(uri: string): Promise<string[]> {
  const lenses = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
  const titles = [];
  for (const lens of lenses)
    titles.push((await client.request<CodeLens>('codeLens/resolve', lens)).command?.title ?? '');
  return titles;
}

async function stopClient(): Promise<void> {
  assert.deepEqual(client.logged, []);
  await client.stop();
}

describe('language server: closed files on a disk', () => {
  let desk: Desk;
  const open = (text = healthy, name = 'topology.yaml') =>
    client.openAt(pathToFileURL(join(desk.write({ [name]: text }).folder, name)).href, text);

  before(async () => {
    client = await LanguageClient.ready();
  });
  after(stopClient);
  beforeEach(() => {
    desk = new Desk().write({ [plan]: planText });
    mkdirSync(join(desk.folder, 'state'));
  });
  afterEach(() => desk.clear());

  it('give a ✓ if all can be read', async () => {
    assert.match((await lensTitles(open()))[0] ?? '', /^✓/);
  });

  for (const address of ['10.1.1.11', '10.1.2.2'])
    it(`get the address of a stand-in, by F2 or by the fix after typing: ${address}`, async () => {
      const standIn = `new-${address === '10.1.2.2' ? 'tidb' : 'tikv'}-1.invalid`;
      const wanted = [
        healthy.replace(/(10\.1\.1\.11)([^}]*host: )[^ }]+/, '$1$2$1'),
        `${planText}  10.1.1.11: { cpu: 32 }\n`,
      ];
      const [topology = '', closed = ''] = wanted.map((text) => text.replaceAll(address, standIn));
      desk.write({ [plan]: closed });
      const uri = open(topology);
      const applied = (edit: WorkspaceEdit | undefined, text: string) =>
        Object.entries({ [uri]: text, [uri.replace('topology.yaml', plan)]: closed }).map(([file, before]) =>
          TextDocument.applyEdits(
            TextDocument.create(file, 'yaml', 0, before),
            edit?.changes?.[file] ??
              edit?.documentChanges?.flatMap((one) =>
                'edits' in one && one.textDocument.uri === file
                  ? one.edits.filter((each) => 'newText' in each)
                  : [],
              ) ??
              [],
          ),
        );
      const position = client.position(uri, standIn);
      const renamed = await client.ask<WorkspaceEdit>('textDocument/rename', uri, {
        position,
        newName: address,
      });
      assert.deepEqual(applied(renamed, topology), wanted);
      client.edit(uri, standIn, address);
      const [fix] = await client.ask<CodeAction[]>('textDocument/codeAction', uri, {
        range: { start: position, end: position },
        context: { diagnostics: [], only: ['quickfix'] },
      });
      const { edit } = await client.request<CodeAction>('codeAction/resolve', fix ?? {});
      assert.deepEqual(applied(edit, topology.replace(standIn, address)), wanted);
      client.close(uri);
    });

  for (const [path, what, spoil, cause] of unreadableFiles) {
    it(`are named everywhere, without a ✓: ${path} ${what}`, async () => {
      spoil(join(desk.folder, path));
      const uri = open();
      const name = path.replace('state/', '');
      const { html } = await client.request<{ html: string }>('regionwise/report', { uri });
      assert.ok(html.includes(name));
      assert.doesNotMatch(html, /Survives the loss of any one zone</);
      const titles = await lensTitles(uri);
      assert.equal(titles[0], `✕ ${name} cannot be read`);
      assert.doesNotMatch(titles.join(), /✓/);
      const { clusters } = await client.request<ClustersAnswer>('regionwise/clusters', {
        uri,
        withTrees: true,
      });
      assert.deepEqual(
        [clusters[0]?.tree?.status, clusters[0]?.tree?.detail],
        ['failed', `${name} cannot be read`],
      );
      const shown = (await client.pull(uri)).items.find(({ message }) => String(message).includes(path));
      assert.match(String(shown?.message), cause);
      client.close(uri);
    });
  }

  it('also remove the ✓ from the plan’s lenses if one cannot be read', async () => {
    desk.write({ 'topology.yaml': healthy, [dump]: '' });
    assert.deepEqual(
      new Set(await lensTitles(open(planText, plan))),
      new Set(['✕ store.json cannot be read']),
    );
  });

  for (const [name, encode, isMarked] of encodings) {
    it(`are read as the command line reads them: a plan and a dump in ${name}${name.includes('BE') ? ' @all' : ''}`, async () => {
      desk.write({ [plan]: encode(planText) });
      assert.match((await lensTitles(open()))[0] ?? '', /^✓/);
      assert.match(desk.run(['survive', 'topology.yaml']).out, /^✓/);
      const sample = (file: string) => readFileSync(`samples/full-disk/${file}`, 'utf8');
      desk.write({ [`full/${dump}`]: encode(sample(dump)) });
      assert.match((await lensTitles(open(sample('topology.yaml'), 'full/topology.yaml')))[0] ?? '', /^✕/);
      assert.match(desk.run(['survive', 'full/topology.yaml']).out, /^✕/);
    });

    it(`are ${isMarked ? '' : 'not '}edited in ${name}`, async () => {
      desk.write({ [plan]: encode(planText) });
      const uri = open();
      const answers = await Promise.all([
        client.request('regionwise/reportAction', { uri, ...askQps }),
        client.request('regionwise/reportAction', {
          uri,
          action: { kind: 'what-if', wanted: { qps: 7000 } },
        }),
        client.request('regionwise/planQuestions', {
          uri,
          keys: askQps.action.keys,
          answers: askQps.answers,
        }),
        client
          .ask('textDocument/rename', uri, { position: client.position(uri, 'z2'), newName: 'west' })
          .catch(String),
      ]);
      for (const answer of answers)
        assert.match(JSON.stringify(answer), isMarked ? /"newText"/ : /plan\.yaml was not .*UTF-8/);
    });
  }
});

describe('language server: a closed plan that changes without a word from the client', () => {
  const uri = 'file:///outside/topology.yaml';
  const planUri = `file:///outside/${plan}`;
  const added = '# one\n# two\n';
  const files = new Map<string, string>();

  beforeEach(async () => {
    files.set(planUri, planText);
    client = await LanguageClient.ready({ files });
  });
  afterEach(stopClient);

  function planAfter(edit: WorkspaceEdit | undefined): string {
    const edits = (edit?.documentChanges ?? []).flatMap((change) =>
      'edits' in change && change.textDocument.uri === planUri ? change.edits : [],
    );
    const document = TextDocument.create(planUri, 'yaml', 0, files.get(planUri) ?? '');
    return TextDocument.applyEdits(
      document,
      edits.flatMap((one) => ('newText' in one ? [one] : [])),
    );
  }

  const action = async (params: object) => {
    const answer = await client.request<ReportActionAnswer>('regionwise/reportAction', { uri, ...params });
    assert.ok('edit' in answer);
    assert.deepEqual(answer.closedTexts, { [planUri]: files.get(planUri) });
    return answer.edit as WorkspaceEdit;
  };

  const rows: readonly (readonly [what: string, ask: () => Promise<WorkspaceEdit>])[] = [
    ['a chip', () => action(askQps)],
    ['Apply', () => action({ action: { kind: 'what-if', wanted: { qps: 7000 } } })],
    [
      'the questions of the plan',
      async () => {
        const params = { uri, keys: askQps.action.keys, answers: askQps.answers };
        const { edit } = await client.request<{ edit: never }>('regionwise/planQuestions', params);
        return { documentChanges: [{ textDocument: { uri: planUri, version: null }, edits: [edit] }] };
      },
    ],
    [
      'a rename',
      () => client.ask('textDocument/rename', uri, { position: client.position(uri, 'z2'), newName: 'west' }),
    ],
  ];
  for (const [what, ask] of rows) {
    it(`gets the edit of ${what} at its new lines`, async () => {
      client.openAt(uri, healthy);
      const expected = planAfter(await ask());
      assert.notEqual(expected, planText);
      files.set(planUri, added + planText);
      assert.equal(planAfter(await ask()), added + expected);
    });
  }

  it('gets a quick fix at its new lines, also if it changed after the fix was offered', async () => {
    files.set(planUri, planText.replace('10.1.3.1: { labels: { zone: z3 } }', '10.1.3.1: { cpu: 8 }'));
    client.openAt(uri, healthy);
    const whole = { start: { line: 0, character: 0 }, end: { line: 99, character: 0 } };
    const offered = await client.ask<CodeAction[]>('textDocument/codeAction', uri, {
      range: whole,
      context: { diagnostics: [], only: ['quickfix'] },
    });
    const fix = offered.find(({ data }) => data !== undefined);
    const resolved = async () =>
      planAfter((await client.request<CodeAction>('codeAction/resolve', { ...fix })).edit);
    const expected = await resolved();
    assert.notEqual(expected, files.get(planUri));
    files.set(planUri, added + files.get(planUri));
    assert.equal(await resolved(), added + expected);
  });
});

describe('language server: folders outside the workspace', () => {
  it('are watched by a client that reads the files, as long as a document needs them', async () => {
    const didChangeWatchedFiles = { dynamicRegistration: true, relativePatternSupport: true };
    const capabilities = { workspace: { didChangeWatchedFiles } };
    client = await LanguageClient.ready({ files: new Map(), root: 'file:///workspace', capabilities });
    const watched = new Map<string, unknown>();
    client.connection.onRequest('client/registerCapability', ({ registrations }: RegistrationParams) => {
      for (const { id, registerOptions } of registrations) {
        const [{ globPattern }] = registerOptions.watchers;
        if (typeof globPattern !== 'string') watched.set(id, globPattern.baseUri);
      }
    });
    const ended = new Promise<void>((resolve) =>
      client.connection.onRequest('client/unregisterCapability', ({ unregisterations: [{ id }] }) => {
        watched.delete(id);
        if (watched.size === 0) resolve();
      }),
    );
    const uri = client.openAt('file:///outside/topology.yaml', healthy);
    await lensTitles(uri);
    assert.deepEqual([...watched.values()].sort(), ['file:///outside/', 'file:///outside/state/']);
    client.close(uri);
    await ended;
    await stopClient();
  });
});
