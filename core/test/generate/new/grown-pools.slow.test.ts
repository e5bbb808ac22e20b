import assert from 'node:assert/strict';
import { render } from '#core/base/messages/message';
import { describeWritten } from '#core/generate/new/cluster-files';
import { lackOfNodes } from '#core/workspace/kubectl/grown-pools';
import { size } from '../../lazy-size/library';
import { designed } from '../design/wishes';

const manifest = (stores = 3, cores = 8, pdConfig = '') => ({
  path: 'db.yaml',
  text: `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db }
spec:
  version: v8.5.2
  topologySpreadConstraints: [{ topologyKey: kubernetes.io/hostname }]
  pd: { replicas: 3, requests: { storage: 200Gi }, config: {${pdConfig}} }
  tidb: { replicas: 2, config: {} }
  tikv:
    replicas: ${stores}
    nodeSelector: { pool: kv }
    requests: { cpu: ${cores}, memory: 32Gi, storage: 1000Gi }
    limits: { cpu: ${cores}, memory: 32Gi }
    config: {}
`,
});

/** Four Nodes with this many cores, of which three run a store. */
function listed(cpu?: string) {
  const items = [0, 1, 2, 3].map((at) => ({
    kind: 'Node',
    metadata: { name: `n${at}`, labels: { 'kubernetes.io/hostname': `n${at}`, pool: 'kv' } },
    status: { allocatable: { cpu } },
  }));
  const rows = [0, 1, 2].map((at) => `db-tikv-${at}  1/1  Running  0  1d  10.0.0.1  n${at}\n`);
  return [
    { path: 'nodes.json', text: JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }) },
    { path: 'pods.txt', text: `NAME  READY  STATUS  RESTARTS  AGE  IP  NODE\n${rows.join('')}` },
  ];
}

describe('more or larger Pods on today’s Nodes', () => {
  for (const [stores, cores, nodeCores, expected] of [
    [4, 8, '10', /^$/],
    [6, 8, '10', /^2 of 6 TiKV would stay Pending on today’s Nodes. Add more or larger/],
    [3, 10, '10', /^$/],
    [3, 11, '10', /^3 of 3 TiKV would stay Pending/],
    [3, 8, undefined, /^$/],
    [3, 11, undefined, /shows no sizes/],
  ] as const)
    it(`are judged for ${stores} stores of ${cores} cores on Nodes of ${nodeCores ?? 'unknown'} cores`, () => {
      const today = describeWritten([manifest(), ...listed(nodeCores)]).source.cluster;
      const later = describeWritten([manifest(stores, cores)]).source.cluster;
      assert.match(
        lackOfNodes(later, today)
          .map((one) => render(one, 'en'))
          .join(),
        expected,
      );
    });

  const plan = 'workload: { data: 3 TB, qps: 1000 }\n';
  const files = [manifest(), ...listed('10')];

  it('are named by the remedy that adds stores, and not by the one with larger disks', () => {
    const answer = size([...files, { path: 'db.plan.yaml', text: plan }]);
    assert.ok(answer.ok);
    const warned = answer.result.remedies
      .filter(({ drawback }) => /stay Pending/.test(drawback))
      .map(({ kind }) => kind);
    assert.deepEqual([warned.includes('nodes'), warned.includes('machines')], [true, false]);
  });

  it('get their pool from a design', () => {
    const { result } = designed(`${plan}objectives: { survive: none }\n`, {
      from: [manifest(3, 8, 'replication: { location-labels: [host] }')],
    });
    assert.ok(result.designs[0], result.summary);
    const { nodes = [], pools = [] } = result.designs[0] ?? {};
    const count = nodes.find(({ component }) => component === 'tikv')?.count ?? 0;
    const pool = pools.find(({ components }) => components.includes('tikv'));
    assert.deepEqual(
      [pool?.labels, pool?.count, pool?.added, pool?.requests.cores],
      [{ pool: 'kv' }, count, count - 3, 8],
    );
  });
});
