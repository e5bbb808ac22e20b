import { strict as assert } from 'node:assert';
import { sizeCluster } from '#core/answers/size/size';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import { alternativesOf } from '#core/generate/design/alternatives';
import { designNewCluster } from '#core/generate/design/new-cluster';
import { storesFor } from '#core/generate/design/sharing';
import { readWish } from '#core/generate/design/wish';
import type { Platform } from '#core/generate/new/wishes';
import type { Need } from '#core/model/results/size-result';

const catalogue = `catalogue:
  - { name: sql, cpu: 24, memory: 64 GiB, disk: 200 GB, price: 500 USD/month, for: [pd, tidb] }
  - { name: big, cpu: 32, memory: 128 GiB, disk: 8 TB, price: 2000 USD/month, for: [tikv] }
  - { name: col, cpu: 32, memory: 128 GiB, disk: 1 TB, price: 1500 USD/month, for: [tiflash] }
`;

const table = (rows: string) =>
  `workload: { qps: 5k, tables: [{ rows: ${rows}, row: 300 B, tiflash: 2 }] }\n`;
const data = 'workload: { data: 2 TB, qps: 5k }\n';
const s3 = 'prices: { s3: 0.023 USD/GB/month }\n';

/** The cheapest design, which `size`, `survive`, `check` and `simulate` have accepted. */
function cheapest(text: string, survive = 'zone', platform: Platform = 'tiup') {
  const options = { language: 'en', platform, flags: { survive } } as const;
  const wish = readWish({ path: 'shop.plan.yaml', text: text + catalogue }, options);
  assert.ok(wish.ok);
  const { found, rejected } = toEnd(designNewCluster(wish.result, [3]));
  assert.ok(found, rejected[0] && render(rejected[0].reason, 'en'));
  const nodes = found.design.nodes.map(
    ({ component, count, machines }) =>
      `${count} ${component}${machines === undefined ? '' : ` on ${machines}`}`,
  );
  const alternatives = () =>
    toEnd(alternativesOf(wish.result, found.candidate)).map(
      ({ what, reason }) => `${render(what, 'en')}: ${render(reason, 'en')}`,
    );
  return { ...found, nodes: nodes.join(', '), topology: found.files[0]?.text ?? '', alternatives };
}

describe('the shapes of a design', () => {
  const usual = '3 tikv, 2 tidb, 3 pd';
  const onS3 = `${usual}, 2 tiflash-write, 2 tiflash-compute`;
  const schedule = 'schedule: { computeNodes: [{ hours: 6-12, replicas: 4 }] }\n';
  const rows: readonly (readonly [about: string, plan: string, survive: string, Platform, nodes: string])[] =
    [
      ['TiFlash without a price for S3', table('1e9'), 'zone', 'kubernetes', `${usual}, 2 tiflash`],
      ['little data in TiFlash', table('1e9') + s3, 'host', 'tiup', `${usual}, 2 tiflash`],
      ['much data in TiFlash', table('20e9') + s3, 'zone', 'tiup', onS3],
      ['much data in TiFlash', table('20e9') + s3, 'zone', 'kubernetes', onS3],
      [
        'a schedule',
        table('20e9') + s3 + schedule,
        'host',
        'tiup',
        `${usual}, 2 tiflash-write, 4 tiflash-compute`,
      ],
      [
        'queries that keep 60 cores busy',
        table('20e9').replace('tables', 'analytics: [{ cpuTime: 60 s, perHour: 3600 }], tables') + s3,
        'host',
        'tiup',
        `${usual}, 2 tiflash-write, 4 tiflash-compute`,
      ],
      ['PD that may share', `${data}sharing: [pd]\n`, 'zone', 'tiup', '3 tikv, 3 tidb, 3 pd on 0'],
      ['stores that may share', `${data}sharing: [tikv]\n`, 'host', 'tiup', '6 tikv on 3, 2 tidb, 3 pd'],
      ['Pods that may share', `${data}sharing: [pd, tikv]\n`, 'zone', 'kubernetes', usual],
      ['racks', `${data}sharing: [pd, tikv]\n`, 'rack', 'tiup', '6 tikv on 3, 3 tidb, 3 pd on 0'],
    ];
  for (const [about, plan, survive, platform, nodes] of rows) {
    it(`${about}, ${survive}, ${platform}: ${nodes}, at the cost that \`size\` gives`, () => {
      const found = cheapest(plan, survive, platform);
      assert.equal(found.nodes, nodes);
      const sized = sizeCluster(found.described, { language: 'en' });
      for (const { component, count, byZone, costPerMonth } of found.design.nodes) {
        const need: Need | undefined = sized.needs.find((one) => one.component === component);
        assert.equal(need?.present, count, component);
        assert.equal(need?.costPerMonth?.toFixed(2), costPerMonth.toFixed(2), component);
        assert.equal(
          Object.values(byZone).reduce((a, b) => a + b),
          count,
          component,
        );
      }
    });
  }

  it('keeps TiFlash on its own disks before v7.4', () => {
    assert.match(cheapest(`version: v7.1.5\n${table('10e9')}${s3}`, 'host').nodes, /\d tiflash$/);
  });

  it('writes a policy for the bucket and root of the topology, and no keys', () => {
    const { files, topology, design } = cheapest(table('20e9') + s3);
    const path = /bucket: (.*)\n.*root: (.*)/.exec(topology)?.slice(1);
    const policy = JSON.parse(files.find((one) => one.path.endsWith('.json'))?.text ?? '');
    assert.deepEqual(
      policy.Statement.map(({ Resource }: { Resource: string }) => Resource),
      [`arn:aws:s3:::${path?.[0]}`, `arn:aws:s3:::${path?.join('')}/*`],
    );
    assert.doesNotMatch(topology, /access_key/);
    assert.ok((design.s3CostPerMonth ?? 0) > 0);
    assert.equal(Math.round(design.costPerMonth - (design.s3CostPerMonth ?? 0)), 6000 + 2500 + 6000);
  });

  it('keeps two copies off a machine with several stores, also with only three machines', () => {
    assert.match(cheapest(`${data}sharing: [tikv]\n`, 'host').topology, /isolation-level: host/);
  });

  for (const survive of ['zone', 'rack']) {
    it(`has as many machines with several stores in each ${survive} when the application has a zone`, () => {
      const plan = (zone: string) => `workload: { data: 20 TB, qps: 5k${zone} }\nsharing: [tikv]\n`;
      assert.equal(cheapest(plan(', zone: app'), survive).nodes, cheapest(plan(''), survive).nodes);
    });
  }

  it('says what shared machines and a lower isolation level would change', () => {
    const [loose, pd, stores] = cheapest('workload: { data: 30 TB, qps: 5k }\n').alternatives();
    assert.match(loose ?? '', /^Without `isolation-level: zone`: It takes \d+ machines for TiKV/);
    assert.match(pd ?? '', /^PD beside TiDB: It would save up to 1,000 USD a month/);
    assert.match(stores ?? '', /^2 stores on each big/);
  });

  it('splits a machine only as far as each store keeps 16 cores and 64 GB', () => {
    const machines = [
      // cores, GB of memory, TB of disk, stores
      [64, 256, 4, 1],
      [32, 128, 8, 2],
      [64, 256, 8, 2],
      [64, 256, 15, 4],
      [16, 256, 8, 1],
      [64, 128, 16, 2],
      [8, 32, 8, 1],
    ] as const;
    for (const [cpuCores, memory, disk, stores] of machines)
      assert.equal(storesFor({ cpuCores, memoryBytes: memory * 1e9, diskBytes: disk * 1e12 }), stores);
  });
});
