import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { analyse } from '#core/check';
import { describeCluster } from '#core/model';
import { resolveFailure } from '#core/model/description/failures/failure-domain';
import { domainsIn, failureParts, roleCounts } from '#server/lsp/requests/failure-parts';
import { parseSimulationArguments } from '#server/protocol/read-failure';

const clustersOf = (text: string) => analyse([{ path: 'topology.yaml', text }], { language: 'en' }).clusters;

const shared = `server_configs: { pd: { replication.location-labels: [zone, rack, host] } }
pd_servers: [{ host: 10.0.1.3, name: pd-1 }]
tidb_servers: [{ host: 10.0.9.9 }]
tikv_servers:
  - { host: 10.0.1.3, config: { server.labels: { zone: z1, rack: r1, host: h1 } } }
  - { host: 10.0.2.3, config: { server.labels: { zone: z2, rack: r1, host: h1 } } }
`;

const virtual = `server_configs: { pd: { replication.location-labels: [shelf, host] } }
pd_servers: [{ host: vm-3 }]
tikv_servers:
  - { host: vm-1, config: { server.labels: { shelf: s1, host: metal } } }
  - { host: vm-2, config: { server.labels: { shelf: s1, host: metal } } }
`;

const pods = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop }
spec: { version: v8.5.0, pd: { replicas: 1 }, tikv: { replicas: 1 }, tiflash: { replicas: 1 } }
`;

describe('the parts that can fail', () => {
  for (const [what, text, language, expected] of [
    [
      'a shared machine',
      shared,
      'en',
      [
        'Zones | Zone z1 | 1 TiKV · 1 PD | zone=z1',
        'Zones | Zone z2 | 1 TiKV | zone=z2',
        'Racks | Rack r1 (z1) | 1 TiKV · 1 PD | zone=z1/rack=r1',
        'Racks | Rack r1 (z2) | 1 TiKV | zone=z2/rack=r1',
        'Machines | h1 (10.0.1.3) | 1 TiKV · 1 PD · r1, z1 | zone=z1/rack=r1/host=h1',
        'Machines | h1 (10.0.2.3) | 1 TiKV · r1, z2 | zone=z2/rack=r1/host=h1',
        'Machines | 10.0.9.9 | 1 TiDB | machine=10.0.9.9',
        'Processes on shared machines | TiKV 10.0.1.3:20160 | 1 TiKV | store=10.0.1.3:20160',
        'Processes on shared machines | PD pd-1 | 1 PD | pd=pd-1',
      ],
    ],
    [
      'virtual machines on one host',
      virtual,
      'zh-cn',
      [
        'shelf | shelf s1 | 2 TiKV | shelf=s1',
        '主机 | 主机 metal (s1) | 2 TiKV | shelf=s1/host=metal',
        '机器 | vm-3 | 1 PD | machine=vm-3',
        '机器 | vm-1 | 1 TiKV | machine=vm-1',
        '机器 | vm-2 | 1 TiKV | machine=vm-2',
      ],
    ],
    [
      'Pods',
      pods,
      'en',
      [
        'Pods | shop-pd-0 | 1 PD | pd=shop-pd-0',
        'Pods | shop-tikv-0 | 1 TiKV | store=shop-tikv-0',
        'Pods | shop-tiflash-0 | 1 TiFlash | store=shop-tiflash-0',
      ],
    ],
  ] as const) {
    it(`are named for ${what}`, () => {
      const parts = failureParts(clustersOf(text), language);
      assert.deepEqual(
        parts.map(({ group, label, detail, path }) => [group, label, detail, path].join(' | ')),
        expected,
      );
    });
  }

  for (const file of [
    'three-zones/topology.yaml',
    'six-stores/topology.yaml',
    'kubernetes/tidb-cluster.yaml',
  ]) {
    it(`of ${file} have names of their own, and leave no failure out`, () => {
      const [cluster] = clustersOf(readFileSync(`samples/${file}`, 'utf8'));
      assert.ok(cluster);
      const parts = failureParts([cluster], 'en');
      assert.equal(new Set(parts.map(({ label }) => label)).size, parts.length);
      const layout = describeCluster(cluster);
      const failing = ({ path }: { path: string }) => {
        const found = resolveFailure(layout, path);
        assert.ok(found.ok, path);
        return found.result.flatMap(({ nodes }) => nodes.map(({ id }) => id)).join();
      };
      const all = domainsIn(cluster).filter(({ nodes }) => roleCounts(nodes).length > 0);
      assert.deepEqual(parts.map(failing).sort(), [...new Set(all.map(failing))].sort());
    });
  }

  it('end with S3 if TiFlash has a bucket', () => {
    const parts = failureParts(clustersOf(readFileSync('samples/disaggregated/topology.yaml', 'utf8')), 'en');
    const { group, label, detail, path } = parts.at(-1) ?? {};
    assert.deepEqual([group, label, detail, path], ['Object storage', 'S3', 'TiFlash’s bucket', 's3']);
  });

  it('are read from the arguments of a command', () => {
    for (const fail of [undefined, null, 7, [], ['zone=z1', 7]])
      assert.equal(parseSimulationArguments(fail), undefined);
    assert.deepEqual(parseSimulationArguments(['zone=z1'], null), { fail: 'zone=z1' });
    assert.deepEqual(parseSimulationArguments(['zone=z1', 'pd=a'], 'shop'), {
      fail: ['zone=z1', 'pd=a'],
      cluster: 'shop',
    });
  });
});
