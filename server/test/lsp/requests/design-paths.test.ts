import { strict as assert } from 'node:assert';
import { withFreePaths } from '#server/protocol/design';

const files = [
  { name: 'topology.yaml', text: '# deploy ./topology.yaml, see topology.plan.yaml' },
  { name: 'topology.plan.yaml', text: '' },
];

describe('the paths of a chosen design', () => {
  const rows: readonly (readonly [taken: string, empty: string | undefined, paths: string])[] = [
    ['shop.plan.yaml', undefined, 'topology.yaml topology.plan.yaml'],
    ['topology.plan.yaml', undefined, 'cluster/topology.yaml cluster/topology.plan.yaml'],
    ['topology.yaml cluster', undefined, 'cluster-2/topology.yaml cluster-2/topology.plan.yaml'],
    [
      'topology.yaml cluster/topology.yaml',
      undefined,
      'cluster-2/topology.yaml cluster-2/topology.plan.yaml',
    ],
    ['db.yml topology.yaml', 'db.yml', 'db.yml db.plan.yaml'],
    ['db.yml db.plan.yaml', 'db.yml', 'cluster/topology.yaml cluster/topology.plan.yaml'],
  ];
  for (const [taken, empty, paths] of rows) {
    it(`are ${paths} beside ${taken}`, async () => {
      const placed = await withFreePaths(files, async (path) => taken.split(' ').includes(path), empty);
      const [topology, plan] = placed.map(({ name }) => name.replace(/.*\//, ''));
      assert.equal(placed.map(({ name }) => name).join(' '), paths);
      assert.equal(placed[0]?.text, `# deploy ./${topology}, see ${plan}`);
    });
  }
});
