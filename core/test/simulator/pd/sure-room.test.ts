import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { toEnd } from '#core/base/steps';
import { type Description, describeCluster } from '#core/model/description/describe';
import { layingOut } from '#core/simulator/pd/layout/regions';
import { Refill } from '#core/simulator/pd/refill';
import { SureRoom } from '#core/simulator/pd/sure-room';
import { openWorkspace } from '#core/workspace/workspace';

function clusterOf(zones: readonly number[], full: number, isolated: boolean, replicas: number): Description {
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
  const plan = `hardware: { tikv: { disk: 1 TB } }\nobserved: { regions: 9000, storeUsed: ${full * 10} GB }\n`;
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

describe('room that is sure without a play', () => {
  it('is found by PD’s checkers', () => {
    const zones = fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 1, maxLength: 4 });
    let sure = 0;
    fc.assert(
      fc.property(
        zones,
        fc.integer({ min: 20, max: 78 }),
        fc.boolean(),
        fc.constantFrom(2, 3),
        fc.constantFrom<readonly number[]>([0], [0, 1], [0, 3]),
        (sizes, full, isolated, replicas, lost) => {
          const cluster = clusterOf(sizes, full, isolated, replicas);
          const room = new SureRoom(cluster);
          if (cluster.stores.length <= Math.max(...lost)) return;
          if (!room.isLeftBy(lost)) return;
          sure++;
          const refill = new Refill(cluster, toEnd(layingOut(cluster, 256)));
          const { lacking, world } = refill.after(lost, new Set([0]));
          const isFull = cluster.stores.some((_, place) => !lost.includes(place) && world.isFull(place));
          assert.ok(lacking.length === 0 || !isFull, `${lacking.length} Regions lack a copy`);
        },
      ),
      { numRuns: 60, seed: 1 },
    );
    assert.ok(sure > 10);
  });
});
