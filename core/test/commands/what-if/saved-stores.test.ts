import { strict as assert } from 'node:assert';
import { describeCluster } from '#core/model/description/describe';
import { storeDisks } from '#core/model/disks/account/store-disks';
import { zoned } from '../../cluster-of';
import { size } from '../../lazy-size/library';
import { opened } from './tried';

const topology = { path: 'topology.yaml', text: zoned(3, 2) };

/** Returns six stores, two in each zone, with their saved sizes in GiB. */
function saved(
  plan: string,
  rows: readonly (readonly [disk: number, used: number, regions: number, state?: string])[],
) {
  const listed = opened([topology]).cluster.instances.filter(({ role }) => role === 'tikv');
  const stores = rows.map(([disk, used, regions, state = 'Up'], at) => ({
    store: {
      id: at + 1,
      address: listed[at]?.id,
      state_name: state,
      labels: listed[at]?.labels.map(({ key, value }) => ({ key, value })),
    },
    status: {
      capacity: `${disk}GiB`,
      available: `${disk - used}GiB`,
      used_size: `${used}GiB`,
      region_count: regions,
    },
  }));
  const text = JSON.stringify({ count: stores.length, stores });
  return [
    topology,
    { path: 'topology.plan.yaml', text: plan },
    { path: 'state/store.json', text, state: true as const },
  ];
}

describe('the last used size of a dead store', () => {
  // Each store held 400 Regions of 1 GiB. PD moves those of the first store to the second.
  for (const [state, moved] of [
    ['Down', 0],
    ['Down', 100],
    ['Down', 400],
    ['Offline', 400],
  ] as const)
    it(`counts once if it is ${state} and ${moved} Regions have moved`, () => {
      const other = [2000, 400, 400] as const;
      const { cluster, plan } = opened(
        saved('', [
          [2000, 400, 400 - moved, state],
          [2000, 400 + moved, 400 + moved],
          other,
          other,
          other,
          other,
        ]),
      );
      const described = describeCluster(cluster, plan);
      const [disk] = storeDisks(described).values();
      assert.equal(described.demand.subject.measured.usedBytes?.value.mid, 2400 * 2 ** 30);
      assert.deepEqual([disk?.ownBytes, disk?.otherBytes], [(400 - moved) * 2 ** 30, 0]);
    });
});

describe('the headline and the remedy for saved stores with unequal disks', () => {
  const [small, large] = [
    [1000, 700, 700],
    [3000, 2100, 2100],
  ] as const;
  const smallHosts = [1, 2, 3].map((zone) => `10.0.${zone}.1: { disk: 1020 GiB }`);
  for (const [name, repair, hardware] of [
    ['nominal sizes', 'anywhere', `hardware: { tikv: { disk: 3060 GiB } }\nhosts: { ${smallHosts} }`],
    ['only the large size', 'replace', 'hardware: { tikv: { disk: 3000 GiB } }'],
  ])
    it(`name the same count if the plan has ${name}`, () => {
      const plan = `workload: { growth: 50 % }\nobjectives: { repair: ${repair} }\n${hardware}\n`;
      const answer = size(saved(plan, [small, large, small, large, small, large]));
      assert.ok(answer.ok);
      const { outcome, remedies } = answer.result;
      const first = remedies.find(({ kind }) => kind === 'nodes')?.purchases[0]?.what;
      assert.ok(first && outcome.headline.startsWith(`Add ${first}`), `${outcome.headline}, but ${first}`);
    });
});
