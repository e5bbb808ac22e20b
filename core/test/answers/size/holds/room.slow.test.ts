import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { stringify } from 'yaml';
import { holdsOf } from '#core/answers/size/holds/holds';
import { render } from '#core/base/messages/message';
import { costlyRuns } from '../../../../../tools/mocha/runs';
import { size } from '../../../lazy-size/command';
import { descriptionOf } from '../../ordinary/clusters';

/** Each inner list is a zone, with the disk of each store in TB. */
type Zones = readonly (readonly number[])[];

interface Variant {
  readonly labels?: string;
  readonly isolation?: string;
  readonly tikv?: string;
  readonly plan?: object;
}

function filesOf(
  zones: Zones,
  { labels = '[zone, host]', isolation = '', tikv = '', plan = {} }: Variant = {},
) {
  const stores = zones.flatMap((disks, zone) =>
    disks.map((disk, at) => ({
      disk,
      host: `10.0.${zone + 1}.${at + 1}`,
      labels: `zone: z${zone + 1}, ${labels.includes('rack') ? `rack: r${zone}${at % 2}, ` : ''}host: h${zone}${at}`,
    })),
  );
  const topology = `server_configs:
  pd: { replication.location-labels: ${labels}, replication.isolation-level: "${isolation}" }
  tikv: { ${tikv} }
pd_servers: [{ host: 10.0.9.1 }]
tidb_servers: [{ host: 10.0.9.2 }]
tikv_servers:
${stores.map(({ host, labels }) => `  - { host: ${host}, config: { server.labels: { ${labels} } } }`).join('\n')}`;
  const hosts = Object.fromEntries(stores.map(({ host, disk }) => [host, { disk: `${disk} TB` }]));
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: stringify({ hosts, objectives: { repair: 'in-place' }, ...plan }) },
  ];
}

/** Unlike the field of `size`, this searches only for the limits that a test reads. */
const held = (zones: Zones, variant?: Variant) => holdsOf(descriptionOf(filesOf(zones, variant)));

function sized(zones: Zones, variant: Variant) {
  const answer = size(filesOf(zones, variant), { language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

function assertNear(actual: number | null, expected: number, what: string): void {
  assert.ok(Math.abs((actual ?? 0) / expected - 1) < 0.01, `${what} is ${actual}, not ${expected}`);
}

function assertVerdictTurns(zones: Zones, variant: Variant): void {
  const { usedBytes } = held(zones, variant);
  const lacksSpace = (factor: number) => {
    const workload = { sizeOnDisk: `${((usedBytes ?? 0) * factor) / 1e9} GB` };
    return sized(zones, { ...variant, plan: { ...variant.plan, workload } }).needs.some(
      ({ component, short, because }) => component === 'tikv' && short && because === 'disk-space',
    );
  };
  assert.deepEqual([0.98, 1.02].map(lacksSpace), [false, true], `${usedBytes}`);
}

describe('the room on TiKV’s disks', () => {
  const same = (count: number) => Array.from({ length: count }, () => 2);
  // A disk may be filled to 74 %. The figures are the TB of disk that can be used, with and without room for a repair.
  for (const [zones, variant, usable, withoutRepair, fullest, limit] of [
    [[[2], [2], [2]], {}, 6, 6, 1, /^Each store\b/],
    [[same(3), same(3), same(3)], {}, 12, 18, 2 / 3, /its zone\D+2 TiKV/],
    [[same(4), same(4), same(2)], {}, 6, 12, 1 / 2, /^\D+zone z3\D+1 TiKV/],
    [[same(4), same(3), same(3)], {}, 12, 18, 2 / 3, /^\D+zone z2\D+zone z3\D+2 TiKV/],
    [[same(4)], { labels: '[host]' }, 6, 8, 3 / 4, /other 3 TiKV/],
    [[[2], [2]], {}, 4, 4, 1, /^Each store\b/],
    [[[2], [2], [1]], {}, 3, 3, 1, /^\D+zone z3\D+$/],
    [[same(3), same(3), same(3)], { plan: { objectives: { repair: 'replace' } } }, 18, 18, 1, /fill evenly/],
    [[same(3), same(3), same(3)], { plan: { formulas: { compression_ratio: 0.2 } } }, 12, 18, 2 / 3, /zone/],
  ] as const)
    it(`is ${usable} TB × 74 % for ${JSON.stringify([zones, variant])}`, () => {
      const holds = held(zones, variant);
      assertNear(holds.usedBytes, usable * 0.74e12, 'usedBytes');
      assertNear(holds.usedBytesWithoutRepair, withoutRepair * 0.74e12, 'usedBytesWithoutRepair');
      assertNear(holds.fill, fullest * 0.74, 'fill');
      assert.match(render(holds.limit ?? '', 'en'), limit);
    });

  it('is the same range in MySQL, whichever measure states the data', () => {
    const zones = [same(3), same(3), same(3)];
    // One replica may take 12 TB × 74 % ÷ 3. A byte in MySQL is 0.85 of data, which takes 0.4 × 1.11 on disk.
    for (const plan of [
      {},
      { workload: { sizeOnDisk: '3 TB' } },
      { workload: { data: '4 TB' }, observed: { storeUsed: '300 GB' } },
    ]) {
      const { low = 0, mid = 0, high = 0 } = held(zones, { plan }).innodbSize ?? {};
      assert.ok(Math.abs(mid / (2.96e12 / (0.85 * 0.444)) - 1) < 0.03, `${mid}`);
      assert.ok(low < 0.7 * mid && high > 1.5 * mid, JSON.stringify(plan));
    }
  });

  // The loss of the last store leaves the first zone with 4 TB. No replica leaves its zone, so a second zone of 4 TB must
  // not be balanced together with it.
  for (const [mixed, tag] of [
    [[1, 2, 1, 4], ''],
    [[1, 3, 4], ' @all'],
  ] as const)
    it(`is set by the zone ${mixed} alone, and has the same relative range as on equal disks${tag}`, () => {
      const holds = held([mixed, [4], [8]]);
      assertNear(holds.usedBytes, held([mixed, [8], [8]]).usedBytes ?? 0, 'usedBytes');
      const { low = 0, mid = 0, high = 0 } = holds.innodbSize ?? {};
      assert.ok(low > 0.5 * mid && low < 0.7 * mid && high > 1.5 * mid, `${low} ${mid} ${high}`);
    });

  // After the loss of the last zone, a disk of 3.84 TB would need a replica of more than four Regions in five.
  for (const zones of [
    [
      [3.84, 2],
      [3, 3.84, 1],
      [1.92, 1, 1.5, 4],
    ],
    [
      [4, 1],
      [1.92, 1],
      [3, 1, 3.84, 1.5, 3, 1],
    ],
  ])
    it(`is where PD’s checkers run out of stores, for ${JSON.stringify(zones)}`, () =>
      assertVerdictTurns(zones, { labels: '[zone, rack, host]', plan: { objectives: { survive: 'zone' } } }));

  // By the formulas, the disks of 1.5 TB set the limit with all nodes up. But a repair stops at less data.
  it('is where a repair stops, also if the formulas find their limit without a failure', () =>
    assertVerdictTurns([[4], [1.92], [3.84, 1.5], [1.5, 3.84]], {
      plan: { objectives: { survive: 'host' } },
    }));

  it('is where the verdict on disk space turns, for drawn zones and disks', () => {
    // A full disk of 4 TB nears the limit on Regions, which would hide the verdict on its space.
    const tikv = 'coprocessor.region-split-size: 512MiB';
    const zone = fc.array(fc.constantFrom(1, 1.5, 1.92, 2, 3, 3.84, 4), { minLength: 1, maxLength: 6 });
    fc.assert(
      fc.property(
        fc.array(zone, { minLength: 3, maxLength: 4 }),
        fc.constantFrom('[zone, host]', '[zone, rack, host]'),
        fc.constantFrom('', 'zone'),
        fc.constantFrom('host', 'zone'),
        fc.constantFrom('anywhere', 'in-place'),
        (zones, labels, isolation, survive, repair) =>
          assertVerdictTurns(zones, { labels, isolation, tikv, plan: { objectives: { survive, repair } } }),
      ),
      {
        ...costlyRuns(80, 2),
        examples: [
          [
            [
              [1, 2],
              [2, 2],
              [1.5, 1.5],
            ],
            '[zone, host]',
            '',
            'host',
            'anywhere',
          ],
        ],
      },
    );
  });
});

describe('the price of a repair across zones', () => {
  // One replica takes 1.2 TB. After the loss, z1 should hold all of it, but has only a disk of 1 TB.
  for (const [zones, survive, price] of [
    [
      [
        [1, 1],
        [2, 2],
        [2, 2],
      ],
      'host',
      / fills .*zone z1\. .* replacement.* zone z1/,
    ],
    [[[1], [2, 2], [2, 2], [2, 2]], 'zone', /^\D+zone z[234]\D+ fills \D+zone z1\. (?!.*replacement)/],
  ] as const)
    it(`sends a replacement only to the zone of the lost ${survive}`, () => {
      const plan = { workload: { sizeOnDisk: '3.6 TB' }, objectives: { survive } };
      assert.match(sized(zones, { plan }).repairPrice ?? '', price);
    });
});
