/** The laws that make a count arithmetic, on drawn clusters. */

import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { isLackOfCapacity } from '#core/answers/conditions/shortage';
import { quickSize } from '#core/answers/size/quick-size';
import { ordersOf } from '#core/answers/size/verdict/accepted-orders';
import { basisOf } from '#core/answers/size/verdict/basis';
import { toEnd } from '#core/base/steps';
import { findingRemedies, openWithFlags } from '#core/commands/size';
import { describeCluster } from '#core/model/description/describe';
import type { Proposal } from '#core/workspace/proposal/proposal';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { filesOf } from '../../model/capacity/clusters';

const language = 'en';
const perZone = (min: number, max: number) =>
  fc.array(fc.integer({ min, max }), { minLength: 3, maxLength: 3 });

const policy = `CREATE PLACEMENT POLICY spread FOLLOWERS=2 SURVIVAL_PREFERENCES="[zone, host]";
ALTER RANGE global PLACEMENT POLICY=spread;`;

const clusters = fc.record({
  tikv: perZone(1, 3),
  tidb: perZone(1, 2),
  racks: fc.constantFrom(1, 2),
  storesPerMachine: fc.constantFrom(1, 1, 2),
  isIsolated: fc.boolean(),
  isShared: fc.boolean(),
  sql: fc.constantFrom('', '', policy),
  level: fc.constantFrom('zone', 'host'),
  dataGb: fc.integer({ min: 0, max: 6000 }),
  qps: fc.integer({ min: 1000, max: 80_000 }),
  growth: fc.constantFrom('0 %', '30 %', '5 GB/day'),
  /** The factor by which the load is raised. */
  more: fc.constantFrom(1.05, 1.3, 2),
});
type Drawn = typeof clusters extends fc.Arbitrary<infer Value> ? Value : never;

function opened({ level, dataGb, qps, growth, ...shape }: Drawn, sharesDisks = true): Proposal {
  const plan = `workload: { data: ${Math.round(dataGb) + 1} GB, qps: ${Math.round(qps)}, growth: ${growth}, costPerQuery: simple }
objectives: { survive: ${level} }`;
  // An empty file of policies would be refused.
  const files = filesOf(shape, plan)
    .filter(({ text }) => text !== '')
    .map((file) =>
      sharesDisks ? file : { ...file, text: file.text.replace(/, (disk: \d TB)/, ' }, tikv: { $1') },
    );
  const proposal = openWithFlags(files, { language });
  return proposal.ok ? proposal.result : assert.fail();
}

const descriptionOf = ({ cluster, plan }: Proposal) => describeCluster(cluster, plan);

/** The nodes that the cluster has once its order is bought. */
function countsOf(drawn: Drawn, sharesDisks = false) {
  const [tikv = 0, tidb = 0] = ordersOf(descriptionOf(opened(drawn, sharesDisks))).map(({ count, present }) =>
    Math.max(count.mid, present),
  );
  return { tikv, tidb };
}

/** The data compresses to 1,800 GB × 0.4 = 72 % of each disk, and the overhead takes it just past PD's limit. */
const nearLimit: Drawn = {
  tikv: [1, 1, 1],
  tidb: [1, 1, 1],
  racks: 1,
  storesPerMachine: 1,
  isIsolated: false,
  isShared: false,
  sql: '',
  level: 'zone',
  dataGb: 1800,
  qps: 1000,
  growth: '0 %',
  more: 1.05,
};

const machinesOf = ({ storesPerMachine }: Drawn, { tikv, tidb }: ReturnType<typeof countsOf>) =>
  tikv / storesPerMachine + tidb;

/** Returns true if two zones may lack the room for all three replicas. Each takes 0.45 of the data, on disks of 1 TB. */
function mayRebuildFewer({ level, isIsolated, dataGb }: Drawn, stores: number): boolean {
  return level === 'zone' && !isIsolated && 3 * 0.45 * dataGb > 0.7 * 1000 * ((2 / 3) * stores);
}

function holds(law: (drawn: Drawn) => void) {
  return function (this: Mocha.Context) {
    this.timeout(0);
    fc.assert(fc.property(clusters, law), { ...costlyRuns(200, 2), examples: [[nearLimit]] });
  };
}

function assertTight(drawn: Drawn): void {
  const described = descriptionOf(opened(drawn));
  for (const order of ordersOf(described)) {
    const { component, short, because, raisedFrom, count } = order;
    const basis = basisOf(described, order, 12, undefined);
    if (basis === null) assert.ok(!short || because === 'failures' || raisedFrom !== undefined, component);
    else {
      assert.ok(basis.use <= basis.limit && basis.limit < basis.fewer.use, component);
      assert.ok(basis.fewer.count < count.mid && basis.rows.at(-1)?.count === count.mid, component);
    }
  }
}

describe('a count', () => {
  // TiDB's temporary files grow with the data. A store on the same disk then gets fewer copies, and leaves TiDB more CPU.
  it('can fall with more data if TiDB shares a disk with a store @all', () => {
    const drawn = {
      tikv: [2, 3, 1],
      tidb: [1, 1, 1],
      racks: 1,
      storesPerMachine: 1,
      isIsolated: true,
      isShared: true,
      sql: '',
      level: 'zone',
      dataGb: 1300,
      qps: 80_000,
      growth: '0 %',
      more: 1.3,
    } satisfies Drawn;
    const savedTidb = (sharesDisks: boolean) =>
      countsOf(drawn, sharesDisks).tidb - countsOf({ ...drawn, dataGb: 1700 }, sharesDisks).tidb;
    assert.deepEqual([savedTidb(true), savedTidb(false)], [1, 0]);
  });

  // Without an isolation level, PD rebuilds a lost zone's replicas in the others. Those that find no room take no writes.
  it('can fall with more data if fewer replicas of a lost zone can be rebuilt @all', () => {
    const drawn = { ...nearLimit, isShared: true, dataGb: 4255, qps: 77_993 };
    const savesMachines = (isIsolated: boolean) =>
      machinesOf(drawn, countsOf({ ...drawn, isIsolated, dataGb: 6000 })) <
      machinesOf(drawn, countsOf({ ...drawn, isIsolated }));
    assert.deepEqual([savesMachines(false), savesMachines(true)], [true, false]);
  });

  // Today's disks are just within their limit. A fifth store would start repairs that do not fit, but it is no order.
  it('has the reason for which the next smaller order is too small', () => {
    const drawn = {
      ...nearLimit,
      tikv: [1, 1, 2],
      racks: 2,
      isShared: true,
      dataGb: 1020,
      qps: 31_655,
      growth: '30 %',
    } satisfies Drawn;
    assert.equal(ordersOf(descriptionOf(opened(drawn)))[0]?.because, 'cpu');
  });

  it('has no spare TiDB beside unevenly spread stores', () => {
    for (const tikv of [
      [1, 2, 2],
      [2, 1, 2],
      [2, 2, 1],
    ])
      assertTight({ ...nearLimit, tikv, racks: 2, isShared: true, dataGb: 0, qps: 31_655 });
  });

  it(
    'never falls with more load if the stores have their own disks, and data orders no TiDB',
    holds((drawn) => {
      const counts = countsOf(drawn);
      const moreData = { ...drawn, dataGb: drawn.dataGb * drawn.more };
      const withData = countsOf(moreData);
      const withQueries = countsOf({ ...drawn, qps: drawn.qps * drawn.more });
      if (!drawn.isShared) assert.equal(withData.tidb, counts.tidb);
      // On shared machines, a new node of one component also relieves the other, so only their sum is certain to grow.
      for (const more of mayRebuildFewer(moreData, withData.tikv) ? [withQueries] : [withData, withQueries])
        if (drawn.isShared) assert.ok(machinesOf(drawn, more) >= machinesOf(drawn, counts));
        else assert.ok(more.tikv >= counts.tikv && more.tidb >= counts.tidb);
    }),
  );

  it('is within the limit, and the next smaller count is not', holds(assertTight));

  it(
    'can be bought, and then no shortage is left',
    holds((drawn) => {
      const proposal = opened(drawn);
      const { tried, noRemedy } = toEnd(findingRemedies(proposal, { language }));
      const isShort = ordersOf(descriptionOf(proposal)).some(({ short }) => short !== null);
      assert.equal(
        tried.some(({ remedy }) => remedy.kind === 'nodes'),
        isShort,
        noRemedy ?? '',
      );
      for (const { proposal: after } of tried)
        assert.deepEqual(
          quickSize(descriptionOf(after), { language }).outcome.conditions.filter(isLackOfCapacity),
          [],
        );
    }),
  );
});
