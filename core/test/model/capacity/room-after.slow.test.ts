import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { survivalModels } from '#core/answers/judge/model';
import { roomAfter } from '#core/model/capacity/room-after';
import { type Description, describeCluster } from '#core/model/description/describe';
import { Refill } from '#core/simulator/pd/refill';
import { openWorkspace } from '#core/workspace/workspace';

function clusterOf(
  zones: readonly number[],
  full: number,
  isolated = false,
  replicas = 3,
  hosts = '{}',
): Description {
  const stores = zones.flatMap((count, zone) =>
    Array.from(
      { length: count },
      (_, at) =>
        `  - { host: 10.0.${zone}.${at}, config: { server.labels: { zone: z${zone}, host: h${zone}-${at} } } }\n`,
    ),
  );
  const text = `server_configs:
  pd:
    replication.location-labels: [zone, host]
    replication.max-replicas: ${replicas}
    replication.isolation-level: ${isolated ? 'zone' : '""'}
tikv_servers:
${stores.join('')}`;
  const plan = `hardware: { tikv: { disk: 1 TB } }\nobserved: { regions: 9000, storeUsed: ${full * 10} GB }\nhosts: ${hosts}\n`;
  const { clusters, plans } = openWorkspace(
    [
      { path: 'a.yaml', text },
      { path: 'a.plan.yaml', text: plan },
    ],
    {},
  );
  const [cluster] = clusters;
  assert.ok(cluster !== undefined);
  return describeCluster(cluster, plans.get(cluster));
}

function roomWithout(described: Description, lost: readonly number[]) {
  return roomAfter(
    survivalModels(described).main,
    new Set(lost.flatMap((place) => described.stores[place]?.node ?? [])),
    'tikv',
  )?.state;
}

describe('the room for a repair', () => {
  const cases = [
    // stores in each zone, % full, isolated, lost stores, room
    [[1, 1, 1], 78, false, [0], 'ample'],
    [[2, 2, 2], 35, false, [0], 'ample'],
    [[2, 2, 2], 35.5, false, [0], 'ample'],
    [[2, 2, 2], 36.8, false, [0], 'tight'],
    [[2, 2, 2], 45, false, [0], 'fills'],
    [[2, 2, 2], 37.3, true, [0], 'fills'],
    [[2, 2, 2], 45, true, [0], 'short'],
    [[2, 2, 2], 70, false, [0], 'short'],
    [[2, 2, 2], 45, false, [0, 1], 'ample'],
    [[2, 2, 2], 55, false, [0, 1], 'short'],
    [[2, 2, 2], 70, true, [0, 1], 'ample'],
  ] as const;
  for (const [zones, full, isolated, lost, room] of cases)
    it(`is ${room} without ${lost.length} of ${zones.join('+')} stores at ${full} %${isolated ? ', isolated by zone' : ''}`, () => {
      assert.equal(roomWithout(clusterOf(zones, full, isolated), lost), room);
    });

  // Each of five zones has disks of 1 and 2 TB, so PD balances freely and no sample is placed. Without one zone,
  // 12 TB are left, of which PD fills 80 %. That is 9.6 TB, or 960 GB for each of today's ten stores.
  for (const [usedGb, fits] of [
    [860, true],
    [900, true],
    [980, false],
  ] as const)
    it(`agrees with PD’s checkers near the limit of unequal disks, at ${usedGb} GB a store`, () => {
      const largeDisks = [0, 1, 2, 3, 4].map((zone) => `10.0.${zone}.0: { disk: 2 TB }`);
      const described = clusterOf([2, 2, 2, 2, 2], usedGb / 10, false, 3, `{ ${largeDisks.join(', ')} }`);
      const { lacking, world } = new Refill(described).after([0, 1], new Set([0]));
      const room = roomWithout(described, [0, 1]);
      assert.deepEqual([room !== 'short', lacking.length === 0], [fits, fits]);
      assert.ok(room !== 'ample' || described.stores.every((_, place) => place < 2 || !world.isFull(place)));
    });

  it('is found by PD’s checkers wherever the formulas call it ample', () => {
    let ample = 0;
    fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 1, maxLength: 4 }),
        fc.integer({ min: 20, max: 78 }),
        fc.boolean(),
        fc.constantFrom(2, 3),
        fc.constantFrom<readonly number[]>([0], [0, 1], [0, 3]),
        (sizes, full, isolated, replicas, lost) => {
          const described = clusterOf(sizes, full, isolated, replicas);
          if (described.stores.length <= Math.max(...lost) || roomWithout(described, lost) !== 'ample')
            return;
          ample++;
          const { lacking, world } = new Refill(described).after(lost, new Set([0]));
          const before = new Refill(described).after([], new Set([0])).world;
          const isFilled = described.stores.some(
            (_, place) => !lost.includes(place) && world.isFull(place) && !before.isFull(place),
          );
          assert.ok(!isFilled, `a disk fills, and ${lacking.length} Regions lack a replica`);
        },
      ),
      { numRuns: 60, seed: 1 },
    );
    assert.ok(ample > 10);
  });
});
