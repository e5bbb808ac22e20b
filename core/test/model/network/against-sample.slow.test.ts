/** Compares the places of the Regions with those in a sample that the model of PD's decisions has placed. */

import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { emptyStores, samplingOf } from '#core/simulator/pd/layout/sampled';
import { type Sited, sitedCluster } from './sited';

const five = ['replication.max-replicas: 5'];

const rows: readonly [string, Sited][] = [
  ['3 replicas in 4 zones', { sites: ['a', 'b', 'c', 'd'] }],
  ['5 replicas in 3 zones', { sites: ['a', 'b', 'c'], pd: five }],
  ['3 replicas in 2 zones', { sites: ['a', 'b'] }],
  ['3 replicas in regions with 2, 2 and 1 zones', { sites: ['x/a', 'x/b', 'y/c', 'y/d', 'z/e'] }],
  ['5 replicas in regions with 2, 1 and 1 zones', { sites: ['x/a', 'x/b', 'y/c', 'z/d'], pd: five }],
  [
    'leaders in one zone, and 2 voters in the other 3',
    {
      sites: ['x/a', 'x/b', 'y/c', 'z/d'],
      rules: [
        ['leader', 1, 'a'],
        ['voter', 2, 'b', 'c', 'd'],
      ],
    },
  ],
  [
    'a zone with only a follower',
    {
      sites: ['a', 'b', 'c'],
      rules: [
        ['voter', 2, 'a', 'b'],
        ['follower', 1, 'c'],
      ],
    },
  ],
];

const regionCount = 2000;

/** The share of the Regions that may be at other sites, or have their leader at another site. */
const tolerance = 0.08;

describe('the places of the Regions, beside a sample', () => {
  for (const [title, sited] of rows)
    it(`agree for ${title}`, () => {
      const described = sitedCluster(sited);
      const { regions, leaders, facts, sites } = described.network;
      const classes = [{ rules: facts.rules, count: regionCount, share: 1 }];
      const [sample] = toEnd(
        samplingOf(described.view.config, emptyStores(described, described.stores), classes),
      );
      assert.ok(sample);
      const names = described.stores.map(({ node }) => sites.of(node)[0]?.name ?? '');
      // Each difference is the model's share minus the sample's.
      const [ofSets, ofLeaders] = [new Map<string, number>(), new Map<string, number>()];
      const add = (to: Map<string, number>, key: string, share: number) =>
        to.set(key, (to.get(key) ?? 0) + share);
      for (const { leader, followers, share } of regions)
        add(ofSets, [leader.name, ...followers.map(({ site }) => site.name)].sort().join(), share);
      for (const { site, share } of leaders) add(ofLeaders, site.name, share);
      const { storeIndexes, width } = sample.rows;
      for (let row = 0; row < regionCount; row++) {
        const stores = [...storeIndexes.subarray(row * width, (row + 1) * width)];
        add(
          ofSets,
          stores
            .map((store) => names[store])
            .sort()
            .join(),
          -1 / regionCount,
        );
      }
      for (const [store, share] of sample.leaderShares.entries()) add(ofLeaders, names[store] ?? '', -share);
      for (const differences of [ofSets, ofLeaders]) {
        const misplaced = [...differences.values()].reduce((total, share) => total + Math.max(0, share), 0);
        assert.ok(misplaced < tolerance, JSON.stringify([...differences]));
      }
    });
});
