import { strict as assert } from 'node:assert';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { InlayHint } from 'vscode-languageserver';
import { Desk } from '../cli/command';
import { type ClientOptions, LanguageClient } from './language-client';

const topology = `# Orders
server_configs:
  tikv:
    raftstore.capacity: 2TiB
pd_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]
tidb_servers: [{ host: 10.0.0.4 }, { host: 10.0.0.5 }]
tikv_servers: [{ host: 10.0.1.1 }, { host: 10.0.1.2 }, { host: 10.0.1.3 }]
`;
const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: orders }
spec:
  version: v8.5.0
  pd: { baseImage: pingcap/pd, replicas: 3, requests: { storage: 10Gi }, config: {} }
  tikv: { baseImage: pingcap/tikv, replicas: 3, requests: { storage: 2Ti }, config: {} }
  tidb: { baseImage: pingcap/tidb, replicas: 2, config: {} }
`;
// Three disks may fill to 74 %.
const halved = '▲ room 4.4 → 2.2 TiB on disk';
const range = { start: { line: 0, character: 0 }, end: { line: 99, character: 0 } };

describe('the hint on the last edited line', () => {
  let client: LanguageClient;
  const start = async (options?: ClientOptions) => {
    client = await LanguageClient.ready(options);
  };
  afterEach(() => client.stop());
  const hintsOf = async (uri: string) =>
    (await client.ask<InlayHint[]>('textDocument/inlayHint', uri, { range })).filter(
      ({ tooltip }) => tooltip,
    );
  const shown = async (uri: string) =>
    (await hintsOf(uri)).map(({ position, label }) => `${position.line}: ${label}`);

  const lower = ['2Ti', '1Ti'] as const;
  for (const [name, text, edits, ...expected] of [
    ['is absent before any edit', topology, []],
    ['follows an edit of a topology', topology, [lower], `3: ${halved}`],
    // Kubernetes formats a volume without a reserve, so it may fill to 79 %.
    ['follows an edit of a manifest', manifest, [lower], '6: ▲ room 4.7 → 2.3 TiB on disk'],
    [
      'follows a second edit',
      topology,
      [[', { host: 10.0.0.3 }', ''], lower],
      '3: ✕ one lost machine stops service',
    ],
    ['follows an edit of a file that was empty', '', [['', topology], lower], `3: ${halved}`],
    ['goes when the edit is taken back', topology, [lower, ['1Ti', '2Ti']]],
    ['does not move to a line without an effect', topology, [lower, ['Orders', 'Shop']]],
    ['is absent while the text does not parse', topology, [lower, ['1TiB', '[1TiB']]],
    ['is absent with a new error', topology, [['host: 10.0.0.4', 'host: 10.0.0.4, prot: 1'], lower]],
  ] as const)
    it(name, async () => {
      await start();
      const uri = client.open(text);
      for (const [old, typed] of edits) {
        await shown(uri);
        client.edit(uri, old, typed);
      }
      assert.deepEqual(await shown(uri), expected);
    });

  it('says that a further store adds no room', async () => {
    await start();
    const store = (at: number) =>
      `  - { host: 10.0.1.${at}, config: { server.labels: { zone: z${at % 3}, host: h${at} } } }\n`;
    const uri = client.open(
      topology
        .replace('  tikv:', '  pd: { replication.location-labels: [zone, host] }\n  tikv:')
        .replace(/tikv_servers.*/, `tikv_servers:\n${[1, 2, 3, 4, 5, 6].map(store).join('')}# end`),
    );
    // The third zone keeps two stores, and each zone has one replica.
    for (const at of [7, 8]) client.edit(uri, '# end', `${store(at)}# end`);
    assert.deepEqual(await shown(uri), ['15: ▲ holds no more data']);
  });

  it('follows an edit of a plan file', async () => {
    await start({
      files: new Map([['file:///a/topology.yaml', topology.replace(/^server_configs.*2TiB\n/ms, '')]]),
    });
    const uri = client.openAt('file:///a/topology.plan.yaml', 'hardware:\n  tikv: { disk: 2TiB }\n');
    client.edit(uri, ...lower);
    assert.deepEqual(await shown(uri), [`1: ${halved}`]);
  });

  it('never describes an older text', async () => {
    await start();
    const uri = client.open(topology);
    client.edit(uri, ...lower);
    const asked = client.ask<InlayHint[] | null>('textDocument/inlayHint', uri, { range });
    client.edit(uri, '1Ti', '2Ti');
    assert.deepEqual((await asked) ?? [], []);
  });

  it('can be turned off', async () => {
    await start({ settings: { editHints: false } });
    const uri = client.open(topology);
    await shown(uri);
    client.edit(uri, ...lower);
    assert.deepEqual(await shown(uri), []);
  });

  it('compares with the last commit, and asks the editor to refresh', async () => {
    const desk = new Desk();
    try {
      desk.write({ 'topology.yaml': topology });
      desk.git('init').git('add', '.').git('commit', '-m', 'Deploy');
      await start({ capabilities: { workspace: { inlayHint: { refreshSupport: true } } } });
      const uri = client.openAt(
        pathToFileURL(join(desk.folder, 'topology.yaml')).href,
        topology.replace('2Ti', '3Ti'),
      );
      const found = new Promise<InlayHint>((resolve) =>
        client.connection.onRequest('workspace/inlayHint/refresh', async () => {
          const [hint] = await hintsOf(uri);
          if (hint && String(hint.tooltip).includes('HEAD')) resolve(hint);
        }),
      );
      client.edit(uri, '3Ti', '1Ti');
      await shown(uri);
      assert.equal((await found).label, halved);
    } finally {
      desk.clear();
    }
  });
});
