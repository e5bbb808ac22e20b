import { strict as assert } from 'node:assert';
import type { CodeAction, CodeLens, CreateFile, TextDocumentEdit } from 'vscode-languageserver';
import type { NewPlanAnswer } from '#server/protocol/requests';
import { LanguageClient } from './language-client';
import { foreign, healthy, scaleOut } from './topologies';

const edits = { documentChanges: true, resourceOperations: ['create'] as ['create'] };

describe('language server: a plan for a topology', () => {
  let client: LanguageClient;
  const files = new Map<string, string>();

  before(async () => {
    client = await LanguageClient.ready({ files, capabilities: { workspace: { workspaceEdit: edits } } });
  });

  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  const creating = (actions: readonly CodeAction[]) =>
    actions.filter(({ title }) => title === 'Create plan file…');
  const offered = async (uri: string) =>
    (await client.ask<CodeLens[]>('textDocument/codeLens', uri)).filter(
      ({ command }) => command?.command === 'regionwise.sizeCluster' && command.arguments?.length === 1,
    );

  it('is created by an action on a section, which never overwrites a file', async () => {
    const uri = client.openAt('file:///a%20b/topology.yaml', healthy);
    const [action, ...more] = creating(await client.actionsAt(uri, 'tikv_servers'));
    assert.deepEqual(more, []);
    const [create, write] = (action?.edit?.documentChanges ?? []) as [CreateFile, TextDocumentEdit];
    assert.deepEqual(create, {
      kind: 'create',
      uri: 'file:///a%20b/topology.plan.yaml',
      options: { overwrite: false, ignoreIfExists: false },
    });
    assert.equal(write.textDocument.uri, create.uri);
    const [edit] = write.edits;
    const plan = client.openAt(create.uri, edit !== undefined && 'newText' in edit ? edit.newText : '');
    assert.deepEqual(await client.diagnostics(plan), []);
    assert.deepEqual(creating(await client.actionsAt(uri, 'tikv_servers')), []);
  });

  // The lens still shows the shortage if the finding is silenced, so its section still offers the remedies.
  for (const [folder, comment] of [
    ['missed', ''],
    ['silenced', '# regionwise-disable-next-line plan/objective-missed\n'],
  ] as const)
    it(`offers more TiKV on their section for a ${folder} objective`, async () => {
      const plan = `workload: { data: 4 TB }\nhardware: { tikv: { disk: 1 TB } }\n${comment}objectives: { survive: host }\n`;
      files.set(`file:///${folder}/topology.plan.yaml`, plan);
      const uri = client.openAt(`file:///${folder}/topology.yaml`, healthy);
      await client.diagnostics(uri);
      const adding = async (section: string) =>
        (await client.actionsAt(uri, section)).find(({ title }) => /^Add \d+ TiKV/.test(title));
      assert.equal(await adding('pd_servers'), undefined);
      client.apply((await adding('tikv_servers'))?.edit ?? {});
      assert.ok(client.text(uri).length > healthy.length);
      assert.equal(await adding('tikv_servers'), undefined);
    });

  for (const [folder, old] of [
    ['none', undefined],
    ['closed', 'version: v8.5.0\n'],
    ['empty', ''],
  ] as const) {
    it(`gets the zones from a quick fix, where it is ${folder}`, async () => {
      const plan = `file:///${folder}/topology.plan.yaml`;
      if (old !== undefined) files.set(plan, old);
      const uri = client.openAt(`file:///${folder}/topology.yaml`, healthy);
      const { focus } = await client.request<NewPlanAnswer>('regionwise/newPlan', {
        uri,
        key: 'hardware.tikv.disk',
      });
      if (old !== '') assert.match(focus?.text.slice(0, focus.offset) ?? '', /disk: $/);
      const [action] = await client.actionsAt(uri, 'pd_servers', ['quickfix']);
      const changes = action?.edit?.documentChanges ?? [];
      assert.equal(changes.length, old === undefined ? 2 : 1);
      const {
        textDocument,
        edits: [edit],
      } = changes.at(-1) as TextDocumentEdit;
      assert.deepEqual(textDocument, { uri: plan, version: null });
      assert.ok(edit && 'newText' in edit);
      assert.deepEqual(await client.diagnostics(client.openAt(plan, (old ?? '') + edit.newText)), []);
      assert.deepEqual(await client.actionsAt(uri, 'pd_servers', ['quickfix']), []);
    });
  }

  it('is not offered on other lines, unless refactorings are asked for', async () => {
    const uri = client.open(healthy);
    assert.deepEqual(creating(await client.actionsAt(uri, '10.1.1.11')), []);
    assert.equal(creating(await client.actionsAt(uri, '10.1.1.11', ['refactor'])).length, 1);
    assert.deepEqual(await client.actionsAt(uri, 'tikv_servers', ['quickfix']), []);
  });

  it('is offered by a lens, until it has what the sizing needs', async () => {
    const uri = client.openAt('file:///lens/topology.yaml', healthy);
    const [lens, ...more] = await offered(uri);
    assert.deepEqual(more, []);
    assert.equal(lens?.range.start.line, 0);
    assert.deepEqual(lens?.command?.arguments, [uri]);
    const workload = 'workload: { data: 1 TB, qps: 5k }\n';
    files.set('file:///half/topology.plan.yaml', workload);
    assert.equal((await offered(client.openAt('file:///half/topology.yaml', healthy))).length, 1);
    client.openAt(
      'file:///lens/topology.plan.yaml',
      `${workload}hardware: { tikv: { memory: 64 GiB, disk: 2 TB } }\n`,
    );
    assert.deepEqual(await offered(uri), []);
  });

  it('is not written if a file of that name has other content', async () => {
    files.set('file:///taken/topology.plan.yaml', 'no plan');
    const uri = client.openAt('file:///taken/topology.yaml', healthy);
    assert.deepEqual(await client.request('regionwise/planQuestions', { uri }), {
      message: '/taken/topology.plan.yaml cannot be read as a plan file. Correct it first.',
    });
    assert.deepEqual(await offered(uri), []);
    assert.deepEqual(creating(await client.actionsAt(uri, 'tikv_servers')), []);
    assert.deepEqual(await client.request<NewPlanAnswer>('regionwise/newPlan', { uri }), {
      uri: 'file:///taken/topology.plan.yaml',
    });
  });

  const without: readonly (readonly [name: string, uri: string, text: string])[] = [
    ['a foreign file', 'file:///w/build.yaml', foreign],
    ['a scale-out file', 'file:///w/scale-out.yaml', scaleOut.replace(/^.*\n/, '')],
    ['a template', 'file:///w/topology.yaml', healthy.replace('10.1.1.11', '{{ host }}')],
    ['a document that was never saved', 'untitled:Untitled-1', healthy],
  ];
  for (const [name, uri, text] of without) {
    it(`is not offered for ${name}`, async () => {
      client.openAt(uri, text);
      assert.deepEqual(await offered(uri), []);
      assert.equal(await client.request('regionwise/newPlan', { uri }), null);
    });
  }
});
