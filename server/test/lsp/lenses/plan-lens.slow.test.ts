import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import type { CodeLens, Hover } from 'vscode-languageserver';
import { LanguageClient } from '../language-client';
import { healthy } from '../topologies';

const sample = (path: string) => readFileSync(`samples/${path}`, 'utf8');

describe('language server: the lenses of a plan', () => {
  let client: LanguageClient;
  let folder = 0;
  const files = new Map<string, string>();

  before(async () => {
    client = await LanguageClient.ready({ files });
  });

  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  /** Opens a plan beside a topology that is not open. */
  const open = (plan: string, topology: string): string => {
    folder += 1;
    files.set(`file:///plans/${folder}/topology.yaml`, topology);
    return client.openAt(`file:///plans/${folder}/topology.plan.yaml`, plan);
  };
  const commands = async (uri: string) => {
    const found = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
    assert.ok(
      found.every(({ command }) => command === undefined),
      'each is worked out when it is seen',
    );
    const lines = client.text(uri).split('\n');
    const resolved = await Promise.all(
      found.map((lens) => client.request<CodeLens>('codeLens/resolve', lens)),
    );
    return resolved.map(({ range, command }) => ({ line: lines[range.start.line] ?? '', command }));
  };
  const lenses = async (uri: string) =>
    (await commands(uri)).map(({ line, command }) => `${line.replace(/:.*/, '')}: ${command?.title}`);

  it('say what the cluster needs, and whether the objectives hold', async () => {
    const uri = open(sample('three-zones/topology.plan.yaml'), sample('three-zones/topology.yaml'));
    const needs = 'workload: ✓ The nodes are enough for 12 months';
    const survives = '  survive: ✓ Survives the loss of any one zone';
    assert.deepEqual(await lenses(uri), [needs, survives, '  rto: ✓ Recovers within 37 s']);
    client.edit(uri, 'rto: 1 min', 'rto: 5 s');
    assert.deepEqual(await lenses(uri), [needs, survives, '  rto: ✕ Recovery takes up to 37 s (goal 5 s)']);
  });

  it('name the syntax error of a plan that was never read without one', async () => {
    const uri = open('workload: { data: 1 TB }\nobjectives: { survive: zone }\nhardware: [\n', healthy);
    assert.deepEqual(await lenses(uri), [
      'workload: ✕ The file has a syntax error',
      'objectives: ✕ The file has a syntax error',
    ]);
  });

  it('say what is missing', async () => {
    const plan =
      'workload: { data: 90 TB, qps: 900000 }\nobjectives: { survive: zone, headroom: 20 %, rpo: 0, p99: 5 ms }\nhardware: { default: { disk: 1 TB } }\n';
    const [workload = '', ...objectives] = await lenses(open(plan, healthy));
    assert.match(workload, /^workload: ✕ Add \d{3} TiKV and \d{3} TiDB now$/);
    assert.deepEqual(objectives, [
      'objectives: ✕ survive',
      'objectives: ✓ rpo',
      'objectives: ✕ p99',
      'objectives: ✕ headroom',
    ]);
    assert.deepEqual(await lenses(open('workload:\nobjectives: { survive: rack }\n', healthy)), [
      'workload: ? Holds 3.3 TB on disk (assumed)',
      'objectives: ? The rack of each store is unknown',
    ]);
  });

  it('have no ✓ above a finding about the reserve or about growth', async () => {
    const rows = [
      ['data: 1.93 TB', /^objectives: ▲ .*z1 needs [\d.]+ % .*disk/],
      ['data: 1 TB, growth: 200 %/year', /^objectives: ▲ Enough today/],
      ['data: 1 TB', /^objectives: ✓ /],
    ] as const;
    for (const [workload, expected] of rows) {
      const plan = `workload: { ${workload} }\nobjectives: { survive: host }\nhardware: { tikv: { disk: 1 TB } }\n`;
      const uri = open(plan, healthy);
      const [, lens = ''] = await lenses(uri);
      assert.match(lens, expected);
      const isMissed = (await client.diagnostics(uri)).some(({ code }) => code === 'plan/objective-missed');
      assert.equal(isMissed, lens.includes('▲'), workload);
    }
  });

  it('have no ✓ unless the verdict has one', async () => {
    for (const [tiflash, expected] of [
      ['[{ host: 10.9.0.1 }]', /^objectives: ▲ Survives.* TiFlash/],
      ['[]', /^objectives: ✓ Survives/],
    ] as const) {
      const topology = `${healthy}tiflash_servers: ${tiflash}\n`;
      const [lens = ''] = await lenses(open('objectives: { survive: host }\n', topology));
      assert.match(lens, expected);
    }
  });

  it('show the verdict for the data with the worst outcome', async () => {
    files.set('file:///policies/topology.yaml', sample('policies/topology.yaml'));
    files.set('file:///policies/policies.sql', sample('policies/policies.sql'));
    const uri = client.openAt('file:///policies/topology.plan.yaml', 'objectives: { survive: zone }\n');
    assert.deepEqual(await lenses(uri), ['objectives: ✕ One failure can stop the service']);
    const hover = await client.ask<Hover>('textDocument/hover', uri, {
      position: client.position(uri, 'survive'),
    });
    assert.match(JSON.stringify(hover.contents), /✕ If z3 fails, .*archive/);
  });

  it('open the report of the topology, and the simulated failure', async () => {
    const uri = open('workload: { data: 1 TB }\nobjectives: { rto: 1 min }\n', healthy);
    const topology = uri.replace('.plan', '');
    assert.deepEqual(
      (await commands(uri)).map(({ command }) => [command?.command, ...(command?.arguments ?? [])]),
      [
        ['regionwise.showReport', topology, 'capacity'],
        ['regionwise.simulateFailure', topology, 'zone=z1/host=h1'],
      ],
    );
  });

  it('are refreshed when the topology changes, as the topology’s lenses are when the plan changes', async () => {
    const refreshes = { workspace: { codeLens: { refreshSupport: true } } };
    const editor = await LanguageClient.ready({ capabilities: refreshes });
    let asked = 0;
    editor.connection.onRequest('workspace/codeLens/refresh', () => {
      asked += 1;
      return null;
    });
    const topology = editor.openAt('file:///r/topology.yaml', healthy);
    const plan = editor.openAt('file:///r/topology.plan.yaml', 'workload: { data: 1 TB }\n');
    for (const [uri, what, text] of [
      [plan, '1 TB', '2 TB'],
      [topology, '10.1.1.2', '10.1.1.3'],
    ] as const) {
      await editor.ask('textDocument/codeLens', uri);
      const before = asked;
      editor.edit(uri, what, text);
      while (asked === before) await new Promise((resume) => setTimeout(resume, 20));
    }
    await editor.stop();
  });

  it('stay during a syntax error', async () => {
    const uri = open('workload:\n  data: 1 TB\n', healthy);
    const before = await lenses(uri);
    assert.equal(before.length, 1);
    client.edit(uri, 'data: 1 TB', 'data: "1 TB');
    assert.deepEqual(await lenses(uri), before);
  });

  it('say in a hover what a value amounts to in this cluster', async () => {
    const plan =
      'workload:\n  data: 500 GB\n  qps: 9000\nobjectives: { survive: host, p99: 5 ms }\nhosts: { 10.1.1.1: { cpu: 4 } }\n';
    const uri = open(plan, healthy);
    await client.ask('textDocument/codeLens', uri);
    const hover = async (what: string) => {
      const found = await client.ask<Hover | null>('textDocument/hover', uri, {
        position: client.position(uri, what),
      });
      return (Object(found?.contents).value ?? '').split('\n\n');
    };
    const rows: readonly (readonly [what: string, said: RegExp])[] = [
      ['data:', /^Here: 1\.5 TB in all replicas, 733 GB \(.*\) on the disks, 122 GB \(.*\) on each TiKV/],
      ['qps:', /^Here: needs 3 \(2–3\) TiDB, 50\.1 % \(.*\) of what the TiDB servers carry/],
      ['survive', /^✓ .* host$/],
      ['p99', /^✕ p99 of about .*, wanted 5 ms$/],
      ['10.1.1.1', /^Runs pd 10\.1\.1\.1:2379\.$/],
      ['workload', /^Unknown, and therefore assumed:\n- (.*\n)*- Headroom of 20 % is assumed\./],
    ];
    for (const [what, said] of rows) assert.match((await hover(what))[1] ?? '', said);
  });
});
