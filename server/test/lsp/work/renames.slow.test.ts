import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import type { CodeLens } from 'vscode-languageserver';
import { judgingTakeDowns, surviving } from '#core/answers';
import { judgingParts } from '#core/commands';
import { sizeLenses } from '#core/editor';
import type { ClustersAnswer } from '#server/protocol/clusters';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { LanguageClient } from '../language-client';
import { CallCounter } from './call-counter';
import { nearlyFull } from './nearly-full';

type Texts = { readonly 'topology.yaml': string; readonly [path: string]: string };

const saved = nearlyFull(10, 0.66);
const topology = saved['topology.yaml'];
const plan = saved['topology.plan.yaml'].replace('workload:\n', 'workload:\n  data: 12 TB\n');
const roomy = plan.replace('12 TB', '1 TB');
const clusters = {
  saved,
  planned: { 'topology.yaml': topology, 'topology.plan.yaml': plan },
  bare: { 'topology.yaml': topology },
  // The answers of the next two name hosts.
  'without racks': {
    'topology.yaml': topology.replace('[rack, host]', '[host]').replace(/rack: r\d, /g, ''),
    'topology.plan.yaml':
      'workload: { data: 9 TB }\nhardware: { default: { disk: 2 TB } }\nhosts: { 10.1.0.1: { disk: 1 TB } }',
  },
  'with a shared host': {
    'topology.yaml': topology
      .replace('[rack, host]', '[host]')
      .replace('h2-1', 'h1-1')
      .replace('10.2.0.1', '10.1.0.1\n    port: 20161\n    status_port: 20181'),
    'topology.plan.yaml': roomy
      .replace(/ {2}10\.2\.0\.1:.*\n/, '')
      .replaceAll(/(survive|rebuild): rack/g, '$1: host'),
  },
  'with a policy': {
    'topology.yaml': topology,
    'topology.plan.yaml': roomy,
    'policies.sql':
      'CREATE PLACEMENT POLICY p LEADER_CONSTRAINTS="[+host=h1-1]" FOLLOWERS=2;\nALTER RANGE global PLACEMENT POLICY p;',
  },
} satisfies Record<string, Texts>;
const names = Object.keys(clusters) as (keyof typeof clusters)[];

let folderCount = 0;

/** Opens a cluster in a new folder. Its path is part of every key, so no earlier answer serves it. */
async function opened(texts: Texts) {
  const folder = `renames-${++folderCount}`;
  const files = new Map(
    Object.entries(texts).map(([path, text]) => [`file:///${folder}/shop/${path}`, text]),
  );
  const client = await LanguageClient.ready({ files, here: true });
  const uri = client.openAt(`file:///${folder}/shop/topology.yaml`, texts['topology.yaml']);
  const plain = (answer: unknown): unknown => JSON.parse(JSON.stringify(answer).replaceAll(folder, 'folder'));
  const hovers = (lines: RegExp) => async () => {
    const answers = [];
    for (const [line, text] of client.text(uri).split('\n').entries())
      if (lines.test(text))
        answers.push(
          await client.ask('textDocument/hover', uri, { position: { line, character: text.length - 2 } }),
        );
    return plain(answers);
  };
  const unasked = async () => {
    const lenses = [];
    for (const lens of await client.ask<CodeLens[]>('textDocument/codeLens', uri))
      lenses.push(lens.command ? lens : await client.request('codeLens/resolve', lens));
    const { clusters } = await client.request<ClustersAnswer>('regionwise/clusters', {
      uri,
      withTrees: true,
    });
    return plain({ lenses, clusters, verdict: await hovers(/^server_configs/)() });
  };
  // A hover shows the findings that are known by then, and a pull waits for those of the slow rules.
  const asked = async () => [
    plain((await client.pull(uri)).items),
    await hovers(/_servers:|- host: 10\.[15]\.0/)(),
  ];
  return { client, uri, unasked, asked };
}

const newValues = [
  ...['a', 'h1-1x', 'h2', 'zz-9', 'H3-1x', `tikv-${'long-'.repeat(12)}1`],
  // These equal another store's label, exactly or for PD, or another text of the files.
  ...['h1-1', 'h1-2', 'H1-2', 'h2-1', 'r1', '10.1.0.1', 'host'],
  // These are invalid, no strings, or a machine on order.
  ...['h1-', 'h#1', '7', 'on', 'new-tikv-1.invalid'],
];
const rename = fc.record({
  store: fc.constantFrom<number>(0, 1, 5, 9),
  value: fc.constantFrom(...newValues),
});

describe('the answers after a host label is retyped', () => {
  it('equal those of a cold server', () =>
    fc.assert(
      fc.asyncProperty(
        fc.constantFrom(...names),
        fc.array(rename, { minLength: 2, maxLength: 2 }),
        async (name, renames) => {
          const texts: Texts = clusters[name];
          const warm = await opened(texts);
          await warm.unasked();
          for (const { store, value } of renames) {
            const lines = warm.client.text(warm.uri).split('\n');
            const line = lines.flatMap((text, at) => (text.includes('server.labels') ? at : []))[store] ?? 0;
            const [from, to] = [lines[line]?.indexOf('host: ') ?? 0, (lines[line]?.length ?? 0) - 2];
            const range = { start: { line, character: from }, end: { line, character: to } };
            warm.client.edit(warm.uri, range, `host: ${value}`);
            const answers = [await warm.unasked(), await warm.asked()];
            const cold = await opened({ ...texts, 'topology.yaml': warm.client.text(warm.uri) });
            assert.deepEqual(answers, [await cold.unasked(), await cold.asked()]);
            await cold.client.stop();
          }
          await warm.client.stop();
        },
      ),
      {
        ...costlyRuns(72, 2),
        examples: [
          [
            'without racks',
            [
              { store: 0, value: 'zz-9' },
              { store: 5, value: 'zz-9' },
            ],
          ],
          ['with a policy', [{ store: 0, value: 'h1-1x' }]],
        ],
      },
    ));

  // No answer names this host as its example.
  for (const [name, edits, tag] of [
    ['planned', ['h5-2 ', 'h5-2x ', 'tikv-7 '], ' @all'],
    ['bare', ['h5-2 ', 'h5-2x ', 'tikv-7 '], ' @all'],
    // The first key makes the label differ from the saved one, which is another structure.
    ['saved', ['h5-2x ', 'h5-2xy ', 'h5-2xyz '], ''],
  ] as const)
    it(`are not computed again: ${name}${tag}`, async () => {
      const texts = { ...clusters[name], 'topology.yaml': topology.replace('h5-2 ', edits[0]) };
      const { client, uri, unasked } = await opened(texts);
      const counter = await CallCounter.of([judgingParts, sizeLenses, surviving, judgingTakeDowns]);
      const counts = [];
      for (const [index, value] of edits.entries()) {
        if (index > 0) client.edit(uri, edits[index - 1] ?? '', value);
        await unasked();
        counts.push(counter.take().worker.length);
      }
      counter.stop();
      await client.stop();
      assert.deepEqual(counts, [4, 0, 0]);
    });
});
