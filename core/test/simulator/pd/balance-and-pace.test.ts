import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { balancingLeaders } from '#core/simulator/pd/balance';
import { InTurns } from '#core/simulator/pd/in-turns';
import { layingOut } from '#core/simulator/pd/layout/regions';
import { Pace } from '#core/simulator/pd/pace';
import { Patrol } from '#core/simulator/pd/patrol';
import { World } from '#core/simulator/pd/world';
import { describedBy, zoned } from '../../cluster-of';
import { descriptionOf } from '../../described';
import { filesOf, tiers } from '../../model/capacity/clusters';

const described = describedBy(zoned(3, 1));
const worldOf = (regions: number) => new World(described, toEnd(layingOut(described, regions)));

describe('the simulated PD', () => {
  // The store limit is 15 a minute. A peer on a store that is down costs a fifth, and a scale-in lifts the limit.
  for (const [state, ms] of [
    ['up', 60_000 / 15],
    ['down', 60_000 / 75],
    ['drained', 0],
  ] as const)
    it(`removes a peer every ${ms} ms from a store that is ${state}`, () => {
      const pace = new Pace(described, 1);
      pace.setDown(0, state === 'down');
      if (state === 'drained') pace.drained.add(0);
      const removal = {
        kind: 'replica',
        sender: -1,
        target: -1,
        source: 0,
        size: { regions: 1, bytes: 1 },
      } as const;
      assert.deepEqual([pace.move(removal).fromMs, pace.move(removal).fromMs], [0, ms]);
    });

  it('lets its patrol be cancelled after every 64 Regions', () => {
    const patrol = new Patrol(worldOf(150), new InTurns(described, 450), (equals) => equals[0]);
    patrol.survey();
    assert.deepEqual([...patrol.running()], [150 - 63, 150 - 127]);
  });

  it('moves 100 of the 150 leaders of one store to the two others, and reports its progress', () => {
    const world = worldOf(150);
    const firstId = described.stores[0]?.store.id;
    for (const region of [...world.regions])
      world.put({ ...region, leader: region.peers.find(({ storeId }) => storeId === firstId) ?? null });
    const progress = [...balancingLeaders(world, (equals) => equals[0], 1000)];
    const left = world.leadersOn(0);
    assert.ok(Math.abs(left - 50) <= 2, `${left}`);
    assert.deepEqual([progress[0], progress.at(-1)], [0, (150 - left) / 100]);
  });

  it('gives a table with 1 % of the data half of one of 50 sampled Regions', () => {
    const plan =
      'workload: { tables: [{ name: hot, rows: 990e6, row: 1 kB }, { name: cold, rows: 10e6, row: 1 kB }] }';
    const tiered = descriptionOf(filesOf({ tikv: [1, 1, 1], cold: [1, 1, 1], sql: tiers }, plan));
    const cold = tiered.classes.findIndex(({ share }) => Math.abs(share - 0.01) < 0.001);
    assert.equal(toEnd(layingOut(tiered, 50)).sizes?.[cold]?.toFixed(1), '0.5');
  });
});
