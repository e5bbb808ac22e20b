import { strict as assert } from 'node:assert';
import { readFileSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import type {
  CodeLens,
  ShowDocumentParams,
  ShowMessageRequestParams,
  WorkspaceEdit,
} from 'vscode-languageserver';
import { LanguageClient } from '../language-client';
import { foreign, healthy, misspelt } from '../topologies';

const commands = [
  'regionwise.showReport',
  'regionwise.explainRule',
  'regionwise.simulateFailure',
  'regionwise.planMaintenance',
  'regionwise.playScenario',
  'regionwise.sizeCluster',
  'regionwise.measureSample',
  'regionwise.createPlan',
  'regionwise.newTopology',
  'regionwise.design',
  'regionwise.newScenario',
  'regionwise.compareDeployed',
];

describe('language server: its commands', () => {
  let client: LanguageClient;
  let told: string[];
  let shown: ShowDocumentParams[];
  let asked: string[][];
  /** What the reader answers, by the beginning of a title; without one, the question is closed. */
  let answers: string[];

  async function start(showsDocuments: boolean, language = 'en', alone = false): Promise<void> {
    [told, shown, asked, answers] = [[], [], [], []];
    const capabilities = {
      window: { showDocument: { support: showsDocuments }, workDoneProgress: true },
      workspace: { workspaceEdit: { documentChanges: true, resourceOperations: ['create' as const] } },
    };
    client = await LanguageClient.ready({ alone, capabilities, initializationOptions: { language } });
    const { connection } = client;
    connection.onNotification('window/showMessage', ({ message }: { message: string }) => {
      told.push(message);
    });
    connection.onRequest('window/showDocument', (params: ShowDocumentParams) => {
      shown.push(params);
      return { success: true };
    });
    connection.onRequest('window/showMessageRequest', ({ actions = [] }: ShowMessageRequestParams) => {
      asked.push(actions.map(({ title }) => title));
      const answer = answers.shift();
      return actions.find(({ title }) => answer !== undefined && title.startsWith(answer)) ?? null;
    });
  }

  const run = (command: string, ...args: unknown[]) =>
    client.request('workspace/executeCommand', { command: `regionwise.${command}`, arguments: args });

  afterEach(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
    const pages = shown.map(({ uri }) => fileURLToPath(uri));
    for (const page of pages) rmSync(dirname(page), { recursive: true, force: true });
  });

  it('are offered, but not to a client that runs them itself', async () => {
    await start(true);
    const offered = async (initializationOptions: object) => {
      const other = LanguageClient.spawn({ initializationOptions });
      const { capabilities } = await other.initialize();
      await other.stop();
      return capabilities.executeCommandProvider?.commands;
    };
    assert.deepEqual(await offered({}), commands);
    assert.equal(await offered({ runsCommands: true }), undefined);
  });

  it('are the commands that the lenses use', async () => {
    await start(true);
    const lenses = await client.ask<CodeLens[]>('textDocument/codeLens', client.open(healthy));
    const resolved = await Promise.all(
      lenses.map((lens) => client.request<CodeLens>('codeLens/resolve', lens)),
    );
    assert.deepEqual(
      resolved.filter(({ command }) => !commands.includes(command?.command ?? '')),
      [],
    );
  });

  it('show the report in the browser, with links to the files', async () => {
    await start(true);
    const uri = client.open(healthy);
    await run('showReport', uri);
    assert.deepEqual(
      shown.map(({ external }) => external),
      [true],
    );
    const page = readFileSync(fileURLToPath(shown[0]?.uri ?? ''), 'utf8');
    assert.ok(page.includes(`<a href="${uri}"`) && !page.includes('{{nonce}}'));
    assert.deepEqual(told, []);
  });

  it('simulate a scenario from its lens, and a built-in scenario from the topology’s lens', async () => {
    await start(true);
    const topology = client.openAt('file:///c/topology.yaml', healthy);
    const scenario = client.openAt(
      'file:///c/a.scenario.yaml',
      'topology: topology.yaml\nevents: [{ at: 0 s, fail: zone=z2 }]',
    );
    const [lens] = await client.ask<CodeLens[]>('textDocument/codeLens', scenario);
    await client.request('workspace/executeCommand', { ...lens?.command });
    answers = ['Rolling restart'];
    await run('playScenario', topology);
    assert.match(told.join('\n'), /^\? .*zone z2 · .* · Repair: .*\n.* · Operations: done/);
    assert.equal(shown.length, 2);
  });

  it('lead from Simulate… to the scenarios', async () => {
    await start(true);
    answers = ['Scenarios', 'Rolling restart'];
    await run('simulateFailure', client.open(healthy));
    assert.match(told.join(), /Operations: done after/);
  });

  it('print the location of a page that the client cannot open', async () => {
    await start(false);
    await run('showReport', client.open(healthy));
    await run('explainRule', 'labels/value-slip');
    const paths = told.map((message) => /^Open (.+) to read it\.$/.exec(message)?.[1] ?? '');
    assert.deepEqual(
      paths.map((path) => readFileSync(path, 'utf8').slice(0, 9)),
      ['<!doctype', '# A label'],
    );
    for (const path of paths) rmSync(dirname(path), { recursive: true, force: true });
  });

  it('ask what fails, and show the outcome', async () => {
    await start(true, 'en', true);
    const uri = client.open(healthy);
    answers = ['Zones', 'Zone z3'];
    const progress: string[] = [];
    client.connection.onNotification(
      '$/progress',
      ({ value }: { value: { kind: string; title?: string } }) => {
        if (value.kind !== 'report') progress.push(value.title?.split(' ').at(-1) ?? value.kind);
      },
    );
    await run('simulateFailure', uri);
    assert.deepEqual(progress, ['z3', 'end']);
    assert.match(told.join(), /^\? .*zone z3 · .* \d+ s.*: none/);
    assert.equal(asked.length, 2);
    await run('simulateFailure', uri, 'zone=z1');
    assert.equal(told.length, 2);
    assert.equal(asked.length, 2);
    assert.equal(shown.length, 2);
  });

  it('take several parts and a kind of failure, also from a plan', async () => {
    await start(true);
    client.openAt('file:///c/topology.yaml', healthy);
    const plan = client.openAt('file:///c/topology.plan.yaml', 'workload: { data: 10 GB }\n');
    answers = [
      'Several',
      'Zones',
      'Zone z3',
      'Machines',
      'h1 (10.1.1.11)',
      'Machines',
      '10.1.1.1 ',
      'Nothing else',
      'Power cut',
    ];
    await run('simulateFailure', plan);
    assert.deepEqual(answers, []);
    assert.ok(!asked[6]?.some((title) => title.startsWith('h1 ')), 'a part is offered once');
    assert.ok(!asked.at(-1)?.some((title) => title.includes(' disk ·')), 'a PD has no disk to fail');
    assert.match(told.join(), /^✕ Half .*offline/);
  });

  it('do not ask how a link fails', async () => {
    await start(true);
    answers = ['Several', 'Links', 'Link z1–z2', 'Nothing else'];
    await run('simulateFailure', client.open(healthy));
    assert.equal(asked.length, 4);
    assert.match(told.join(), /z1 and z2 .*fail until/);
  });

  it('ask in Chinese', async () => {
    await start(true, 'zh-cn');
    answers = ['多个部分', '可用区', '可用区 z1', '不再添加'];
    await run('simulateFailure', client.open(healthy));
    assert.match(asked.at(-1)?.[0] ?? '', /^机器损毁 · /);
  });

  it('say why they cannot continue', async () => {
    await start(true);
    const part = client.openAt('file:///part/scale-out.yaml', 'tikv_servers: [{ host: 10.1.1.13 }]\n');
    const orphan = client.openAt('file:///orphan/a.plan.yaml', 'workload: { data: 10 GB }\n');
    for (const [command, uri, says] of [
      ['simulateFailure', part, /only adds nodes/],
      ['playScenario', part, /only adds nodes/],
      ['createPlan', part, /whole cluster first/],
      ['sizeCluster', part, /whole cluster first/],
      ['newScenario', part, /saved topology/],
      ['createPlan', client.openAt('untitled:Untitled-1', healthy), /Open and save/],
      ['showReport', orphan, /Open a topology/],
    ] as const) {
      await run(command, uri);
      assert.match(told.splice(0).join(), says, command);
    }
  });

  it('create a plan, and open it', async () => {
    await start(true);
    const edits: WorkspaceEdit[] = [];
    client.connection.onRequest('workspace/applyEdit', ({ edit }: { edit: WorkspaceEdit }) => {
      edits.push(edit);
      return { applied: edits.length === 1 };
    });
    const uri = client.open(healthy);
    await run('createPlan', uri);
    const [plan] = shown.splice(0);
    assert.equal(plan?.uri, uri.replace('.yaml', '.plan.yaml'));
    assert.match(JSON.stringify(edits), /workload:/);
    await run('createPlan', uri);
    assert.match(told.join(), /topology\.plan\.yaml could not/);
  });

  it('fill an empty file with a topology, and create its plan', async () => {
    await start(true);
    const edits: WorkspaceEdit[] = [];
    client.connection.onRequest('workspace/applyEdit', ({ edit }: { edit: WorkspaceEdit }) => {
      edits.push(edit);
      return { applied: true };
    });
    answers = ['Machines', 'I know', '9', '3', 'Any one zone', '500 GB'];
    const uri = client.open('# ours\n');
    await run('newTopology', uri);
    const [filled, plan] = edits;
    client.apply(filled);
    assert.match(client.text(uri), /^# TiDB on 9 machines in 3 zones/);
    assert.match(JSON.stringify(plan), /topology\.plan\.yaml.*survive: zone/);
    await run('newTopology', client.open(healthy));
    assert.deepEqual(told, ['Open an empty topology.yaml first.']);
  });

  it('do nothing if the user chooses nothing', async () => {
    await start(true);
    await run('simulateFailure', client.open(healthy));
    assert.deepEqual([told, shown], [[], []]);
  });

  it('ask for the file and the rule if the arguments lack them', async () => {
    await start(true);
    client.openAt('file:///c/one.yaml', healthy);
    client.openAt('file:///c/two.yaml', misspelt);
    client.openAt('file:///c/build.yaml', foreign);
    answers = ['/c/two.yaml', 'tiup/unknown-field'];
    await run('showReport');
    await run('explainRule');
    assert.deepEqual(asked[0], ['/c/one.yaml', '/c/two.yaml']);
    assert.ok(asked[1]?.includes('tiup/unknown-field'));
    assert.deepEqual(
      shown.map(({ uri }) => uri.split('/').at(-1)),
      ['c-two.html', 'tiup-unknown-field.md'],
    );
  });

  const refused: readonly [command: string, args: unknown[], says: RegExp | undefined][] = [
    ['showReport', [], /^Open a topology first\.$/],
    ['showReport', ['file:///not/open.yaml'], /^Open a topology first\.$/],
    ['simulateFailure', [7, 'zone=z1'], /^Open a topology first\.$/],
    ['explainRule', ['../../secret'], /no such rule.*`regionwise explain`/],
    ['explainRule', [], /no findings/],
    ['restartServer', [], undefined],
  ];
  for (const [command, args, says] of refused) {
    it(`survive \`${command}\` with ${JSON.stringify(args)}`, async () => {
      await start(true);
      assert.equal(await run(command, ...args), null);
      if (says === undefined) assert.deepEqual(told, []);
      else assert.match(told.join('\n'), says);
      assert.deepEqual(shown, []);
    });
  }
});
