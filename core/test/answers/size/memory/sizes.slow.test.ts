import { strict as assert } from 'node:assert';
import { parseFile } from '#core/base/text/parse';
import { compare } from '#core/index';
import { readPlan } from '#core/input/formats/plan/read';
import type { SizeResult } from '#core/model/results/size-result';
import { size } from '../../../lazy-size/command';
import { stated } from '../../../stated';

const gib = 2 ** 30;

/** Returns the files of three stores. Their caches of 30 GiB hold 3 × 30 × 0.85 = 76.5 GiB of hot data. */
function filesWith(plan: string, { cache = '30GiB', store = '', server = '' } = {}) {
  const nodes = (prefix: string, more = '') =>
    [1, 2, 3].map((at) => `{ host: ${prefix}${at}${more} }`).join(', ');
  const text = `server_configs: { tikv: { ${cache && `storage.block-cache.capacity: ${cache}`} } }
pd_servers: [${nodes('p')}]
tidb_servers: [${nodes('d', server)}]
tikv_servers: [${nodes('k', store)}]`;
  return [
    { path: 'a.yaml', text },
    { path: 'a.plan.yaml', text: plan },
  ];
}

function sized(...inputs: Parameters<typeof filesWith>): SizeResult {
  const answer = size(filesWith(...inputs), { language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

const workload = 'workload: { data: 1530 GiB, hotData: 20 %, qps: 30000, reads: 100 % }';
const hardware = (iops: number) =>
  `hardware: { tikv: { cpu: 32, memory: 64 GiB, disks: [{ size: 2 TB, iops: ${iops}, bandwidth: 4 GB/s }] }, tidb: { cpu: 32, memory: 64 GiB } }`;

function assertNear(got: readonly (number | undefined)[], wanted: readonly number[]): void {
  assert.equal(got.length, wanted.length);
  for (const [index, value] of wanted.entries())
    assert.ok(Math.abs((got[index] ?? Number.NaN) - value) <= 0.005 * value, `${got} is not ${wanted}`);
}

// Each store gets 10,000 reads a second. A fifth of them are for all 1,530 GiB, and the rest for the hot 306 GiB.
const modelledReads = [45, 90, 180, 360].map(
  (caches) => 2000 * (1 - caches / 1530) + 8000 * Math.max(0, 1 - (0.85 * caches) / 306),
);

describe('the sizes of memory', () => {
  it('scale a stated cache, and follow the reads to the disks', () => {
    const { memorySizes, memoryBasis } = sized(`${workload}\n${hardware(8000)}`);
    const column = (key: 'memoryBytes' | 'cacheBytes') => memorySizes.map((one) => one[key] / gib);
    assert.deepEqual(column('memoryBytes'), [32, 64, 128, 256]);
    assert.deepEqual(column('cacheBytes'), [15, 30, 60, 120]);
    assertNear(
      memorySizes.map(({ cachedShare }) => cachedShare),
      [0.125, 0.25, 0.5, 1],
    );
    assertNear(
      memorySizes.map(({ diskReads }) => diskReads?.mid),
      modelledReads,
    );
    // About 8,940, 7,880, 5,760 and 1,530 reads, against 8,000 IOPS and a limit of 80 %.
    assert.deepEqual(
      memorySizes.map(({ status }) => status),
      ['failed', 'warning', 'ok', 'ok'],
    );
    assert.equal(memoryBasis?.readsSetLimit, true);
  });

  const [half = 0, once = 0, twice = 0, fourTimes = 0] = modelledReads;
  const measurements: readonly (readonly [observed: string, reads: readonly number[]])[] = [
    ['cacheHitRate: 90 %', [1000 + half - once, 1000, (1000 * twice) / once, (1000 * fourTimes) / once]],
    ['cacheHitRate: 100 %', [half - once, 0, 0, 0]],
    ['cacheHitRate: 90 %, blockCaches: 45 GiB', modelledReads.map((reads) => (1000 * reads) / half)],
  ];
  for (const [observed, reads] of measurements)
    it(`start from ${observed}`, () => {
      const { memorySizes } = sized(`${workload}\n${hardware(50_000)}\nobserved: { ${observed} }`);
      assertNear(
        memorySizes.map(({ diskReads }) => diskReads?.mid),
        reads,
      );
    });

  it('start from the recommended memory, and have no reads without QPS', () => {
    const { memorySizes } = sized('workload: { data: 1 TB }', { cache: '' });
    assert.deepEqual(
      memorySizes.map(({ memoryBytes, cacheBytes, diskReads }) => [memoryBytes, cacheBytes, diskReads]),
      [32, 64, 128, 256].map((gb) => [gb * 1e9, gb * 45e7, null]),
    );
  });

  it('are empty without an amount of data', () => {
    assert.deepEqual(sized('workload: { qps: 100 }').memorySizes, []);
  });

  for (const rate of ['120 %', '-1 %'])
    it(`get a finding for a hit rate of ${rate}`, () => {
      const { findings } = readPlan(parseFile('a.plan.yaml', `observed:\n  cacheHitRate: ${rate}\n`));
      assert.deepEqual(
        findings.map(({ severity }) => severity),
        ['error'],
      );
    });
});

describe('the remedy for slow disks', () => {
  // Without one store, the other two read 1.5 × 7,880 blocks a second, which is 80 % of 14,800 IOPS.
  it('offers the slowest disk that is enough, and names memory as the other way', () => {
    const remedy = sized(`${workload}\n${hardware(8000)}`).remedies.find(({ kind }) => kind === 'machines');
    assert.deepEqual(remedy?.changes, [{ key: 'hardware.tikv.disks.iops', value: 16_000 }]);
    assert.match(remedy?.drawback ?? '', /TiKV\D+256 GiB/);
  });
});

describe('a size from the documentation', () => {
  const rows: readonly (readonly [cache: string, headline: RegExp])[] = [
    ['', /\b64 GB\D+recommended$/],
    // A cache of 100 GiB does not fit into the recommended machine, so the next power of two is calculated.
    ['100GiB', /^(?!.*recommended).*needs .*\b128 GiB\b/],
  ];
  for (const [cache, headline] of rows)
    it(`is called a need only if it is calculated: cache “${cache}”`, () => {
      assert.match(sized('workload: { data: 1 TB, qps: 1000 }', { cache }).outcome.headline, headline);
    });

  for (const [memory, isNamed] of [
    ['8 GB', true],
    ['32 GB', false],
  ] as const)
    it(`is ${isNamed ? '' : 'not '}named for ${memory} without a workload`, () => {
      const notes = stated(
        sized(`hardware: { tikv: { memory: ${memory} } }`, { cache: '' }),
        'little-memory',
      );
      assert.equal(/\b32 GB\b/.test(notes), isNamed);
    });
});

describe('answers on one cluster', () => {
  it('assume the same cores for a process with and without a numa_node', () => {
    const [free, pinned] = ['', ', numa_node: "0"'].map(
      (server) => sized('{}', { server }).holds.qps?.mid ?? 0,
    );
    assertNear([pinned], [free ?? 0]);
  });

  it('do not refuse a new store for a cache that today’s stores have too', () => {
    const [topology] = filesWith('', { store: ', resource_control: { memory_limit: 16G }' });
    const shared = { path: 'a.yaml', text: topology?.text.replace(/host: [pd]/g, 'host: k') ?? '' };
    const answer = compare([shared], [], { language: 'en', edits: ['add 1 tikv'] });
    assert.ok(answer.ok);
    assert.equal(answer.result.options[1]?.change?.ok, true);
  });
});
