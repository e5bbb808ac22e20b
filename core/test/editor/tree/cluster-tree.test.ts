import { strict as assert } from 'node:assert';
import type { Language } from '#core/base/messages/message';
import { analyse } from '#core/check/analyse';
import { clusterTree, type PartRow, type TreeOptions } from '#core/editor/tree/cluster-tree';
import { statusMarks } from '#core/model/results/outcome';

interface Given extends Partial<Pick<TreeOptions, 'down' | 'scenarios'>> {
  readonly text: string;
  readonly stores?: readonly object[];
  readonly language?: Language;
}

/** Each row as `mark label | detail | what Fail fails | line of Go to`. */
function rows({ text, stores, language = 'en', down = [], scenarios = [] }: Given): string[] {
  const dump = { path: 'state/store.json', text: JSON.stringify({ count: 3, stores }), state: true as const };
  const files = [{ path: 'a.yaml', text }, ...(stores === undefined ? [] : [dump])];
  const { clusters, plans, lines } = analyse(files, { language, withoutRules: true });
  const print = ({ status, label, detail, fail = '-', at, children }: PartRow): string[] => [
    [status === undefined ? label : `${statusMarks[status]} ${label}`, detail, fail, at?.line ?? '-'].join(
      ' | ',
    ),
    ...children.flatMap(print).map((line) => `  ${line}`),
  ];
  return clusters
    .flatMap((cluster) => clusterTree(cluster, plans.get(cluster), { language, lines, down, scenarios }))
    .flatMap(print);
}

const zones = `server_configs: { pd: { replication.location-labels: [zone, host] } }
pd_servers: [{ host: a }, { host: p }]
tikv_servers:
  - { host: a, config: { server.labels: { zone: z1, host: h1 } } }
  - { host: b, config: { server.labels: { zone: z1, host: h2 } } }
  - { host: c, config: { server.labels: { zone: z2, host: h3 } } }
`;

const plain = `pd_servers: [{ host: a }]
tikv_servers:
  - { host: a }
  - { host: b }
  - { host: c }
`;

const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop }
spec:
  pd: { replicas: 1 }
  tikv: { replicas: 2 }
`;

const store = (id: number, host: string, state: string, available: string) => ({
  store: { id, address: `${host}:20160`, state_name: state },
  status: { capacity: '100GiB', available },
});

const table: Record<string, readonly [Given, string[]]> = {
  'zones hold machines, and what has no zone comes last': [
    { text: zones, scenarios: [{ path: 'x/outage.scenario.yaml', detail: 'A zone fails.' }] },
    [
      'z1 | 1 PD · 2 TiKV | zone=z1 | 3',
      '  h1 | a · PD · TiKV | zone=z1/host=h1 | 3',
      '  h2 | b · TiKV | zone=z1/host=h2 | 4',
      'z2 | 1 TiKV | zone=z2 | 5',
      '  h3 | c · TiKV | zone=z2/host=h3 | 5',
      'Location unknown | 1 PD | - | 1',
      '  p | PD | machine=p | 1',
      'Scenarios | 1 | - | -',
      '  outage | A zone fails. | - | 0',
    ],
  ],
  'what a simulation took down is marked, and cannot fail again': [
    { text: zones, down: ['b:20160', 'c:20160'], language: 'zh-cn' },
    [
      '▲ z1 | 模拟：h2 宕机 · 1 PD · 2 TiKV | zone=z1 | 3',
      '  h1 | a · PD · TiKV | zone=z1/host=h1 | 3',
      '  ✕ h2 | 模拟：宕机 · b · TiKV | - | 4',
      '✕ z2 | 模拟：宕机 · 1 TiKV | - | 5',
      '  ✕ h3 | 模拟：宕机 · c · TiKV | - | 5',
      '位置未知 | 1 PD | - | 1',
      '  p | PD | machine=p | 1',
    ],
  ],
  'a dump gives states and disks': [
    {
      text: plain,
      stores: [
        store(1, 'a', 'Down', '50GiB'),
        store(2, 'b', 'Offline', '90GiB'),
        store(3, 'c', 'Up', '47GiB'),
      ],
    },
    [
      '▲ a | a:20160 is down · PD · TiKV · disk 50 % | machine=a | 2',
      'b | TiKV · leaving · disk 10 % | machine=b | 3',
      'c | TiKV · disk 53 % | machine=c | 4',
    ],
  ],
  'Pods fail one by one': [
    { text: manifest, down: ['shop-pd-0', 'shop-tikv-1'] },
    [
      '▲ Pods | Simulated: 2 of 3 nodes are down · 1 PD · 2 TiKV | - | 5',
      '  ✕ shop-pd-0 | Simulated: down · PD | - | 4',
      '  shop-tikv-0 | TiKV | store=shop-tikv-0 | 5',
      '  ✕ shop-tikv-1 | Simulated: down · TiKV | - | 5',
    ],
  ],
};

describe('the tree of a cluster', () => {
  for (const [what, [given, expected]] of Object.entries(table))
    it(what, () => assert.deepEqual(rows(given), expected));
});

describe('the scenarios in the tree', () => {
  const verdict = 'PD is down for 1 h';
  const met = { path: 'a.scenario.yaml', detail: '', passes: true, hasExpectations: true, verdict };
  const bare = { ...met, hasExpectations: false };
  const missed = { ...met, passes: false };
  const [metRow, bareRow] = [`✓ a | Expectations met · ${verdict}`, `a | No expectations · ${verdict}`];
  const cases = [
    [[met], ['✓ Scenarios | 1 as expected', metRow]],
    [[bare], ['Scenarios | 1 without expectations', bareRow]],
    [
      [met, bare],
      ['Scenarios | 1 as expected · 1 without expectations', metRow, bareRow],
    ],
    [
      [bare, missed],
      ['✕ Scenarios | 1 of 2 fails', bareRow, `✕ a | ${verdict}`],
    ],
  ] as const;
  for (const [scenarios, expected] of cases)
    it(expected[0], () => {
      const own = rows({ text: zones, scenarios }).slice(-expected.length);
      assert.deepEqual(
        own.map((row) => row.trim().replace(/ \| - .*/, '')),
        expected,
      );
    });
});
