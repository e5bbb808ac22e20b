import { strict as assert } from 'node:assert';
import { size } from '../../lazy-size/command';

const stores = `pd_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]
tikv_servers: [{ host: 10.0.1.1 }, { host: 10.0.1.2 }, { host: 10.0.1.3 }]
`;

const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db }
spec: { pd: { replicas: 3 }, tikv: { replicas: 3 }, tidb: { replicas: 0 } }
`;

describe('a cluster that lists no TiDB', () => {
  const rows: readonly [title: string, topology: string, plan: string, needed: number | undefined][] = [
    ['with data', stores, 'workload: { data: 100 GB }', undefined],
    ['with many requests', stores, 'workload: { data: 100 GB, qps: 90000 }', undefined],
    ['on Kubernetes', manifest, 'workload: { data: 100 GB }\nobjectives: { survive: host }', undefined],
    ['with connections', stores, 'workload: { data: 100 GB, connections: 100 }', 2],
    ['with tables', stores, 'workload: { tables: [{ rows: 1e6, row: 100 B }] }', 2],
    ['with machines for TiDB', stores, 'hardware: { tidb: { cpu: 8 } }', 2],
    ['with TiFlash', `${stores}tiflash_servers: [{ host: 10.0.2.1 }]`, 'workload: { data: 100 GB }', 2],
  ];
  for (const [title, text, plan, needed] of rows) {
    it(`${title} needs ${needed ?? 'none'}`, () => {
      const files = [
        { path: 'topology.yaml', text },
        { path: 'topology.plan.yaml', text: plan },
      ];
      const answer = size(files, { language: 'en' });
      assert.ok(answer.ok);
      assert.equal(answer.result.needs.find(({ component }) => component === 'tidb')?.count.mid, needed);
    });
  }

  it('whose import saw none gets no order for it, and no ✓', () => {
    const plan =
      'workload: { data: 100 GB, qps: 1000 }\nhardware: { default: { cpu: 16, memory: 64 GiB, disk: 1 TB } }';
    const answer = size(
      [
        { path: 'topology.yaml', text: `# regionwise: unknown=tidb\n${stores}` },
        { path: 'topology.plan.yaml', text: plan },
      ],
      { language: 'en' },
    );
    assert.ok(answer.ok);
    assert.deepEqual([answer.result.additions, answer.result.outcome.status], [[], 'unknown']);
  });
});
