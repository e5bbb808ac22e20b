import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { size } from '../../lazy-size/command';

const clusters = fc.record({
  zones: fc.constantFrom([1, 1, 1], [2, 2, 2], [4, 3, 2], [5, 5, 5]),
  tidb: fc.integer({ min: 2, max: 6 }),
  cores: fc.constantFrom(8, 16, 32),
  diskGb: fc.constantFrom(500, 2000, 4000),
  survive: fc.constantFrom('store', 'host', 'zone'),
  isMeasured: fc.boolean(),
  data: fc.constantFrom(2e11, 2e12, 2e13),
  qps: fc.constantFrom(1000, 20_000),
});

type Drawn = typeof clusters extends fc.Arbitrary<infer One> ? One : never;

const small: Drawn = {
  zones: [2, 2, 2],
  tidb: 3,
  cores: 16,
  diskGb: 2000,
  survive: 'host',
  isMeasured: false,
  data: 2e12,
  qps: 1000,
};

/** Sizes the cluster for today. The measurements are those of the drawn workload, scaled as *What if* scales them. */
function sized(drawn: Drawn, { data, qps }: Pick<Drawn, 'data' | 'qps'> = drawn) {
  const labelled = (host: string, zone: number) =>
    `{ host: ${host}, config: { server.labels: { zone: z${zone}, host: h${host.replaceAll('.', '-')} } } }`;
  const stores = drawn.zones.flatMap((count, zone) =>
    Array.from({ length: count }, (_, at) => labelled(`10.1.${zone}.${at + 1}`, zone)),
  );
  const servers = Array.from({ length: drawn.tidb }, (_, at) => labelled(`10.2.0.${at + 1}`, at % 3));
  const topology = `server_configs: { pd: { replication.location-labels: [zone, host] } }
pd_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]
tidb_servers: [${servers.map((one) => one.replace('server.labels', 'labels'))}]
tikv_servers: [${stores}]`;
  // Each store also has a placeholder file of 1 % of its disk.
  const storeUsed = Math.round((1.2 * data) / stores.length + drawn.diskGb * 1e7);
  const plan = `version: v8.5.1
workload: { data: ${Math.round(data)} B, qps: ${Math.round(qps)} }
objectives: { survive: ${drawn.survive} }
hardware: { default: { cpu: ${drawn.cores}, memory: 64 GiB, disk: ${drawn.diskGb} GB } }
${drawn.isMeasured ? `observed: { storeUsed: ${storeUsed} B, qps: ${drawn.qps}, tidbCpu: 30 %, tikvCpu: 35 % }` : ''}`;
  const files = [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: plan },
  ];
  const answer = size(files, { language: 'en', horizon: 0 });
  assert.ok(answer.ok);
  return answer.result;
}

describe('the most data and QPS of a cluster', () => {
  it('needs no more nodes just below the limit of a resource, and more nodes just above it', () => {
    const property = fc.property(clusters, fc.constantFrom('data', 'qps' as const), (drawn, key) => {
      const limit = sized(drawn).headroom[key];
      assert.ok(limit !== null);
      const { most, component, resource } = limit;
      assert.ok(most.low <= most.mid && most.mid <= most.high);
      // The other quantity can be too much by itself, and one failure can decide the count of TiDB.
      const isShort = (factor: number) => {
        const { needs } = sized(drawn, { ...drawn, [key]: factor * most.mid });
        const need = needs.find((one) => one.component === component);
        return need?.short !== null && (factor > 1 || need?.because === resource);
      };
      if (most.mid > 0) assert.deepEqual([isShort(0.97), isShort(1.03)], [false, true]);
    });
    fc.assert(property, {
      ...costlyRuns(25, 3),
      endOnFailure: true,
      examples: [
        [small, 'data'],
        [small, 'qps'],
      ],
    });
  }).timeout(0);
});
