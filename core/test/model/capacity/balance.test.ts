import { strict as assert } from 'node:assert';
import { gib } from '#core/base/units/factors';
import { placedFleetOf } from '#core/model/capacity/assumed-domains';
import { balancedBytes } from '#core/model/capacity/balance';
import { proportionalCopies } from '#core/model/capacity/placed-copies';
import { describedWithPlan } from '../../described';

/** Returns the score of a disk with over 20 % free, from sizes in GiB. Source: tikv/pd pkg/core/store.go, regionScoreV2. */
function score(used: number, capacity: number): number {
  const room = 0.8 * capacity - used + 1;
  return used * (1 + (256 * Math.log(capacity / room)) / (capacity - room));
}

describe('one replica on a disk of 2000 GiB and two of 1000 GiB', () => {
  const topology = `server_configs: { pd: { replication.max-replicas: 1 } }
pd_servers: [{ host: p }]
tikv_servers: [{ host: a }, { host: b }, { host: c }]`;
  const plan = 'hardware: { tikv: { disk: 1000 GiB } }\nhosts: { a: { disk: 2000 GiB } }';
  for (const total of [400, 1500, 2400])
    it(`divides all of ${total} GiB so that PD’s scores are equal within 1 %`, () => {
      const { groups, rules } = placedFleetOf(describedWithPlan(topology, plan));
      const stores = proportionalCopies(groups, rules);
      const held = balancedBytes(stores, rules, total * gib, 0.8).map((bytes) => bytes / gib);
      const [small, large] = [Math.min(...held), Math.max(...held)];
      assert.equal((large + 2 * small).toFixed(6), total.toFixed(6));
      assert.ok(Math.abs(score(small, 1000) / score(large, 2000) - 1) < 0.01, `${held}`);
    });
});
