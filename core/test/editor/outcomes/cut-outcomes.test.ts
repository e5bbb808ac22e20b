import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { analyse } from '#core/check/analyse';
import { simulate } from '#core/commands/simulate';
import { outcomeLines } from '#core/editor/outcomes/outcome-lines';
import { clusterTree } from '#core/editor/tree/cluster-tree';

const zones = [1, 2, 3];
const lines = (text: (zone: number) => string) => zones.map(text).join('\n');
const topology = `server_configs:
  pd: { replication.location-labels: [zone] }
pd_servers:
${lines((zone) => `  - host: 10.0.${zone}.1`)}
tidb_servers:
${lines((zone) => `  - host: 10.0.${zone}.2`)}
tikv_servers:
${lines((zone) => `  - { host: 10.0.${zone}.3, config: { server.labels: { zone: z${zone} } } }`)}
`;
const hosts = (last: number) => lines((zone) => `  10.0.${zone}.${last}: { labels: { zone: z${zone} } }`);
const guessed = [{ path: 'topology.yaml', text: topology }];
const stated = [...guessed, { path: 'topology.plan.yaml', text: `hosts:\n${hosts(1)}\n${hosts(2)}\n` }];
const manifest = readdirSync('samples/kubernetes')
  .filter((name) => name.endsWith('.yaml'))
  .map((path) => ({ path, text: readFileSync(`samples/kubernetes/${path}`, 'utf8') }))
  .concat({ path: 'tidb-cluster.plan.yaml', text: 'sites: [zone-a, zone-b, zone-c]\n' });

type Failure = Omit<Parameters<typeof simulate>[1], 'language' | 'seed'>;

function marksOf(files: typeof guessed, failure: Failure, step?: number) {
  const [cluster] = analyse(files, { language: 'en' }).clusters;
  const answer = simulate(files, { ...failure, seed: 1, language: 'en' });
  assert.ok(answer.ok && cluster);
  return { cluster, marks: outcomeLines(answer.result, cluster.instances, 'en', step) };
}

/** Returns the marks in the order of the file, with whole per cent. */
const textsOf = (...args: Parameters<typeof marksOf>) =>
  marksOf(...args).marks.map(({ state, text }) => `${state} ${text.replace(/\.\d %/, ' %')}`);

describe('the marks on the lines behind a cut', () => {
  const link = { fail: 'link=z1:z2', pdLeader: 'z1' };
  // Each zone has a third of the leaders. PD and TiKV lose nothing, so only the three TiDB have marks.
  for (const [what, files, failure, expected] of [
    [
      'stated zones',
      stated,
      link,
      [
        'filling ▲ cannot reach 33 % of the leaders',
        'full ✕ cannot reach PD’s leader',
        'met ✓ serves all queries',
      ],
    ],
    [
      'guessed zones',
      guessed,
      link,
      [
        'filling ? cannot reach 33 % of the leaders',
        'filling ? cannot reach PD’s leader',
        'same ? serves all queries',
      ],
    ],
    [
      'a link that is mended',
      stated,
      { ...link, healsMs: 600_000 },
      ['filling ! partly cut off for 10 min', 'filling ! partly cut off for 10 min'],
    ],
  ] as const)
    it(`name what each TiDB lacks, with ${what}`, () => assert.deepEqual(textsOf(files, failure), expected));

  it('are absent before the cut', () => assert.deepEqual(textsOf(stated, link, 0), []));

  it('name the error and the place of PD’s leader in the hover', () =>
    assert.match(marksOf(stated, link).marks[1]?.detail ?? '', /9001 .*\n.*PD’s leader is in z1/));

  const partitions: readonly Failure[] = [
    { fail: 'zone=z3', how: 'partition' },
    { fail: 'zone=z1,zone=z2', how: 'partition' },
    { fail: 'link=z1:z3,link=z2:z3' },
  ];
  for (const [what, files] of Object.entries({ stated, guessed }))
    for (const failure of partitions)
      it(`call z3 cut off and not down, for ${failure.fail} with ${what} zones`, () => {
        const { cluster, marks } = marksOf(files, failure);
        const cutOff = marks.flatMap((mark) =>
          mark.text === '✕ cut off from the majority' ? mark.cutOff : [],
        );
        assert.deepEqual(cutOff.toSorted(), ['10.0.3.1:2379', '10.0.3.2:4000', '10.0.3.3:20160']);
        assert.ok(marks.every(({ state, down }) => state !== 'failed' && down.length === 0));
        const { lines } = analyse(files, { language: 'en' });
        const rows = clusterTree(cluster, undefined, {
          language: 'en',
          lines,
          down: [],
          cutOff,
          scenarios: [],
        });
        assert.match(rows.find(({ label }) => label === 'z3')?.detail ?? '', /^Simulated: cut off/);
      });

  it('name the Pods of a manifest', () => {
    // PD and TiDB have one Pod in each zone, and TiKV has two.
    assert.deepEqual(textsOf(manifest, { fail: 'link=zone-a:zone-b' }), [
      'full ✕ cannot reach PD’s leader (1/3)',
    ]);
    assert.deepEqual(textsOf(manifest, { fail: 'link=zone-a:zone-c,link=zone-b:zone-c' }).toSorted(), [
      'full ✕ pd-2 cut off',
      'full ✕ tidb-2 cut off',
      'full ✕ tikv-2, tikv-5 cut off',
    ]);
  });
});
