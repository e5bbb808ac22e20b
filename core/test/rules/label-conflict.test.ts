import { strict as assert } from 'node:assert';
import { check } from '#core/check/check';
import { simulate } from '#core/commands/simulate';
import { size } from '#core/commands/size';
import { survive } from '#core/commands/survive';
import { why } from '#core/commands/why';
import type { InputFile } from '#core/workspace/files';
import { zoned } from '../cluster-of';

const options = { language: 'en' } as const;

const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db }
spec:
  version: v8.5.1
  topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }]
  pd: { replicas: 3, config: { replication: { location-labels: [zone, host] } } }
  tikv: { replicas: 3 }
  tidb: { replicas: 3 }
`;

function planned(topology: string, hosts: string, ...dumps: InputFile[]): InputFile[] {
  const plan = `workload: { data: 100 GB, qps: 100 }\nhardware: { default: { cpu: 16, disk: 1 TB } }\nhosts: { ${hosts} }\n`;
  return [{ path: 'topology.yaml', text: topology }, { path: 'topology.plan.yaml', text: plan }, ...dumps];
}

/** The stores stand in z1, z2 and z3. */
function dumpOf(addressOf: (at: number) => string): InputFile {
  const stores = [0, 1, 2].map((at) => ({
    store: {
      id: at + 1,
      address: addressOf(at),
      state_name: 'Up',
      labels: [{ key: 'zone', value: `z${at + 1}` }],
    },
    status: {},
  }));
  return { path: 'state/store.json', text: JSON.stringify({ count: 3, stores }), state: true };
}

const pods = dumpOf((at) => `db-tikv-${at}.db-tikv-peer.default.svc:20160`);

const rows: readonly [title: string, files: InputFile[], conflicts: number][] = [
  ['the same zone', planned(zoned(3, 1), '10.0.3.1: { labels: { zone: z3 } }'), 0],
  ['the same zone in capitals', planned(zoned(3, 1), '10.0.3.1: { labels: { Zone: Z3 } }'), 0],
  ['a level that the store lacks', planned(zoned(3, 1), '10.0.3.1: { labels: { rack: r1 } }'), 0],
  ['another zone', planned(zoned(3, 1), '10.0.3.1: { labels: { zone: z1 } }'), 1],
  ['another host', planned(zoned(3, 1), '10.0.3.1: { labels: { host: z1h1 } }'), 1],
  ['another zone than a Pod is assumed in', planned(manifest, 'db-tikv-0: { labels: { zone: z2 } }'), 0],
  ['the zone that a dump gives a Pod', planned(manifest, 'db-tikv-0: { labels: { zone: z1 } }', pods), 0],
  [
    'another zone than a dump gives a Pod',
    planned(manifest, 'db-tikv-0: { labels: { topology.kubernetes.io/zone: z2 } }', pods),
    1,
  ],
];

describe('the place that a plan gives a store', () => {
  for (const [title, files, conflicts] of rows) {
    it(`is ${conflicts === 0 ? 'no' : 'a'} conflict with ${title}`, () => {
      const findings = check(files, options).files.flatMap((file) => file.findings);
      assert.equal(findings.filter(({ code }) => code === 'plan/label-conflict').length, conflicts);
    });
  }

  for (const [zone, isOk] of [
    ['z3', true],
    ['z1', false],
  ] as const) {
    it(`${isOk ? 'keeps' : 'removes'} the ✓ of every command with ${zone} for a store in z3`, () => {
      const files = planned(zoned(3, 1), `10.0.3.1: { labels: { zone: ${zone} } }`);
      const fail = { ...options, fail: 'zone=z2', seed: 1 };
      const answers = [
        size(files, options),
        survive(files, options),
        simulate(files, fail),
        why(files, fail),
      ];
      assert.deepEqual(
        answers.map((answer) => answer.ok && answer.result.outcome.status === 'ok'),
        answers.map(() => isOk),
      );
    });
  }
});
