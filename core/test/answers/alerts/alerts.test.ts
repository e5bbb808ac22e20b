import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { printRuleFile, sizeLazily } from '#core/commands';
import { type AlertsOptions, type AlertsResult, alerts, type InputFile } from '#core/index';
import { threeZones } from '../../three-zones';

const hardware = 'hardware: { tikv: { cpu: 16, disk: 2 TB }, tidb: { cpu: 16 } }';
const planned = (plan = '', storesPerZone = 2) => threeZones(`${hardware}\n${plan}`, storesPerZone);
const bare = threeZones('').slice(0, 1);
const edited = (files: readonly InputFile[], from: string | RegExp, to: string) =>
  files.map((file) => ({ ...file, text: file.text.replace(from, to) }));

const savedStores: InputFile = {
  path: 'state/store.json',
  text: JSON.stringify({
    count: 3,
    stores: [1, 2, 3].map((id) => ({
      store: {
        id,
        address: `10.0.${id}.11:20160`,
        state_name: 'Up',
        labels: [{ key: 'zone', value: `z${id}` }],
      },
      status: {
        capacity: '1000GiB',
        available: '600GiB',
        used_size: '350GiB',
        region_count: 9000,
        region_size: 900_000,
      },
    })),
  }),
};

const manifest = (cpu: string): InputFile[] => [
  {
    path: 'orders.yaml',
    text: `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: orders }
spec:
  version: v8.5.0
  pd: { replicas: 3, requests: { storage: 10Gi } }
  tikv: { replicas: 3, requests: { storage: 1Ti } }
  tidb: { replicas: 2, ${cpu} }
`,
  },
];

function alertsFor(files: readonly InputFile[], options: AlertsOptions = {}): AlertsResult {
  const answer = alerts(files, options);
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  return answer.result;
}

function ruleOf({ rules }: AlertsResult, name: string) {
  return rules.find(({ alert }) => alert === `Regionwise${name}`) ?? assert.fail(`${name} has no rule`);
}

describe('alerts', () => {
  // Data may take 74 % of a disk, and ext4 and the placeholder file take 6 %. A CPU may be 80 % busy.
  const disks = (shareLeft: number) => 0.74 * shareLeft + 0.06;
  const limits: [string, readonly InputFile[], Record<string, number>][] = [
    ['a bare topology', bare, { DiskLimit: disks(5 / 6), TiDBCpuLimit: (0.8 * 2) / 3, PlanOutdated: 6 }],
    [
      'three stores',
      planned('workload: { reads: 100 % }', 1),
      { DiskLimit: 0.8, TiKVCpuLimit: (0.8 * 2) / 3 },
    ],
    [
      'isolation-level',
      edited(bare, 'host]', '$&\n    replication.isolation-level: zone'),
      { DiskLimit: disks(1 / 2) },
    ],
    ['rebuild: zone', planned('objectives: { rebuild: zone }'), { DiskLimit: disks(2 / 3) }],
    [
      'survive: zone',
      planned('objectives: { survive: zone }\nworkload: { reads: 100 % }'),
      { DiskLimit: disks(5 / 6), TiKVCpuLimit: (0.8 * 2) / 3 },
    ],
    ['survive: none', planned('objectives: { survive: none }'), { DiskLimit: 0.8, TiDBCpuLimit: 0.8 }],
    [
      'other files and an uneven load',
      planned('workload: { sizeOnDisk: 3 TB }\nobserved: { otherFiles: 200 GB, cpuSkew: { tidb: 1.25 } }'),
      { DiskLimit: (0.69 * 5) / 6 + 0.11, TiDBCpuLimit: (0.8 * 2) / 3 / 1.25 },
    ],
    // Each of three stores has all data, so 1 TB of each disk counts, of 5 TB in all.
    [
      'unequal disks',
      edited(planned('', 1), 'hosts:', '$&\n  10.0.1.11: { disk: 1 TB }'),
      { DiskLimit: disks(3 / 5) },
    ],
    [
      'saved output, which includes the placeholder files',
      [...planned('', 1), savedStores],
      { DiskLimit: 0.8 },
    ],
    ['a single TiDB', edited(bare, / {2}- host: 10.0.[23].2\n/g, ''), { TiDBCpuLimit: 0.8 }],
    [
      'TiFlash',
      edited(bare, /$/, 'tiflash_servers:\n  - host: 10.0.1.50\n'),
      { DiskLimit: disks(5 / 6), PlanOutdated: 6 },
    ],
    ['a leaving store', edited(bare, '10.0.3.12', '$&\n    offline: true'), { PlanOutdated: 5 }],
    ['a manifest', manifest('limits: { cpu: 8 }'), { DiskLimit: 0.8, TiDBCpuLimit: 0.4, PlanOutdated: 3 }],
  ];
  for (const [title, files, expected] of limits)
    it(`has the limits of ${title}`, () => {
      const result = alertsFor(files);
      for (const [name, share] of Object.entries(expected)) {
        const { limit, expr } = ruleOf(result, name);
        assert.ok(Math.abs(limit - share) < 0.003, `${name}: ${limit}, not ${share}`);
        assert.ok(expr.endsWith(` ${limit}`));
      }
    });

  for (const [name, key, component, tier = ''] of [
    ['DiskLimit', 'storeUsed', 'tikv'],
    ['TiDBCpuLimit', 'tidbCpu', 'tidb', ' @all'],
    ['TiKVCpuLimit', 'tikvCpu', 'tikv', ' @all'],
  ] as const)
    it(`sets ${name} where size begins to ask for nodes${tier}`, () => {
      const at = (share: number) =>
        planned(`workload: { qps: 3000 }\nobserved: { ${key}: ${100 * share} % }`);
      // `size` adds the placeholder file and ext4's reserve to a stated fill.
      const limit = ruleOf(alertsFor(at(0.3)), name).limit - (key === 'storeUsed' ? 0.06 : 0);
      const isShort = (share: number) => {
        const answer = sizeLazily(at(share), {});
        const need = answer.ok && answer.result.needs.find((one) => one.component === component);
        return need ? need.count.mid > need.present : undefined;
      };
      assert.deepEqual([isShort(limit - 0.005), isShort(limit + 0.005)], [false, true]);
    });

  for (const [title, files, count, reason] of [
    [
      'one disk of six is known',
      edited(threeZones(''), 'hosts:', '$&\n  10.0.1.11: { disk: 1 TB }'),
      2,
      /DiskLimitSoon.*hardware\.tikv\.disk/,
    ],
    [
      'an objective is unreadable',
      planned('objectives: { headroom: much }'),
      4,
      /no rule.*objectives\.headroom on line 2/,
    ],
    ['the profile has no CPU', planned('profile: textbook'), 1, /TiKVCpuLimit.*profile=physical/],
  ] as const)
    it(`names the alerts without a rule if ${title}`, () => {
      const { rules, omitted, warnings = [], outcome } = alertsFor(files);
      assert.deepEqual([omitted.length, rules.length, outcome.status], [count, 5 - count, 'unknown']);
      assert.match(warnings.join('\n'), reason);
    });

  for (const [title, files, name, pattern] of [
    [
      'adds 30 days to the lead time',
      planned('objectives: { leadTime: 10 weeks }'),
      'DiskLimitSoon',
      /\+ 100 \*/,
    ],
    [
      'counts the requests of Pods without a limit',
      manifest('requests: { cpu: 8 }'),
      'TiDBCpuLimit',
      /count\(.* \* 8\)/,
    ],
    [
      'counts the cores of a machine once for its two stores',
      edited(bare, /\.12\n/g, '.11\n    port: 20161\n    status_port: 20181\n'),
      'TiKVCpuLimit',
      /sum\(.* \/ 2\)/,
    ],
  ] as const)
    it(title, () => assert.match(ruleOf(alertsFor(files), name).expr, pattern));

  const inProd = edited(manifest(''), 'name: orders', 'name: orders, namespace: prod');
  const joining = edited(
    inProd,
    /orders(.*)(spec:).*/s,
    'hot.1$1$2\n  cluster: { name: orders }\n  tikv: { replicas: 3, requests: { storage: 1Ti } }\n',
  ).map((file) => ({ ...file, path: 'hot.yaml' }));
  const groups = ['cluster.yaml', 'stores.yaml'].map((path) => ({
    path,
    text: readFileSync(`samples/operator-v2/${path}`, 'utf8'),
  }));
  // The columns are the files, the user's selector, the matchers of each metric, and the cluster that `import` reads.
  for (const [title, files, selector, matchers, imported] of [
    ['a topology', bare, [], undefined, undefined],
    ['a topology with a selector', bare, ['cluster=a'], 'cluster="a"', 'a'],
    ['a manifest', inProd, [], 'tidb_cluster="prod-orders"', 'prod-orders'],
    ['a manifest without a namespace', manifest(''), [], 'cluster="orders"', 'orders'],
    ['TiDB Operator 2', groups, [], 'tidb_cluster="payments-ledger"', 'payments-ledger'],
    [
      'joined manifests',
      [...inProd, ...joining],
      [],
      'tidb_cluster=~"prod-orders|prod-hot\\\\.1"',
      'prod-orders',
    ],
    ['other labels', inProd, ['namespace=prod'], 'namespace="prod"', 'prod-orders'],
    [
      'two sites',
      inProd,
      ['k8s_cluster=eu,tidb_cluster=a-b'],
      'k8s_cluster="eu",tidb_cluster="a-b"',
      'eu/a-b',
    ],
  ] as const)
    it(`selects the cluster of ${title}`, () => {
      const result = alertsFor(files, { selector });
      assert.equal(result.selector, matchers);
      for (const { expr, description } of result.rules) {
        const metrics = expr.match(/\b(?:tikv_|tidb_server|process_)\w+(?:\{[^}]*)?/g) ?? [];
        assert.ok(matchers === undefined || metrics.every((one) => one.includes(`{${matchers}`)), expr);
        assert.equal(/--prometheus URL (?:--cluster (\S+) )?--output/.exec(description)?.[1], imported);
      }
      assert.ok(ruleOf(result, 'PlanOutdated').description.includes(matchers ?? ''));
    });

  it('prints the same rules as a PrometheusRule', () => {
    const result = alertsFor(inProd);
    assert.deepEqual(parse(printRuleFile(result, 'en', 'prometheusrule')), {
      apiVersion: 'monitoring.coreos.com/v1',
      kind: 'PrometheusRule',
      metadata: { name: 'regionwise-orders', namespace: 'prod', labels: { monitor: 'tidb-cluster' } },
      spec: parse(printRuleFile(result, 'en')),
    });
  });

  it('names the chosen cluster and the selector in its commands', () => {
    const files = [...bare, ...manifest('')].map((file) => ({ ...file, path: `our dbs/${file.path}` }));
    const { description } = ruleOf(
      alertsFor(files, { cluster: 'orders', selector: ['a=b'] }),
      'PlanOutdated',
    );
    assert.match(description, /`regionwise alerts 'our dbs' --cluster orders --selector a=b`/);
  });
});
