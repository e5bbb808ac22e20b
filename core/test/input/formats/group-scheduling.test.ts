import assert from 'node:assert/strict';
import { clusterOf } from '../../cluster-of';

const strict = (key: string) => `{ topologyKey: ${key}, whenUnsatisfiable: DoNotSchedule }`;
const preferred = (key: string) => `{ topologyKey: ${key}, whenUnsatisfiable: ScheduleAnyway }`;

/** The spread constraints of a group's overlay, and the keys by which its Pods must be spread. */
const rows: readonly (readonly [constraints: readonly string[], keys: readonly string[]])[] = [
  [[strict('zone'), preferred('rack')], ['zone']],
  [[preferred('zone'), strict('rack')], ['rack']],
  [['{ whenUnsatisfiable: DoNotSchedule }', preferred('zone')], []],
  [['{ whenUnsatisfiable: ScheduleAnyway }', strict('zone')], ['zone']],
];

describe('the spread constraints of a group', () => {
  for (const [constraints, keys] of rows)
    it(`are strict for [${keys.join(', ')}] in ${constraints.join(', ')}`, () => {
      const { kubernetes } = clusterOf(`apiVersion: core.pingcap.com/v1alpha1
kind: TiKVGroup
metadata: { name: a }
spec:
  cluster: { name: a }
  replicas: 3
  template: { spec: { overlay: { pod: { spec: { topologySpreadConstraints: [${constraints.join(', ')}] } } } } }
`);
      assert.deepEqual(
        kubernetes?.podSets[0]?.constraints.spread.map(({ topologyKey }) => topologyKey),
        keys,
      );
    });
});
