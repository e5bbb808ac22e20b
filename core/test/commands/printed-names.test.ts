import { strict as assert } from 'node:assert';
import { importFiles } from '#core/generate/import/import';
import { change, type InputFile, why } from '#core/index';

function resultOf<T>(answer: { ok: true; result: T } | { ok: false; problem: string }): T {
  return answer.ok ? answer.result : assert.fail(answer.problem);
}

/** Three zones. In each, machine 1 has PD and TiDB, and the others a store. */
function topology(head = '', stores = 2): InputFile[] {
  const zones = [1, 2, 3];
  const labels = (key: string, zone: number, host: number) =>
    `  - { host: 10.0.${zone}.${host}, config: { ${key}: { zone: z${zone}, host: h${zone}${host} } } }`;
  const text = [
    head,
    'server_configs: { pd: { replication.location-labels: [zone, host], replication.isolation-level: zone } }',
    'pd_servers:',
    ...zones.map((zone) => `  - { host: 10.0.${zone}.1 }`),
    'tidb_servers:',
    ...zones.map((zone) => labels('labels', zone, 1)),
    'tikv_servers:',
    ...zones.flatMap((zone) =>
      Array.from({ length: stores }, (_, at) => labels('server.labels', zone, at + 1)),
    ),
  ].join('\n');
  return [{ path: 'topology.yaml', text }];
}

describe('the name of a cluster in printed commands', () => {
  const comment = '# regionwise: name=shop';
  for (const [head, clusterName, word] of [
    ['', undefined, `\${CLUSTER}`],
    [comment, undefined, 'shop'],
    ['', 'billing', 'billing'],
    [comment, 'billing', 'billing'],
    ['', 'a b;', "'a b;'"],
  ] as const)
    it(`is ${word} with ${head || 'no comment'} and the option ${clusterName}`, () => {
      const [step] = resultOf(why(topology(head), { fail: 'zone=z1', clusterName })).next;
      assert.deepEqual(
        step?.commands.map((command) => command.split(' -N ')[0]),
        [`tiup cluster start ${word}`],
      );
      assert.equal(step?.setup !== undefined, word.includes('$'));
    });

  it('may be given on either side of a change', () => {
    const edited = (head: string) => topology(`${head}\nmonitoring_servers: [{ host: 10.0.1.9 }]`);
    for (const [from, to] of [
      [comment, ''],
      ['', comment],
    ] as const)
      assert.match(
        resultOf(change(topology(from), edited(to))).steps[0]?.commands.join() ?? '',
        /scale-out shop /,
      );
  });

  it('is kept by an import', () => {
    const instances = [
      { id: '10.0.0.1:20160', role: 'tikv', host: '10.0.0.1', ports: '20160/20180', status: 'Up' },
    ];
    const text = JSON.stringify({
      cluster_meta: { cluster_name: 'shop', cluster_version: 'v8.5.0' },
      instances,
    });
    const imported = importFiles([{ path: 'display.json', text }], { language: 'en' });
    assert.match(JSON.stringify(imported), /\\n# regionwise: name=shop\\n/);
  });
});

describe('the next steps after the loss of zones', () => {
  const nodes = (zone: number) => `10.0.${zone}.1:20160,10.0.${zone}.2:20160`;
  for (const [fail, stores, title, flags] of [
    ['zone=z3', 2, 'Bring back zone z3.', ` -N 10.0.3.1:2379,${nodes(3)},10.0.3.1:4000`],
    ['zone=z3', 20, 'Bring back zone z3.', ''],
    [
      'zone=z2,zone=z3',
      2,
      'Bring back zone z2 and zone z3 to restore PD’s majority.',
      ` -N 10.0.2.1:2379,10.0.3.1:2379,${nodes(2)},${nodes(3)},10.0.2.1:4000,10.0.3.1:4000`,
    ],
  ] as const)
    it(`bring back ${fail} with ${stores} stores each in one command`, () => {
      const { next } = resultOf(why(topology('', stores), { fail, clusterName: 'shop' }));
      assert.deepEqual(
        next
          .filter((step) => step.title.startsWith('Bring back'))
          .map((step) => [step.title, step.setup, step.commands]),
        [[title, undefined, [`tiup cluster start shop${flags}`]]],
      );
    });

  it('mention the replacement of the zone only in the long answer', () => {
    const { next } = resultOf(why(topology(), { fail: 'zone=z3' }));
    const short = next.filter(({ isFallback }) => !isFallback).flatMap(({ commands }) => commands);
    assert.doesNotMatch(short.join('\n'), /scale-in|prune/);
    assert.match(next.at(-1)?.title ?? '', /prune the 2 stores of zone z3\./);
  });

  it('still name a store that failed outside the zone', () => {
    const { next } = resultOf(why(topology(), { fail: 'zone=z3,store=10.0.1.2:20160' }));
    assert.match(next.map(({ title }) => title).join('\n'), /^Bring back .*10\.0\.1\.2:20160/m);
  });
});
