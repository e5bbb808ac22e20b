import { strict as assert } from 'node:assert';
import { openWorkspace } from '#core/workspace/workspace';

const topology = `global: { resource_control: { memory_limit: 16G } }
pd_servers:
  - host: 10.0.1.9
tidb_servers:
  - host: 10.0.1.9
    resource_control: { memory_limit: 500G }
tikv_servers:
  - { host: 10.0.1.1, data_dir: /data1/tikv }
  - { host: 10.0.1.1, port: 20161, status_port: 20181, data_dir: /data2/tikv }
  - { host: 10.0.1.2, config: { raftstore.capacity: 100GiB } }
`;

const plan = `hardware:
  default: { cpu: 8, memory: 32 GiB }
  tikv: { cpu: 16, disk: 1 TB }
hosts:
  10.0.1.1: { memory: 64 GiB, disks: [{ path: /data1, size: 2 TB }, { path: /data2, size: 3 TB }] }
  10.0.1.2: { disk: 4 TB }
`;

describe('the hardware of a plan on a cluster', () => {
  const { clusters } = openWorkspace([
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: plan },
  ]);
  const resources = (clusters[0]?.instances ?? []).map(({ role, resources }) => [
    role,
    resources.cpuCores?.value,
    (resources.memoryBytes?.value ?? 0) / 1024 ** 3,
    resources.diskBytes?.value,
  ]);

  it('comes from the machine, else the component, else the default, and never exceeds the process’s limit', () => {
    assert.deepEqual(resources, [
      ['pd', 8, 16, undefined],
      ['tidb', 8, 32, undefined],
      ['tikv', 16, 16, 2e12],
      ['tikv', 16, 16, 3e12],
      ['tikv', 16, 16, 100 * 1024 ** 3],
    ]);
  });
});

describe('the speed of a disk, stated without its size', () => {
  const one = 'tikv_servers: [{ host: a }]\n';
  const two = 'tikv_servers: [{ host: a }, { host: a, port: 20161, status_port: 20181 }]\n';
  const volume = (size: string) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: c }
spec: { pd: { replicas: 3 }, tikv: { replicas: 3, requests: { storage: ${size} } } }\n`;
  const speed = 'disks: [{ iops: 9000 }]';
  // The files, and the GB and IOPS of the first store.
  const rows = [
    [volume('1T'), `hardware: { tikv: { ${speed} } }`, '1000 9000'],
    [volume('4T'), `hardware: { tikv: { ${speed} } }`, '4000 9000'],
    [one, `hardware: { tikv: { ${speed} } }`, '? 9000'],
    [two, `hardware: { tikv: { ${speed} } }`, '? 4500'],
    [two, `hardware: { tikv: { disk: 2 TB, ${speed} } }`, '1000 4500'],
    [one, `hardware: { default: { disk: 2 TB }, tikv: { ${speed} } }`, '2000 9000'],
    [one, `hardware: { default: { ${speed} }, tikv: { disks: [{ size: 2 TB, iops: 50 }] } }`, '2000 50'],
    [
      one,
      `hardware: { tikv: { disks: [{ size: 2 TB, iops: 50 }] } }\nhosts: { a: { ${speed} } }`,
      '2000 9000',
    ],
    [one, 'hardware: { tikv: { disks: [{ path: /data, iops: 9000 }] } }', '? ?'],
  ] as const;
  for (const [text, planText, expected] of rows)
    it(`${planText}: ${expected}`, () => {
      const { clusters } = openWorkspace([
        { path: 'a.yaml', text },
        { path: 'a.plan.yaml', text: planText },
      ]);
      const { diskBytes, diskIops } =
        clusters[0]?.instances.find(({ role }) => role === 'tikv')?.resources ?? {};
      assert.equal(`${diskBytes ? diskBytes.value / 1e9 : '?'} ${diskIops?.value ?? '?'}`, expected);
    });
});
