/** The order counts Regions whatever the disks are, and larger Regions are an option that works. */

import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { isLackOfCapacity } from '#core/answers/conditions/shortage';
import { quickSize } from '#core/answers/size/quick-size';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import { instanceSettings } from '#core/input/config/instance-settings';
import { regionsAfterRepairNote } from '#core/model/capacity/many-regions';
import type { InputFile } from '#core/workspace/files';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { type Crowded, crowded, storesFor } from './regions';
import { describedIn, opened, whatIfOn } from './tried';

/** Each store has 100,000 Regions, which is its limit. */
const nine: Crowded = { tikv: [3, 3, 3], diskTb: 4, usedTb: 16, regions: 300_000 };
const optionsOf = (files: readonly InputFile[]) => toEnd(whatIfOn(files).remedying()).tried;
const regionsIn = (files: readonly InputFile[]) =>
  describedIn(files).demand.sheet.value('regions_count')?.mid ?? 0;
const largerRegionsIn = (files: readonly InputFile[]) =>
  optionsOf(files).find(({ remedy }) => remedy.changes.some(({ key }) => key.endsWith('region-split-size')));

describe('the stores that Regions need', () => {
  const rows: readonly [name: string, cluster: Partial<Crowded>, stores: number][] = [
    ['780,000 replicas are 97,500 on each of 8', { regions: 260_000 }, 9],
    ['900,000 replicas are 112,500 on each of 8', {}, 12],
    ['without a repair, they are 100,000 on each of 9', { objectives: 'repair: replace' }, 9],
    ['an isolated zone has 260,000 on 2, or 86,667 on 3', { regions: 260_000, isIsolated: true }, 12],
    ['so has a repair in place', { regions: 260_000, objectives: 'repair: in-place' }, 12],
    ['a lost zone is not rebuilt', { regions: 260_000, objectives: 'survive: zone' }, 9],
    [
      'a rebuilt zone leaves 130,000 on 6',
      { regions: 260_000, objectives: 'survive: zone, rebuild: zone' },
      12,
    ],
    ['one larger disk orders nothing', { regions: 260_000, first: 'disk: 16 TB' }, 9],
  ];
  for (const [name, cluster, stores] of rows)
    it(name, () => {
      for (const diskTb of [4, 8])
        assert.equal(storesFor(crowded({ ...nine, ...cluster, diskTb })).count, stores, `${diskTb} TB`);
    });

  it('names the 260,000 ÷ 2 Regions of the stores beside a lost one', () => {
    const note = regionsAfterRepairNote(describedIn(crowded({ ...nine, usedTb: 12, regions: 260_000 })));
    assert.match(render(note ?? assert.fail(), 'en'), /\b130,000 Regions/);
  });
});

describe('larger Regions as an option', () => {
  const rows: readonly [name: string, cluster: Partial<Crowded>, option: string | undefined][] = [
    ['150,000 Regions fit', {}, 'setting'],
    ['an estimate halves too', { regions: undefined, diskTb: 12, usedTb: 40 }, 'setting'],
    ['20 TB need larger disks too', { diskTb: 2, usedTb: 20, prices: 'prices: { list: aws }' }, 'machines'],
    ['v8.5 has 256 MiB already', { version: 'v8.5.3', usedTb: 22 }, undefined],
    ['v6.1 does not support them', { version: 'v6.1.7' }, undefined],
    ['Regions of small tables gain nothing', { usedTb: 1 }, undefined],
  ];
  for (const [name, cluster, kind] of rows)
    it(name, () => {
      const files = crowded({ ...nine, ...cluster });
      const option = largerRegionsIn(files);
      assert.equal(option?.remedy.kind, kind);
      if (option === undefined) return;
      assert.ok(!option.remedy.changes.some(({ key }) => key === 'tikv'), option.remedy.title);
      const share = regionsIn(option.proposal.files) / regionsIn(files);
      assert.ok(share >= 0.5 && share < 0.505, `${share}`);
    });

  it('adds stores if half of 600,000 Regions are still too many', () => {
    const { changes = [] } =
      largerRegionsIn(crowded({ ...nine, diskTb: 8, usedTb: 32, regions: 600_000 }))?.remedy ?? {};
    assert.equal(changes.find(({ key }) => key === 'tikv')?.value, 12);
  });

  for (const config of ['{}', '|\n      [coprocessor]\n        region-split-size = "96MiB"'])
    it(`writes all settings into a manifest whose config is ${config.slice(0, 2).trim()}`, () => {
      const set = (role: string, count: number, more: string) =>
        `  ${role}:\n    replicas: ${count}\n    requests: { cpu: "16", memory: 64Gi, storage: 4Ti }\n    config: ${more}\n`;
      const text = `apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: { name: a }\nspec:\n  version: v7.5.6\n${set('pd', 3, '{}')}${set('tikv', 9, config)}${set('tidb', 3, '{}')}`;
      const plan = 'workload: { sizeOnDisk: 16 TB, qps: 1000 }\nobserved: { regions: 300000 }\n';
      const option = largerRegionsIn([
        { path: 'tc.yaml', text },
        { path: 'tc.plan.yaml', text: plan },
      ]);
      assert.ok(option);
      const { cluster } = opened(option.proposal.files);
      const written = (['tikv', 'pd'] as const).flatMap((role) => {
        const { stated } = instanceSettings(
          cluster,
          role,
        )(cluster.instances.find((one) => one.role === role));
        return option.remedy.changes.flatMap((one) => (one.role === role ? stated(one.key) : []));
      });
      assert.deepEqual(written, ['384MiB', '3840000', '256MiB', '2560000', '128', '1280000']);
    });
});

const clusters = fc
  .record({
    tikv: fc.constantFrom([1, 1, 1], [2, 2, 2], [3, 3, 3], [4, 4, 4], [3, 2, 2], [2, 3, 4]),
    racks: fc.constantFrom(1, 2),
    isIsolated: fc.boolean(),
    version: fc.constantFrom('v7.5.6', 'v7.5.6', 'v8.5.3'),
    diskTb: fc.constantFrom(1, 2, 3, 4),
    usedTb: fc.integer({ min: 2, max: 30 }),
    regionsPerTb: fc.constantFrom(0, 10_000, 20_000),
    qps: fc.constantFrom(1000, 1000, 20_000, 60_000),
    growth: fc.constantFrom(0, 30),
    objectives: fc.constantFrom('', '', 'survive: zone', 'repair: in-place', 'repair: replace'),
    prices: fc.constantFrom('', 'prices: { list: aws }'),
  })
  .map(
    ({ regionsPerTb, qps, growth, ...drawn }): Crowded => ({
      ...drawn,
      regions: regionsPerTb * drawn.usedTb,
      workload: `qps: ${qps}, growth: ${growth} %`,
    }),
  );

const busyClusters = fc
  .tuple(clusters, fc.constantFrom(20_000, 60_000, 120_000, 200_000), fc.constantFrom(256, 32, 16))
  .map(([cluster, qps, memoryGib]) => ({ ...withQps(cluster, qps), memoryGib }));

const withQps = (cluster: Crowded, qps: number): Crowded => ({
  ...cluster,
  workload: cluster.workload?.replace(/qps: \d+/, `qps: ${qps}`) ?? '',
});

/** Returns the stores that the cluster needs once all its disks have grown by each factor. */
const countsWithDisks = (cluster: Crowded, factors = [1, 1.5, 2, 4]) =>
  factors.map((factor) => storesFor(crowded({ ...cluster, diskTb: factor * cluster.diskTb })).count);

function assertNeverRises(cluster: Crowded): void {
  const counts = countsWithDisks(cluster);
  assert.deepEqual(
    counts,
    counts.toSorted((a, b) => b - a),
  );
}

/** Small disks stop the rebuild of a lost zone, and so spare the other stores its writes. */
const cutShort: Crowded = {
  tikv: [3, 2, 2],
  diskTb: 1,
  usedTb: 6,
  workload: 'qps: 60000',
  objectives: 'survive: zone',
};

describe('the laws of disks and options', () => {
  it('a larger disk never needs more nodes for the data and its Regions', () =>
    fc.assert(
      fc.property(clusters, (cluster) => assertNeverRises(withQps(cluster, 1000))),
      { ...costlyRuns(60, 2), examples: [[{ ...nine, workload: 'qps: 1000' }]] },
    ));

  it('nor for any load or memory, if each repair has room in place', () =>
    fc.assert(
      fc.property(busyClusters, fc.constantFrom('host', 'zone'), (cluster, level) =>
        assertNeverRises({ ...cluster, objectives: `survive: ${level}, repair: in-place` }),
      ),
      { ...costlyRuns(60, 2), examples: [[{ ...cutShort, memoryGib: 32 }, 'zone']] },
    ));

  // PD gives no replica to a full store. So a larger disk can take more of a repair, and its store more of the load.
  it('otherwise, it needs no more than the load after a whole repair does', () =>
    fc.assert(
      fc.property(busyClusters, (cluster) => {
        const [withEndlessRoom = 0, ...counts] = countsWithDisks(cluster, [1000, 1, 1.5, 2, 4]);
        const isWithin = (count: number, at: number) =>
          count <= Math.max(counts[at - 1] ?? count, withEndlessRoom);
        assert.ok(counts.every(isWithin), `${counts}, and ${withEndlessRoom} with endless room`);
      }),
      { ...costlyRuns(60, 2), examples: [[{ ...cutShort, memoryGib: 32 }]] },
    ));

  it('each option, once applied, ends its shortage', () =>
    fc.assert(
      fc.property(clusters, (cluster) => {
        const files = crowded(cluster);
        const options = optionsOf(files);
        if (storesFor(files).because) assert.ok(options.length > 0, 'a shortage has an option');
        for (const { remedy, proposal } of options) {
          const applied = proposal.files.map(({ path, text }) => ({ path, text }));
          const { conditions } = quickSize(describedIn(applied), { language: 'en' }).outcome;
          assert.deepEqual(conditions.filter(isLackOfCapacity), [], remedy.title);
          assert.ok(!storesFor(applied).because, remedy.title);
        }
      }),
      { ...costlyRuns(30, 2), examples: [[nine]] },
    ));
});
