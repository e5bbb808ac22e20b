import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import type { CodeLens, Hover } from 'vscode-languageserver';
import { LanguageClient } from '../language-client';
import { healthy } from '../topologies';

const sample = (name: string) => readFileSync(`samples/worked-example/${name}`, 'utf8');

describe('language server: sizing', () => {
  let client: LanguageClient;
  const files = new Map<string, string>();
  let uri: string;
  let plan: string;

  beforeEach(async () => {
    client = await LanguageClient.ready({ files });
    plan = client.openAt('file:///c/topology.plan.yaml', sample('topology.plan.yaml'));
    uri = client.openAt('file:///c/topology.yaml', sample('topology.yaml'));
  });

  afterEach(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  /** Each lens as the line that it stands above and its text. */
  const lenses = async (of: string): Promise<string[]> => {
    const lines = client.text(of).split('\n');
    const found = await client.ask<CodeLens[]>('textDocument/codeLens', of);
    return found.map(({ range, command }) => `${lines[range.start.line]} ${command?.title ?? '?'}`);
  };

  it('appears above a TidbMonitor in its own file', async () => {
    const object = (kind: string, spec: string) =>
      `apiVersion: pingcap.com/v1alpha1\nkind: ${kind}\nmetadata: { name: shop }\nspec:\n  ${spec}\n`;
    client.openAt(
      'file:///k/shop.yaml',
      object('TidbCluster', 'pd: { replicas: 3 }\n  tikv: { replicas: 3, requests: { storage: 1Ti } }'),
    );
    const spec = 'clusters: [{ name: shop }]\n  persistent: true\n  storage: 1Gi\n  prometheus: {}';
    const monitor = client.openAt('file:///k/monitor.yaml', object('TidbMonitor', spec));
    assert.match((await lenses(monitor)).join('\n'), /prometheus: \{\} ▲ Disks [\d,]+ % full/);
  });

  it('gives the count under a policy once the verdict has accepted it', async () => {
    // Each zone holds 1.3 TB. Two disks of 1 TB in a zone have no room to repair one of them, and three have.
    client.openAt(
      'file:///d/topology.plan.yaml',
      'workload: { sizeOnDisk: 3.9 TB, qps: 10k }\nhardware: { default: { cpu: 16, memory: 64 GiB, disk: 1 TB } }\n',
    );
    client.openAt(
      'file:///d/policies.sql',
      'CREATE PLACEMENT POLICY p FOLLOWERS=2 SURVIVAL_PREFERENCES="[zone, host]";\n',
    );
    const short = client.openAt('file:///d/topology.yaml', healthy);
    const tikv = async () => (await lenses(short)).find((lens) => lens.startsWith('tikv_servers')) ?? '';
    while ((await tikv()).includes('Counting')) await new Promise((resume) => setTimeout(resume, 20));
    assert.equal(await tikv(), 'tikv_servers: ? May need 9 TiKV, has 6');
  });

  it('appears above each section, below the verdict on the first line', async () => {
    const withoutMemory = (lens: string) => lens.replace(/(Data|fits) \d+/, '$1 N');
    assert.deepEqual((await lenses(uri)).map(withoutMemory), [
      '# regionwise: version=v8.5.0 ?',
      '# regionwise: version=v8.5.0 ?',
      '# regionwise: version=v8.5.0 Simulate…',
      '# regionwise: version=v8.5.0 Report',
      'tidb_servers: ✓ 3 TiDB are enough',
      'tidb_servers: CPU 44 % used',
      'tidb_servers: Memory fits N queries of 1 GiB',
      'tikv_servers: ✓ 3 TiKV are enough',
      'tikv_servers: Disks 60 % full, limit 83 %',
      'tikv_servers: Data N % cached',
    ]);
    const found = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
    assert.deepEqual(
      found.slice(2).map(({ command }) => [command?.command, command?.arguments]),
      [
        ['regionwise.simulateFailure', [uri]],
        ...['overview', 'capacity', 'cpu', 'memory', 'capacity', 'disks', 'memory'].map((place) => [
          'regionwise.showReport',
          [uri, place],
        ]),
      ],
    );
  });

  it('follows the plan while the user types', async () => {
    client.edit(plan, 'qps: 10000', 'qps: 90000');
    assert.match(
      (await lenses(uri)).join('\n'),
      /tidb_servers: ✕ Needs 16 TiDB, has 3\ntidb_servers: CPU 400 %/,
    );
  });

  for (const [where, above, linesAbove] of [
    ['its own line', '# orders\n', 0],
    ['the first line', '', 1],
  ] as const)
    it(`carries bad news for the key of a section that is on ${where}`, async () => {
      const text = `${above}tidb_servers:\n  - host: 10.9.0.1\n${healthy.replace(/^tidb_servers:\n(?: .*\n)*/m, '')}`;
      client.openAt('file:///n/a.plan.yaml', 'workload: { qps: 100 }\n');
      const found = await client.ask<CodeLens[]>(
        'textDocument/codeLens',
        client.openAt('file:///n/a.yaml', text),
      );
      assert.deepEqual(
        found.flatMap(({ range, data }) => (data?.note ? [[range.start.line, data.note]] : [])),
        [[1, { status: 'failed', text: '✕ too few to survive a failure', linesAbove }]],
      );
    });

  it('stays during a syntax error, and moves with the text', async () => {
    const before = await lenses(uri);
    client.edit(uri, 'global:', '# a line more\nbroken: "\nglobal:');
    // The commands stay on the second line.
    assert.deepEqual(
      await lenses(uri),
      before.map((lens) => lens.replace('global:', '# a line more')),
    );
  });

  it('says what the nodes hold if nothing else is known', async () => {
    assert.deepEqual(await lenses(client.open(healthy)), [
      'server_configs: ?',
      'server_configs: Simulate…',
      'server_configs: Size…',
      'server_configs: Report',
      'tidb_servers: Serves about 9,000 QPS (assumed)',
      'tidb_servers: 48 GB of memory advised',
      'tikv_servers: Room for 3.3 TB on disk (assumed)',
      'tikv_servers: 64 GB of memory advised',
    ]);
  });

  const hoverOn = async (of: string, what: string): Promise<string> => {
    const hover = await client.ask<Hover | null>('textDocument/hover', of, {
      position: client.position(of, what),
    });
    return Object(hover?.contents).value ?? '';
  };

  it('explains a section in a short hover: its meaning, its own figures', async () => {
    client.edit(plan, 'qps: 10000', 'qps: 90000');
    const text = await hoverOn(uri, 'tikv_servers');
    assert.match(text, /^\*\*tikv_servers\*\* — .*\*\*Disk .*\*\*Memory /s);
    assert.doesNotMatch(text, /\d TiDB|```/);
    // Ten of these lines are the tables of the room for data and of the sizes of memory.
    assert.ok(text.split('\n').filter((line) => line !== '').length <= 24, text);
  });

  it('names the memory of the machine on a setting of memory', async () => {
    client.openAt('file:///m/a.plan.yaml', 'hardware: { default: { memory: 64 GiB } }\n');
    const cache = 'server_configs:\n  tikv: { storage.block-cache.capacity: 60GB }\n';
    const topology = client.openAt('file:///m/a.yaml', healthy.replace('server_configs:\n', cache));
    assert.match(
      await hoverOn(topology, 'capacity'),
      /\*\*storage\.block-cache.*✕ Memory .*has 64 GiB of memory/s,
    );
  });

  it('keeps every lens of a manifest’s section when that changes, and gives the change its own line', async () => {
    const text = readFileSync('samples/kubernetes/tidb-cluster.yaml', 'utf8');
    const deployed = { kind: 'file', at: 'file:///deployed/tc.yaml' };
    files.set(deployed.at, text);
    client.openAt('file:///k/tc.plan.yaml', 'workload: { data: 200 GB, qps: 5000 }\n');
    const manifest = client.openAt('file:///k/tc.yaml', text);
    await client.request('regionwise/change', { uri: manifest, deployed });
    client.edit(manifest, '32Gi', '48Gi');
    let all: string[] = [];
    while (!all.some((lens) => lens.includes('Δ'))) {
      await new Promise((resume) => setTimeout(resume, 450));
      all = await lenses(manifest);
    }
    const ofStores = all.filter((lens) => lens.startsWith('  tikv:')).join('\n');
    assert.match(ofStores, /^.*✓ 6 TiKV are enough\n.*Disks .* full.*\n.*cache.*$/);
  });
});
