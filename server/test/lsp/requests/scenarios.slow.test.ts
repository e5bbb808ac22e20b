import { strict as assert } from 'node:assert';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { CancellationTokenSource } from 'vscode-jsonrpc/node';
import { type CodeLens, LSPErrorCodes } from 'vscode-languageserver';
import type {
  NewScenarioAnswer,
  ScenariosAnswer,
  SimulateAnswer,
  SimulateParams,
} from '#server/protocol/requests';
import { runInThread } from '../../cli/command';
import { LanguageClient } from '../language-client';

const scenarioOn = (topology: string, fail: string) => `topology: ${topology}
events:
  - { at: 0 s, fail: "${fail}" }
expect:
  - { rto: "< 1 s" }
  - { repair.bytes: ">= 0" }
`;

describe('language server: scenarios', () => {
  let client: LanguageClient;
  let folder: string;
  let topology: string;
  const uriOf = (path: string) => pathToFileURL(join(folder, path)).href;
  const play = (params: Partial<SimulateParams>) =>
    client.request<SimulateAnswer>('regionwise/simulate', { uri: topology, ...params });

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'regionwise-scenarios-'));
    cpSync('samples', folder, { recursive: true });
    client = await LanguageClient.ready();
    topology = client.openAt(
      uriOf('scenarios/topology.yaml'),
      readFileSync('samples/scenarios/topology.yaml', 'utf8'),
    );
  });

  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
    rmSync(folder, { recursive: true });
  });

  for (const [named, fail, found] of [
    ['three-zones/topology.yaml', 'zone=z1', /^$/],
    ['three-zones/topology.yaml', 'zone=z9', /z9/],
    ['nowhere.yaml', 'zone=z1', /was not found/],
  ] as const) {
    it(`checks ${fail} against ${named}, which is not open`, async () => {
      const uri = client.openAt(uriOf('open.scenario.yaml'), scenarioOn(named, fail));
      await client.ask('textDocument/codeLens', uri);
      assert.match((await client.pull(uri)).items.map(({ message }) => message).join(), found);
      client.close(uri);
    });
  }

  for (const [sample, what] of [
    ['three-zones', 'a plan'],
    ['policies', 'rules'],
    ['full-disk', 'dumps'],
  ]) {
    it(`simulates a file that is not open as the command line does, with ${what} in another folder`, async () => {
      const path = join(folder, 'closed.scenario.yaml');
      const [, host] =
        /tikv_servers:.*?host: ([\w.-]+)/s.exec(readFileSync(`samples/${sample}/topology.yaml`, 'utf8')) ??
        [];
      writeFileSync(path, scenarioOn(`${sample}/topology.yaml`, `machine=${host}`));
      const { sentence, expect } = await play({
        scenario: uriOf('closed.scenario.yaml'),
        withoutReport: true,
      });
      const printed = JSON.parse(
        runInThread({ args: ['simulate', path, '--format', 'json'], cwd: process.cwd(), env: {} }).out,
      );
      assert.deepEqual([sentence, expect], [printed.verdict.sentence, printed.expect]);
    });
  }

  it('offers the files that name the topology, then the built-in scenarios', async () => {
    writeFileSync(join(folder, 'scenarios/a.scenario.yaml'), scenarioOn('other.yaml', 'zone=z1'));
    const { scenarios } = await client.request<ScenariosAnswer>('regionwise/scenarios', { uri: topology });
    assert.equal(scenarios[0]?.label, 'add-stores.scenario.yaml');
    const { lines } = await play({ ...scenarios.at(-1)?.runs[0]?.run });
    assert.match(lines[0]?.text ?? '', /^✕ scaled in after [^·]+$/);
    assert.match(lines[0]?.hover ?? '', /^✕ scaled in after .+ · Tombstone/);
  });

  it('draws the stores that join, and a second run beside the first', async () => {
    const scenario = uriOf('scenarios/add-stores.scenario.yaml');
    const answer = await play({ scenario, compared: { fail: 'host=h1', how: 'hang' } });
    assert.equal(answer.problem ?? answer.topology, topology);
    assert.equal(answer.lines.filter(({ uri }) => uri === uriOf('scenarios/scale-out.yaml')).length, 3);
    for (const part of ['>h12<', '>h1 hangs</th>', '>line 4<']) assert.ok(answer.html.includes(part), part);
  });

  it('marks the lines of a scenario with its outcome and its expectations', async () => {
    const uri = client.openAt(
      uriOf('marked.scenario.yaml'),
      scenarioOn('three-zones/topology.yaml', 'zone=z1'),
    );
    const { lines } = await play({ uri, scenario: uri });
    assert.deepEqual(
      lines
        .filter((line) => line.uri === uri)
        .map(({ line, state, text }) => `${line} ${state} ${text.replace(/got .*/, 'got')}`),
      ['1 full ✕ Regions are without a leader for 18 s', '4 full ✕ not met · got', '5 met ✓ met · got'],
    );
    client.close(uri);
  });

  it('offers an empty scenario file the drafts for the topologies beside it', async () => {
    const uri = client.openAt(uriOf('three-zones/new.scenario.yaml'), '# to do\n');
    const lenses = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
    assert.deepEqual(
      lenses.map(({ command }) => command?.title),
      ['New Scenario…'],
    );
    const { drafts } = await client.request<NewScenarioAnswer>('regionwise/newScenario', { uri });
    assert.deepEqual(
      [drafts.length, drafts[0]?.uri, drafts[0]?.label],
      [7, uri, 'Power is cut in zone z1 for two hours'],
    );
    client.edit(uri, '# to do\n', drafts[0]?.text ?? '');
    assert.equal((await play({ uri, scenario: uri, withoutReport: true })).ok, true);
    client.close(uri);
  });

  it('names a new scenario so that no file is overwritten', async () => {
    const { drafts } = await client.request<NewScenarioAnswer>('regionwise/newScenario', { uri: topology });
    assert.equal(drafts[0]?.uri, uriOf('scenarios/zone-outage-2.scenario.yaml'));
  });

  it('says why it cannot simulate', async () => {
    assert.match((await play({ scenario: uriOf('no.scenario.yaml') })).problem ?? '', /was not found/);
    assert.match((await play({ fail: 'zone=z1', how: 'fire' })).problem ?? '', /not a kind of failure/);
    assert.match((await play({ operation: 'scaleIn', store: 'x:1' })).problem ?? '', /x:1/);
  });

  describe('with writes', () => {
    const open = (sample: string) =>
      client.openAt(
        uriOf(`${sample}/topology.yaml`),
        readFileSync(`samples/${sample}/topology.yaml`, 'utf8'),
      );
    const offered = async (uri: string) => {
      const { scenarios } = await client.request<ScenariosAnswer>('regionwise/scenarios', { uri });
      return scenarios.filter(({ label }) => /^A |peak/.test(label));
    };

    it('simulates a year of growth, a bulk load and a failure at peak load without a file', async () => {
      const uri = open('writes');
      const choices = await offered(uri);
      const wanted = [/^▲ low space in [\d.]+ months/, /^▲ hot/, /^✕/];
      assert.deepEqual(
        choices.map(({ label, detail }) => label + detail),
        ['A year of growth', 'A bulk load…', 'This failure at peak load…'],
      );
      for (const [at, { runs }] of choices.entries()) {
        const { problem, summary, lines, html } = await play({ uri, ...runs[0]?.run });
        assert.match(problem ?? summary ?? '', /Writes accepted/);
        assert.ok(
          lines.some(({ text }) => wanted[at]?.test(text)),
          lines.map(({ text }) => text).join('\n'),
        );
        assert.equal(html.includes('class="heat"'), at > 0, 'an even growth has no heat map');
      }
      assert.match((await play({ uri, operation: 'write', rate: '20' })).problem ?? '', /unit/);
      assert.match((await play({ uri, operation: 'write', table: 'a, b: }' })).problem ?? '', /a, b: }/);
      const { drafts } = await client.request<NewScenarioAnswer>('regionwise/newScenario', { uri });
      assert.equal(drafts.length, 8);
      client.close(uri);
    });

    it('drafts them as files that run @all', async () => {
      const uri = open('writes');
      const { drafts } = await client.request<NewScenarioAnswer>('regionwise/newScenario', { uri });
      assert.equal(drafts.length, 8);
      for (const draft of drafts.slice(5)) {
        const scenario = client.openAt(draft.uri, draft.text);
        assert.equal((await play({ scenario, withoutReport: true })).expect?.length, 1);
        client.close(scenario);
      }
      client.close(uri);
    });

    it('says which key the plan lacks', async () => {
      const uri = open('six-stores');
      assert.deepEqual(
        (await offered(uri)).map(({ detail }) => /workload\.\w+/.exec(detail)?.[0]),
        ['workload.growth', 'workload.tables', 'workload.qps'],
      );
      assert.match((await play({ uri, operation: 'growth' })).problem ?? '', /needs workload\.growth/);
      client.close(uri);
    });
  });

  it('reports progress, and stops when it is cancelled', async () => {
    const source = new CancellationTokenSource();
    client.connection.onUnhandledProgress(({ value }) => {
      if (value.percentage > 0) source.cancel();
    });
    // The simulation must outlast the cancellation's way to the server, also on a busy machine.
    const events = Array.from(
      { length: 200 },
      (_, day) => `  - { at: ${day} d, ${day % 2 ? 'heal' : 'fail'}: host=h1 }\n`,
    );
    const path = 'scenarios/long.scenario.yaml';
    writeFileSync(join(folder, path), `topology: topology.yaml\nevents:\n${events.join('')}`);
    const params = { uri: topology, scenario: uriOf(path), workDoneToken: 1 };
    const answer = client.request('regionwise/simulate', params, source.token);
    await assert.rejects(answer, { code: LSPErrorCodes.RequestCancelled });
  });
});
