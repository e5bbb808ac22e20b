import { strict as assert } from 'node:assert';
import { describeCluster } from '#core/model/description/describe';
import { openWorkspace } from '#core/workspace/workspace';
import { sitedFiles } from './sited';

const policy = `CREATE PLACEMENT POLICY near LEADER_CONSTRAINTS="[+zone=z2]" FOLLOWER_CONSTRAINTS="{+zone=z1: 1, +zone=z3: 1}";
CREATE TABLE orders (id BIGINT PRIMARY KEY) PLACEMENT POLICY=near;`;

describe('the leaders that requests wait for', () => {
  const rows = [
    [100, ['z1', 'z2', 'z3']],
    [900, ['z2']],
  ] as const;
  for (const [gigabytes, sites] of rows)
    it(`are in ${sites} if a policy keeps those of ${gigabytes} GB of 1 TB in z2`, () => {
      const plan = `workload: { data: 1 TB, tables: [{ name: orders, size: ${gigabytes} GB }] }`;
      const files = [
        ...sitedFiles({ sites: ['z1', 'z2', 'z3'], plan }),
        { path: 'policies.sql', text: policy },
      ];
      const { clusters, plans } = openWorkspace(files, {});
      const cluster = clusters[0] ?? assert.fail();
      const { leaders } = describeCluster(cluster, plans.get(cluster)).network;
      assert.deepEqual(
        leaders.map(({ site }) => site.name),
        sites,
      );
    });
});
