import { strict as assert } from 'node:assert';
import type { Language } from '#core/base/messages/message';
import { sizeLenses } from '#core/editor/lenses/size';
import { openWorkspace } from '#core/workspace/workspace';

const topology = `server_configs: { pd: { replication.location-labels: [zone] } }
pd_servers: [{ host: 10.0.2.1 }, { host: 10.0.2.2 }, { host: 10.0.2.3 }]
tidb_servers: [{ host: 10.0.3.1 }, { host: 10.0.3.2 }]
tikv_servers:
${[1, 2, 3].map((n) => `  - { host: 10.0.1.${n}, config: { server.labels: { zone: z${n} } } }\n`).join('')}tiflash_servers: [{ host: 10.0.4.1 }]
`;

function lenses(plan: string | undefined, language: Language = 'en'): Record<string, string> {
  const files = [
    { path: 'a.yaml', text: topology },
    ...(plan === undefined ? [] : [{ path: 'a.plan.yaml', text: plan }]),
  ];
  const { clusters, plans } = openWorkspace(files, { clusterVersion: 'v8.3.0' });
  const [cluster] = clusters;
  assert.ok(cluster !== undefined);
  const all = sizeLenses(cluster, plans.get(cluster), language);
  return Object.fromEntries(all.map(({ section, titles }) => [section.name, titles.join(' / ')]));
}

const workload =
  'workload: { data: 500 GB, growth: 20 %/year, qps: 10000, reads: 70 % }\nprofile: textbook\n';

describe('the sizing lenses', () => {
  it('say what each section needs, in ever fewer words', () => {
    assert.deepEqual(lenses(`${workload}hardware: { tikv: { disk: 1.5 TB }, tidb: { cpu: 16 } }\n`), {
      pd_servers: 'Needs 3, has 3',
      tidb_servers: 'Needs 3, has 2: limited by CPU / Needs 3, has 2',
      tikv_servers: 'Needs 3, has 3',
    });
    assert.equal(lenses(workload, 'zh-cn').tidb_servers, '或需 3，现有 2');
  });

  for (const [plan, section, titles] of [
    [
      `${workload}hardware: { tikv: { disk: 500 GB } }`,
      'tikv_servers',
      'Needs 9, has 3: limited by disk space / Needs 9, has 3',
    ],
    [
      `${workload}hardware: { tikv: { disk: 1.2 TB } }`,
      'tikv_servers',
      'Needs 6 by month 7, has 3: limited by disk space / Needs 6 by month 7, has 3 / Needs 6, has 3',
    ],
    ['workload: { data: 9 TB }', 'tikv_servers', 'May need 6, has 3'],
    ['hardware: { tikv: { disk: 1 TB } }\nprofile: textbook', 'tikv_servers', '463 GB usable'],
    [
      'workload: { tables: [{ name: a, rows: 1e9, row: 1 kB, tiflash: 1 }] }',
      'tiflash_servers',
      'Needs 2, has 1',
    ],
  ] as const)
    it(titles, () => assert.equal(lenses(plan)[section], titles));

  it('are silent where nothing is known', () => assert.deepEqual(lenses(undefined), {}));
});
