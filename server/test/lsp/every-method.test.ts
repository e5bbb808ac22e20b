import { strict as assert } from 'node:assert';
import { readFileSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type * as lsp from 'vscode-languageserver';
import type { ClustersAnswer, OverviewPage, OverviewRowsAnswer } from '#server/protocol/clusters';
import type { DesignAnswer } from '#server/protocol/design';
import type { ImportResponse } from '#server/protocol/import';
import type { PlanForm } from '#server/protocol/plan-form';
import type * as custom from '#server/protocol/requests';
import { commands } from '#server/protocol/requests';
import { Desk } from '../cli/command';
import { brokenDisplay, display, stores } from '../pasted';
import { LanguageClient, mistakes } from './language-client';
import { servedMethods } from './served-methods';
import { healthy, misspelt, scaleOut } from './topologies';

const uri = 'file:///shop/topology.yaml';
const scenario = 'file:///shop/outage.scenario.yaml';
const deployed = { kind: 'file', at: 'file:///deployed/topology.yaml' };
const files = new Map([
  [uri, healthy],
  ['file:///shop/topology.plan.yaml', 'workload: { data: 10 GB }\n'],
  [
    scenario,
    'topology: topology.yaml\nevents: [{ at: 0 s, fail: host=h1 }]\nexpect:\n  - { rto: "< 5 min" }\n',
  ],
  [deployed.at, healthy.replace('  - host: 10.1.2.2\n', '')],
]);
const typo = '11:4-8 error tiup/unknown-field';
const silenceTypo = 'ignore:\n  - code: tiup/unknown-field\n';

let client: LanguageClient;

const notify = (method: string, params: object = {}) => client.connection.sendNotification(method, params);
const at = (text: string, document = uri) => ({ position: client.position(document, text) });
const lines = (places: readonly { range: lsp.Range }[]) => places.map(({ range }) => range.start.line);

/** Waits until the latest diagnostics of a document pass a check. */
const untilDiagnostics = (document: string, check: (found: lsp.Diagnostic[]) => boolean) =>
  client.until(() => {
    const found = client.published.findLast((one) => one.uri === document)?.diagnostics;
    return found !== undefined && check(found) ? found : undefined;
  });

/** Opens a topology with a typo, and expects its finding to go away after `act`. */
async function clearsTypo(document: string, act: (document: string) => unknown): Promise<void> {
  assert.deepEqual(mistakes(await client.diagnostics(client.openAt(document, misspelt))), [typo]);
  await act(document);
  await untilDiagnostics(document, (found) => mistakes(found).length === 0);
}

async function completeSetting(): Promise<lsp.CompletionItem | undefined> {
  const document = client.open(healthy.replace('replication.max-replicas: 3', 'replication.max'));
  const { items, itemDefaults } = await client.ask<lsp.CompletionList>('textDocument/completion', document, {
    position: { line: 2, character: 19 },
  });
  const item = items.find(({ label }) => label === 'replication.max-replicas');
  return item && { data: itemDefaults?.data, ...item };
}

/** One test for each method that a client can send. */
const methodTests: Record<string, (method: string) => Promise<void>> = {
  async 'textDocument/didOpen'() {
    assert.deepEqual(mistakes(await client.diagnostics(client.open(misspelt))), [typo]);
  },
  'textDocument/didChange': () =>
    clearsTypo('file:///edited/a.yaml', (document) => client.edit(document, 'prot', 'port')),
  'textDocument/didClose': () => clearsTypo('file:///closed/a.yaml', (document) => client.close(document)),
  'workspace/didChangeWatchedFiles': (method) =>
    clearsTypo('file:///watched/a.yaml', () => {
      files.set('file:///watched/.regionwise.yaml', silenceTypo);
      return notify(method, { changes: [{ uri: 'file:///watched/.regionwise.yaml', type: 1 }] });
    }),
  async 'workspace/didChangeWorkspaceFolders'(method) {
    files.set('file:///added/.regionwise.yaml', silenceTypo);
    const event = { added: [{ uri: 'file:///added/', name: 'added' }], removed: [] };
    await clearsTypo('file:///added/below/a.yaml', () => notify(method, { event }));
  },
  async 'workspace/didChangeConfiguration'(method) {
    const document = client.open(misspelt);
    await client.diagnostics(document);
    for (const language of ['zh-cn', 'en']) {
      client.settings = { language };
      await notify(method, { settings: null });
      await untilDiagnostics(
        document,
        (found) => /\p{Script=Han}/u.test(JSON.stringify(found)) === (language === 'zh-cn'),
      );
    }
  },
  async 'textDocument/diagnostic'() {
    // A server stops pushing once its client pulls.
    const puller = await LanguageClient.ready({ pull: true });
    const { items } = await puller.pull(puller.open(misspelt));
    await puller.stop();
    assert.deepEqual(mistakes(items), [typo]);
  },
  async 'textDocument/hover'(method) {
    const document = client.open(misspelt);
    const { contents } = await client.ask<lsp.Hover>(method, document, at('prot', document));
    assert.match(JSON.stringify(contents), /tiup\/unknown-field/);
  },
  async 'textDocument/completion'() {
    assert.match((await completeSetting())?.textEdit?.newText ?? '', /^replication\.max-replicas: /);
  },
  async 'completionItem/resolve'(method) {
    const item = await client.request<lsp.CompletionItem>(method, { ...(await completeSetting()) });
    assert.match(JSON.stringify(item.documentation), /default.*3/i);
  },
  async 'textDocument/codeLens'(method) {
    assert.ok(lines(await client.ask(method, uri)).includes(at('tikv_servers').position.line));
  },
  async 'codeLens/resolve'(method) {
    const document = client.open(readFileSync('samples/six-stores/topology.yaml', 'utf8'));
    const lenses = await client.ask<lsp.CodeLens[]>('textDocument/codeLens', document);
    const resolved = await Promise.all(lenses.map((lens) => client.request<lsp.CodeLens>(method, lens)));
    assert.match(resolved.map(({ command }) => command?.title).join(), /^✕ Machine loss takes 20 % offline,/);
  },
  async 'textDocument/codeAction'() {
    const document = client.open(misspelt);
    client.apply((await client.actionsAt(document, 'prot'))[0]?.edit);
    assert.equal(client.text(document), misspelt.replace('prot', 'port'));
  },
  async 'codeAction/resolve'(method) {
    const document = client.open(misspelt);
    const [fixAll] = await client.actionsAt(document, 'prot', ['source.fixAll']);
    client.apply((await client.request<lsp.CodeAction>(method, { ...fixAll })).edit);
    assert.equal(client.text(document), misspelt.replace('prot', 'port'));
  },
  async 'textDocument/definition'(method) {
    const found = await client.ask<lsp.Location | lsp.Location[]>(method, uri, at('zone: z2'));
    assert.deepEqual(lines([found].flat()), [at('location-labels').position.line]);
  },
  async 'textDocument/references'(method) {
    const params = { ...at('z2'), context: { includeDeclaration: true } };
    assert.deepEqual(lines(await client.ask(method, uri, params)), [21, 24]);
  },
  async 'textDocument/documentHighlight'(method) {
    assert.deepEqual(lines(await client.ask(method, uri, at('z3'))), [27, 30]);
  },
  async 'textDocument/selectionRange'(method) {
    const [found] = await client.ask<lsp.SelectionRange[]>(method, uri, { positions: [at('z2').position] });
    assert.deepEqual(found?.parent?.range.start, at('zone: z2').position);
  },
  async 'textDocument/inlayHint'(method) {
    client.openAt('file:///hints/topology.plan.yaml', 'hardware: { default: { memory: 64 GiB } }\n');
    const text = `global: { resource_control: { memory_limit: 16G } }\n${healthy.replace(/^global:\n( .*\n)*/m, '')}`;
    const textDocument = { uri: client.openAt('file:///hints/topology.yaml', text) };
    const range = { start: { line: 0, character: 0 }, end: { line: 1, character: 0 } };
    assert.deepEqual(await client.request(method, { textDocument, range }), [
      { position: { line: 0, character: 47 }, label: '· 25 % of memory', paddingLeft: true },
    ]);
  },
  async 'textDocument/documentLink'(method) {
    const [link] = await client.ask<lsp.DocumentLink[]>(
      method,
      client.openAt('file:///linked/more.yaml', scaleOut),
    );
    assert.equal(link?.target, 'file:///linked/topology.yaml');
  },
  async 'textDocument/prepareRename'(method) {
    assert.equal((await client.ask<{ placeholder: string }>(method, uri, at('z2'))).placeholder, 'z2');
  },
  async 'textDocument/rename'(method) {
    const document = client.open(healthy);
    client.apply(await client.ask(method, document, { ...at('z2'), newName: 'west' }));
    assert.equal(client.text(document), healthy.replaceAll('z2', 'west'));
  },
  async 'textDocument/documentSymbol'(method) {
    const symbols = await client.ask<lsp.DocumentSymbol[]>(method, uri);
    assert.equal(symbols.find(({ name }) => name === 'pd_servers')?.children?.length, 3);
  },
  async 'workspace/symbol'(method) {
    const document = client.open(healthy.replace('10.1.3.12', '10.7.7.7'));
    const [symbol] = await client.request<lsp.SymbolInformation[]>(method, { query: '10.7.7.7' });
    assert.deepEqual([symbol?.location.uri, symbol?.location.range.start.line], [document, 28]);
  },
  async 'regionwise/report'(method) {
    assert.match(
      (await client.request<custom.ReportAnswer>(method, { uri })).html,
      /class="topology".*10\.1\.3\.12/s,
    );
  },
  async 'regionwise/explain'(method) {
    const { markdown } = await client.request<custom.ExplainAnswer>(method, { code: 'labels/value-slip' });
    assert.match(markdown, /`labels\/value-slip` · warning/);
  },
  async 'regionwise/clusters'(method) {
    const answer = await client.request<ClustersAnswer>(method, { uri: deployed.at, withTrees: true });
    const { label, children = [] } = answer.clusters[0]?.tree ?? {};
    assert.deepEqual([label, children.find(({ kind }) => kind === 'domain')?.fail], ['deployed', 'zone=z1']);
  },
  async 'regionwise/overviewRows'(method) {
    const { rows } = await client.request<OverviewRowsAnswer>(method, { uri: deployed.at });
    assert.equal(rows.length, 1);
  },
  async 'regionwise/overviewPage'(method) {
    const { html } = await client.request<OverviewPage>(method, { files: [] });
    assert.match(html, /This workspace has no TiDB cluster.*pd_servers.*TidbCluster/s);
  },
  async 'regionwise/domains'(method) {
    const { domains } = await client.request<custom.DomainsAnswer>(method, { uri });
    const zones = domains.filter(({ level }) => level === 'zone').map(({ path }) => path);
    assert.deepEqual(zones, ['zone=z1', 'zone=z2', 'zone=z3']);
  },
  async 'regionwise/lossVerdict'(method) {
    const verdict = await client.request<{ headline: string }>(method, { uri, fail: ['zone=z1', 'zone=z2'] });
    assert.match(verdict.headline, /^All .* offline/);
    assert.equal(await client.request(method, { uri, fail: 'zone=z9' }), null);
  },
  async 'regionwise/topology'(method) {
    for (const asked of [uri, client.openAt(scenario, files.get(scenario) ?? '')])
      assert.deepEqual(await client.request(method, { uri: asked }), { uri });
    client.close(scenario);
  },
  async 'regionwise/scenarios'(method) {
    const { scenarios } = await client.request<custom.ScenariosAnswer>(method, { uri });
    assert.deepEqual(
      scenarios.flatMap(({ runs }) => runs).flatMap(({ run }) => run.scenario ?? []),
      [scenario],
    );
  },
  async 'regionwise/expectations'(method) {
    const { expectations } = await client.request<custom.ExpectationsAnswer>(method, { uri: scenario });
    assert.deepEqual(
      expectations.map(({ line }) => line),
      [3],
    );
  },
  async 'regionwise/simulate'(method) {
    const answer = await client.request<custom.SimulateAnswer>(method, { uri, fail: 'zone=z3' });
    assert.deepEqual(
      answer.lines.filter(({ state }) => state === 'failed').map(({ line }) => line),
      [8, 25, 28],
    );
  },
  async 'regionwise/deployed'(method) {
    files.set(
      'file:///running/meta.yaml',
      `user: tidb\ntidb_version: v8.5.0\ntopology:\n${healthy.replace(/^(?=.)/gm, '  ')}`,
    );
    const document = client.openAt('file:///running/topology.yaml', healthy);
    const { choices } = await client.request<custom.DeployedAnswer>(method, { uri: document });
    assert.deepEqual(
      choices.map((choice) => choice.deployed.at),
      ['file:///running/meta.yaml'],
    );
  },
  async 'regionwise/change'(method) {
    assert.match((await client.request<custom.ChangePlan>(method, { uri, deployed })).summary, /adds 1 TiDB/);
  },
  async 'regionwise/newPlan'(method) {
    const document = client.open(healthy);
    const plan = await client.request<custom.NewPlanAnswer>(method, { uri: document });
    assert.equal(plan.uri, document.replace('.yaml', '.plan.yaml'));
    assert.match(plan.text ?? '', /^workload:/m);
  },
  async 'regionwise/planForm'(method) {
    const params = {
      uri,
      keys: ['workload.qps'],
      inputs: { 'workload.qps': '7k', 'workload.growth': 'fast' },
    };
    const { html, edit, refused } = await client.request<PlanForm>(method, params);
    assert.match(html, /data-focus="input-workload.qps".*value="10 GB".*“Data growth” cannot be read/s);
    assert.match(JSON.stringify(edit), /data: 10 GB, qps: 7k }/);
    assert.deepEqual(refused, ['workload.growth']);
    assert.match((await client.request<PlanForm>(method, { uri })).html, /data-part="status"><\/div>/);
    const event = (inputs: object) =>
      client.request<PlanForm>(method, { uri, keys: ['workload.events[]'], inputs });
    assert.doesNotMatch((await event({})).html, /aria-invalid="true"|value failed|input-workload/);
    const sale = await event({ 'event.name': '<i>', 'event.from': '1 March 2199', 'event.qps': '3x' });
    assert.match(sale.written, /name: "<i>", from: 2199-03-01, qps: 3x.*asOf: 2\d{3}-/s);
    assert.doesNotMatch(sale.html, /<i>/);
  },
  async 'regionwise/planQuestions'(method) {
    const params = { uri, keys: ['workload.qps'] };
    assert.match(JSON.stringify(await client.request(method, params)), /How many QPS/);
    const answer = await client.request(method, { ...params, answers: { 'workload.qps': '7k' } });
    assert.match(JSON.stringify(answer), /"isNew":false.*data: 10 GB, qps: 7k/);
  },
  async 'regionwise/reportAction'(method) {
    const params = {
      uri,
      action: { kind: 'ask', keys: ['workload.qps'] },
      answers: { 'workload.qps': '7k' },
    };
    assert.match(JSON.stringify(await client.request(method, params)), /documentChanges.*qps: 7k/);
  },
  async 'regionwise/newScenario'(method) {
    const { drafts } = await client.request<custom.NewScenarioAnswer>(method, { uri });
    assert.equal(drafts[0]?.uri, 'file:///shop/zone-outage.scenario.yaml');
    assert.match(drafts[0]?.text ?? '', /^topology: topology\.yaml\nevents:\n.*fail: zone=z1/m);
  },
  async 'regionwise/saveScenario'(method) {
    const { name } = await client.request<custom.NewFile>(method, { uri, run: { fail: 'zone=z3' } });
    assert.equal(name, 'z3-down.scenario.yaml');
  },
  async 'regionwise/whatIf'(method) {
    const params = { uri, wanted: { data: 2e12 }, stage: 'plan', shown: { fold: 'arithmetic' } };
    const { html } = await client.request<{ html: string }>(method, params);
    assert.match(html, /Storage: .*2 TB/);
  },
  async 'regionwise/editForm'(method) {
    const form = { uri, kind: 'place', subject: 'zone=z1' };
    const { html } = await client.request<{ html: string }>(method, { ...form, subject: 'zone=<u>"' });
    assert.match(html, /value="&lt;u&gt;&quot;"/);
    const answer = await client.request(method, { ...form, submit: 'set', values: { name: 'fra1' } });
    assert.deepEqual(answer, { edits: ['rename zone=z1 fra1'] });
  },
  async 'regionwise/newTopology'(method) {
    const answers: Record<string, string> = {};
    for (;;) {
      const answer = await client.request<custom.NewTopologyAnswer>(method, { answers });
      if ('files' in answer) return assert.match(answer.files[0]?.text ?? '', /^tikv_servers:/m);
      assert.equal(answer.question.problem, undefined);
      answers[answer.question.id] = answer.question.suggested;
    }
  },
  async 'regionwise/import'(method) {
    const ask = (text: string, quiet = false) =>
      client.request<ImportResponse | null>(method, { text, quiet });
    for (const quiet of [false, true]) {
      const answer = await ask(display, quiet);
      assert.ok(answer !== null && 'files' in answer);
      assert.deepEqual(
        answer.files.slice(0, 2).map(({ name }) => name),
        ['topology.yaml', 'topology.plan.yaml'],
      );
      assert.match(answer.files[0]?.text ?? '', /^tikv_servers:.*10\.8\.2\.3/ms);
      assert.match(JSON.stringify(await ask(brokenDisplay, quiet)), /^{"problem":".*pasted text/);
    }
    assert.match(JSON.stringify(await ask('Dear all,')), /^{"problem":/);
    assert.deepEqual([await ask('Dear all,', true), await ask(healthy, true)], [null, null]);
  },
  async 'regionwise/why'(method) {
    const ask = async (text: string) => JSON.stringify(await client.request(method, { text }));
    assert.match(await ask(stores), /10\.8\.2\.3:20160 is leaving, but still has 900 Regions/);
    assert.match(await ask(stores), /"listsStores":true/);
    assert.match(await ask(display), /"listsStores":false/);
    assert.match(await ask('Dear all,'), /^{"problem":/);
  },
  async 'regionwise/design'(method) {
    const answer = await client.request<DesignAnswer>(method, { plan: 'workload: { data: 10 GB }\n' });
    assert.match('html' in answer ? answer.html : answer.problem, /data-design="0"/);
  },
  async 'regionwise/trust'(method) {
    const desk = new Desk().write({ 'topology.yaml': healthy });
    const document = client.openAt(pathToFileURL(`${desk.folder}/topology.yaml`).href, healthy);
    const offered = async () =>
      (await client.request<custom.DeployedAnswer>('regionwise/deployed', { uri: document })).choices.map(
        ({ label }) => label,
      );
    try {
      desk.git('init').git('add', '.').git('commit', '-m', 'Deploy');
      assert.deepEqual(await offered(), []);
      await notify(method);
      assert.deepEqual(await offered(), ['HEAD']);
    } finally {
      client.close(document);
      desk.clear();
    }
  },
};

/** The arguments of each command, and what the page that it opens or the edit that it makes must contain. */
const commandTests: Record<keyof typeof commands, [args: () => unknown[], expected: RegExp]> = {
  showReport: [() => [uri], /class="topology".*10\.1\.3\.12/s],
  explainRule: [() => ['labels/value-slip'], /`labels\/value-slip` · warning/],
  simulateFailure: [() => [uri, 'zone=z3'], /Failure of z3/],
  planMaintenance: [() => [uri, 'zone=z3'], /Maintenance of Zone z3 for 15 min/],
  playScenario: [() => [client.openAt(scenario, files.get(scenario) ?? '')], /Scenario outage/],
  sizeCluster: [() => [client.open(healthy)], /topology\.plan\.yaml.*data: 500 GB/],
  measureSample: [() => [uri], /regionwise import/],
  createPlan: [() => [client.open(healthy)], /topology\.plan\.yaml.*workload:/],
  newTopology: [() => [client.open('')], /tikv_servers:/],
  design: [() => [client.open('workload: { data: 10 GB }\n', 'shop.plan.yaml')], /tikv_servers:/],
  newScenario: [
    () => [client.openAt('file:///shop/empty.scenario.yaml', '')],
    /empty\.scenario\.yaml.*fail: zone=z1/,
  ],
  compareDeployed: [() => [uri, deployed], /tiup cluster scale-out/],
};

/** `tools/ci/check-extension.sh` runs this file against the server inside the .vsix too. */
describe('language server: every method', () => {
  const pageFolders = new Set<string>();
  const effects: string[] = [];

  before('initialize, initialized', async () => {
    client = await LanguageClient.ready({
      alone: true,
      files,
      initializationOptions: { untrusted: true },
      capabilities: {
        window: { showDocument: { support: true } },
        workspace: {
          configuration: true,
          workspaceFolders: true,
          workspaceEdit: { documentChanges: true, resourceOperations: ['create'] },
        },
        textDocument: {
          documentSymbol: { hierarchicalDocumentSymbolSupport: true },
          codeAction: { resolveSupport: { properties: ['edit'] } },
        },
      },
    });
    const { connection } = client;
    connection.onRequest(
      'window/showMessageRequest',
      ({ actions }: lsp.ShowMessageRequestParams) => actions?.[0] ?? null,
    );
    connection.onNotification(
      'window/showMessage',
      ({ message }: lsp.ShowMessageParams) => void effects.push(message),
    );
    connection.onRequest('workspace/applyEdit', (params: object) => {
      effects.push(JSON.stringify(params));
      return { applied: true };
    });
    connection.onRequest('window/showDocument', (params: lsp.ShowDocumentParams) => {
      if (/\/regionwise-\w+\/[^/]+$/.test(params.uri)) {
        pageFolders.add(dirname(fileURLToPath(params.uri)));
        effects.push(readFileSync(fileURLToPath(params.uri), 'utf8'));
      }
      return { success: true };
    });
    await client.diagnostics(client.openAt(uri, healthy));
  });

  after('shutdown, exit', async () => {
    for (const folder of pageFolders) rmSync(folder, { recursive: true });
    await client.stop();
    assert.deepEqual(client.logged, []);
  });

  it('has a test here', async () => {
    const inHooks = ['initialize', 'initialized', 'shutdown', 'exit'];
    const tested = [...Object.keys(methodTests), ...inHooks, 'workspace/executeCommand'];
    assert.deepEqual(tested.sort(), (await servedMethods()).sort());
    assert.deepEqual(Object.keys(commandTests).sort(), Object.keys(commands).sort());
  });

  for (const [method, test] of Object.entries(methodTests)) it(method, () => test(method));

  for (const [name, [args, expected]] of Object.entries(commandTests)) {
    it(`workspace/executeCommand: ${name}`, async () => {
      effects.length = 0;
      await client.request('workspace/executeCommand', { command: `regionwise.${name}`, arguments: args() });
      assert.match(effects.join('\n'), expected);
    });
  }
});
