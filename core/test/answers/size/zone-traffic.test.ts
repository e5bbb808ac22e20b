import assert from 'node:assert/strict';
import { zoned } from '../../cluster-of';
import { size } from '../../lazy-size/library';

const pods = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop }
spec:
  topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }]
  pd: { replicas: 3 }
  tikv: { replicas: 3 }
  tidb: { replicas: 3 }
`;
const withLabel = (levels: string, label: string) =>
  zoned(3, 1, { 'replication.location-labels': levels }).replace(/\{ zone: (z\d)/g, `{ ${label}, zone: $1`);

describe('the traffic between zones', () => {
  // With three zones, 2/3 of the 30 MB/s to TiDB cross, and 2 copies of 10 MB/s. With two zones, half of the 30 MB/s
  // cross. Two of three leaders then send one copy across, and the third sends two: 15 + 4/3 × 10.
  const load =
    'workload: { data: 1 TB, qps: 1000 }\nformulas: { tidb_traffic: 30 MB/s, write_rate: 10 MB/s, overhead_factor: 0 }\n';
  for (const [title, text, plan, expected] of [
    ['3 zones', zoned(3, 1), load, '40 MB/s'],
    ['2 zones', zoned(2, 2), load, '28.3 MB/s'],
    ['3 zones of one region @all', withLabel('[region, zone, host]', 'region: r'), load, '40 MB/s'],
    [
      '3 zones that must survive a rack @all',
      withLabel('[zone, rack, host]', 'rack: r$1'),
      `${load}objectives: { survive: rack }`,
      '40 MB/s',
    ],
    ['Pods in unnamed zones @all', pods, load, '40 MB/s'],
    ['Pods in named zones @all', pods, `${load}sites: [a, b, c]`, '40 MB/s'],
    ['one zone @all', zoned(1, 3), load, undefined],
    ['an unknown load', zoned(3, 1), 'workload: { data: 1 TB }', undefined],
  ] as const)
    it(`is ${expected ?? 'left out'} for ${title}`, () => {
      const answer = size([
        { path: 'topology.yaml', text },
        { path: 'topology.plan.yaml', text: plan },
      ]);
      assert.ok(answer.ok);
      assert.equal(answer.result.figures.find(({ name }) => name === 'zones.traffic')?.text, expected);
    });
});
