import { strict as assert } from 'node:assert';
import { arrangementsOf, rolesOf } from '#core/generate/design/arrangements';
import type { CatalogueHardware } from '#core/generate/design/catalogue';
import { seedCluster } from '#core/generate/design/seed-cluster';
import { type DesignRequest, readWish } from '#core/generate/design/wish';
import type { Description } from '#core/model/description/describe';

const gib = 2 ** 30;
const small: CatalogueHardware = { cpuCores: 8, memoryBytes: 32 * gib, diskBytes: 1e12, diskIops: 3000 };
const large: CatalogueHardware = {
  cpuCores: 48,
  memoryBytes: 256 * gib,
  diskBytes: 12e12,
  diskBytesPerSecond: 5e8,
};

const workload = 'workload: { data: 4 TB, qps: 30000 }';
const columns = 'workload: { qps: 30000, tables: [{ name: t, rows: 4000000000, row: 1 kB, tiflash: 2 }] }';
const plans: readonly [name: string, plan: string, options?: Partial<DesignRequest>][] = [
  ['three zones', `${workload}\nobjectives: { survive: zone }`],
  ['shared machines', `${workload}\nsharing: [pd, tikv]`],
  ['TiFlash on disks and on S3', `${columns}\ncatalogue: aws`],
  ['TiProxy and TiCDC', 'workload: { data: 4 TB, qps: 30000, cdc: all }\nproxy: tiproxy'],
  ['Kubernetes', workload, { platform: 'kubernetes' }],
];

/** Returns the figures that the count of a role's machines depends on. */
function figuresOf({ source, demand, hardware, stores }: Description, role: string) {
  const instances = source.cluster.instances.filter((instance) => instance.role === role);
  assert.ok(instances.length > 0, `the seed has no ${role}`);
  const figures = {
    resources: instances.map(({ resources }) => resources),
    hardware: instances.map(({ id }) => hardware.get(id)),
    stores: stores.map(({ store }) => store),
    works: demand.works
      .filter(({ component }) => component.startsWith(role))
      .map((work) => [work.resource, work.amount({ month: 12, end: 'mid' }, 9), work.typicalCapacity]),
  };
  return JSON.parse(JSON.stringify(figures, (key, value) => (key === 'at' ? undefined : value)));
}

describe('a seed whose hardware is replaced', () => {
  for (const [name, text, options] of plans)
    it(`equals the seed that is written as YAML: ${name}${/^(?:shared|TiFlash)/.test(name) ? ' @all' : ''}`, () => {
      // Only the first seed of a wish is written, so each side has a wish of its own.
      const newWish = () => {
        const wish = readWish({ path: 'a.plan.yaml', text }, { language: 'en', ...options });
        assert.ok(wish.ok, JSON.stringify(wish));
        return wish.result;
      };
      for (const arrangement of arrangementsOf(newWish(), [3]))
        for (const role of rolesOf(arrangement))
          for (const [first, second] of [
            [small, large],
            [large, small],
          ] as const) {
            const wish = newWish();
            const withoutProxyDisk = (one: CatalogueHardware) =>
              role === 'tiproxy' ? { ...one, diskBytes: 0 } : one;
            seedCluster(wish, arrangement, role, withoutProxyDisk(first));
            const [replaced, written] = [wish, newWish()].map((one) =>
              figuresOf(seedCluster(one, arrangement, role, withoutProxyDisk(second)), role),
            );
            assert.deepEqual(replaced, written, role);
          }
    });
});
