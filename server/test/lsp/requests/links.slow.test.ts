import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import type { CompletionList, Hover } from 'vscode-languageserver';
import type { MenuAnswer } from '#server/protocol/failure-menu';
import type { NewScenarioAnswer, Run, SimulateAnswer } from '#server/protocol/requests';
import { LanguageClient } from '../language-client';

const topologyOf = (levels: string, stores: readonly string[]) =>
  `server_configs: { pd: { replication.location-labels: [${levels}] } }\npd_servers: [{ host: pd }]\ntikv_servers:\n${stores.join('')}`;

describe('language server: links as failures', () => {
  let client: LanguageClient;
  before(async () => {
    client = await LanguageClient.ready();
  });
  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });
  let opened = 0;
  const openText = (text: string) => client.openAt(`file:///links-${++opened}/topology.yaml`, text);
  const open = (sample: string) => openText(readFileSync(`samples/${sample}`, 'utf8'));
  const partsOf = async (uri: string) =>
    (await client.request<MenuAnswer>('regionwise/domains', { uri })).menu?.parts ?? [];

  for (const [sample, count, first, tag = ''] of [
    ['six-stores/topology.yaml', 0, undefined],
    ['three-zones/topology.yaml', 3, 'Link z1–z2'],
    ['three-cities/topology.yaml', 3, 'Link east–north'],
    ['dr-primary/topology.yaml', 1, 'Link east–west', ' @all'],
    ['kubernetes/tidb-cluster.yaml', 3, 'Link zone-a – zone-b', ' @all'],
  ] as const)
    it(`lists ${count} links of ${sample}, and each can be cut${tag}`, async () => {
      const uri = open(sample);
      const links = (await partsOf(uri)).filter(({ group }) => group === 'Links');
      for (const { path } of links) {
        const answer = await client.request<SimulateAnswer>('regionwise/simulate', { uri, fail: path });
        assert.equal(answer.problem, undefined);
      }
      assert.deepEqual([links.length, links[0]?.label], [count, first]);
    });

  it('lists the line between two cities before the links between their zones', async () => {
    const stores = [
      ['east', 'z1'],
      ['east', 'z2'],
      ['west', 'z3'],
    ].map(
      ([region, zone]) =>
        `  - { host: ${zone}-kv, config: { server.labels: { region: ${region}, zone: ${zone} } } }\n`,
    );
    const parts = await partsOf(openText(topologyOf('region, zone', stores)));
    assert.deepEqual(
      parts.flatMap(({ group, path }) => (group === 'Links' ? path : [])),
      ['link=east:west', 'link=z1:z2', 'link=z1:z3', 'link=z2:z3'],
    );
  });

  for (const [zones, groups, count] of [
    [4, ['Zones', 'Links', 'Machines'], 6],
    [5, ['Zones', 'Machines', 'Links'], 10],
    [30, ['Zones', 'Machines', 'Links'], 120],
  ] as const)
    it(`lists ${groups.join(', ')} for ${zones} zones`, async () => {
      const stores = Array.from(
        { length: zones },
        (_, zone) => `  - { host: 10.0.${zone}.1, config: { server.labels: { zone: z${zone} } } }\n`,
      );
      const parts = await partsOf(openText(topologyOf('zone', stores)));
      assert.deepEqual([...new Set(parts.map(({ group }) => group))], groups);
      assert.equal(parts.filter(({ group }) => group === 'Links').length, count);
    });

  const captions: readonly [run: Run, name: string, text: RegExp][] = [
    [{ fail: 'link=z1:z2' }, 'the link z1–z2', /^Simulated: the link z1–z2 is cut · /],
    [{ fail: ['host=h7', 'link=z1:z2'] }, 'h7 and the link z1–z2', /: h7 fails and the link z1–z2 is cut · /],
    [{ fail: ['zone=z1', 'zone=z2'], how: 'partition' }, 'z3', /^Simulated: z3 is cut off · /],
  ];
  for (const [run, name, text] of captions)
    it(`names the run of ${name}`, async () => {
      const params = { uri: open('three-zones/topology.yaml'), ...run, withoutReport: true };
      const { caption } = await client.request<SimulateAnswer>('regionwise/simulate', params);
      assert.equal(caption?.name, name);
      assert.match(caption.text, text);
    });

  it('drafts a scenario with a link, and completes and explains links in it', async () => {
    const topology = open('three-zones/topology.yaml');
    const { drafts } = await client.request<NewScenarioAnswer>('regionwise/newScenario', { uri: topology });
    const draft = drafts.find(({ label }) => label === 'The link between z1 and z2 is cut for ten minutes');
    assert.ok(draft);
    const typed = [
      '  - { at: 1 h, fail:  }',
      '  - { at: 2 h, heal: "zone=z1,link=z1:" }',
      '  - fail: link=z1:',
      '  - { at: 3 h, fail: zone=z3 }',
    ];
    const lines = [...draft.text.split('\n').slice(0, 5), ...typed];
    const textDocument = { uri: client.openAt(draft.uri, lines.join('\n')) };
    const hoverAt = async (line: number) =>
      JSON.stringify(
        await client.request<Hover>('textDocument/hover', {
          textDocument,
          position: { line, character: 17 },
        }),
      );
    assert.match(await hoverAt(3), /z1 with z2/);
    assert.match(await hoverAt(8), /: link.{1,3}z1:z2/);
    for (const [line, character, from] of [
      [5, 21, 21],
      [6, 38, 30],
      [7, 18, 10],
    ] as const) {
      const position = { line, character };
      const list = await client.request<CompletionList>('textDocument/completion', {
        textDocument,
        position,
      });
      assert.deepEqual(
        list.items.slice(0, 4).map(({ label }) => label),
        ['link=z1:z2', 'link=z1:z3', 'link=z2:z3', 'zone=z1'],
      );
      assert.match(JSON.stringify(list), new RegExp(`"start":{"line":${line},"character":${from}}`));
    }
  });
});
