import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { sum } from '#core/base/collections/sum';
import { simulate, why } from '#core/index';
import { isHarmless } from '#core/model/results/symptom';
import { runs } from '../../../../tools/mocha/runs';

const drawn = fc.record({
  zones: fc.array(fc.integer({ min: 1, max: 5 }), { minLength: 3, maxLength: 4 }),
  /** The stores take these disks in turn, in GB. */
  disks: fc.array(fc.constantFrom(500, 1000, 2000, 4000), { minLength: 1, maxLength: 3 }),
  /** The share of the smallest zone that one replica fills. */
  fill: fc.constantFrom(0.001, 0.05, 0.2, 0.45),
  hasTiflash: fc.boolean(),
});
type Drawn = typeof drawn extends fc.Arbitrary<infer Value> ? Value : never;

/** Returns a topology, and the output of `pd-ctl store` for the state from which the simulator starts. */
function settled({ zones, disks, fill, hasTiflash }: Drawn) {
  const machines = zones
    .flatMap((count, zone) =>
      Array.from({ length: count }, (_, at) => ({ zone: `z${zone}`, host: `10.${zone}.1.${at + 1}` })),
    )
    .map((machine, at) => ({ ...machine, disk: disks[at % disks.length] ?? 0 }));
  const smallest = Math.min(
    ...zones.map((_, at) => sum(machines.flatMap(({ zone, disk }) => (zone === `z${at}` ? disk : [])))),
  );
  const topology = {
    path: 'topology.yaml',
    text: `server_configs: { pd: { replication.location-labels: [zone, host] } }
pd_servers: [{ host: 10.0.0.1 }, { host: 10.1.0.1 }, { host: 10.2.0.1 }]
tidb_servers: [{ host: 10.0.0.2 }, { host: 10.1.0.2 }]
${hasTiflash ? 'tiflash_servers: [{ host: 10.0.2.1 }]' : ''}
tikv_servers:
${machines.map(({ zone, host }) => `  - { host: ${host}, config: { server.labels: { zone: ${zone}, host: ${host} } } }\n`).join('')}`,
  };
  const plan = `workload: { sizeOnDisk: ${Math.ceil(3 * fill * smallest)} GB }\nhosts:\n${machines.map(({ host, disk }) => `  ${host}: { disk: ${disk} GB }\n`).join('')}`;
  const run = simulate([topology, { path: 'topology.plan.yaml', text: plan }], { fail: '10.0.0.2:4000' });
  assert.ok(run.ok);
  // A disk above PD's low-space-ratio is not healthy.
  fc.pre(run.result.stores.every(({ before, capacityBytes }) => before.usedBytes < 0.8 * capacityBytes));
  const mib = (bytes: number) => `${Math.round(bytes / 2 ** 20)}MiB`;
  const stores = run.result.stores.map(
    ({ address, capacityBytes, before: { leaders, peers, usedBytes } }, at) => {
      const { zone, host } = machines.find((one) => address.startsWith(`${one.host}:`)) ?? {};
      const labels = Object.entries(zone ? { zone, host } : { engine: 'tiflash' }).map(([key, value]) => ({
        key,
        value,
      }));
      const status = {
        ...{
          capacity: mib(capacityBytes),
          available: mib(capacityBytes - usedBytes),
          used_size: mib(usedBytes),
        },
        ...{ leader_count: leaders, region_count: peers, region_size: 192 * peers, uptime: '900h0m0s' },
      };
      return { store: { id: at + 1, address, labels, version: '8.5.0', state_name: 'Up' }, status };
    },
  );
  return [topology, { path: 'store.json', text: JSON.stringify({ count: stores.length, stores }) }];
}

describe('a healthy cluster', () => {
  it('has only harmless symptoms, whatever its zones and disks', () => {
    fc.assert(
      fc.property(drawn, (one) => {
        const answer = why(settled(one));
        assert.ok(answer.ok);
        assert.deepEqual(
          answer.result.symptoms?.filter((symptom) => !isHarmless(symptom)).map(({ text }) => text),
          [],
        );
      }),
      runs(200, 8),
    );
  }).timeout(0);
});
