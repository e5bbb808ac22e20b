import { strict as assert } from 'node:assert';
import { describeCluster } from '#core/model/description/describe';
import { pictureNetworkOf } from '#core/present/picture/network';
import { topologyOf } from '#core/present/picture/topology';
import { openWorkspace } from '#core/workspace/workspace';
import { sitedFiles, type ZoneRule } from '../../model/network/sited';

describe('the columns of a picture', () => {
  const rows: readonly (readonly [string, readonly ZoneRule[] | undefined, string[]])[] = [
    ['share the leaders evenly', undefined, ['z1 33 %', 'z2 33 %', 'z3 33 %']],
    [
      'follow a rule for the leaders',
      [
        ['leader', 1, 'z2'],
        ['follower', 2, 'z1', 'z3'],
      ],
      ['z1 0 %', 'z2 100 %', 'z3 0 %'],
    ],
  ];
  for (const [name, rules, expected] of rows)
    it(`each have their own site, and ${name}`, () => {
      const { clusters, plans } = openWorkspace(
        sitedFiles({ sites: ['z1', 'z2', 'z3'], ...(rules && { rules }) }),
      );
      const cluster = clusters[0] ?? assert.fail();
      const described = describeCluster(cluster, plans.get(cluster));
      const { columns } = pictureNetworkOf(
        topologyOf(cluster, new Map(), described).children,
        described,
        'en',
      );
      assert.deepEqual(
        [...columns.values()].map(
          ({ sites, leaderShare = Number.NaN }) => `${sites} ${Math.round(leaderShare * 100)} %`,
        ),
        expected,
      );
    });
});
