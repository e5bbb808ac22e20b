import { strict as assert } from 'node:assert';
import { groups, tidbCluster } from '../change/moved-pods';
import type { Files } from '../change/written';
import { scriptsOf, tiupCluster, wavesOf } from './waves-of';

const three = tiupCluster(['a', 'b', 'c']);
const local = tidbCluster({ storageClassName: 'local-storage' });
const withSpec = (lines: string, text = local) => text.replace('\nspec:\n', `\nspec:\n${lines}\n`);

/** Two TidbClusters of one database, in different Kubernetes clusters. */
const part = (name: string, spec: string) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: ${name}, namespace: ${name} }
spec:
  version: v8.5.0
  acrossK8s: true
  clusterDomain: ${name}.local
  ${spec}
  pd: { replicas: 2, requests: { storage: 10Gi } }
  tikv: { replicas: 2, requests: { storage: 10Gi } }
  tidb: { replicas: 1 }
`;
const twoClusters = {
  'east.yaml': part('east', ''),
  'west.yaml': part('west', 'cluster: { name: east, namespace: east, clusterDomain: east.local }'),
};

/** The files, what stops, what the steps have in this order, and what they have nowhere. */
type Row = readonly [name: string, Files, stop: string, has: readonly string[], lacks?: readonly string[]];

const rows: readonly Row[] = [
  [
    'TiUP gets ids with ports, and none of its own flags for leaders',
    three,
    'a',
    ['-N a:2379 --yes', '-N a:4000,a:20160 --yes', '--wait-timeout', 'until_caught_up', 'scheduler remove'],
    ['--evict-leaders', '--restore-leaders', 'max-store-down-time'],
  ],
  ['services start at boot', three, 'a', ['tiup cluster disable']],
  ['a single process has no reboot', three, 'store=a:20160', ['-N a:20160 --yes'], ['disable', 'a:4000']],
  ['no pending peer proves no catching up', three, 'a', ['tikv_raftstore_log_lag']],
  ['TiCDC is not drained', `${three}cdc_servers: [{ host: a }, { host: b }]`, 'a', ['TiCDC is not drained']],
  [
    'PD knows TiFlash by another port than TiUP',
    `${three}tiflash_servers: [{ host: f }, { host: g }]`,
    'f',
    ['servers=f:9000', 'stores=f:3930'],
    ['The leaders then return'],
  ],
  [
    'connections to Pods break too',
    local,
    'machine=orders-tidb-0',
    ['Connections to the stopped servers break'],
  ],
  ['TLS reaches pd-ctl', `${three}global: { enable_tls: true }`, 'a', ['-u https://', '--cacert']],
  [
    'TiDB Operator 1 is paused first, and its annotation is not used',
    local,
    'machine=orders-tikv-0',
    [
      '"paused":true',
      'is true',
      'evict_leaders all',
      'delete pod',
      'No Node is drained',
      'may_stop',
      '"paused":null',
    ],
    ['annotate', 'kubectl drain', '--grace-period'],
  ],
  [
    'a paused TidbCluster stays paused, and each wave checks that',
    withSpec('  paused: true'),
    'machine=orders-tikv-0',
    ['is true', 'delete pod'],
    ['"paused"'],
  ],
  [
    'TiDB Operator 2 evicts by itself, and its Pods have unknown names',
    groups({}),
    'machine=kv-tikv-0',
    ['POD_KV_TIKV_0:?', '--grace-period=', 'before it has caught up'],
    ['paused', 'evict_leaders', 'scheduler remove'],
  ],
  [
    'the next wave of TiDB Operator 2 asks about the former one',
    groups({}),
    'machine=kv-tikv-0,machine=kv-tikv-1',
    ['delete pod', `within 2 caught_up \${POD_KV_TIKV_0`, 'delete pod'],
  ],
  [
    'each TidbCluster is paused and read in its own context',
    twoClusters,
    'machine=west-tikv-0',
    [
      'instance=east',
      'instance=west',
      'CONTEXT_EAST} -n east tidbcluster east',
      'CONTEXT_WEST} -n west tidbcluster west',
      'CONTEXT_WEST} -n west west-tikv-0',
    ],
  ],
];

describe('the steps of a wave', () => {
  for (const [name, files, stop, has, lacks = []] of rows)
    it(name, () => {
      const text = wavesOf(files, { stop: [stop] })
        .flatMap(({ steps }) => steps)
        .flatMap(({ title, setup = [], commands, unless = '' }) => [title, ...setup, ...commands, unless])
        .join('\n');
      let from = 0;
      for (const part of has) {
        from = text.indexOf(part, from);
        assert.ok(from >= 0, `“${part}” is missing or too early in:\n${text}`);
        from += part.length;
      }
      for (const part of lacks) assert.ok(!text.includes(part), `“${part}” is in:\n${text}`);
    });

  it('define all functions in a step that changes nothing, and name a PD that stays up in each step', () => {
    const waves = wavesOf(three);
    const [first, ...others] = scriptsOf(waves);
    assert.match(first ?? '', /\n}\ncluster_answers$/);
    assert.doesNotMatch(others.join('\n'), /^\w+\(\)|#/m);
    assert.deepEqual(
      waves.map(({ steps }) =>
        steps.flatMap(({ commands }) => commands.filter((one) => one.startsWith('PD='))),
      ),
      ['b', 'a', 'a'].map((host) => [`PD=${host}:2379`, `PD=${host}:2379`]),
    );
  });
});
