import { strict as assert } from 'node:assert';
import { neighboursOf, relatedByContent } from '#core/workspace/neighbours';
import { analyseFile } from '#core/workspace/workspace';

const topology = 'pd_servers: [{ host: 10.0.0.1 }]\ntikv_servers: [{ host: 10.0.0.2 }]\n';
const rules = '[{ "group_id": "pd", "id": "default", "role": "voter", "count": 3 }]';
const policies = 'CREATE PLACEMENT POLICY p FOLLOWERS=2;';
const group = (kind: string, name: string, cluster: string) =>
  `apiVersion: core.pingcap.com/v1alpha1
kind: ${kind}
metadata: { name: ${name} }
spec: { cluster: { name: ${cluster} }, replicas: 3 }
`;
const v1 = (kind: string, name: string, spec: string) =>
  `apiVersion: pingcap.com/v1alpha1\nkind: ${kind}\nmetadata: { name: ${name} }\nspec: { ${spec} }\n`;

/** One folder, and what is beside it. */
const folder: Readonly<Record<string, string>> = {
  'a.yaml': topology,
  'a.plan.yaml': 'workload: { data: 1 TB }\n',
  'scale.yaml': 'tikv_servers: [{ host: 10.0.0.3 }]\n',
  'rules.json': rules,
  'policies.sql': policies,
  'other/b.yaml': topology,
  'grown/a.yaml': topology,
  'grown/a.plan.yaml': 'hosts: { 10.0.0.2: { cpu: 8 }, 10.0.0.3: { cpu: 4 } }\n',
  'grown/planned.yaml': 'tikv_servers: [{ host: 10.0.0.3 }]\n',
  'grown/unplanned.yaml': 'tikv_servers: [{ host: 10.0.0.2, port: 20161 }, { host: 10.0.0.4 }]\n',
  'k8s/pd.yaml': group('PDGroup', 'pd', 'shop'),
  'k8s/kv.yaml': group('TiKVGroup', 'kv', 'shop'),
  'k8s/bank.yaml': group('TiKVGroup', 'kv', 'bank'),
  'v1/shop.yaml': v1('TidbCluster', 'shop', 'pd: { replicas: 3 }, tikv: { replicas: 3 }'),
  'v1/shop.plan.yaml': 'workload: { data: 1 TB }\n',
  'v1/bank.yaml': v1('TidbCluster', 'bank', 'pd: { replicas: 3 }, tikv: { replicas: 3 }'),
  'v1/monitor.yaml': v1('TidbMonitor', 'm', 'clusters: [{ name: shop }], prometheus: {}'),
  'two/a.yaml': topology,
  'two/b.yaml': topology.replaceAll('10.0.0', '10.0.1'),
  'two/rules.json': rules,
  'versions/now.yaml': topology,
  'versions/next.yaml': `${topology}tidb_servers: [{ host: 10.0.0.3 }]\n`,
  'versions/rules.json': rules,
  'two/of-b.sql': `-- regionwise: base=b.yaml\n${policies}`,
};

/** A file, and the files that are read with it. */
const rows: readonly (readonly [string, readonly string[]])[] = [
  ['a.yaml', ['rules.json', 'policies.sql']],
  ['a.plan.yaml', ['a.yaml', 'rules.json', 'policies.sql']],
  ['scale.yaml', ['a.yaml', 'a.plan.yaml', 'rules.json', 'policies.sql']],
  ['rules.json', ['a.yaml', 'a.plan.yaml', 'scale.yaml', 'policies.sql']],
  ['policies.sql', ['a.yaml', 'a.plan.yaml', 'scale.yaml', 'rules.json']],
  ['other/b.yaml', []],
  ['grown/a.yaml', ['grown/planned.yaml']],
  ['grown/a.plan.yaml', ['grown/a.yaml', 'grown/planned.yaml']],
  ['k8s/pd.yaml', ['k8s/kv.yaml']],
  ['k8s/bank.yaml', []],
  ['v1/shop.yaml', ['v1/monitor.yaml']],
  ['v1/monitor.yaml', ['v1/shop.yaml', 'v1/shop.plan.yaml']],
  ['v1/bank.yaml', []],
  ['versions/now.yaml', ['versions/rules.json']],
  ['versions/next.yaml', ['versions/rules.json']],
  ['two/a.yaml', []],
  ['two/b.yaml', ['two/of-b.sql']],
];

describe('which files belong to another one', () => {
  const files = Object.entries(folder).map(([path, text]) => analyseFile(path, text));

  for (const [path, expected] of rows) {
    it(`${path}: ${expected.join(', ') || 'none'}`, () => {
      const own = files.find((file) => file.path === path);
      assert.ok(own);
      const others = files.filter((file) => file !== own);
      assert.deepEqual(
        relatedByContent(own, others).map((file) => file.path),
        expected,
      );
    });
  }

  const dumps =
    'state/store.json state/config.json state/replication.json state/schedule.json state/members.json state/health.json state/rules.json state/region.json state/scheduler-show.json state/paused-schedulers.json state/evict-leader.json state/grant-leader.json state/describe-balance-leader.json state/describe-balance-region.json state/pdb.json state/nodes.json state/nodes.yaml state/nodes.txt state/pods.json state/pods.yaml state/pods.txt state/history.csv';
  const names: readonly (readonly [string, string, string])[] = [
    ['a.yaml', '', `a.plan.yaml a.scenario.yaml ${dumps}`],
    ['a.plan.yaml', '', `a.yaml a.yml ${dumps}`],
    ['rules.json', '', 'topology.yaml topology.yml'],
    [
      'new/more.yaml',
      '../a.yaml',
      `more.plan.yaml more.scenario.yaml ../a.yaml! ../a.plan.yaml ${dumps.replaceAll('state/', '../state/')}`,
    ],
    ['new/p.sql', '../a.yaml', '../a.yaml! ../a.plan.yaml'],
    ['more.yaml', '//host/share/a.yaml', 'more.plan.yaml more.scenario.yaml'],
    ['more.yaml', 'C:/a.yaml', 'more.plan.yaml more.scenario.yaml'],
    ['more.yaml', '/etc/passwd', 'more.plan.yaml more.scenario.yaml'],
  ];

  for (const [path, base, expected] of names) {
    it(`${path}${base === '' ? '' : ` with the base ${base}`} has by name: ${expected}`, () => {
      const text = `${path.endsWith('.sql') ? '--' : '#'} regionwise: base=${base}\n`;
      const { directives } = analyseFile(path, base === '' ? '' : text).parsed;
      const found = neighboursOf(path, directives).map(({ name, named }) => (named ? `${name}!` : name));
      assert.equal(found.join(' '), expected);
    });
  }
});
