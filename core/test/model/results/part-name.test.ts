import { strict as assert } from 'node:assert';
import { partName, partNames } from '#core/model/results/names';

describe('the name of a part', () => {
  const rows: readonly (readonly [path: string, alone: string, withLevel: string])[] = [
    ['zone=z1', 'z1', 'zone z1'],
    ['zone=zone-a', 'zone-a', 'zone-a'],
    ['zone=z1/rack=r2/host=h1', 'h1 (r2, z1)', 'host h1 (r2, z1)'],
    ['rack=2/host=30', 'host 30 (rack 2)', 'host 30 (rack 2)'],
    ['machine=10.0.1.5', '10.0.1.5', 'machine 10.0.1.5'],
    ['topology.kubernetes.io/zone=eu-1a', 'eu-1a', 'zone eu-1a'],
    ['topology.kubernetes.io/zone=eu-1a/kubernetes.io/hostname=kv-0', 'kv-0 (eu-1a)', 'host kv-0 (eu-1a)'],
    ['zone=eu.1/kubernetes.io/hostname=kv-0', 'kv-0 (eu.1)', 'host kv-0 (eu.1)'],
    ['zone=eu.1/host=kv-0', 'kv-0 (eu.1)', 'host kv-0 (eu.1)'],
    ['eu-1a', 'eu-1a', 'eu-1a'],
  ];
  for (const [path, ...names] of rows)
    it(`${path}: ${names[0]}`, () => {
      assert.deepEqual([partName(path), partName(path, { withLevel: true })], names);
    });

  it('is given once for each part of a list', () => {
    assert.deepEqual(partNames('zone=z2, host=h7,zone=z2,'), ['z2', 'h7']);
  });
});
