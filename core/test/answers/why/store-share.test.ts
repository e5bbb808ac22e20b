import { strict as assert } from 'node:assert';
import { why } from '#core/index';

/** Asks about the first of these stores, each given by its labels. */
function asked(labels: readonly string[], plan = '', region?: string) {
  const text = `server_configs: { pd: { replication.location-labels: [zone, host] } }
pd_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]
tidb_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }]
tikv_servers:
${labels.map((one, at) => `  - { host: 10.0.1.${at + 1}, config: { server.labels: { ${one}host: h${at} } } }\n`).join('')}`;
  const files = [
    { path: 'topology.yaml', text },
    ...(plan ? [{ path: 'topology.plan.yaml', text: plan }] : []),
  ];
  const answer = why(files, { language: 'en', ...(region ? { region } : { store: '10.0.1.1:20160' }) });
  assert.ok(answer.ok);
  return answer.result;
}

const zones = (...numbers: number[]) => numbers.map((number) => `zone: z${number}, `);

describe('the share of a store', () => {
  const smallDisk =
    'workload: { data: 1 TB }\nhardware: { tikv: { disk: 2 TB } }\nhosts: { 10.0.1.1: { disk: 500 GB } }\n';
  // Each of three zones holds a third of the copies. A small disk gets less than half of that, and at least its part by size.
  for (const [what, labels, plan, [least, most], cause] of [
    ['one of six equal stores', zones(1, 1, 2, 2, 3, 3), '', [0.16, 0.17], /^$/],
    ['alone in its zone', zones(1, 2, 2, 3, 3), '', [0.33, 0.34], /zone z1, which has 1 of the 5 stores/],
    [
      'one of three in its zone',
      zones(1, 1, 1, 2, 3),
      '',
      [0.1, 0.12],
      /zone z1, which has 3 of the 5 stores/,
    ],
    ['without its zone', ['', ...zones(1, 1, 2, 3)], '', [0, 0], /no zone label/],
    ['with a small disk', zones(1, 1, 2, 2, 3, 3), smallDisk, [0.06, 0.16], /store has a disk of 500 GB/],
  ] as const)
    it(`is ${least} to ${most} for a store that is ${what}`, () => {
      const { copies = -1, cause: says = '' } = asked(labels, plan).store?.share ?? {};
      assert.ok(copies >= least && copies <= most, `${copies}`);
      assert.match(says, cause);
    });

  it('gives no ✓ for a store or a Region of a cluster that was not seen', () => {
    const region = '10.0.1.1:20160,10.0.1.2:20160,10.0.1.3:20160';
    for (const { outcome } of [asked(zones(1, 2, 3)), asked(zones(1, 2, 3), '', region)])
      assert.match(`${outcome.status} ${outcome.headline}`, /^unknown .* not seen/);
  });
});
