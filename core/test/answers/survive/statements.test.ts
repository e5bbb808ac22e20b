import { strict as assert } from 'node:assert';
import { type InputFile, network, survive } from '#core/index';
import { composeScreen, networkSummary, type Summary, summaryMarkdown, surviveSummary } from '#core/present';

const options = { language: 'en' } as const;

/** Each digit is the zone of one node. */
function filesOf({ tikv = '112233', pd = '123', labels = 'zone, host' }): InputFile[] {
  const nodes = (zones: string, subnet: number) =>
    [...zones].map((zone, at) => ({ host: `10.${subnet}.${zone}.${at + 1}`, zone: `z${zone}`, at }));
  const [stores, servers] = [nodes(tikv, 0), nodes(pd, 1)];
  const topology = [
    `server_configs: { pd: { replication.location-labels: [${labels}] } }`,
    `pd_servers: [${servers.map(({ host }) => `{ host: ${host} }`)}]`,
    `tidb_servers: [${servers.map(({ host }) => `{ host: ${host} }`)}]`,
    'tikv_servers:',
    ...stores.map(
      ({ host, zone, at }) =>
        `  - { host: ${host}, config: { server.labels: { zone: ${zone}, host: h${at} } } }`,
    ),
  ];
  const plan = ['hosts:', ...servers.map(({ host, zone }) => `  ${host}: { labels: { zone: ${zone} } }`)];
  return [
    { path: 'topology.yaml', text: topology.join('\n') },
    { path: 'topology.plan.yaml', text: plan.join('\n') },
  ];
}

/** Returns the part and the id of each statement of the first screen, except for the assumptions. */
function shown(summary: Summary): string {
  const screen = composeScreen(summary, 'en', 'first');
  return (['reason', 'why', 'todo', 'also'] as const)
    .flatMap((part) => screen[part].map(({ id }) => `${part} ${id}`))
    .join(', ');
}

describe('the statements of survive', () => {
  // biome-ignore format: a table
  for (const [name, layout, asked, ids, reason] of [
    ['a sound cluster', {}, {}, 'reason survives', /at least 2 of its 3 replicas/],
    ['TiKV in two zones', { tikv: '1122' }, {}, 'reason harm, todo cure, todo simulate', /only 2 zones, so one zone holds 2 of/],
    ['two PD in one zone', { pd: '112' }, {}, 'reason harm, todo fix-errors', /Without zone z1, PD has only 1 of its 3/],
    ['a zone that is down', {}, { down: ['zone=z1'], require: 'zone' }, 'reason harm, reason serves, why already-down, todo bring-back, todo simulate', /Service goes on/],
  ] as const)
    it(`explain ${name}`, () => {
      const answer = survive(filesOf(layout), asked);
      assert.ok(answer.ok);
      assert.equal(shown(surviveSummary(answer.result, options)), ids);
      assert.match(answer.result.outcome.reason ?? '', reason);
    });

  it('name an unread file below the headline of a failure', () => {
    const answer = survive([
      ...filesOf({ tikv: '1122' }),
      {
        path: 'placement.sql',
        text: 'CREATE PLACEMENT POLICY p FOLLOWERS=;\nALTER RANGE global PLACEMENT POLICY p;',
      },
    ]);
    assert.ok(answer.ok);
    assert.equal(answer.result.outcome.status, 'failed');
    assert.match(shown(surviveSummary(answer.result, options)), /also unread-file/);
  });

  it('make a page of Markdown with the reason, the table and every failure', () => {
    const answer = survive(filesOf({ tikv: '1122' }));
    assert.ok(answer.ok);
    assert.match(
      summaryMarkdown(surviveSummary(answer.result, options), 'en', 'all'),
      /^\*\*✕ Losing .*only 2 zones.*\| one zone \| ✕.*\*\*To do\*\*.*<summary>Failures by zone/s,
    );
  });
});

describe('the statements of network', () => {
  for (const [down, ids] of [
    [[], 'reason leaders, why read-hops, why write-hops, why links'],
    [['zone=z1', 'zone=z2'], 'reason not-serving, why links'],
  ] as const)
    it(`explain the waits without ${down.length} zones`, () => {
      const answer = network(filesOf({}), { down });
      assert.ok(answer.ok);
      const summary = networkSummary(answer.result, options);
      assert.equal(shown(summary), ids);
      assert.match(summaryMarkdown(summary, 'en', 'all'), /^\*\*[✓✕] .*\| z1–z2 \|/s);
    });
});
